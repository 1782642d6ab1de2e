package io.orcastrike.http.internal.socket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/**
 * A virtual thread that waits for data on many connections. They stay registered with the operating
 * system, whereas the JDK registers a socket again for every wait.
 */
public final class Poller implements AutoCloseable {
  private final Selector selector = Selector.open();

  private Poller() throws IOException {}

  /** Starts a poller that runs until it is closed. */
  static Poller start() throws IOException {
    Poller poller = new Poller();
    Thread.ofVirtual().name("orca-http poller").start(poller::poll);
    return poller;
  }

  /**
   * Registers a socket to be called when data arrives.
   *
   * @throws IOException if it has ended
   */
  SelectionKey register(PolledSocket socket) throws IOException {
    try {
      SelectionKey key = socket.channel().register(selector, SelectionKey.OP_READ, socket);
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
      ((PolledSocket) key.attachment()).serve(key);
    } catch (CancelledKeyException e) {
      // just closed; any waiter already knows
    }
  }
}
