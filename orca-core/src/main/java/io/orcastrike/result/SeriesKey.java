package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * Identifies a series: the iterations of a scenario, its requests or one of its steps, with one
 * outcome.
 *
 * <p>Immutable.
 *
 * @param workload the workload's name
 * @param scenario the scenario's name
 * @param kind what the series measures
 * @param parent the name of the group around a step, or of a phase's request; otherwise empty
 * @param step the name by which thresholds refer to it; empty for iterations and for all requests
 * @param outcome how it ended
 * @param warmUp whether it belongs to the warm-up, which is shown but never evaluated. In a
 *     capacity search for journeys, so does what follows the load
 */
public record SeriesKey(
    String workload,
    String scenario,
    Kind kind,
    String parent,
    String step,
    IterationOutcome outcome,
    boolean warmUp) {

  /** The step name for time spent waiting for the in-flight limit. */
  public static final String WAITING = "(in-flight limit)";

  /** The name for steps, checks, counters or distributions that exceed the limit on names. */
  public static final String OTHER = "(other)";

  private static final String BEFORE_PHASE = " > ";

  /** What a series measures. Later versions may add kinds. */
  public enum Kind {
    /** Whole iterations. */
    ITERATION,
    /**
     * All of a scenario's requests together. In their response time, an iteration's first request
     * includes the time by which the iteration started late.
     */
    ALL_REQUESTS,
    /**
     * A step without steps inside it. A call of a group is recorded as a request instead if the
     * group failed although no step inside it caused that.
     */
    REQUEST,
    /** A step around others, or a poll. */
    GROUP,
    /** A detail of a request, such as connecting or the gap between two messages. */
    PHASE,
    /** The time for which arrivals waited for the in-flight limit. */
    WAITING
  }

  /** Creates the key of a request outside of any group or, if the step is empty, of iterations. */
  public SeriesKey(
      String workload, String scenario, String step, IterationOutcome outcome, boolean warmUp) {
    this(
        workload,
        scenario,
        step.isEmpty() ? Kind.ITERATION : Kind.REQUEST,
        "",
        step,
        outcome,
        warmUp);
  }

  /** Returns the step name of a phase, such as {@code catalog > first byte}. */
  @Experimental
  public static String nameOfPhase(String request, String phase) {
    return request + BEFORE_PHASE + phase;
  }

  /** Returns the step's name; for a phase, without that of its request. */
  public String label() {
    String prefix = nameOfPhase(parent, "");
    return kind == Kind.PHASE && step.startsWith(prefix) ? step.substring(prefix.length()) : step;
  }

  /** Returns a copy with the given outcome and warm-up flag. */
  @Experimental
  public SeriesKey with(IterationOutcome otherOutcome, boolean ofWarmUp) {
    return new SeriesKey(workload, scenario, kind, parent, step, otherOutcome, ofWarmUp);
  }

  /** Returns the key of another series of the same scenario. */
  @Experimental
  public SeriesKey withStep(Kind otherKind, String otherParent, String otherStep) {
    return new SeriesKey(workload, scenario, otherKind, otherParent, otherStep, outcome, warmUp);
  }

  /** Returns the key by which thresholds and comparisons know a step, whatever its group. */
  public SeriesKey byName() {
    return isRequestOrGroup() ? withStep(Kind.REQUEST, "", step) : this;
  }

  /** Tells whether this is a series of whole iterations. */
  public boolean isIteration() {
    return kind == Kind.ITERATION;
  }

  /** Tells whether this is a step that the test made: a request or a group. */
  public boolean isRequestOrGroup() {
    return kind == Kind.REQUEST || kind == Kind.GROUP;
  }

  /** Tells whether the series has response times as well: iterations and all requests do. */
  public boolean hasResponseTimes() {
    return kind == Kind.ITERATION || kind == Kind.ALL_REQUESTS;
  }
}
