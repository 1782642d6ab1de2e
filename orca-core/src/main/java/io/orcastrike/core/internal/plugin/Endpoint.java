package io.orcastrike.core.internal.plugin;

import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.RefusedException;
import java.io.IOException;
import java.time.Duration;

/**
 * The address of a sink or transport, together with its provider.
 *
 * <p>Safe for use by many threads.
 *
 * @param <T> what it opens
 */
public final class Endpoint<T extends AutoCloseable> {
  interface Opener<T> {
    T open(PluginSettings settings) throws IOException;
  }

  private final Class<T> type;
  private final PluginGuard guard;
  private final Opener<T> opener;
  private final Duration timeLimit;

  Endpoint(Class<T> type, PluginGuard guard, Opener<T> opener, Duration timeLimit) {
    this.type = type;
    this.guard = guard;
    this.opener = opener;
    this.timeLimit = timeLimit;
  }

  /**
   * Creates a sink for one run, or connects a transport, which the caller closes. Its exceptions do
   * not show the secrets of the address. It is a proxy that implements only Orca's interfaces.
   *
   * @throws IllegalArgumentException if the address or a setting is invalid, or the provider is
   *     broken
   * @throws RefusedException if the server rejects the credentials
   * @throws IOException if the server cannot be reached, or the provider takes more than 30 s
   */
  public T open(PluginSettings settings) throws IOException, InterruptedException {
    return TimeLimit.open(
        "opening " + this, timeLimit, () -> guard.open(type, () -> opener.open(settings)));
  }

  /** Returns the address without its secrets. */
  @Override
  public String toString() {
    return guard.shown();
  }
}
