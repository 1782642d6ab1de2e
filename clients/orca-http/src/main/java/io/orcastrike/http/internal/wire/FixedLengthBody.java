package io.orcastrike.http.internal.wire;

import java.io.EOFException;
import java.io.IOException;
import java.util.Locale;

/** A body whose length is known from the headers. */
final class FixedLengthBody extends ResponseBody {
  private final long length;
  private long left;

  FixedLengthBody(HttpConnection connection, PhaseTimings timings, long length) {
    super(connection, timings);
    this.length = length;
    this.left = length;
    if (length == 0) {
      ended();
    }
  }

  @Override
  int readSome(ReceiveBuffer input, byte[] into, int at, int max) throws IOException {
    int count = input.read(into, at, (int) Math.min(max, left));
    if (count < 0) {
      throw new EOFException(
          String.format(
              Locale.ROOT, "connection closed after %,d of %,d bytes", length - left, length));
    }
    left -= count;
    if (left == 0) {
      ended();
    }
    return count;
  }

  @Override
  protected long left() {
    return left;
  }
}
