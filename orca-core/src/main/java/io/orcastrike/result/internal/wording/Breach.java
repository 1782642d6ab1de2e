package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A threshold that is a reason why a run did not pass. */
public record Breach(RunReport report, ThresholdResult result) {
  /** What a threshold is about. */
  public enum Topic {
    ERRORS,
    SPEED,
    DATA,
    /** Such as a throughput, which errors or slow responses can make fail too. */
    OTHER;

    static Topic of(Threshold.Kind kind) {
      return switch (kind) {
        case ERROR_RATE, FAILED_TIME, LOST_CONNECTIONS, RECOVERY -> ERRORS;
        case LATENCY, SLOWDOWN, STALLED_TIME, DROPPED -> SPEED;
        case REDIRECTED, CHECK_RATE, LEDGER, FINAL_CHECK -> DATA;
        default -> OTHER;
      };
    }
  }

  /** Failed thresholds first, and among them the one that is furthest beyond its limit. */
  public static final Comparator<ThresholdResult> WORST_FIRST =
      Comparator.comparing((ThresholdResult each) -> each.state() == State.PASSED)
          .thenComparing(ThresholdResult::state)
          .thenComparing(each -> Topic.of(each.kind()) == Topic.OTHER)
          .thenComparingDouble(Breach::margin);

  /**
   * A bound of 0 has no margin: any excess is the worst, and merely reaching it is the least. A
   * leak or a late recovery counts as such an excess.
   */
  private static double margin(ThresholdResult result) {
    if (isLeak(result) || isRecovery(result)) {
      return Double.NEGATIVE_INFINITY;
    }
    boolean isBeyond =
        result.state() == State.FAILED
            && !result.observed().equals(OptionalDouble.of(result.bound()));
    return isBeyond ? result.margin().orElse(Double.NEGATIVE_INFINITY) : 0;
  }

  /** Tells whether the service took too long to recover from a disruption. */
  static boolean isRecovery(ThresholdResult result) {
    return result.state() == State.FAILED && result.kind() == Threshold.Kind.RECOVERY;
  }

  static boolean isLeak(ThresholdResult result) {
    return result.state() == State.FAILED && ThresholdResults.isOfLeaks(result);
  }

  /** Says in a few words how much was wrong, such as {@code p95 of "book" was 3.3 s, limit 1 s}. */
  public String clause() {
    ThresholdResult worst = worst();
    if (!hasFailed()) {
      return worst.description()
          + (worst.state() == State.NO_DATA ? " has no data" : " is uncertain");
    }
    if (isRecovery(result)) {
      return new DisruptionWording(report).clause(result);
    }
    Fault fault = fault().orElse(null);
    // Few failed requests can break off many iterations.
    if (fault == null || (worst.ofIterations() && fault instanceof Fault.StepFailed)) {
      return new ThresholdLabels(worst).breach();
    }
    if (fault instanceof Fault.UsersWaited it && report.workloads().size() > 1) {
      return FaultWording.waited(it, "most users of " + FaultWording.quote(it.workload())).brief();
    }
    return fault instanceof Fault.StepFailed step
        ? failedRequests(step)
        : FaultWording.ALONE.sentence(fault).brief();
  }

  /** Adds up the failures of several requests, and says how most of them failed. */
  private String failedRequests(Fault.StepFailed first) {
    if (new Failures(report).blameNeither(this)) { // a group, which the table lists by its scenario
      Fault.Place place = first.place();
      boolean needsScenario = !place.scenario().isEmpty() && !place.isStepShared();
      return FaultWording.ALONE.sentence(first).brief()
          + (needsScenario ? " in scenario " + FaultWording.quote(place.scenario()) : "");
    }
    if (new DisruptionWording(report)
        .overrunning()
        .anyMatch(it -> result.during().equals(Optional.of(it.name())))) {
      return FaultWording.ALONE.sentence(first).text(); // the report has no sums of that period
    }
    Stats all = ThresholdResults.requests(worst(), judged());
    boolean isOne = worst().faults().size() == 1;
    String counts =
        isOne
            ? FaultWording.ALONE.sentence(first).brief()
            : FaultWording.of(all.failed(), all.count()) + " requests failed";
    if (all.timeouts() > 0 && all.timeouts() == all.failed()) {
      // A full buffer counts as a timeout, even if no time ran out.
      return counts + (new Failures(report).timedOutInClient().isEmpty() ? " with a timeout" : "");
    }
    OptionalInt status = first.cause().map(Fault.Cause::status).orElse(OptionalInt.empty());
    long alike =
        failedSteps(worst())
            .flatMap(each -> each.cause().stream())
            .filter(cause -> cause.status().equals(status))
            .mapToLong(cause -> cause.count().orElse(0))
            .sum();
    long failed = isOne ? first.failed() : all.failed();
    if (status.isEmpty() || 2 * alike <= failed) {
      return counts;
    }
    return counts + (alike == failed ? "" : ", mostly") + " with status " + status.getAsInt();
  }

  /** Returns the figures of the time that it judged. */
  Stats judged() {
    return ThresholdResults.judged(result, report);
  }

  /** Says all about it without the rest of the answer: its figure, its period and the details. */
  public String inFull() {
    return inFull(result.explanation());
  }

  String inFull(String explanation) {
    ThresholdLabels labels = new ThresholdLabels(worst());
    if (waited().isPresent()) {
      return doubt() + labels.breach();
    }
    boolean isAtBound =
        worst().observed().equals(OptionalDouble.of(result.bound())) && !labels.mustSucceedOnce();
    return (worst().observed().isPresent() ? doubt() + labels.breach() : clause())
        + (isAtBound ? " (equal to the limit)" : "")
        + period()
            .map(
                it ->
                    (failedInPart() ? "; it failed " : ", ")
                        + it.textWithLoad(report.info().peak()))
            .orElse("")
        + (explanation.isEmpty() ? "" : ": " + explanation);
  }

  /** Keeps the figure of a threshold that could not be judged from reading as a failure. */
  private String doubt() {
    return switch (result.state()) {
      case UNDECIDED -> "undecided: ";
      case INCONCLUSIVE -> "inconclusive: ";
      default -> "";
    };
  }

  /** Explains its figure if its {@link #clause()} gives another; may be empty. */
  public String note() {
    if (waited().isPresent() && !ThresholdResults.isBeyondBound(result)) {
      return "%s is only %s because users send no requests while they wait"
          .formatted(worst().description(), worst().observedText());
    }
    Stats all = ThresholdResults.requests(result, judged());
    boolean countsRequests =
        result.kind() == Threshold.Kind.ERROR_RATE
            && !result.ofIterations()
            && !all.requests().isEmpty();
    return countsRequests
            && new Failures(report).blameNeither(this)
            && all.errorRate().equals(result.observed())
        ? "%s is %s, since each such failure counts as one more request"
            .formatted(result.observedText(), FaultWording.of(all.failed(), all.count()))
        : "";
  }

  /** Returns what neither its figure nor the cause of the run says; may be empty. */
  String explanation() {
    if (usersWhoLeft().isPresent()) {
      return "the time lost to errors includes the planned time after users left";
    }
    ThresholdResult worst = worst();
    Remark remark = worst.remark().orElse(null);
    if (result.state() == State.UNDECIDED
        || result.bestCase().isPresent()
        || (hasFailed() && result.kind() == Threshold.Kind.ERROR_RATE)
        || (hasFailed() && result.kind() == Threshold.Kind.LATENCY)
        || remark instanceof Remark.FewValues
        || (result.kind() == Threshold.Kind.RECOVERY && isInHeadline(remark))
        || worst.faults().stream().limit(1).anyMatch(this::needsNoExplanation)) {
      return "";
    }
    boolean needsName =
        remark instanceof Remark.NotMeasured || remark instanceof Remark.HeldUntilUsersLeft;
    return (needsName && worst.faults().isEmpty() ? worst.description() + ": " : "")
        + worst.explanation();
  }

  private boolean isInHeadline(@Nullable Remark ofRecovery) {
    return ofRecovery instanceof Remark.LastTrouble
        || (report.verdict() == Verdict.INCONCLUSIVE
            && !(ofRecovery instanceof Remark.DataMissing)
            && !(ofRecovery instanceof Remark.CodeOverran));
  }

  /** The cause of the run explains errors, and the clause may say all of a fault. */
  private boolean needsNoExplanation(Fault first) {
    return first instanceof Fault.StepFailed
        || first instanceof Fault.IterationsFailed
        || (hasFailed()
            && ThresholdWording.leading(worst().faults()).size() == 1
            && FaultWording.ALONE.sentence(first).detail().isEmpty());
  }

  /** Returns the users who abandoned a workload, if it failed on the time that they lost. */
  Optional<Fault.UsersLeft> usersWhoLeft() {
    if (!hasFailed() || result.kind() != Threshold.Kind.FAILED_TIME) {
      return Optional.empty();
    }
    return report.faults(Fault.WorkloadAbandoned.class).stream()
        .map(Fault.WorkloadAbandoned::users)
        .filter(users -> result.subject().equals(Optional.of(users.workload())))
        .findFirst();
  }

  /** Tells whether a warning would only repeat this breach. */
  boolean covers(Fault warning) {
    return switch (warning) {
      case Fault.Stall it ->
          period().flatMap(Period::stall).equals(Optional.of(it))
              || waited().filter(own -> own.workload().equals(it.workload())).isPresent();
      case Fault.RequestsRedirected it ->
          fault().orElse(null) instanceof Fault.RequestsRedirected own
              && own.path().equals(it.path());
      case Fault.Slowdown _ -> hasFailed(Topic.SPEED);
      case Fault.StepFailed _ -> hasFailed(Topic.ERRORS);
      case Fault.IterationsFailed _ -> hasFailed(Topic.ERRORS);
      default -> result.faults().contains(warning);
    };
  }

  /** Returns the names of the requests that broke it; none unless it failed. */
  public Stream<String> requests() {
    if (result.state() != State.FAILED) {
      return Stream.empty();
    }
    Stream<String> judged =
        ThresholdResults.byRequest(result)
            .filter(each -> each.state() == State.FAILED)
            .flatMap(each -> each.step().stream());
    return Stream.of(
            judged,
            waited().stream().flatMap(it -> it.steps().stream()),
            failedSteps(result).map(each -> each.place().step()))
        .flatMap(names -> names);
  }

  /** Returns the failures of steps that are behind a threshold. */
  public static Stream<Fault.StepFailed> failedSteps(ThresholdResult result) {
    return result.faults().stream()
        .filter(Fault.StepFailed.class::isInstance)
        .map(Fault.StepFailed.class::cast);
  }

  public Topic topic() {
    boolean wasOnlySlow = result.kind() == Threshold.Kind.RECOVERY && result.faults().isEmpty();
    return ThresholdResults.lastTrouble(result)
        .map(it -> Topic.of(it.broken()))
        .orElse(wasOnlySlow ? Topic.SPEED : Topic.of(result.kind()));
  }

  /** Tells whether slow responses may have made it fail: it is about neither errors nor data. */
  boolean mayBeDueToSlowness() {
    return topic() == Topic.SPEED || topic() == Topic.OTHER;
  }

  public Optional<Period> period() {
    return Period.of(report, result);
  }

  /** Tells whether it failed in a single period, which ended before the load did. */
  boolean hasEnded() {
    return period().filter(it -> it.until().isPresent() && it.bursts().isEmpty()).isPresent();
  }

  /** Tells whether it has a period that is shorter than the run. */
  boolean failedInPart() {
    return period().filter(it -> !it.isWholeRun()).isPresent();
  }

  /** Returns the result that decided it: for a threshold on each request, that of the worst. */
  public ThresholdResult worst() {
    return ThresholdResults.worst(result);
  }

  Optional<Fault> fault() {
    return worst().faults().stream().findFirst();
  }

  /** Returns the wait of the users, if that broke it rather than its figure. */
  Optional<Fault.UsersWaited> waited() {
    return fault().filter(Fault.UsersWaited.class::isInstance).map(Fault.UsersWaited.class::cast);
  }

  boolean hasFailed() {
    return result.state() == State.FAILED;
  }

  boolean hasFailed(Topic topic) {
    return hasFailed() && topic() == topic;
  }
}
