package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The part of a run that a threshold judges, counted from the start of the run. */
record JudgedTime(Duration from, Optional<Duration> until) {
  static final JudgedTime WHOLE_RUN = new JudgedTime(Duration.ZERO, Optional.empty());

  static JudgedTime of(Threshold threshold) {
    return new JudgedTime(threshold.from(), threshold.until());
  }

  /** Returns the times of some thresholds; the whole run if there is none. */
  static Set<JudgedTime> of(Stream<Threshold> thresholds) {
    Set<JudgedTime> times = new LinkedHashSet<>(thresholds.map(JudgedTime::of).toList());
    return times.isEmpty() ? Set.of(WHOLE_RUN) : times;
  }

  /** Returns a threshold that judges only this time. */
  Threshold applyTo(Threshold threshold) {
    Threshold later = from.isZero() ? threshold : threshold.from(from);
    return until.map(later::until).orElse(later);
  }

  boolean overlaps(Duration start, Duration end) {
    return from.compareTo(end) <= 0 && reaches(start.toSeconds() + 1);
  }

  /** Tells whether it lasts at least until a second of the run. */
  boolean reaches(long second) {
    return until.map(end -> end.toSeconds() >= second).orElse(true);
  }
}
