package io.orcastrike.http.internal.socket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A thread that waits for data on many connections. They stay registered with the operating system,
 * whereas the JDK registers a socket again for every wait.
 *
 * <p>Under a high load a virtual thread polls, which shares a carrier with the users that it
 * serves. Under a low load a platform thread does: a virtual one would have to be woken for each
 * answer, by way of two of the JDK's pollers.
 */
public final class Poller implements AutoCloseable {
  /**
   * A socket stays ready until the thread that closes it has finished. That thread may need the
   * poller's carrier, which yielding does not reliably give up, so the poller waits this long.
   */
  private static final long CLOSING_NANOS = 50_000;

  /** After this many events, the poller chooses its kind of thread again. */
  private static final int EVENTS = 500;

  /** The load is high if these events take less than this. */
  private static final long BUSY_NANOS = 250_000_000L;

  private final Selector selector = Selector.open();

  /** Confined to the thread that polls. */
  private boolean sawClosing;

  private Poller() throws IOException {}

  /** Starts a poller that runs until it is closed. */
  static Poller start() throws IOException {
    Poller poller = new Poller();
    Thread.ofPlatform().daemon().name("orca-http poller").start(poller::run);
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

  private void run() {
    try (this) {
      while (selector.isOpen()) {
        if (poll()) {
          CompletableFuture.runAsync(this::pollWhileBusy, Thread::startVirtualThread).join();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the selector", e);
    }
  }

  private void pollWhileBusy() {
    boolean isBusy = true;
    while (isBusy) {
      isBusy = poll();
    }
  }

  /** Serves some events, and tells whether the load was high. Returns false once it is closed. */
  @SuppressWarnings("ThreadPriorityCheck") // yields to the threads it woke
  private boolean poll() {
    Consumer<SelectionKey> serve = this::serve;
    long began = System.nanoTime();
    try {
      for (int events = 0; events < EVENTS; ) {
        int ready = selector.select(serve);
        events += ready;
        if (sawClosing) {
          sawClosing = false;
          LockSupport.parkNanos(CLOSING_NANOS);
        } else if (ready > 0 && Thread.currentThread().isVirtual()) {
          Thread.yield();
        }
      }
      return System.nanoTime() - began < BUSY_NANOS;
    } catch (ClosedSelectorException _) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException("select failed", e);
    }
  }

  private void serve(SelectionKey key) {
    try {
      ((PolledSocket) key.attachment()).serve(key);
    } catch (CancelledKeyException _) {
      sawClosing = true; // any waiter already knows
    }
  }
}
