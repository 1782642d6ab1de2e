package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.Buffers;
import io.orcastrike.http.internal.socket.ClientSocket;
import io.orcastrike.http.internal.socket.Expirable;
import java.io.EOFException;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * Buffers a connection's unread bytes, in an array that it {@linkplain Buffers borrows} for one
 * exchange. It grows to fit a response head.
 */
final class ReceiveBuffer {
  private static final byte[] NONE = {};

  private ClientSocket socket;
  private final Expirable watched;
  private final LongSupplier bodyNanos;
  private byte[] bytes = NONE;
  private int from;
  private int to;
  private long filledAt;
  private boolean mayFill = true;
  private boolean atEnd;

  ReceiveBuffer(ClientSocket socket, Expirable watched, LongSupplier bodyNanos) {
    this.socket = socket;
    this.watched = watched;
    this.bodyNanos = bodyNanos;
  }

  /** Switches to another socket wrapper for the same connection. */
  void readFrom(ClientSocket next) {
    socket = next;
  }

  byte[] bytes() {
    return bytes;
  }

  int from() {
    return from;
  }

  int to() {
    return to;
  }

  int buffered() {
    return to - from;
  }

  /** Returns when data last arrived. */
  long filledAt() {
    return filledAt;
  }

  /** Tells whether the stream has ended. */
  boolean isAtEnd() {
    return atEnd;
  }

  /** Skips buffered bytes. */
  void skip(int count) {
    from += count;
  }

  /** Waits for more; false at the end. */
  boolean fill() throws IOException {
    if (!mayFill) {
      throw new EOFException("no more buffered data");
    }
    freeSlot();
    return filled(socket.read(bytes, to, bytes.length - to));
  }

  /** Reads without blocking. Returns true if data or the end of the stream arrived. */
  boolean fillNow() throws IOException {
    freeSlot();
    int count = socket.readNow(bytes, to, bytes.length - to);
    filled(count);
    return count != 0;
  }

  /** Reads some of a body; -1 at the end. */
  int read(byte[] into, int at, int length) throws IOException {
    if (from == to) {
      if (length >= Buffers.SMALL && mayFill) {
        return readPast(into, at, length);
      }
      if (!fillForBody()) {
        return -1;
      }
    }
    int count = Math.min(length, to - from);
    System.arraycopy(bytes, from, into, at, count);
    from += count;
    return count;
  }

  /** Reads a byte of a body; -1 at the end. */
  int read() throws IOException {
    return from < to || fillForBody() ? bytes[from++] & 0xFF : -1;
  }

  /** Restricts reads to the bytes already buffered. */
  void useBufferedOnly() {
    mayFill = false;
  }

  /** Gives back the array after an exchange that has left nothing in it. */
  void rest() {
    mayFill = true;
    Buffers.giveBack(bytes);
    bytes = NONE;
    from = 0;
    to = 0;
  }

  private int readPast(byte[] into, int at, int length) throws IOException {
    watched.dueAt(System.nanoTime() + bodyNanos.getAsLong());
    int count = socket.read(into, at, length);
    watched.notDue();
    filledAt = socket.readAt();
    return count;
  }

  private boolean fillForBody() throws IOException {
    watched.dueAt(System.nanoTime() + bodyNanos.getAsLong());
    boolean filled = fill();
    watched.notDue();
    return filled;
  }

  private boolean filled(int count) {
    filledAt = socket.readAt();
    atEnd = count < 0;
    to += Math.max(count, 0);
    return !atEnd;
  }

  private void freeSlot() {
    if (bytes.length == 0) {
      bytes = Buffers.borrow(Buffers.SMALL);
    } else if (from == to) {
      from = 0;
      to = 0;
    } else if (to == bytes.length) {
      byte[] old = bytes;
      bytes = from > 0 ? old : new byte[2 * old.length];
      System.arraycopy(old, from, bytes, 0, to - from);
      to -= from;
      from = 0;
    }
  }
}
