package io.orcastrike.http.internal.wire;

import java.io.EOFException;
import java.io.IOException;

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
        passTrailers(input);
        return -1;
      }
    }
    int count = input.read(into, at, (int) Math.min(length, left));
    if (count < 0) {
      throw new EOFException("it ended with %s bytes of a chunk to come".formatted(left));
    }
    left -= count;
    return count;
  }

  @Override
  long left() {
    return -1;
  }

  private static long size(ReceiveBuffer input) throws IOException {
    long size = 0;
    int digits = 0;
    int next = next(input);
    for (int digit = Character.digit(next, 16); digit >= 0; digit = Character.digit(next, 16)) {
      if (++digits > MAX_DIGITS) {
        throw new MalformedResponseException(
            "a chunk's size must have at most %s digits, had more".formatted(MAX_DIGITS));
      }
      size = 16 * size + digit;
      next = next(input);
    }
    if (digits == 0) {
      throw new MalformedResponseException(
          "a chunk must begin with its size, began with " + shown(next));
    }
    while (Ascii.isBlank(next)) {
      next = next(input);
    }
    if (next == ';') {
      next = passExtensions(input);
    }
    expectLineEnd(input, next);
    return size;
  }

  private static int passExtensions(ReceiveBuffer input) throws IOException {
    for (int passed = 0; passed < MAX_EXTENSION_BYTES; passed++) {
      int next = next(input);
      if (next == '\r' || next == '\n') {
        return next;
      }
    }
    throw new MalformedResponseException(
        "a chunk's extensions must have at most %s bytes, had more".formatted(MAX_EXTENSION_BYTES));
  }

  private void passTrailers(ReceiveBuffer input) throws IOException {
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
        "trailers must have at most %s bytes, had more".formatted(maxTrailerBytes));
  }

  private static void expectLineEnd(ReceiveBuffer input, int next) throws IOException {
    int last = next == '\r' ? next(input) : next;
    if (last != '\n') {
      throw new MalformedResponseException(
          "a chunk's size and its bytes must end with a line's end, ended with " + shown(last));
    }
  }

  private static int next(ReceiveBuffer input) throws IOException {
    int next = input.read();
    if (next < 0) {
      throw new EOFException("it ended before its last chunk");
    }
    return next;
  }

  private static String shown(int next) {
    return next > ' ' && next <= '~' ? "'" + (char) next + "'" : "byte " + next;
  }
}
