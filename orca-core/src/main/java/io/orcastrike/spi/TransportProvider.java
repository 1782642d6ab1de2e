package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import java.io.IOException;

/**
 * Connects transports to addresses such as {@code jms://broker:61616}. List the class in {@code
 * META-INF/services/io.orcastrike.spi.TransportProvider}.
 */
@Experimental
public non-sealed interface TransportProvider extends Provider {

  /**
   * Connects to a server. It is called when a leader or drone starts, and interrupted after 30 s.
   *
   * @param address with its scheme
   * @throws IllegalArgumentException if the address or a setting is invalid
   * @throws RefusedException if the server rejects the credentials
   * @throws IOException if the server cannot be reached; {@code orca drone} then tries again
   */
  Transport connect(String address, PluginSettings settings) throws IOException;
}
