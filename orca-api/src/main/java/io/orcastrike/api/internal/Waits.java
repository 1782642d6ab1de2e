package io.orcastrike.api.internal;

import java.time.Duration;

/** Timed waits that a pause of the JVM does not use up. */
public final class Waits {
  private static final int SLICES = 10;

  private Waits() {}

  /** A timed wait that can be repeated. */
  public interface Slice {
    /** Waits for at most the given time, and returns false if that has run out. */
    boolean await(long nanos) throws InterruptedException;
  }

  /**
   * Waits in several short slices. A pause of this JVM uses up only one of them, so what arrived
   * during the pause can still be read.
   *
   * @param max the length of all slices together
   * @return false if all of them ran out
   */
  public static boolean inSlices(Duration max, Slice slice) throws InterruptedException {
    for (int i = 0; i < SLICES; i++) {
      if (slice.await(max.toNanos() / SLICES)) {
        return true;
      }
    }
    return false;
  }
}
