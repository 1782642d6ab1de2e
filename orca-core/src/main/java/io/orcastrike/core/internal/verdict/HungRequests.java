package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds request names that once succeeded, and then only timed out until the load ended. While
 * other requests succeed there is no stall, and the few timeouts can meet any limit on errors.
 *
 * <p>Used by one thread at a time.
 */
final class HungRequests {
  /** The status with which a proxy reports that it gave up before the test did. */
  private static final String GATEWAY_TIMEOUT = "504";

  private static final Comparator<Fault.Hang> EARLIEST_FIRST =
      Comparator.comparing(Fault.Hang::since)
          .thenComparing(each -> each.place().scenario())
          .thenComparing(each -> each.place().step());

  /** Has an entry for each name that has succeeded. */
  private final Map<Name, Silence> silences = new HashMap<>();

  private record Name(String workload, String scenario, String step) {
    Name(SeriesKey key) {
      this(key.workload(), key.scenario(), key.step());
    }
  }

  /** The timeouts of a name since it last ended in any other way. Times are seconds of the run. */
  private static final class Silence {
    final int since;
    int firstStart = Integer.MAX_VALUE;
    int lastEnd;
    long timeouts;

    Silence(int since) {
      this.since = since;
    }

    /**
     * Counts only the calls that began in the second of the last response, or later. Timeouts take
     * long, so they are the last calls to end even if later ones succeeded.
     */
    void add(SeriesStats timedOut, Second second) {
      long tooOldMicros = (second.end() - since) * 1_000_000L + 500_000;
      timeouts += timedOut.count() - timedOut.times().countFrom(tooOldMicros);
      firstStart = Math.clamp(second.start(timedOut.times().max().orElse(0)), since, firstStart);
      lastEnd = second.end();
    }

    /**
     * Users think between their calls, so the timeouts reach the end of the load if less of it
     * remained than they had lasted. A login that only the ramp-up calls does not.
     */
    boolean isHang(double loadEnd) {
      double length = Math.min(lastEnd, loadEnd) - firstStart;
      return timeouts >= Measurements.MIN_CASES
          && length >= StallDetector.MIN_SECONDS
          && loadEnd - lastEnd < length;
    }
  }

  /** Adds a second. Call once for each, in order. */
  void add(GeneratorLag lag) {
    Second second = lag.second();
    for (SeriesCount series : second.counts().counts()) {
      if (isNamedRequest(series.key(), IterationOutcome.SUCCEEDED)) {
        silences.put(new Name(series.key()), new Silence(second.end()));
      }
    }
    for (SeriesStats failed :
        second.counts().series(key -> isNamedRequest(key, IterationOutcome.FAILED))) {
      Name name = new Name(failed.key());
      Silence silence = silences.get(name);
      if (silence == null || silence.since == second.end()) {
        continue;
      }
      if (failed.timeouts() + failed.statuses().getOrDefault(GATEWAY_TIMEOUT, 0L)
          < failed.count()) {
        silences.put(name, new Silence(second.end()));
      } else if (!lag.explainsSilenceSince(silence.since)) {
        silence.add(failed, second);
      }
    }
  }

  private static boolean isNamedRequest(SeriesKey key, IterationOutcome outcome) {
    return key.kind() == SeriesKey.Kind.REQUEST
        && !key.step().isEmpty()
        && key.outcome() == outcome;
  }

  /** Returns the requests that hung, the earliest first. */
  Stream<Fault.Hang> hangs(Measurements run) {
    Stream.Builder<Fault.Hang> hangs = Stream.builder();
    silences.forEach(
        (name, silence) -> {
          if (silence.isHang(run.periods().end(run.plan().schedule(name.workload)))) {
            Fault.Place place = run.place(name.scenario, name.step);
            hangs.add(
                new Fault.Hang(name.workload, place, Duration.ofSeconds(silence.since), false));
          }
        });
    return hangs.build().sorted(EARLIEST_FIRST);
  }
}
