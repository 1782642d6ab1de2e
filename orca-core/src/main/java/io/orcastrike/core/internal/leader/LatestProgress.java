package io.orcastrike.core.internal.leader;

import io.orcastrike.result.Progress;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The latest progress of a run. While nobody listens or has ever asked, the leader need not work it
 * out, and the first reader waits for it.
 *
 * <p>Safe for use by many threads.
 */
final class LatestProgress {
  private final CountDownLatch caughtUp = new CountDownLatch(1);
  private volatile Optional<Progress> latest = Optional.empty();
  private boolean hasReader;
  private boolean isOutdated;

  /** Skips an update unless somebody has read one, and tells whether it has done so. */
  synchronized boolean trySkip() {
    boolean skips = !hasReader && latest.isPresent();
    isOutdated |= skips;
    return skips;
  }

  synchronized boolean isOutdated() {
    return isOutdated;
  }

  /** Tells whether a reader waits for the next update. */
  synchronized boolean isAwaited() {
    return hasReader && isOutdated;
  }

  synchronized void set(Progress progress) {
    latest = Optional.of(progress);
    isOutdated = false;
    if (hasReader) {
      caughtUp.countDown();
    }
  }

  /** Notes that no more updates will come. */
  void end() {
    caughtUp.countDown();
  }

  /** Returns the last update, however old. */
  Optional<Progress> last() {
    return latest;
  }

  /** Returns the progress. If it is outdated, wakes the leader and waits for up to a second. */
  Optional<Progress> read(Runnable waker) {
    if (noteReader()) {
      waker.run();
      try {
        boolean _ = caughtUp.await(1, TimeUnit.SECONDS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
    return latest;
  }

  private synchronized boolean noteReader() {
    hasReader = true;
    return isOutdated;
  }
}
