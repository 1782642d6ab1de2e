package io.orcastrike.result.internal.wording;

import static io.orcastrike.result.internal.wording.NextSteps.say;

import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.Breach.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Chooses what to do after a run: the first step whose condition holds. */
public final class NextStepChooser {
  /** After a longer slow start, a measured cause is likelier than a cold service. */
  private static final Duration MAX_COLD_START = Duration.ofMinutes(1);

  private static final List<Line> CHANGE_CLIENT =
      say("the test's own client reached a limit. Change the test as the error says");

  private final Symptoms symptoms;
  private final RunReport report;
  private final Failures failures;
  private final NextSteps steps;

  public NextStepChooser(Symptoms symptoms) {
    this.symptoms = symptoms;
    report = symptoms.report();
    failures = symptoms.failures();
    steps = new NextSteps(report.info());
  }

  /** Returns the step after a run, given the warnings of its answer. */
  List<Line> afterRun(List<ReportedFault> warnings) {
    return switch (report.verdict()) {
      case PASSED -> afterPass(warnings);
      case FAILED -> afterFailure();
      case INVALID -> symptoms.trust().remedy().orElse(NextSteps.SOLVE_IT);
      case INCONCLUSIVE, NOT_COMPLETED -> adviceOfReasons();
      case USAGE, NOT_PREPARED -> steps.checkTest();
      case NO_QUORUM -> say("start enough drones that accept this test, on the same server");
      case INTERRUPTED, TERMINATED -> steps.runAgain("run the test to its end");
      case INTERNAL_ERROR -> say("report this as a bug in Orca, with the run's log");
    };
  }

  /** Returns the step after a trial, which needs no search, and takes no warm-up from the plan. */
  public Optional<List<Line>> afterTrial() {
    if (!symptoms.isSlow() && !symptoms.breaches().failed().isEmpty()) {
      return Optional.of(afterFailure());
    }
    return againstMeasuredCause()
        .or(this::againstBusyMachine)
        .or(() -> report.probes().isEmpty() ? Optional.of(steps.probe()) : Optional.empty());
  }

  private List<Line> afterPass(List<ReportedFault> warnings) {
    boolean wasDisturbed = !report.faults(Fault.Disturbance.class).isEmpty();
    return warnings.stream()
        .flatMap(each -> each.faults().stream().flatMap(fault -> since(fault).stream()))
        .min(Duration::compareTo)
        .map(steps::readLog)
        .or(this::againstDepartures)
        .or(() -> NextSteps.firstAdvice(warnings))
        .or(() -> wasDisturbed ? symptoms.trust().remedy() : Optional.empty())
        .orElseGet(() -> symptoms.hasOwnLimits() ? steps.search() : NextSteps.ADD_LIMITS);
  }

  private List<Line> afterFailure() {
    Breach worst = symptoms.breaches().worst().orElse(null);
    if (worst == null || symptoms.wasOnlyAbandoned()) {
      return againstDepartures().orElseGet(this::adviceOfReasons);
    }
    Kind kind = worst.result().kind();
    boolean isOfErrors = kind == Kind.ERROR_RATE || kind == Kind.FAILED_TIME;
    boolean timedOut = isOfErrors && failures.mostlyTimedOut();
    boolean isOfSlowness =
        symptoms.isSlow()
            && (timedOut
                ? !failures.neverSucceeded()
                : worst.topic() == Topic.SPEED || worst.topic() == Topic.OTHER);
    Optional<List<Line>> measured = againstMeasuredCause();
    Optional<Duration> coldStart = coldStart(worst);
    Optional<List<Line>> busy = againstBusyMachine();
    boolean beganSuddenly =
        worst.period().flatMap(Period::from).isPresent()
            && worst.result().period().filter(FailurePeriod::beganInSteadyLoad).isPresent();
    Optional<ErrorGroup> error = symptoms.errors().stream().findFirst();
    int status = error.map(it -> it.key().status()).orElse(0);

    // A limit without data
    if (!worst.hasFailed() && (kind == Kind.COST || kind == Kind.TARGET)) {
      return say(
          "make sure that a probe measures what this limit names, in every replica and for the"
              + " whole run");
    }
    if (!worst.hasFailed()) {
      return say("make sure that the test records what this limit names");
    }

    // A known cause. What the probes see in a cold service may be gone once it is warm.
    if (measured.isPresent()) {
      return coldStart
          .filter(end -> end.compareTo(MAX_COLD_START) <= 0)
          .map(end -> NextSteps.either(NextSteps.warmUp(end), "If it is not", measured.get()))
          .orElse(measured.get());
    }
    if (symptoms.needsMoreArrivals(worst.worst())) {
      return say(
          "the planned load cannot reach this minimum. Raise the load, or lower the minimum");
    }

    // Slowness. If the service had coped with the same load before, something else has changed.
    if (isOfSlowness && coldStart.isPresent()) {
      return NextSteps.warmUp(coldStart.get());
    }
    if (isOfSlowness && beganSuddenly && (busy.isPresent() || !report.probes().isEmpty())) {
      return steps.readLog(since(worst));
    }
    if (isOfSlowness && busy.isPresent()) {
      return busy.get();
    }
    if (isOfSlowness && worst.period().flatMap(Period::stall).isPresent()) {
      return steps.readLog(since(worst));
    }
    if (isOfSlowness && report.probes().isEmpty()) {
      return steps.probe();
    }
    if (isOfSlowness) {
      return report.probes().stream().anyMatch(ProbeResult::hasData)
          ? steps.searchLower()
          : say("correct the probe, which recorded nothing, and run the test again");
    }

    // Wrong data. One iteration could pass a check by chance, unless it never passed.
    if (kind == Kind.LEDGER) {
      return say("look for those ids in the service's log");
    }
    if (kind == Kind.CHECK_RATE && worst.result().observed().orElse(0) == 0) {
      return steps.once("see whether the check fails without load too");
    }
    if (kind == Kind.CHECK_RATE && worst.fault().filter(Failures::isOfResources).isEmpty()) {
      return say(
          "use require instead of check, so that Orca names an iteration that you can repeat");
    }

    // Errors
    if (isOfErrors && failures.wasUnreachable()) {
      return say("check the address in the test, and that the service is running");
    }
    if (timedOut && error.stream().allMatch(it -> failures.requestOf(it).succeeded() == 0)) {
      return steps.once("see whether the service answers in time without load");
    }
    if (isOfErrors && status == 429) {
      return say("the service limits the rate of requests. Allow more for the test");
    }
    if (isOfErrors && (status == 401 || status == 403)) {
      return say(NextSteps.CHECK_LOGIN);
    }
    // Unless the server or the network failed, one iteration shows what is wrong.
    Optional<List<Line>> repeat =
        error
            .filter(it -> status / 100 != 5 && !Failures.couldNotConnect(it))
            .flatMap(this::repeat);
    if (isOfErrors && !timedOut && repeat.isPresent()) {
      return repeat.get();
    }
    boolean mayBeTestsFault = failures.blameNeither(worst) && failures.wereBetweenRequests();
    boolean isInLog =
        (worst.topic() == Topic.ERRORS && !mayBeTestsFault) || kind == Kind.CHECK_RATE;
    return isInLog ? steps.readLog(since(worst)) : adviceOfReasons();
  }

  private List<Line> adviceOfReasons() {
    return NextSteps.firstAdvice(symptoms.faults().reasons()).orElse(NextSteps.SOLVE_IT);
  }

  private Optional<List<Line>> againstMeasuredCause() {
    return NextSteps.firstAdvice(symptoms.warnings(symptoms::isCause))
        .or(() -> symptoms.isSlow() ? Remedies.of(Remedies.causes(report)) : Optional.empty())
        .or(() -> Optional.ofNullable(symptoms.isLimitedByClient() ? CHANGE_CLIENT : null));
  }

  /** A busy machine explains slow responses, but hardly those that never came. */
  private Optional<List<Line>> againstBusyMachine() {
    return symptoms.hasErrors() && failures.mostlyTimedOut()
        ? Optional.empty()
        : NextSteps.firstAdvice(symptoms.warnings(Fault.Disturbance.class::isInstance));
  }

  /** Returns the step that shows why a user left, if one did. */
  private Optional<List<Line>> againstDepartures() {
    return failures
        .departures()
        .findFirst()
        .map(it -> repeat(it).orElse(say("find out why users left, and run the test again")));
  }

  private Optional<List<Line>> repeat(ErrorGroup error) {
    return error.examples().stream().findFirst().flatMap(example -> steps.repeat(example.id()));
  }

  /** Returns the end of the slowness, if the service was slow only at the start. */
  private Optional<Duration> coldStart(Breach worst) {
    return worst
        .period()
        .filter(it -> symptoms.isSlow() && it.from().isEmpty() && it.bursts().isEmpty())
        .filter(it -> it.recovered() || wasMostlyFast(worst.worst()))
        .flatMap(Period::until);
  }

  private boolean wasMostlyFast(ThresholdResult result) {
    Optional<Duration> median = ThresholdResults.select(result, report.measured()).p50();
    return !symptoms.hasErrors()
        && result
            .boundTime()
            .flatMap(bound -> median.filter(it -> it.compareTo(bound) < 0))
            .isPresent();
  }

  /** Returns when a breach began. A message went missing one timeout before its wait failed. */
  private Duration since(Breach breach) {
    Optional<ErrorGroup> error = symptoms.errors().stream().findFirst();
    return error
        .filter(failures::mayBeLostMessage)
        .map(failures::firstBegan)
        .or(() -> breach.period().flatMap(Period::from))
        .or(
            () ->
                breach.topic() == Topic.ERRORS ? error.map(ErrorGroup::firstAt) : Optional.empty())
        .orElse(Duration.ZERO);
  }

  /** Returns when a fault of the service began, if that is known. Leaving is the test's choice. */
  private Optional<Duration> since(Fault fault) {
    return switch (fault) {
      case Fault.StepFailed it -> it.since();
      case Fault.IterationsFailed it
          when failures.departures().noneMatch(each -> Failures.isIn(each.key(), it.place())) ->
          it.since();
      case Fault.Slowdown it -> Optional.of(it.since());
      case Fault.Stall it -> Optional.of(it.since());
      case Fault.Hang it -> Optional.of(it.since());
      default -> Optional.empty();
    };
  }
}
