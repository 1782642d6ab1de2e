package io.orcastrike.core.internal.ledger;

import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.AffectedWrites.ExampleWrite;
import io.orcastrike.result.AffectedWrites.Period;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** Collects the writes of all drones that had the same outcome. */
final class AffectedWritesBuilder {
  private final List<ExampleWrite> examples = new ArrayList<>();
  private List<Period> periods = new ArrayList<>();

  /** Adds writes of one drone. */
  void add(BitSet counters, DroneWrites drone, IdSeries ids) {
    int room = AffectedWrites.MAX_EXAMPLES;
    for (DroneWrites.Interval interval : drone.intervals()) {
      BitSet within = counters.get(interval.fromCounter(), interval.toCounter());
      if (!within.isEmpty()) {
        periods.add(new Period(interval.fromSecond(), interval.toSecond(), within.cardinality()));
      }
      for (int i = within.nextSetBit(0); i >= 0 && room > 0; i = within.nextSetBit(i + 1)) {
        String id = ids.id(interval.fromCounter() + (long) i);
        examples.add(new ExampleWrite(id, OptionalLong.of(interval.fromSecond())));
        room--;
      }
    }
    examples.sort(Comparator.comparingLong(example -> example.second().orElseThrow()));
    examples
        .subList(Math.min(examples.size(), AffectedWrites.MAX_EXAMPLES), examples.size())
        .clear();
    periods.sort(Comparator.comparingInt(Period::fromSecond));
    joinPeriods(0);
  }

  AffectedWrites build() {
    for (int gap = 1; periods.size() > AffectedWrites.MAX_PERIODS; gap *= 2) {
      joinPeriods(gap);
    }
    return new AffectedWrites(periods.stream().mapToLong(Period::count).sum(), examples, periods);
  }

  /** Joins periods that are at most the given seconds apart. */
  private void joinPeriods(int gap) {
    List<Period> joined = new ArrayList<>();
    for (Period next : periods) {
      if (joined.isEmpty() || next.fromSecond() - joined.getLast().toSecond() > gap) {
        joined.add(next);
      } else {
        Period last = joined.removeLast();
        int to = Math.max(last.toSecond(), next.toSecond());
        joined.add(new Period(last.fromSecond(), to, last.count() + next.count()));
      }
    }
    periods = joined;
  }
}
