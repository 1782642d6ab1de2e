package io.orcastrike.report.format;

import io.orcastrike.report.Interval;
import io.orcastrike.report.RunReport;
import io.orcastrike.report.SteeringEvent;
import java.util.Optional;

/**
 * The average rates of a run, as the terminal and the report show them.
 *
 * <p>Immutable.
 *
 * @param target iterations per second that were due
 * @param achieved iterations per second that started
 * @param seconds the time that both are averaged over
 */
public record AverageRates(double target, double achieved, double seconds) {
  /** Returns the rates of a run; empty if its load never started. */
  public static Optional<AverageRates> of(RunReport report) {
    double elapsed = report.elapsed().toNanos() / 1e9;
    double planned = report.info().planned().toNanos() / 1e9;
    // Nothing is due after the planned end, unless steering has moved it.
    boolean steered = report.steering().stream().anyMatch(SteeringEvent::accepted);
    double seconds = steered ? elapsed : Math.min(elapsed, planned);
    if (seconds <= 0) {
      return Optional.empty();
    }
    long due = report.timeline().stream().mapToLong(Interval::target).sum();
    return Optional.of(
        new AverageRates(due / seconds, report.totals().started() / seconds, seconds));
  }
}
