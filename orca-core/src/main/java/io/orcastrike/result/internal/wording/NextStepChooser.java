package io.orcastrike.result.internal.wording;

import static io.orcastrike.result.internal.wording.NextSteps.say;

import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.LoginWords;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Breach.Topic;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses what to do after a run. docs/reference/answer.md has the table for a failed one. */
public final class NextStepChooser {
  /** A service that is slow for longer than this is hardly just cold. */
  private static final Duration MAX_COLD_START = Duration.ofMinutes(1);

  private static final int MAX_OFFERED = 3;

  private static final List<Line> RECORD_IT =
      say("make sure that the test or a probe records what this threshold names");

  private static final List<Line> SHOW_MARKS =
      say(
          "store user.mark() in each user's private data, and request a page that shows it in"
              + " full");

  private static final List<Line> FIND_SHARED_STATE =
      say("look for what the service shares between users, such as a cache or a static field");

  private static final List<Line> KEEP_SESSIONS =
      say(
          "if the sessions expired, make them outlast the run, or log in again. If the redirect is"
              + " intended, add acceptStatus(302) to the call");

  private static final List<Line> LOG_IN =
      say(
          "check that the test logs in with the right password, and that its sessions outlast the"
              + " run");

  private static final List<Line> CHECK_ADDRESS =
      say("check the address in the test, and that the service is running");

  private static final List<Line> CORRECT_PROBE =
      say("correct the probe, which recorded nothing, and run the test again");

  private static final List<Line> CHANGE_CLIENT =
      say("the test's own client reached a limit. Change the test as the error says");

  private static final List<Line> RAISE_LOAD =
      say("the planned load cannot reach this minimum. Raise the load, or lower the minimum");

  private static final Map<Integer, String> BY_STATUS =
      Map.of(
          401, NextSteps.CHECK_LOGIN,
          403, NextSteps.CHECK_LOGIN,
          429, "the service limits the rate of requests. Allow more for the test");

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
      case SMOKE_OK -> say("to judge the service, run the whole load, as with -Dorca.smoke=false");
      case SMOKE_BROKEN -> failures.wasUnreachable() ? CHECK_ADDRESS : afterFailure();
      case INVALID ->
          join(
              symptoms.trust().remedy(),
              againstMeasuredCause().map(this::withProbes).orElseGet(this::probeUndecided));
      case INCONCLUSIVE ->
          symptoms.blamesTest()
              ? afterFailure()
              : new DisruptionWording(report)
                  .doubt()
                  .map(it -> say(it.advice()))
                  .orElseGet(this::adviceOfReasons);
      case NOT_COMPLETED -> adviceOfReasons();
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
        .map(this::withProbes)
        .or(() -> report.probes().isEmpty() ? Optional.of(steps.probe()) : Optional.empty());
  }

  private List<Line> afterPass(List<ReportedFault> warnings) {
    List<Fault> faults =
        Stream.concat(
                report.faults().stream().filter(it -> Part.of(it) == Part.UNJUDGED),
                warnings.stream().flatMap(each -> each.faults().stream()))
            .toList();
    List<ErrorGroup> errors =
        failures.behind(faults).filter(it -> !Failures.isClientLimit(it)).toList();
    Optional<SlowLookup> lookup = SlowLookup.of(report);
    Stream<ErrorGroup> unexplained =
        errors.stream().filter(error -> lookup.stream().noneMatch(it -> it.explains(error)));
    Optional<Duration> began =
        Stream.concat(
                failures.began(unexplained, FailingSeconds.all(report)).stream(),
                faults.stream()
                    .filter(fault -> lookup.stream().noneMatch(it -> it.explains(fault)))
                    .flatMap(fault -> slowSince(fault).stream()))
            .min(Duration::compareTo);
    return NextSteps.firstAdvice(symptoms.warnings(Fault.DroneApart.class::isInstance))
        .or(this::againstDepartures)
        .or(() -> errors.stream().findFirst().filter(failures::isInTest).flatMap(this::repeat))
        .or(() -> began.map(steps::readLog))
        .or(() -> lookup.map(_ -> say(SlowLookup.ADVICE)))
        .or(() -> NextSteps.limitCheck(faults))
        .or(() -> NextSteps.firstAdvice(warnings))
        .orElseGet(() -> symptoms.hasOwnLimits() ? steps.search() : NextSteps.ADD_LIMITS);
  }

  private List<Line> afterFailure() {
    Breach worst = symptoms.breaches().worst().orElse(null);
    if (worst == null || symptoms.wasOnlyAbandoned()) {
      return againstDepartures().orElseGet(this::adviceOfReasons);
    }
    return withProbes(firstRow(worst).orElseGet(this::adviceOfReasons));
  }

  /** Returns the step of the first row of the table that applies. */
  private Optional<List<Line>> firstRow(Breach worst) {
    Breach wrong = symptoms.breaches().worstOfErrorsOrData().orElse(worst);
    Optional<ErrorGroup> error =
        symptoms.errors().stream().findFirst().filter(_ -> wrong.topic() == Topic.ERRORS);
    Kind kind = wrong.result().kind();
    boolean isInLog =
        kind == Kind.CHECK_RATE
            || (kind == Kind.RECOVERY && !symptoms.isSlow())
            || (wrong.topic() == Topic.ERRORS
                && (symptoms.timedOut() || !failures.blameNeither(wrong)));
    List<Line> log = steps.readLog(since(wrong));
    // If only one drone got no response, its requests have probably not reached the service.
    boolean isOfDrone = !report.faults(Fault.DroneFailedAlone.class).isEmpty();
    List<Line> alsoLog =
        error
                .filter(it -> failures.mayBeLogged(it) && !(isOfDrone && it.key().status() == 0))
                .filter(_ -> !symptoms.blamesTest())
                .isPresent()
            ? log
            : List.of();
    return Stream.of(
            row(worst.result().remark().orElse(null) instanceof Remark.NoOwnMark, SHOW_MARKS),
            row(!worst.hasFailed(), RECORD_IT),
            row(failures.wasUnreachable(), CHECK_ADDRESS),
            row(Breach.isLeak(worst.result()), FIND_SHARED_STATE),
            row(symptoms.slowLookup().isPresent(), say(SlowLookup.ADVICE)),
            coldStart(worst).map(NextSteps::warmUp),
            againstMeasuredCause().map(step -> join(step, alsoLog)),
            row(TestFault.needsMoreArrivals(report, worst.worst()), RAISE_LOAD),
            error.map(it -> BY_STATUS.get(it.key().status())).map(NextSteps::say),
            row(
                error.filter(it -> it.key().type().equals(LoginWords.ERROR_TYPE)).isPresent(),
                LOG_IN),
            oneIteration(wrong, error).map(step -> join(step, alsoLog)),
            row(kind == Kind.LEDGER, say("look for those ids in the service's log")),
            row(kind == Kind.REDIRECTED, KEEP_SESSIONS),
            row(isInLog, log),
            row(wrong.mayBeDueToSlowness() && symptoms.isSlow(), afterProbes(worst, log)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<List<Line>> row(boolean applies, List<Line> step) {
    return applies ? Optional.of(step) : Optional.empty();
  }

  private static List<Line> join(List<Line> first, List<Line> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** Returns a step that runs one iteration, if that is likely to fail without load too. */
  private Optional<List<Line>> oneIteration(Breach breach, Optional<ErrorGroup> error) {
    if (breach.result().kind() == Kind.CHECK_RATE) {
      return row(
          breach.result().observed().orElse(1) == 0 && breach.result().during().isEmpty(),
          steps.once("see whether it fails without load too"));
    }
    return error.filter(failures::isRepeatable).flatMap(this::repeat);
  }

  /**
   * Returns the step for a slow run in which the probes found nothing. It is empty if no probe has
   * data, and {@link #withProbes} then offers probes. If the service had coped with the same load
   * before, something else has changed.
   */
  private List<Line> afterProbes(Breach worst, List<Line> log) {
    if (report.probes().stream().noneMatch(ProbeResult::hasData)) {
      return List.of();
    }
    boolean beganSuddenly =
        worst.period().flatMap(Period::from).isPresent()
            && worst.result().period().filter(FailurePeriod::beganInSteadyLoad).isPresent();
    return beganSuddenly ? log : steps.searchLower();
  }

  /** An author may not know of the default that failed, or that seconds are judged. */
  private List<Line> howToAllow() {
    List<Line> lines = new ArrayList<>();
    List<String> code = symptoms.breaches().replacements();
    if (!code.isEmpty() && !failures.wasUnreachable()) {
      lines.add(
          Line.text(
              "To lift the default %s, add %s"
                  .formatted(
                      code.size() == 1 ? "limit" : "limits",
                      Formats.list(code, " and ", MAX_OFFERED))));
    }
    if (symptoms.breaches().failed().stream().anyMatch(it -> it.waited().isPresent())) {
      lines.add(Line.sentence("if such waits are normal, add .byCount() to the threshold"));
    }
    return lines;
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
        .or(() -> Remedies.of(Remedies.causes(report)).filter(_ -> symptoms.isSlow()))
        .or(() -> row(symptoms.isLimitedByClient(), CHANGE_CLIENT));
  }

  /** Adds the missing probes if the run was slow or timed out, and the cause is still unknown. */
  private List<Line> withProbes(List<Line> step) {
    if (!(symptoms.isSlow() || symptoms.timedOut()) || symptoms.isCauseKnown()) {
      return step;
    }
    boolean isBroken =
        !report.probes().isEmpty() && report.probes().stream().noneMatch(ProbeResult::hasData);
    return join(step, isBroken ? join(CORRECT_PROBE, offerProbes()) : offerProbes());
  }

  /** A service on Orca's machine may itself be what kept that machine busy. */
  private List<Line> probeUndecided() {
    return report.probes().isEmpty() && symptoms.breaches().anyUndecided(Topic.SPEED)
        ? offerProbes()
        : List.of();
  }

  /** Offers probes that the run did not have. Metrics say little by themselves, so they wait. */
  private List<Line> offerProbes() {
    List<Line> database = lacks(report, "PostgresProbe") ? steps.databaseProbe() : List.of();
    if (lacks(report, "JvmProbe")) {
      return join(steps.probe(), database);
    }
    return join(database, lacks(report, "PrometheusProbe") ? steps.metricsProbe() : List.of());
  }

  static boolean lacks(RunReport report, String probe) {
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
        .filter(_ -> worst.mayBeDueToSlowness() || symptoms.timedOut())
        .filter(it -> symptoms.isSlow() && it.from().isEmpty() && it.bursts().isEmpty())
        // The period of a threshold with windows is only the first in which it failed.
        .filter(it -> it.recovered() || worst.worst().windowEnd().isEmpty())
        .flatMap(Period::until)
        .filter(end -> end.compareTo(Period.loadStart(report).plus(longest)) <= 0);
  }

  /** Returns when a breach began. For errors, that is the first burst of any threshold on them. */
  private Duration since(Breach breach) {
    Stream<Breach> alike =
        symptoms.breaches().failed().stream()
            .filter(each -> breach.topic() == Topic.ERRORS && each.topic() == Topic.ERRORS);
    return Stream.concat(Stream.of(breach), alike)
        .map(Breach::result)
        .flatMap(
            each ->
                Stream.concat(
                    Stream.of(each),
                    each.requests().stream().filter(it -> it.period().isPresent())))
        .flatMap(each -> since(each).stream())
        .min(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  /** Returns when a threshold's first failing request began, or else when its period did. */
  private Optional<Duration> since(ThresholdResult result) {
    FailingSeconds seconds = FailingSeconds.of(report, result);
    return failures
        .began(failures.behind(result.faults()), seconds)
        .or(() -> result.period().map(_ -> Duration.ofSeconds(seconds.from())));
  }

  private static Optional<Duration> slowSince(Fault fault) {
    return switch (fault) {
      case Fault.Slowdown it -> Optional.of(it.since());
      case Fault.Stall it -> Optional.of(it.since());
      case Fault.Hang it -> Optional.of(it.since());
      default -> Optional.empty();
    };
  }
}
