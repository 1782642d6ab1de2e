package io.orcastrike.http.internal.wire;

import java.io.IOException;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Executor;

/**
 * What the optional module orca-http2 provides to one client.
 *
 * <p>Safe for use by many threads.
 */
public interface Http2Engine extends AutoCloseable {
  /**
   * Returns a new engine. The module is looked for beside orca-http, never among a test's classes,
   * so it is loaded once for all runs.
   *
   * @throws IllegalStateException if the module is missing
   */
  static Http2Engine create() {
    return ServiceLoader.load(Http2Engine.class, Http2Engine.class.getClassLoader())
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "http2() needs the dependency io.orcastrike:orca-http2; add it beside"
                        + " orca-http, in the application that runs the test or the drone"));
  }

  /** Returns a pool that gets its connections from the connector, and closes it in the end. */
  Connections.Pool pool(Http2Connector connector);

  /** Returns the threads that read and write for all users. */
  List<Executor> eventLoops();

  /** Starts a cleartext server on loopback that answers every request, until the engine closes. */
  Origin startWarmUpServer(int bodyLength) throws IOException;

  /** Closes all connections and ends the threads. */
  @Override
  void close();
}
