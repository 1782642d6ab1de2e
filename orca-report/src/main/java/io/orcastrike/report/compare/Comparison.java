package io.orcastrike.report.compare;

import io.orcastrike.result.SeriesKey;
import java.util.List;

/**
 * Whether a run is worse than another, and what changed.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
public interface Comparison {
  /** Returns the outcome of all figures together. */
  Outcome outcome();

  /** Returns the reasons for the outcome, in plain words, the most important first. */
  List<String> reasons();

  /** Returns the smallest detectable changes, as text; may be empty. */
  String smallest();

  /** Returns the changes figure by figure, each scenario followed by its steps. */
  List<Change> changes();

  /** Returns the differences in setup. */
  List<Difference> setUp();

  /** The outcome of a comparison, with the command's exit code. */
  enum Outcome {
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

  /** How a figure of a series changed. */
  interface Change {
    /** Returns which series changed. */
    SeriesKey key();

    /**
     * Returns what was compared, which determines the unit: a share from 0 to 1 for errors and
     * checks, iterations per second for throughput, milliseconds for latency, a factor for growth.
     */
    Kind kind();

    /** Returns the figure's name as people read it, such as {@code p95} or {@code errors}. */
    String figure();

    /** Returns the earlier value. */
    double before();

    /** Returns the later value. */
    double after();

    /**
     * Returns the smallest detectable change: absolute for shares, otherwise relative to the
     * earlier value; infinite or NaN if unknown.
     */
    double smallest();

    /** Returns how the change is rated. */
    Outcome outcome();

    /** What a change compares. Later versions may add kinds. */
    enum Kind {
      /** The share of iterations or steps that failed. */
      ERRORS,
      /** The share of a check's evaluations that failed. */
      CHECK,
      /** The iterations per second that succeeded. */
      THROUGHPUT,
      /** A percentile of the response time or service time. */
      LATENCY,
      /** The median latency in the last third of a run, divided by that in the first. */
      GROWTH
    }
  }

  /**
   * A difference in the setup of two runs.
   *
   * @param what such as {@code test} or {@code parameter rate}
   * @param before the earlier value; empty if absent
   * @param after the later value; empty if absent
   */
  record Difference(String what, String before, String after) {}
}
