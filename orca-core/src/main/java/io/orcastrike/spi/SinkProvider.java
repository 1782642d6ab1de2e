package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import java.io.IOException;

/**
 * Creates sinks for addresses such as {@code chat:https://hooks.example/TOKEN}. List the class in
 * {@code META-INF/services/io.orcastrike.spi.SinkProvider}.
 */
@Experimental
public non-sealed interface SinkProvider extends Provider {

  /**
   * Creates a sink. It is called before each run, and interrupted after 30 s. A failure prevents
   * the run, so do not connect here: let the sink connect later.
   *
   * @param address with its scheme
   * @throws IllegalArgumentException if the address or a setting is invalid
   */
  ResultSink create(String address, PluginSettings settings) throws IOException;
}
