package io.orcastrike.http.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request with a body. The head goes out with the first piece of the body. Between pieces,
 * it stops if the target has already rejected the request.
 */
final class RequestOutputStream extends OutputStream {
  private static final int PIECE = 16 * 1024;

  /** A longer piece, which is sent from the caller's array. */
  private static final int LONG_PIECE = 128 * 1024;

  private static final byte[] SIZE = "0000\r\n".getBytes(ISO_8859_1);
  private static final byte[] LINE_END = "\r\n".getBytes(ISO_8859_1);
  private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(ISO_8859_1);

  private final WireExchange exchange;
  private final PhaseTimings timings;
  private final long length;
  private final byte[] buffer;
  private int to;
  private int dataAt;
  private long taken;
  private boolean begun;
  private @Nullable IOException stopped;

  /**
   * Begins with the head.
   *
   * @param length of the body; -1 to send it in chunks
   */
  RequestOutputStream(WireExchange exchange, PhaseTimings timings, byte[] head, long length) {
    this.exchange = exchange;
    this.timings = timings;
    this.length = length;
    int room =
        isChunked()
            ? SIZE.length + PIECE + LINE_END.length + LAST_CHUNK.length
            : (int) Math.min(length, PIECE);
    buffer = new byte[head.length + room];
    append(head);
    beginPiece();
  }

  /** Tells whether the target has rejected the request or closed the connection. */
  boolean isStopped() {
    return stopped != null;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int count) throws IOException {
    taken += count;
    if (!isChunked() && taken > length) {
      throw RequestBody.tooLong(length);
    }
    int end = from + count;
    for (int at = from; at < end; ) {
      boolean isLong = !isChunked() && end - at > PIECE;
      if (!isLong && room() == 0) {
        flush();
      }
      int some = Math.min(isLong ? LONG_PIECE : room(), end - at);
      if (isLong) {
        send(to, bytes, at, some);
      } else {
        System.arraycopy(bytes, at, buffer, to, some);
        to += some;
      }
      at += some;
      timings.sent(some);
    }
  }

  @Override
  public void flush() throws IOException {
    endPiece();
    send();
    beginPiece();
  }

  /** Sends what is left of it. */
  void finish() throws IOException {
    if (isChunked()) {
      endPiece();
      append(LAST_CHUNK);
    } else if (taken < length) {
      throw RequestBody.tooShort(length, taken);
    }
    send();
  }

  private boolean isChunked() {
    return length < 0;
  }

  private int room() {
    return buffer.length - to - (isChunked() ? LINE_END.length + LAST_CHUNK.length : 0);
  }

  private void beginPiece() {
    if (isChunked()) {
      append(SIZE);
    }
    dataAt = to;
  }

  private void endPiece() {
    if (!isChunked()) {
      return;
    }
    if (to == dataAt) {
      to -= SIZE.length; // an empty chunk would end the body
      return;
    }
    byte[] size = HexFormat.of().toHexDigits((short) (to - dataAt)).getBytes(ISO_8859_1);
    System.arraycopy(size, 0, buffer, dataAt - SIZE.length, size.length);
    append(LINE_END);
  }

  private void append(byte[] bytes) {
    System.arraycopy(bytes, 0, buffer, to, bytes.length);
    to += bytes.length;
  }

  private void send() throws IOException {
    if (to > 0) {
      send(0, buffer, 0, to);
    }
  }

  /** Sends so many buffered bytes, and then others. The buffer is empty afterwards. */
  private void send(int buffered, byte[] bytes, int from, int count) throws IOException {
    if (stopped != null) {
      throw stopped;
    }
    if (begun && exchange.isRefused()) {
      stopped = new IOException("the target rejected the request before it was fully sent");
      throw stopped;
    }
    try {
      exchange.write(buffer, buffered, bytes, from, count);
    } catch (IOException e) {
      stopped = e;
      throw e;
    }
    to = 0;
    begun = true;
  }
}
