package io.orcastrike.http.internal.wire;

import java.io.EOFException;
import java.io.IOException;
import java.util.Locale;

/**
 * A chunked body (RFC 9112, 7.1). Extensions and trailers are skipped. As in browsers, a bare line
 * feed ends a line.
 */
final class ChunkedBody extends ResponseBody {
  private static final int MAX_DIGITS = 15;
  private static final int MAX_EXTENSION_BYTES = 4_096;

  private final int maxTrailerBytes;
  private long left;
  private boolean first = true;

  ChunkedBody(HttpConnection connection, PhaseTimings timings) {
    super(connection, timings);
    this.maxTrailerBytes = connection.settings().maxHeadBytes();
  }

  @Override
  int readSome(ReceiveBuffer input, byte[] into, int at, int length) throws IOException {
    if (left == 0) {
      if (!first) {
        expectLineEnd(input, next(input));
      }
      first = false;
      left = size(input);
      if (left == 0) {
        skipTrailers(input);
        return -1;
      }
    }
    int count = input.read(into, at, (int) Math.min(length, left));
    if (count < 0) {
      throw new EOFException(
          String.format(
              Locale.ROOT, "connection closed with %,d bytes of a chunk remaining", left));
    }
    left -= count;
    return count;
  }

  private static long size(ReceiveBuffer input) throws IOException {
    long size = 0;
    int digits = 0;
    int next = next(input);
    for (int digit = Character.digit(next, 16); digit >= 0; digit = Character.digit(next, 16)) {
      if (++digits > MAX_DIGITS) {
        throw new MalformedResponseException("chunk size exceeds %s digits".formatted(MAX_DIGITS));
      }
      size = 16 * size + digit;
      next = next(input);
    }
    if (digits == 0) {
      throw new MalformedResponseException("expected a chunk size, found " + shown(next));
    }
    while (Ascii.isBlank(next)) {
      next = next(input);
    }
    if (next == ';') {
      next = skipExtensions(input);
    }
    expectLineEnd(input, next);
    return size;
  }

  private static int skipExtensions(ReceiveBuffer input) throws IOException {
    for (int passed = 0; passed < MAX_EXTENSION_BYTES; passed++) {
      int next = next(input);
      if (next == '\r' || next == '\n') {
        return next;
      }
    }
    throw new MalformedResponseException(
        String.format(Locale.ROOT, "chunk extensions exceed %,d bytes", MAX_EXTENSION_BYTES));
  }

  private void skipTrailers(ReceiveBuffer input) throws IOException {
    boolean emptyLine = true;
    for (int passed = 0; passed < maxTrailerBytes; passed++) {
      int next = input.read();
      if (next < 0) {
        return; // the body was complete
      }
      if (next == '\n') {
        if (emptyLine) {
          return;
        }
        emptyLine = true;
      } else if (next != '\r') {
        emptyLine = false;
      }
    }
    throw new MalformedResponseException(
        String.format(Locale.ROOT, "trailers exceed %,d bytes", maxTrailerBytes));
  }

  private static void expectLineEnd(ReceiveBuffer input, int next) throws IOException {
    int last = next == '\r' ? next(input) : next;
    if (last != '\n') {
      throw new MalformedResponseException(
          "expected a line break after chunk size or data, found " + shown(last));
    }
  }

  private static int next(ReceiveBuffer input) throws IOException {
    int next = input.read();
    if (next < 0) {
      throw new EOFException("connection closed before the last chunk");
    }
    return next;
  }

  private static String shown(int next) {
    return next > ' ' && next <= '~' ? "'" + (char) next + "'" : "byte " + next;
  }
}
