package io.orcastrike.result.internal.wording;

import static io.orcastrike.result.internal.wording.NextSteps.say;

import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Breach.Topic;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses what to do after a run. docs/reference/answer.md has the table for a failed one. */
public final class NextStepChooser {
  /** A service that is slow for longer than this is hardly just cold. */
  private static final Duration MAX_COLD_START = Duration.ofMinutes(1);

  private static final List<Line> CHANGE_CLIENT =
      say("the test's own client reached a limit. Change the test as the error says");

  private static final List<Line> RAISE_LOAD =
      say("the planned load cannot reach this minimum. Raise the load, or lower the minimum");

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
      case FAILED -> join(afterFailure(), howToAllow());
      case INVALID ->
          join(symptoms.trust().remedy(), againstMeasuredCause().orElseGet(this::probeUndecided));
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
        .or(() -> report.probes().isEmpty() ? Optional.of(steps.probe()) : Optional.empty());
  }

  private List<Line> afterPass(List<ReportedFault> warnings) {
    Stream<Fault> unjudged = report.faults().stream().filter(it -> Part.of(it) == Part.UNJUDGED);
    Optional<Duration> began =
        Stream.concat(unjudged, warnings.stream().flatMap(each -> each.faults().stream()))
            .flatMap(fault -> since(fault).stream())
            .min(Duration::compareTo);
    Optional<ErrorGroup> inTest =
        failures
            .afterWarmUp()
            .findFirst()
            .filter(it -> it.key().step().isEmpty() && Failures.isRepeatable(it));
    return againstDepartures()
        .or(() -> inTest.filter(any -> began.isPresent()).flatMap(this::repeat))
        .or(() -> began.map(steps::readLog))
        .or(() -> NextSteps.firstAdvice(warnings))
        .orElseGet(() -> symptoms.hasOwnLimits() ? steps.search() : NextSteps.ADD_LIMITS);
  }

  /** Returns the step of the first row that applies to the worst breach. */
  private List<Line> afterFailure() {
    Breach worst = symptoms.breaches().worst().orElse(null);
    if (worst == null || symptoms.wasOnlyAbandoned()) {
      return againstDepartures().orElseGet(this::adviceOfReasons);
    }
    Kind kind = worst.result().kind();
    boolean isOfErrors = kind == Kind.ERROR_RATE || kind == Kind.FAILED_TIME;
    boolean isOfTime = worst.topic() == Topic.SPEED || worst.topic() == Topic.OTHER;
    Optional<ErrorGroup> error = symptoms.errors().stream().findFirst().filter(any -> isOfErrors);
    int status = error.map(it -> it.key().status()).orElse(0);
    boolean timedOut = isOfErrors && failures.mostlyTimedOut();
    boolean neverWorked =
        kind == Kind.CHECK_RATE
            ? worst.result().observed().orElse(1) == 0
            : timedOut
                && error.stream().allMatch(it -> failures.requestOf(it).succeeded() == 0)
                && !failures.wereBetweenRequests();
    boolean isInLog =
        kind == Kind.CHECK_RATE
            || (worst.topic() == Topic.ERRORS && (timedOut || !failures.blameNeither(worst)));
    List<Line> log = steps.readLog(since(worst));
    return Stream.of(
            row(
                !worst.hasFailed(),
                say("make sure that the test or a probe records what this threshold names")),
            row(
                failures.wasUnreachable(),
                say("check the address in the test, and that the service is running")),
            coldStart(worst).filter(any -> isOfTime || timedOut).map(NextSteps::warmUp),
            againstMeasuredCause(),
            row(symptoms.needsMoreArrivals(worst.worst()), RAISE_LOAD),
            row(isOfTime && symptoms.isSlow(), againstSlowness(worst, log)),
            row(neverWorked, steps.once("see whether it fails without load too")),
            row(
                timedOut && symptoms.isSlow() && report.probes().isEmpty(),
                join(log, steps.probe())),
            row(
                status == 429,
                say("the service limits the rate of requests. Allow more for the test")),
            row(status == 401 || status == 403, say(NextSteps.CHECK_LOGIN)),
            error.filter(it -> !timedOut && Failures.isRepeatable(it)).flatMap(this::repeat),
            row(kind == Kind.LEDGER, say("look for those ids in the service's log")),
            row(isInLog, log))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseGet(this::adviceOfReasons);
  }

  private static Optional<List<Line>> row(boolean applies, List<Line> step) {
    return applies ? Optional.of(step) : Optional.empty();
  }

  private static List<Line> join(List<Line> first, List<Line> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** If the service had coped with the same load before, something else has changed. */
  private List<Line> againstSlowness(Breach worst, List<Line> log) {
    if (report.probes().isEmpty()) {
      return offerProbes();
    }
    if (report.probes().stream().noneMatch(ProbeResult::hasData)) {
      return join(
          say("correct the probe, which recorded nothing, and run the test again"), offerProbes());
    }
    boolean beganSuddenly =
        worst.period().flatMap(Period::from).isPresent()
            && worst.result().period().filter(FailurePeriod::beganInSteadyLoad).isPresent();
    return join(offerProbes(), beganSuddenly ? log : steps.searchLower());
  }

  /** An author whose own thresholds held may not know of the default that failed. */
  private List<Line> howToAllow() {
    return symptoms.breaches().failedDefault().stream()
        .filter(any -> symptoms.hasOwnLimits() && report.measured().succeeded() > 0)
        .flatMap(it -> ThresholdWording.replacement(it.result()).stream())
        .map(code -> Line.text("To allow this, add " + code))
        .toList();
  }

  /** Orca's own trouble is not why a run failed. */
  private List<Line> adviceOfReasons() {
    List<ReportedFault> reasons =
        symptoms.faults().reasons().stream()
            .filter(each -> report.verdict() != Verdict.FAILED || each.part() != Part.TRUST)
            .toList();
    return NextSteps.firstAdvice(reasons).orElse(NextSteps.SOLVE_IT);
  }

  private Optional<List<Line>> againstMeasuredCause() {
    return NextSteps.firstAdvice(symptoms.warnings(symptoms::isCause))
        .or(this::againstFinding)
        .or(() -> Optional.ofNullable(symptoms.isLimitedByClient() ? CHANGE_CLIENT : null));
  }

  /** If the probes saw too little to be sure of their finding, further ones are offered. */
  private Optional<List<Line>> againstFinding() {
    boolean sawTooLittle =
        !Remedies.isCertain(report) && !report.faults(Fault.CauseUnknown.class).isEmpty();
    return Remedies.of(Remedies.causes(report))
        .filter(any -> symptoms.isSlow())
        .map(remedy -> sawTooLittle ? join(remedy, offerProbes()) : remedy);
  }

  /** A service on Orca's machine may itself be what kept that machine busy. */
  private List<Line> probeUndecided() {
    return report.probes().isEmpty() && symptoms.breaches().anyUndecided(Topic.SPEED)
        ? offerProbes()
        : List.of();
  }

  /** Offers probes that the run did not have. Metrics say little by themselves, so they wait. */
  private List<Line> offerProbes() {
    List<Line> database = lacks("PostgresProbe") ? steps.databaseProbe() : List.of();
    if (lacks("JvmProbe")) {
      return join(steps.probe(), database);
    }
    return join(database, lacks("PrometheusProbe") ? steps.metricsProbe() : List.of());
  }

  private boolean lacks(String probe) {
    return report.probes().stream().noneMatch(each -> each.type().equals(probe));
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
    Duration longest =
        Collections.min(List.of(MAX_COLD_START, report.rates().loadTime().dividedBy(2)));
    return worst
        .period()
        .filter(it -> symptoms.isSlow() && it.from().isEmpty() && it.bursts().isEmpty())
        // The period of a threshold with windows is only the first in which it failed.
        .filter(it -> it.recovered() || worst.worst().windowEnd().isEmpty())
        .flatMap(Period::until)
        .filter(end -> end.compareTo(Period.loadStart(report).plus(longest)) <= 0);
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

  /** Returns when a fault of the service began, if that is known. */
  private Optional<Duration> since(Fault fault) {
    return switch (fault) {
      case Fault.StepFailed it -> it.since();
      case Fault.IterationsFailed it -> it.since();
      case Fault.CheckFailed it -> Optional.of(Period.loadStart(report));
      case Fault.Slowdown it -> Optional.of(it.since());
      case Fault.Stall it -> Optional.of(it.since());
      case Fault.Hang it -> Optional.of(it.since());
      default -> Optional.empty();
    };
  }
}
