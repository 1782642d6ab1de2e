package io.orcastrike.http.internal.socket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A reused TCP connection. The waiting thread parks while a {@link Poller} reads the response. That
 * costs one system call for the request, one for the response, and a share of the poller's.
 */
public final class PolledSocket implements ClientSocket {
  private static final int NOTHING = 0;
  private static final int TO_READ = SelectionKey.OP_READ;
  private static final int TO_WRITE = SelectionKey.OP_WRITE;

  private final SocketChannel channel;
  private final SelectionKey key;

  /** Set by the waiting thread and cleared by the poller. Publishes the fields below. */
  private volatile int awaitedOperation = NOTHING;

  private @Nullable Thread waiting;
  private @Nullable ByteBuffer readBuffer;
  private int bytesRead;
  private long readAt;
  private volatile long unawaitedAt = System.nanoTime();
  private @Nullable IOException failure;

  /** Whether a request was just sent, so no response is expected yet. */
  private boolean hasJustWritten;

  /** Takes over a connection on which nobody reads or writes. */
  public PolledSocket(SocketChannel channel, Poller poller) throws IOException {
    this.channel = channel;
    channel.configureBlocking(false);
    key = poller.register(this);
  }

  SocketChannel channel() {
    return channel;
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(into, from, Math.min(length, PlainSocket.MAX_BYTES));
    int readAtOnce = hasJustWritten ? 0 : read(bytes);
    hasJustWritten = false;
    if (readAtOnce != 0) {
      return readAtOnce;
    }
    readBuffer = bytes;
    await(TO_READ);
    readBuffer = null; // it may be a large body, which an idle connection must not keep
    if (failure != null) {
      throw failure;
    }
    return bytesRead;
  }

  @Override
  public int readNow(byte[] into, int from, int length) throws IOException {
    return read(ByteBuffer.wrap(into, from, length));
  }

  @Override
  public long readAt() {
    return readAt;
  }

  /**
   * Returns the {@link System#nanoTime} at which the poller last saw data or a close that no thread
   * waited for; if it never did, the time at which it took over.
   */
  public long unawaitedAt() {
    return unawaitedAt;
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    int end = from + length;
    for (int at = from; at < end; ) {
      int written =
          channel.write(ByteBuffer.wrap(bytes, at, Math.min(end - at, PlainSocket.MAX_BYTES)));
      if (written == 0) {
        await(TO_WRITE);
      }
      at += written;
    }
    hasJustWritten = true;
  }

  @Override
  public void write(byte[] head, int headLength, byte[] bytes, int from, int length)
      throws IOException {
    ByteBuffer[] both = {
      ByteBuffer.wrap(head, 0, headLength), ByteBuffer.wrap(bytes, from, length)
    };
    while (both[0].hasRemaining() || both[1].hasRemaining()) {
      if (channel.write(both) == 0) {
        await(TO_WRITE);
      }
    }
    hasJustWritten = true;
  }

  /** Relies on the poller, unless it has stopped watching for reads. */
  @Override
  public boolean isQuiet(boolean probe) throws IOException {
    try {
      return (!probe && (key.interestOps() & TO_READ) != 0)
          || channel.read(ByteBuffer.allocate(1)) == 0;
    } catch (CancelledKeyException _) {
      return false; // closed
    }
  }

  /** Also wakes the poller, since the socket is only released on its next select. */
  @Override
  public void close() throws IOException {
    channel.close();
    key.selector().wakeup();
    if (awaitedOperation != NOTHING) {
      LockSupport.unpark(waiting);
    }
  }

  /** Serves the waiting thread. The poller may call this before the key field is assigned. */
  void serve(SelectionKey ready) {
    int operations = ready.readyOps();
    if ((operations & awaitedOperation) == 0) {
      unawaitedAt = System.nanoTime();
      stopWatching(ready, operations);
      return;
    }
    if (awaitedOperation == TO_WRITE) {
      ready.interestOpsAnd(~TO_WRITE);
    } else if (!hasRead()) {
      return;
    }
    Thread served = waiting;
    awaitedOperation = NOTHING;
    LockSupport.unpark(served);
  }

  /** Stops watching for these operations, unless a thread has just begun waiting for them. */
  private void stopWatching(SelectionKey ready, int operations) {
    ready.interestOpsAnd(~operations);
    ready.interestOpsOr(operations & awaitedOperation);
  }

  private int read(ByteBuffer into) throws IOException {
    int read = channel.read(into);
    readAt = System.nanoTime();
    return read;
  }

  private boolean hasRead() {
    try {
      bytesRead = read(Objects.requireNonNull(readBuffer));
      return bytesRead != 0;
    } catch (IOException e) {
      failure = e;
      return true;
    }
  }

  private void await(int operation) throws IOException {
    waiting = Thread.currentThread();
    awaitedOperation = operation;
    try {
      if ((key.interestOps() & operation) == 0) {
        key.interestOpsOr(operation);
        key.selector().wakeup();
      }
    } catch (CancelledKeyException _) {
      throw new AsynchronousCloseException();
    }
    while (awaitedOperation != NOTHING) {
      if (!channel.isOpen()) {
        throw new AsynchronousCloseException();
      }
      LockSupport.park(this);
      if (Thread.currentThread().isInterrupted()) {
        close();
        throw new ClosedByInterruptException();
      }
    }
  }
}
