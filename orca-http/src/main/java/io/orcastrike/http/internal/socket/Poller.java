package io.orcastrike.http.internal.socket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * A thread that waits for data on many connections. They stay registered with the operating system,
 * whereas the JDK registers a socket again for every wait.
 */
public final class Poller implements AutoCloseable {
  private final Selector selector = Selector.open();

  private final Thread thread;

  /** Is called on the poller's thread when its channel is ready, and must not block. */
  public interface Handler {
    void serve(SelectionKey ready);
  }

  private Poller(Thread.Builder builder) throws IOException {
    thread = builder.name("orca-http poller").unstarted(this::poll);
  }

  /** Starts a poller that runs until it is closed. */
  static Poller start(boolean isVirtual) throws IOException {
    Poller poller = new Poller(isVirtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon());
    poller.thread.start();
    return poller;
  }

  boolean isCurrentThread() {
    return Thread.currentThread().equals(thread);
  }

  /**
   * Registers a non-blocking channel to be called when data arrives.
   *
   * @throws IOException if it has ended
   */
  public SelectionKey register(SocketChannel channel, Handler handler) throws IOException {
    try {
      SelectionKey key = channel.register(selector, SelectionKey.OP_READ, handler);
      selector.wakeup();
      return key;
    } catch (ClosedSelectorException e) {
      throw new IOException("poller is closed", e);
    }
  }

  @Override
  public void close() throws IOException {
    selector.close();
  }

  @SuppressWarnings("ThreadPriorityCheck") // yields to the threads it woke
  private void poll() {
    try (this) {
      while (true) {
        if (selector.select(Poller::serve) > 0) {
          Thread.yield();
        }
      }
    } catch (ClosedSelectorException e) {
      // normal shutdown
    } catch (IOException e) {
      throw new UncheckedIOException("select failed", e);
    }
  }

  private static void serve(SelectionKey key) {
    try {
      ((Handler) key.attachment()).serve(key);
    } catch (CancelledKeyException e) {
      // just closed; any waiter already knows
    }
  }
}
