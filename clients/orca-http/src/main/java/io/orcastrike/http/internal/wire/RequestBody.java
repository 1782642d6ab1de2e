package io.orcastrike.http.internal.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import java.util.OptionalLong;

/** What is sent after the head of a request. */
public interface RequestBody {
  /** Returns the length in bytes. If it is unknown, returns empty, and the body is chunked. */
  OptionalLong length();

  /**
   * Writes the body. Called once for each time it is sent, on the thread of the exchange; an
   * exception ends the exchange.
   *
   * @param out need not be buffered, flushed or closed
   */
  void writeTo(OutputStream out) throws IOException;

  /** Tells whether it can be written more than once, with the same bytes. */
  boolean isRepeatable();

  /** Returns the exception for a body that writes more than its length. */
  static IOException tooLong(long length) {
    return new IOException(
        String.format(
            Locale.ROOT, "request body exceeds its declared length of %,d bytes", length));
  }

  /** Returns the exception for a body that writes less than its length. */
  static IOException tooShort(long length, long written) {
    return new IOException(
        String.format(Locale.ROOT, "request body declared %,d bytes but had %,d", length, written));
  }
}
