package io.orcastrike.core.internal.recorder;

import io.orcastrike.core.internal.metrics.NameLimit;
import io.orcastrike.core.internal.metrics.RedirectStreak;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.Stats;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows the {@link RedirectStreak} of the requests of one name. Times are nanoseconds of the
 * run's clock. While no call is redirected, it only reads two fields.
 *
 * <p>Safe for use by many threads.
 */
public final class StreakRecorder {
  private volatile boolean wasServed;

  /** Null unless there is a streak. The fields below are guarded by this. */
  private volatile @Nullable String path;

  private long calls;
  private long from;
  private long to;
  private long longestEarlier;

  StreakRecorder() {}

  /**
   * Notes a successful call without an unexpected redirect.
   *
   * @param isFirstVisit whether it is in a looping user's first iteration, in which the user may
   *     not be logged in yet
   */
  public void served(long begin, boolean isFirstVisit) {
    if (!wasServed && !isFirstVisit) {
      wasServed = true;
    }
    if (path != null) {
      end(begin);
    }
  }

  /** The real page can be slow, so only a call that began during the streak ends it. */
  private synchronized void end(long begin) {
    if (path != null && begin >= from) {
      longestEarlier = Math.max(longestEarlier, begin - from);
      path = null;
    }
  }

  /**
   * Notes a successful call with an unexpected redirect. It lengthens the streak only if its
   * iteration began during the streak: any other may have been served, and then have logged out.
   *
   * @param iterationBegin in a loop, when the lap began
   */
  public synchronized void redirected(String endedAt, long iterationBegin, long end) {
    if (path == null) {
      calls = 0;
      from = end;
      to = end;
    }
    path = path == null || endedAt.equals(path) ? endedAt : Stats.OTHER;
    calls++;
    if (iterationBegin >= from) {
      to = Math.max(to, end);
    }
  }

  synchronized Optional<RedirectStreak> streak(
      RedirectStreak.Request request, MetricsRecorder recorder) {
    return Optional.ofNullable(path)
        .map(
            raw ->
                new RedirectStreak(
                    request,
                    TextClipper.text(recorder.path(raw), NameLimit.MAX_LENGTH),
                    wasServed,
                    calls,
                    recorder.micros(from),
                    recorder.micros(to),
                    longestEarlier / 1_000));
  }
}
