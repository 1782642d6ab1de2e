package io.orcastrike.report.compare;

import io.orcastrike.result.SeriesKey;
import java.util.List;

/**
 * Whether a run is worse than another, and what changed.
 *
 * <p>Immutable.
 *
 * @param outcome of all figures together
 * @param reasons for the outcome, in plain words, the most important first
 * @param smallest the smallest detectable changes, as text; may be empty
 * @param changes figure by figure, each scenario followed by its steps
 * @param setUp the differences in setup
 */
public record Comparison(
    Outcome outcome,
    List<String> reasons,
    String smallest,
    List<Change> changes,
    List<Difference> setUp) {

  /** Copies the lists. */
  public Comparison {
    reasons = List.copyOf(reasons);
    changes = List.copyOf(changes);
    setUp = List.copyOf(setUp);
  }

  /** The outcome of a comparison, with the command's exit code. */
  public enum Outcome {
    /** Significantly better, and by enough to matter. */
    BETTER(0),
    /** Significantly worse, and by enough to matter. */
    WORSE(99),
    /** No relevant change can be distinguished from noise. */
    NOISE(0),
    /** No regression was found, but the data cannot rule one out. */
    NOT_COMPARABLE(98);

    private final int exitCode;

    Outcome(int exitCode) {
      this.exitCode = exitCode;
    }

    /** Returns the exit code of a process that ends with this outcome. */
    public int exitCode() {
      return exitCode;
    }
  }

  /**
   * How a figure of a series changed.
   *
   * @param key which series
   * @param figure such as {@code p95} or {@code errors}
   * @param unit {@code ms}, {@code /s}, {@code %} for shares from 0 to 1, or {@code times}
   * @param before the earlier value
   * @param after the later value
   * @param smallest the smallest detectable change: absolute for shares, otherwise relative to the
   *     earlier value; infinite or NaN if unknown
   * @param outcome how the change is rated
   */
  public record Change(
      SeriesKey key,
      String figure,
      String unit,
      double before,
      double after,
      double smallest,
      Outcome outcome) {}

  /**
   * A difference in the setup of two runs.
   *
   * @param what such as {@code test} or {@code parameter rate}
   * @param before the earlier value; empty if absent
   * @param after the later value; empty if absent
   */
  public record Difference(String what, String before, String after) {}
}
