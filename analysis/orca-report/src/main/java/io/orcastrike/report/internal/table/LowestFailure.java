package io.orcastrike.report.internal.table;

import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import java.util.List;
import java.util.Optional;

/**
 * The trial that shows why the lowest failing load of a search failed.
 *
 * @param number of the trial, from 1
 */
public record LowestFailure(int number, Trial trial) {
  /**
   * Returns the last trial with a diagnosis at the upper end of the capacity. If no load failed
   * every time, the lowest that ever failed takes its place.
   */
  public static Optional<LowestFailure> of(Capacity capacity) {
    List<Trial> trials = capacity.trials();
    List<Trial> failed = trials.stream().filter(each -> each.outcome() == Outcome.FAILED).toList();
    double load = capacity.high().orElse(failed.stream().mapToDouble(Trial::load).min().orElse(0));
    return failed.reversed().stream()
        .filter(each -> each.load() == load && !each.diagnosis().isEmpty())
        .findFirst()
        .map(each -> new LowestFailure(trials.indexOf(each) + 1, each));
  }

  /** Returns the load and the trial, such as {@code 220/s failed (trial 5)}. */
  public String text() {
    return "%s failed (trial %s)".formatted(trial.unit().text(trial.load()), number);
  }

  /** Returns the lines of the diagnosis. The first is the main cause. */
  public List<String> lines() {
    return trial.diagnosis().stream().flatMap(String::lines).toList();
  }
}
