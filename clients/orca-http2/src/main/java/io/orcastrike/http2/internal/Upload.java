package io.orcastrike.http2.internal;

import io.orcastrike.http.internal.wire.RequestBody;
import io.orcastrike.http2.internal.Inbox.Resend;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request's body in pieces. It keeps a copy of a short streamed body, which could otherwise
 * not be resent when the server refuses the stream.
 */
final class Upload extends OutputStream {
  private static final int PIECE = 16 * 1024;
  private static final int MAX_KEPT = 1024 * 1024;

  private final Http2Exchange exchange;
  private final RequestBody body;
  private final long length;
  private final byte[] buffer;
  private @Nullable ByteArrayOutputStream copy;
  private int to;
  private long taken;
  private boolean complete;

  Upload(Http2Exchange exchange, RequestBody body) {
    this.exchange = exchange;
    this.body = body;
    this.length = body.length().orElse(-1);
    this.buffer = new byte[length < 0 ? PIECE : (int) Math.min(length, PIECE)];
    this.copy = body.isRepeatable() ? null : new ByteArrayOutputStream();
  }

  void run() throws IOException {
    body.writeTo(this);
    if (taken < length) {
      throw RequestBody.tooShort(length, taken);
    }
    complete = true;
    send(true);
  }

  /** Returns the same body for another attempt; null if it is lost. */
  @Nullable RequestBody again() {
    if (body.isRepeatable()) {
      return body;
    }
    return copy != null && complete ? new Kept(copy) : null;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int count) throws IOException {
    taken += count;
    if (length >= 0 && taken > length) {
      throw RequestBody.tooLong(length);
    }
    copy = taken > MAX_KEPT ? null : copy;
    if (copy != null) {
      copy.write(bytes, from, count);
    }
    int end = from + count;
    for (int at = from; at < end; ) {
      if (to == buffer.length) {
        send(false);
      }
      int some = Math.min(buffer.length - to, end - at);
      System.arraycopy(bytes, at, buffer, to, some);
      to += some;
      at += some;
    }
  }

  @Override
  public void flush() throws IOException {
    send(false);
  }

  private void send(boolean isLast) throws IOException {
    byte[] piece = Arrays.copyOf(buffer, to);
    to = 0;
    try {
      exchange.send(piece, isLast);
    } catch (IOException e) {
      Resend resend = exchange.resend();
      if (copy == null || (resend != Resend.REFUSED && resend != Resend.MISSED)) {
        throw e;
      } // otherwise the rest of the body goes into the copy
    }
  }

  private record Kept(ByteArrayOutputStream bytes) implements RequestBody {
    @Override
    public OptionalLong length() {
      return OptionalLong.of(bytes.size());
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      out.write(bytes.toByteArray());
    }

    @Override
    public boolean isRepeatable() {
      return true;
    }
  }
}
