package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.List;
import java.util.stream.Stream;

/**
 * What happened when a run's results were handed to its sinks. It stands beside the {@link
 * RunReport}, whose verdict is about the load alone.
 *
 * <p>Immutable.
 *
 * @param sinks the status of each sink that takes intervals or is required
 * @param failures one sentence for each required sink that is missing data, and one if the result
 *     could not be saved
 * @param warnings one sentence for each call of a sink that failed or did not finish, and for each
 *     result file that could not be written
 * @param isResultUnsaved whether the run's store could not save its result; not part of {@code
 *     result.json}
 */
public record Deliveries(
    List<Delivery> sinks,
    List<String> failures,
    List<String> warnings,
    @Experimental boolean isResultUnsaved) {

  /** The deliveries of a run whose sinks have nothing to report. */
  public static final Deliveries NONE = new Deliveries(List.of(), List.of(), List.of(), false);

  /** Copies the lists. Later versions may add components. */
  @Experimental
  public Deliveries {
    sinks = List.copyOf(sinks);
    failures = List.copyOf(failures);
    warnings = List.copyOf(warnings);
  }

  /** Tells whether a required sink is missing data, or the result could not be saved. */
  public boolean failed() {
    return !failures.isEmpty();
  }

  /**
   * Returns the report's verdict, but if a delivery {@link #failed}, {@link Verdict#NOT_COMPLETED}
   * takes the place of one that {@linkplain Verdict#reachedEnd reached its end}. This ignores any
   * baseline: to learn whether a run passed, use {@link io.orcastrike.core.Run#outcome}.
   */
  @Experimental
  public Verdict outcome(RunReport report) {
    return failed() && report.verdict().reachedEnd() ? Verdict.NOT_COMPLETED : report.verdict();
  }

  /** Returns a copy whose result is unsaved, and whose failures say so. */
  @Experimental
  public Deliveries withResultUnsaved() {
    Stream<String> unsaved = Stream.of("the result could not be saved");
    List<String> all = Stream.concat(unsaved, failures.stream()).distinct().toList();
    return new Deliveries(sinks, all, warnings, true);
  }

  /** Returns a copy with further warnings. */
  @Experimental
  public Deliveries withWarnings(List<String> others) {
    List<String> all = Stream.concat(warnings.stream(), others.stream()).distinct().toList();
    return new Deliveries(sinks, failures, all, isResultUnsaved);
  }
}
