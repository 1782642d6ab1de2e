package io.orcastrike.benchmarks.costs;

import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Other work on the machine: a thread that is busy and idle in turns, for up to 20 s each. */
record Neighbour(Thread thread) implements AutoCloseable {
  private static final int MAX_MILLIS = 20_000;

  static Neighbour start(long seed) {
    return new Neighbour(
        Thread.ofPlatform().name("neighbour").daemon().start(() -> work(new Random(seed))));
  }

  private static void work(Random random) {
    try {
      while (true) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(MAX_MILLIS));
        while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
          // uses the processor
        }
        Thread.sleep(random.nextInt(MAX_MILLIS));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws InterruptedException {
    thread.interrupt();
    thread.join();
  }
}
