package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.verdict.Track.Tick;

/**
 * The versions of a run on which a threshold is judged. The threshold fails if {@code measured} and
 * {@code excused} both fail, and is undecided if only {@code measured} does.
 *
 * <p>Used by one thread at a time.
 *
 * @param bestCase the run without any {@link GeneratorLag}, which the result shows
 * @param excused the run without the lag that exceeds its {@code maxLag}. If that is zero, this is
 *     the same object as {@code bestCase}, since a track with long windows is large.
 */
record Tracks(Criterion criterion, Track measured, Track bestCase, Track excused) {
  static Tracks of(Criterion criterion, boolean ignoresSomeLag) {
    Track bestCase = Track.bestCase(criterion);
    Track excused = ignoresSomeLag ? Track.bestCase(criterion) : bestCase;
    return new Tracks(criterion, Track.measured(criterion), bestCase, excused);
  }

  /** Adds what was measured in a second. */
  void add(Tick tick, Sample sample, GeneratorLag lag) {
    Sample empty = empty(tick);
    measured.add(tick, lag.load(tick.workloads()).add(sample).add(empty));
    bestCase.add(tick, without(lag.all(), tick, sample).add(empty));
    if (excused != bestCase) {
      excused.add(tick, without(lag, tick, sample).add(empty));
    }
  }

  /** Adds a second in which nothing counts for the threshold. */
  void addEmpty(Tick tick) {
    Sample empty = empty(tick);
    measured.add(tick, empty);
    bestCase.add(tick, empty);
    if (excused != bestCase) {
      excused.add(tick, empty);
    }
  }

  private Sample without(GeneratorLag lag, Tick tick, Sample sample) {
    Sample best = lag.bestCase(criterion.reader(), criterion.of(), tick.workloads(), sample);
    if (tick.loadSeconds(tick.workloads()) <= 0) {
      best.idleSeconds = 0;
    }
    return best.add(lag.load(tick.workloads()));
  }

  /** Returns a sample that has only the time of a second's measured load. */
  private Sample empty(Tick tick) {
    Sample empty = new Sample();
    if (criterion.covers(tick.second())) {
      empty.seconds = tick.loadSeconds(Selection.workloads(tick.periods().plan(), criterion.of()));
    }
    return empty;
  }
}
