package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Addresses;
import java.util.Set;

/**
 * The common supertype of {@link SinkProvider} and {@link TransportProvider}. Providers are found
 * by {@link java.util.ServiceLoader}, and chosen by the scheme of an address. A provider is a
 * public class with a public constructor without parameters.
 *
 * <p>Implementations are safe for use by many threads.
 */
@Experimental
public sealed interface Provider permits SinkProvider, TransportProvider {

  /** Returns the schemes that select this provider: an address up to its first colon. */
  Set<String> schemes();

  /**
   * Returns an address without its secrets, for messages and for the command that repeats a run.
   * The omitted parts are also masked in the plug-in's exceptions. By default only scheme, host and
   * port are kept: {@code chat:https://hooks.example/***}.
   *
   * @param address with its scheme
   * @throws IllegalArgumentException if the address is invalid
   */
  default String shown(String address) {
    return Addresses.serverOnly(address);
  }
}
