package io.orcastrike.report.capacity;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import java.util.List;
import java.util.OptionalDouble;

/** Summarizes the trials in one line. */
final class CapacitySummary {
  private final LoadUnit unit;
  private final SearchOutcome ending;
  private final List<Trial> trials;
  private final TrialsByLoad tried;

  CapacitySummary(LoadUnit unit, SearchOutcome ending, List<Trial> trials) {
    this.unit = unit;
    this.ending = ending;
    this.trials = trials;
    this.tried = new TrialsByLoad(trials);
  }

  Capacity capacity(List<String> thresholds) {
    return new CapacityData(thresholds, unit, tried.low(), tried.high(), trials, text());
  }

  private String text() {
    if (tried.low().isEmpty()) {
      if (tried.everPassed().isPresent()) {
        return "results were mixed, and no load is known to be safe";
      }
      if (tried.high().isEmpty()) {
        return "no load could be judged";
      }
      String failing = unit.words(tried.high().getAsDouble());
      return ending == SearchOutcome.NEVER_PASSED
          ? "cannot handle even " + failing
          : "cannot handle %s, and no lower load has passed".formatted(failing);
    }
    String soFar = ending == SearchOutcome.UNFINISHED ? "so far " : "";
    String passing = reached(tried.low().getAsDouble());
    return tried.high().isEmpty()
        ? "%shandles at least %s".formatted(soFar, passing)
        : "%shandles %s, but not %s"
            .formatted(soFar, passing, Formats.number(tried.high().getAsDouble(), 6));
  }

  /** Returns a passing load, and for users the throughput that they reached on average. */
  private String reached(double load) {
    OptionalDouble achieved =
        trials.stream()
            .filter(trial -> trial.load() == load && trial.outcome() == Outcome.PASSED)
            .flatMapToDouble(trial -> trial.achieved().stream())
            .average();
    return unit == LoadUnit.USERS && achieved.isPresent()
        ? "%s (%s)"
            .formatted(
                unit.words(load),
                LoadUnit.perSecond(Formats.number(achieved.getAsDouble(), 2), "request"))
        : unit.words(load);
  }
}
