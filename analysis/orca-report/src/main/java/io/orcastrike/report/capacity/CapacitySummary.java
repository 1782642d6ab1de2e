package io.orcastrike.report.capacity;

import io.orcastrike.api.Rate;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Summarizes the trials in plain words. */
final class CapacitySummary {
  private final SearchOutcome ending;
  private final List<Trial> trials;
  private final TrialsByRate tried;

  CapacitySummary(SearchOutcome ending, List<Trial> trials) {
    this.ending = ending;
    this.trials = trials;
    this.tried = new TrialsByRate(trials);
  }

  Capacity capacity(List<String> thresholds) {
    return new CapacityData(thresholds, tried.low(), tried.high(), trials, text());
  }

  private String text() {
    return switch (ending) {
      case FOUND -> ends() + between();
      case NEVER_FAILED ->
          tried.everBroken().isEmpty()
              ? ends() + ", the maximum rate of the search"
              : "%sno rate failed every time, but a trial at %s did%s"
                  .formatted(
                      ends().isEmpty() ? "" : ends() + "; ",
                      rate(tried.everBroken()),
                      why(Outcome.FAILED));
      case NEVER_PASSED -> ends() + ", the minimum rate of the search" + why(Outcome.FAILED);
      case OUT_OF_REACH ->
          "%s%s the results are invalid%s: the drones reached their limit before the target did; add drones"
              .formatted(
                  tried.low().isPresent() ? low() + "; at " : "at ",
                  rate(tried.outOfReach()),
                  why(Outcome.INVALID));
      case UNFINISHED ->
          "inconclusive after %s trials%s"
              .formatted(trials.size(), ends().isEmpty() ? "" : ": " + ends() + between());
    };
  }

  private String ends() {
    List<String> ends = new ArrayList<>();
    if (tried.low().isPresent()) {
      ends.add(low());
    }
    if (tried.high().isPresent()) {
      int times = tried.at(tried.high().getAsDouble()).broken();
      ends.add("failed at %s in %s of %s trials".formatted(rate(tried.high()), times, times));
    }
    return String.join("; ", ends);
  }

  private String low() {
    int times = tried.at(tried.low().orElseThrow()).kept();
    return "passed at %s in %s of %s trials".formatted(rate(tried.low()), times, times);
  }

  private String between() {
    double low = tried.low().orElse(0);
    double high = tried.high().orElse(Double.POSITIVE_INFINITY);
    boolean both = trials.stream().anyMatch(trial -> trial.rate() > low && trial.rate() < high);
    return both ? "; results in between were mixed" : "";
  }

  /** The reason that the last trial of that outcome gave. */
  private String why(Outcome outcome) {
    return trials.stream()
        .filter(trial -> trial.outcome() == outcome && !trial.reason().isEmpty())
        .reduce((earlier, later) -> later)
        .map(trial -> " (%s)".formatted(trial.reason()))
        .orElse("");
  }

  private static String rate(OptionalDouble perSecond) {
    return new Rate(perSecond.orElseThrow()).toString();
  }
}
