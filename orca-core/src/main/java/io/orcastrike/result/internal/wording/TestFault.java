package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.client.Phase;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A way in which the test, and not the service, kept a threshold from passing. The first line of an
 * answer and the verdict both follow from it, so a run whose answer blames the test is not FAILED.
 */
public enum TestFault {
  FEW_CONNECTIONS("the test of %s had too few connections %s"),
  SLOW_LOOKUP("the test of %s waited for the name server"),
  CLIENT_LIMIT("the test of %s reached a limit of its own client %s"),
  LOW_LOAD("the test of %s planned too little load"),
  CUT_OFF("the test of %s ended too early"),
  NOT_JUDGED("%s could not be judged");

  /** A throughput within this share of the rate that was sent has kept up with it. */
  private static final double RATE_TOLERANCE = 0.1;

  private final String lead;

  TestFault(String lead) {
    this.lead = lead;
  }

  /** Returns how a first line begins. */
  String lead(String plan, String when) {
    return lead.formatted(plan, when);
  }

  /** Tells whether a run has reasons to fail, and the test is to blame for all of them. */
  public static boolean explainAll(RunReport report) {
    List<Breach> breaches = new Breaches(report).all();
    boolean wouldFail =
        !report.faults(Fault.NothingMeasured.class).isEmpty()
            || breaches.stream()
                .anyMatch(it -> it.hasFailed() || it.result().state() == State.NO_DATA);
    return wouldFail
        && report.faults(Fault.WorkloadAbandoned.class).isEmpty()
        && breaches.stream().allMatch(each -> of(each).isPresent());
  }

  /** Returns the fault behind a breach, unless the service may be to blame. */
  static Optional<TestFault> of(Breach breach) {
    return Stream.of(values()).filter(each -> each.explains(breach)).findFirst();
  }

  private boolean explains(Breach breach) {
    RunReport report = breach.report();
    ThresholdResult result = breach.result();
    return switch (this) {
      case FEW_CONNECTIONS ->
          breach.hasFailed()
              && isOfWaits(breach)
              && ThresholdResults.ignoresExcused(result)
              && !report.faults(Fault.PoolWait.class).isEmpty()
              && mostlyWaitedForPool(breach);
      case SLOW_LOOKUP -> SlowLookup.behind(breach).isPresent();
      case CLIENT_LIMIT -> breach.hasFailed(Breach.Topic.ERRORS) && areClientLimits(breach);
      case LOW_LOAD -> breach.hasFailed() && needsMoreArrivals(report, breach.worst());
      case CUT_OFF ->
          breach.hasFailed()
              && result.kind() == Threshold.Kind.INTERRUPTED
              && result.faults().stream()
                  .noneMatch(
                      it -> it instanceof Fault.IterationsInterrupted cut && cut.areOverdue());
      case NOT_JUDGED ->
          !breach.hasFailed() && (result.state() != State.NO_DATA || result.faults().isEmpty());
    };
  }

  private static boolean isOfWaits(Breach breach) {
    return switch (breach.result().kind()) {
      case ERROR_RATE, FAILED_TIME ->
          ThresholdResults.byRequest(breach.result())
              .filter(each -> each.state() == State.FAILED)
              .allMatch(each -> ThresholdResults.timeoutMicros(each, breach.judged()).isPresent());
      case THROUGHPUT -> true;
      default -> breach.topic() == Breach.Topic.SPEED;
    };
  }

  /** An iteration or a group can be slow for another reason than the requests. */
  private static boolean mostlyWaitedForPool(Breach breach) {
    Stats judged = ThresholdResults.select(breach.worst(), breach.judged());
    double waited =
        ThresholdResults.phases(
                ThresholdResults.requests(breach.worst(), breach.judged()), Phase.POOL_WAIT)
            .mapToDouble(phase -> phase.timesMicros().sum())
            .sum();
    Distribution times = judged.includingFailures().timesMicros();
    double rest = times.sum() - waited;
    return waited > rest
        && (breach.result().kind() != Threshold.Kind.LATENCY
            || rest < times.count() * breach.result().bound() * 1e3);
  }

  private static boolean areClientLimits(Breach breach) {
    Failures failures = new Failures(breach.report());
    List<ErrorGroup> errors = failures.behind(breach.result().faults()).toList();
    return !errors.isEmpty()
        && errors.stream().allMatch(Failures::isClientLimit)
        && !failures.timedOutInClient().isEmpty();
  }

  /**
   * Tells whether the service kept up with all arrivals, but they were too few for a throughput.
   */
  static boolean needsMoreArrivals(RunReport report, ThresholdResult result) {
    if (result.kind() != Threshold.Kind.THROUGHPUT
        || report.iterationTotals().succeeded() < report.iterationTotals().planned()
        || report.workloads().values().stream().anyMatch(it -> it.plannedUsers().isPresent())) {
      return false;
    }
    Stats judged = ThresholdResults.select(result, ThresholdResults.judged(result, report));
    double sent = judged.count() / Durations.seconds(judged.loadTime());
    return sent <= result.bound()
        && Math.abs(result.observed().orElse(0) - sent) < RATE_TOLERANCE * sent;
  }
}
