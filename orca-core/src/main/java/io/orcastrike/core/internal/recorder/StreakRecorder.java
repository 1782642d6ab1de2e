package io.orcastrike.core.internal.recorder;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.orcastrike.api.internal.PathIds;
import io.orcastrike.core.internal.metrics.NameLimit;
import io.orcastrike.core.internal.metrics.RedirectStreak;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.Stats;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the {@link RedirectStreak} of the requests of one name. Times are nanoseconds of the
 * run's clock. While no call is redirected, it only reads.
 *
 * <p>Safe for use by many threads.
 */
public final class StreakRecorder {
  private static final int MAX_LOGINS = 16;

  /** The steps of the logins after which a call was served directly. */
  private volatile Set<String> servedAfter = Set.of();

  /** Whether a call was served directly, or followed a login that was not refused. */
  private volatile boolean hasAdmitted;

  /** Null unless there is a streak. The fields below are guarded by this. */
  private volatile @Nullable String path;

  /** The only such path so far, or else {@link Stats#OTHER}. */
  private @Nullable String pathWithIds;

  private boolean wasServed;
  private boolean wasRefused;
  private long calls;
  private long from;
  private long to;
  private long longestEarlier;

  StreakRecorder() {}

  /**
   * Notes a successful call without an unexpected redirect.
   *
   * @param isFirstVisit whether it is in a looping user's first iteration, in which the user may be
   *     about to log in without a password
   */
  public void served(long begin, LastLogin login, boolean isFirstVisit) {
    if (!hasAdmitted) {
      hasAdmitted = true;
    }
    if (!servedAfter.contains(login.step()) && !(isFirstVisit && login.step().isEmpty())) {
      addServedAfter(login.step());
    }
    if (path != null) {
      end(begin);
    }
  }

  private synchronized void addServedAfter(String login) {
    if (servedAfter.size() < MAX_LOGINS) {
      servedAfter =
          Stream.concat(servedAfter.stream(), Stream.of(login)).collect(toUnmodifiableSet());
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
  public synchronized void redirected(
      String endedAt, LastLogin login, long iterationBegin, long end) {
    if (path == null) {
      calls = 0;
      from = end;
      to = end;
      wasServed = false;
    }
    wasServed |= servedAfter.contains(login.step());
    wasRefused |= login.wasRefused();
    hasAdmitted |= !login.step().isEmpty() && !login.wasRefused();
    path = path == null || endedAt.equals(path) ? endedAt : Stats.OTHER;
    calls++;
    if (iterationBegin >= from) {
      to = Math.max(to, end);
    }
  }

  /**
   * Tells whether an unexpected redirect may be due to an expired session. It is not if the page
   * has never been served after that login, or if the ids in the paths vary.
   */
  synchronized boolean isSuspect(String endedAt, LastLogin login) {
    if (!login.step().isEmpty() && !login.wasRefused() && !servedAfter.contains(login.step())) {
      return false;
    }
    if (endedAt.equals(pathWithIds) || PathIds.fold(endedAt).equals(endedAt)) {
      return true;
    }
    pathWithIds = pathWithIds == null ? endedAt : Stats.OTHER;
    return false;
  }

  synchronized Optional<RedirectStreak> streak(
      RedirectStreak.Request request, MetricsRecorder recorder) {
    return Optional.ofNullable(path)
        .map(
            raw ->
                new RedirectStreak(
                    request,
                    TextClipper.text(recorder.path(raw), NameLimit.MAX_LENGTH),
                    recorder.page(raw),
                    wasServed,
                    wasRefused && !hasAdmitted,
                    calls,
                    recorder.micros(from),
                    recorder.micros(to),
                    longestEarlier / 1_000));
  }
}
