package io.orcastrike.report.compare;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Selector;
import io.orcastrike.result.CostResult;
import java.util.List;

/**
 * Whether a run is worse than another, and what changed.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public sealed interface Comparison permits ComparisonData {
  /** Returns the outcome of all figures together. */
  Outcome outcome();

  /** Returns the exit code of the outcome, or 0 if the run was {@linkplain #accepted accepted}. */
  default int exitCode() {
    return accepted() ? 0 : outcome().exitCode();
  }

  /**
   * Returns, in plain words, why the figures may not show the true change. If there is such a
   * doubt, the runs are not comparable, unless the later one is worse.
   */
  List<String> doubts();

  /**
   * Returns whether times or throughput are worse, but on a machine that was {@linkplain
   * RunComparer#wasMuchBusier much busier}. That is a {@linkplain #doubts doubt}, so only errors
   * and costs can then make the outcome worse.
   */
  boolean slowerOnBusierMachine();

  /** Returns the changes figure by figure, each scenario followed by its steps. */
  List<Change> changes();

  /**
   * Returns the changes that count, worse before better, failures before times, and the largest
   * first. A change that a step or the requests of the scenario already show comes last. Of several
   * percentiles that moved together, only one is included: p95 if it is among them.
   */
  default List<Change> largestChanges() {
    return ChangeOrder.largest(changes());
  }

  /** Returns the changes without those that a step or the requests of the scenario already show. */
  default List<Change> narrowestChanges() {
    return changes().stream().filter(ChangeOrder.repetitions(changes()).negate()).toList();
  }

  /**
   * Returns at most three changes that are larger than the variation within the runs, but within
   * their allowance. Each is rated by its direction. They do not affect the outcome.
   */
  List<Change> possibleChanges();

  /**
   * Returns the SQL statements that read more per call, if the blocks per iteration could not be
   * compared.
   */
  List<StatementChange> heavierStatements();

  /** Returns the costs per iteration that both sides have, whether or not they changed. */
  List<CostChange> costs();

  /**
   * Returns what could not be judged, such as {@code p95 of "browse"} or {@code SQL statements}:
   * figures that were left out, or that have too little data. They do not affect the outcome.
   */
  List<String> unjudged();

  /**
   * Returns what does not affect the exit code, but belongs beside the outcome: requests that end
   * at another path, answers that halved or doubled in size, and costs that may be higher.
   */
  List<String> warnings();

  /** Returns sentences on how the test changed, and what the comparison could not have seen. */
  List<String> notes();

  /**
   * Returns, in plain words, the requests and scenarios that the test has gained or lost. They can
   * make the later run worse, although the target is the same.
   */
  List<String> testChanges();

  /** Returns the number of earlier runs. */
  int runsBefore();

  /** Returns the number of later runs. */
  int runsAfter();

  /** Returns the differences in setup. */
  List<Difference> setUp();

  /** Returns whether a baseline accepted the run, although it is worse or not comparable. */
  boolean accepted();

  /**
   * Returns the names of the parameters that selected the old build, sorted. It is empty unless the
   * runs were a {@linkplain RunComparer#pair pair}.
   */
  List<String> against();

  /** Tells whether the runs were a {@linkplain RunComparer#pair pair}. */
  default boolean isPair() {
    return !against().isEmpty();
  }

  /** Returns how each request of a pair changed, in the order of the journeys. */
  List<TypicalTime> typicalTimes();

  /** The outcome of a comparison, with the command's exit code. */
  @Experimental
  enum Outcome {
    /** Significantly better, and by enough to matter. */
    BETTER(0),
    /** Significantly worse, and by enough to matter. */
    WORSE(99),
    /** No relevant change can be distinguished from noise. */
    NOISE(0),
    /** No regression is certain, but the data cannot rule one out. */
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

  /** How a {@linkplain CostResult cost} of an iteration changed. Amounts are in the cost's unit. */
  @Experimental
  sealed interface CostChange permits CostChangeData {
    /** Returns the cost's {@linkplain CostResult#name name}. */
    String name();

    /** Returns the level of the earlier runs. */
    double before();

    /** Returns the median of the later runs. */
    double after();

    /** Returns the value above which the cost is worse. */
    double allowed();

    /** Returns how the change is rated. */
    Outcome outcome();

    /**
     * Returns the labels of at most three methods that account for an increase, the largest first.
     * It is empty if the cost is no worse, or the samples do not tell.
     */
    List<String> methods();

    /** Returns the share of the increase, 0 to 1, that those methods account for. */
    double explained();

    /**
     * Returns at most three statements that account for an increase in a database's cost, the
     * largest first.
     */
    List<StatementChange> statements();
  }

  /** How an SQL statement became more expensive. */
  @Experimental
  sealed interface StatementChange permits StatementChangeData {
    /** Returns the statement's text, as in the later run's result. */
    String text();

    /** Returns what changed, which determines the unit. */
    StatementChange.Kind kind();

    /** Returns the median of the earlier runs. */
    double before();

    /** Returns the later value. */
    double after();

    /** What changed. Later versions may add kinds. */
    @Experimental
    enum Kind {
      /** No earlier run has the statement. The values are calls per iteration. */
      NEW,
      /** It runs more often. The values are calls per iteration. */
      MORE_CALLS,
      /** It reads more. The values are blocks per call. */
      MORE_BLOCKS
    }
  }

  /** How a figure of a scenario or step changed. */
  @Experimental
  sealed interface Change permits ChangeData {
    /**
     * Returns what changed: the requests of a scenario, its iterations, or one of its steps or
     * phases. For a custom distribution, it has no scenario, and the name as its step.
     */
    Selector key();

    /**
     * Returns what was compared, which determines the unit: a share from 0 to 1 for errors and
     * checks, successes per second for throughput, milliseconds for latency, a factor for growth,
     * and the author's own unit for a distribution.
     */
    Change.Kind kind();

    /** Returns the figure's name as people read it, such as {@code p95} or {@code errors}. */
    String figure();

    /** Returns the level of the earlier runs. */
    double before();

    /** Returns the later value. */
    double after();

    /**
     * Returns the value above which the figure is worse or, for throughput, below which. It is NaN
     * if the runs have too little data for an allowance.
     */
    double allowed();

    /** Returns how the change is rated. */
    Outcome outcome();

    /** What a change compares. Later versions may add kinds. */
    @Experimental
    enum Kind {
      /** The share of iterations, requests or steps that failed. */
      ERRORS,
      /** The share of a check's evaluations that failed. */
      CHECK,
      /** The iterations or requests per second that succeeded during the measured load. */
      THROUGHPUT,
      /** A percentile of the times. */
      LATENCY,
      /** The median latency in the last third of a run, divided by that in the first. */
      GROWTH,
      /** A percentile of a custom distribution that has an upper limit. */
      DISTRIBUTION
    }
  }

  /**
   * A difference in the setup of two runs.
   *
   * @param what such as {@code test} or {@code parameter rate}
   * @param before the earlier value; empty if absent
   * @param after the later value; empty if absent
   */
  @Experimental
  record Difference(String what, String before, String after) {}
}
