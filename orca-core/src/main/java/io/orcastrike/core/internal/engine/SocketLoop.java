package io.orcastrike.core.internal.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs tasks on a virtual thread that is woken through a pipe. A task therefore waits as long as an
 * answer on any socket waits for its reader. That can be much longer than the delay of a timer,
 * because the JDK queues the two separately.
 *
 * <p>Safe for use by many threads.
 */
final class SocketLoop implements Executor, AutoCloseable {
  /** Tasks beyond this run at once, on the thread of their sender. */
  private static final int MAX_TASKS = 1_024;

  private final Pipe pipe = Pipe.open();
  private final Queue<Runnable> tasks = new ArrayBlockingQueue<>(MAX_TASKS);

  private SocketLoop() throws IOException {}

  /** Starts a loop that runs until it is closed. */
  static SocketLoop start() throws IOException {
    SocketLoop loop = new SocketLoop();
    loop.pipe.sink().configureBlocking(false); // else an interrupted sender would close it
    Thread.ofVirtual().name("orca-socket-loop").start(loop::run);
    return loop;
  }

  @Override
  public void execute(Runnable task) {
    if (!tasks.offer(task)) {
      task.run();
    }
    try {
      pipe.sink().write(ByteBuffer.allocate(1));
    } catch (IOException e) {
      throw new RejectedExecutionException("the loop is closed", e);
    }
  }

  @Override
  public void close() throws IOException {
    pipe.sink().close();
  }

  private void run() {
    ByteBuffer signals = ByteBuffer.allocate(MAX_TASKS);
    try (Pipe.SourceChannel source = pipe.source()) {
      while (source.read(signals.clear()) >= 0) {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
          task.run();
        }
      }
    } catch (IOException _) {
      // the next write fails too, and its sender stops using this loop
    }
  }
}
