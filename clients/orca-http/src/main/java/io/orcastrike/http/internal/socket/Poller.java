package io.orcastrike.http.internal.socket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A virtual thread that waits for data on many connections. They stay registered with the operating
 * system, whereas the JDK registers a socket again for every wait.
 */
public final class Poller implements AutoCloseable {
  /**
   * A socket stays ready until the thread that closes it has finished. That thread may need the
   * poller's carrier, which yielding does not reliably give up, so the poller waits this long.
   */
  private static final long CLOSING_NANOS = 50_000;

  private final Selector selector = Selector.open();

  /** Confined to the poller's thread. */
  private boolean sawClosing;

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
      Consumer<SelectionKey> serve = this::serve;
      while (true) {
        int ready = selector.select(serve);
        if (sawClosing) {
          sawClosing = false;
          LockSupport.parkNanos(CLOSING_NANOS);
        } else if (ready > 0) {
          Thread.yield();
        }
      }
    } catch (ClosedSelectorException e) {
      // normal shutdown
    } catch (IOException e) {
      throw new UncheckedIOException("select failed", e);
    }
  }

  private void serve(SelectionKey key) {
    try {
      ((PolledSocket) key.attachment()).serve(key);
    } catch (CancelledKeyException e) {
      sawClosing = true; // any waiter already knows
    }
  }
}
