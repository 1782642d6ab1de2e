package io.orcastrike.http.internal.wire;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.socket.Expirable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * A response whose head has been read. It must be closed. That releases the connection, or closes
 * it if the body was not read.
 *
 * <p>Used by one thread.
 */
public final class WireResponse implements AutoCloseable {
  private static final int FIRST_BYTES = 512;
  private static final int MAX_DISCARDED = 64 * 1024;
  private static final int TRUSTED_LENGTH = 1 << 20;
  private static final long MAX_ARRAY = Integer.MAX_VALUE - 16;

  private final int status;
  private final ResponseHead head;
  private boolean persistent;
  private final Body body;
  private final Origin origin;
  private boolean closed;

  public WireResponse(int status, ResponseHead head, boolean persistent, Body body, Origin origin) {
    this.status = status;
    this.head = head;
    this.persistent = persistent;
    this.body = body;
    this.origin = origin;
  }

  /** Returns the status: 200 to 999, or 101 after an upgrade. */
  public int status() {
    return status;
  }

  public Origin origin() {
    return origin;
  }

  /** Returns the fields of its head, which can be kept. */
  public ResponseHead head() {
    return head;
  }

  /** Marks the connection to be closed after this response, as the request asked. */
  public void last() {
    persistent = false;
  }

  /** Returns the body, as it came: still compressed, if it was. */
  public InputStream body() {
    return body;
  }

  /**
   * Reads the rest of the body.
   *
   * @throws ResponseTooLargeException if it exceeds the limit; the rest can then no longer be read
   */
  public byte[] readAll(long maxBytes) throws IOException {
    long max = Math.min(maxBytes, MAX_ARRAY);
    long left = body.left();
    if (left > max) {
      throw tooLarge(max, String.format(Locale.ROOT, "%,d bytes", left));
    }
    // The declared length is untrusted: past a limit, allocate only as bytes arrive.
    byte[] all = new byte[left < 0 ? FIRST_BYTES : (int) Math.min(left, TRUSTED_LENGTH)];
    int size = 0;
    while (!body.isEnded()) {
      if (size == all.length) { // also when only the end of the stream is still to come
        all = Arrays.copyOf(all, longer(all.length, max));
      }
      int count = body.read(all, size, all.length - size);
      size += Math.max(count, 0);
      if (size > max) {
        throw tooLarge(max, "longer");
      }
    }
    return size == all.length ? all : Arrays.copyOf(all, size);
  }

  /** Tells whether only the close of the connection marks the end of the body. */
  public boolean endsWithConnection() {
    return body instanceof ResponseBody.OpenBody;
  }

  /** Returns how many bytes of the body have been read. */
  public long bytesRead() {
    return body.bytesRead;
  }

  /** Lifts the timeout between two reads of the body while a condition holds. */
  public void allowSilenceWhile(BooleanSupplier condition) {
    body.operation().waiveWhile(condition);
  }

  /** Hands the body to a new owner, who must close the result. Closing this one does nothing. */
  public WireResponse detach() {
    closed = true;
    return new WireResponse(status, head, persistent, body, origin);
  }

  /** Discards the rest of the body and returns the number of bytes discarded. */
  public long discard() throws IOException {
    return body.discard();
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    body.release(persistent);
  }

  /** Doubles the length, up to one byte over the limit to detect an oversized body. */
  private static int longer(int length, long maxBytes) {
    return (int) Math.min(Math.max(2L * length, 1), maxBytes + 1);
  }

  private ResponseTooLargeException tooLarge(long maxBytes, String was) {
    return new ResponseTooLargeException(
        "response body from %s exceeds %s bytes (was %s)"
            .formatted(origin, Formats.count(maxBytes), was));
  }

  /** The body of a response while a protocol reads it. */
  public abstract static class Body extends InputStream {
    private long bytesRead;

    /** Returns what times out if the body stalls. */
    protected abstract Expirable operation();

    /** Returns how many bytes are left; -1 if unknown. */
    protected long left() {
      return -1;
    }

    /** Tells whether the last byte was read. */
    protected abstract boolean isEnded();

    /**
     * Ends the exchange.
     *
     * @param keepsConnection false if no further request may use its connection
     */
    protected abstract void release(boolean keepsConnection);

    /** Reads at least one byte of a body that has not ended, or returns -1 if it ends now. */
    protected abstract int receive(byte[] into, int at, int length) throws IOException;

    @Override
    public final int read(byte[] into, int at, int length) throws IOException {
      if (isEnded()) {
        return -1;
      }
      int count = length == 0 ? 0 : receive(into, at, length);
      bytesRead += Math.max(count, 0);
      return count;
    }

    @Override
    public final int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    final long discard() throws IOException {
      byte[] some = new byte[Math.clamp(left(), FIRST_BYTES, 16 * FIRST_BYTES)];
      long sum = 0;
      while (!isEnded()) {
        int count = read(some, 0, some.length);
        sum += Math.max(count, 0);
        if (count == some.length && count < MAX_DISCARDED && !isEnded()) {
          some = new byte[Math.min(8 * count, MAX_DISCARDED)]; // a slow download stays small
        }
      }
      return sum;
    }
  }
}
