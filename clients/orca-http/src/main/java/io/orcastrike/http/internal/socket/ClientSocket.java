package io.orcastrike.http.internal.socket;

import java.io.IOException;

/** A socket to a target. One thread reads and writes; any thread may abort it. */
public interface ClientSocket {
  /** Waits for bytes and reads what there is; -1 at the end. */
  int read(byte[] into, int from, int length) throws IOException;

  /** Reads without blocking. Returns 0 if nothing is available. */
  int readNow(byte[] into, int from, int length) throws IOException;

  /** Returns the {@link System#nanoTime} at which the data of a read that just ended came in. */
  default long readAt() {
    return System.nanoTime();
  }

  /** Writes all of it. */
  void write(byte[] bytes, int from, int length) throws IOException;

  /**
   * Writes the start of one array and then up to 128 kB of another, if possible in one system call.
   */
  default void write(byte[] head, int headLength, byte[] bytes, int from, int length)
      throws IOException {
    write(head, 0, headLength);
    write(bytes, from, length);
  }

  /**
   * Tells whether the socket is reusable: no unread data or end of stream has arrived.
   *
   * @param probe whether to ask the operating system instead of using the known state
   */
  boolean isQuiet(boolean probe) throws IOException;

  /** Returns the socket to use once another one has taken over the TCP connection. */
  default ClientSocket over(ClientSocket next) {
    return next;
  }

  /** Closes the socket gracefully. No read or write may be in progress. */
  void close() throws IOException;

  /** Closes the socket at once, from any thread. Pending reads and writes throw. */
  default void abort() throws IOException {
    close();
  }
}
