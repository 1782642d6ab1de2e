package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.List;
import java.util.Optional;

/**
 * A reason for a verdict, or a warning, in words. Its wording is for people and may change; a
 * program should read {@link RunReport#faults}.
 *
 * <p>Immutable.
 *
 * @param kind what it is about
 * @param subject the expression of a threshold that did not pass; otherwise empty
 * @param text what happened
 * @param explanation details that follow the text; may be empty
 * @param advice what to do about it, if that is not part of the text
 * @param faults the values behind the text. For a threshold they are its causes, so there are none
 *     if its result says it all
 */
public record Notice(
    Kind kind,
    String subject,
    String text,
    String explanation,
    Optional<String> advice,
    @Experimental List<Fault> faults) {
  /** Copies the faults. */
  @Experimental
  public Notice {
    faults = List.copyOf(faults);
  }

  /** Creates a notice without advice or faults. */
  @Experimental
  public Notice(Kind kind, String subject, String text, String explanation) {
    this(kind, subject, text, explanation, Optional.empty(), List.of());
  }

  /** What a notice is about. Later versions may add kinds. */
  public enum Kind {
    /**
     * Thresholds did not pass. Those with the same cause share one notice, whose text is that cause
     * and whose subject is the first of them.
     */
    THRESHOLD,
    /**
     * A default threshold failed, but is only a warning: see {@link Fault.DefaultExceeded}. Unless
     * the run has failed anyway, the advice has the line that would make it fail.
     */
    DEFAULT_THRESHOLD,
    /** A threshold failed during the load, and ended the run early. */
    ENDED_BY_THRESHOLD,
    /** Thresholds were left out, because only part of the plan ran. */
    OMITTED_THRESHOLDS,
    /** The system under test stalled or failed. */
    TARGET,
    /** The test, its plan or its parameters need attention. */
    TEST,
    /** The drones were late or overloaded, or one of them had a problem. */
    DRONE,
    /**
     * Less load was generated than planned, because of pacing, rows or the limit on arrivals in
     * flight.
     */
    LOAD,
    /** The run could not start or finish, it lost a drone or data, or its leader fell behind. */
    RUN,
    /** A person, a program or a signal stopped or aborted the run. */
    STOP,
    /** A probe had a problem, or found that the measurement was disturbed. */
    PROBE,
    /** The probes found a leak in the target, or nothing that explains a slow run. */
    DIAGNOSIS
  }

  /** Returns a notice without a subject or an explanation. */
  public static Notice of(Kind kind, String text) {
    return new Notice(kind, "", text, "");
  }

  /** Tells whether it has this kind and subject. */
  public boolean isAbout(Kind kind, String subject) {
    return this.kind == kind && this.subject.equals(subject);
  }

  /** Returns the text, followed by any explanation and advice. */
  @Override
  public String toString() {
    return text
        + (explanation.isEmpty() ? "" : "; " + explanation)
        + advice.map(line -> "; " + line).orElse("");
  }
}
