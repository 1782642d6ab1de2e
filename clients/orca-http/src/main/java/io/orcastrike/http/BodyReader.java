package io.orcastrike.http;

import java.io.IOException;
import java.io.InputStream;

/** Reads a response body as it arrives, within the step. */
@FunctionalInterface
public interface BodyReader {
  /**
   * Reads the body. If part of it is left unread, the connection is closed.
   *
   * @param body decoded; limited only by the timeouts
   * @throws IOException fails the step
   */
  void read(InputStream body) throws IOException;
}
