package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Load;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.Profile;
import io.orcastrike.result.RequestLocation;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says why the limits of a run failed, and what to do about it. */
public final class CauseWording {
  private static final int MAX_ERRORS = 2;
  private static final int MAX_QUOTE = 400;
  private static final String ANSWERS_WITHOUT_LOAD =
      "see whether the service answers in time without load";

  /** After a longer slow start, a measured cause is likelier than a cold service. */
  private static final Duration MAX_COLD_START = Duration.ofMinutes(1);

  /** A throughput within this share of the rate that was sent has kept up with it. */
  private static final double RATE_TOLERANCE = 0.1;

  /** The gRPC statuses that no restart, timeout or limit explains. */
  private static final Set<String> REJECTIONS =
      Set.of(
          "INVALID_ARGUMENT",
          "NOT_FOUND",
          "ALREADY_EXISTS",
          "PERMISSION_DENIED",
          "FAILED_PRECONDITION",
          "OUT_OF_RANGE",
          "UNIMPLEMENTED",
          "UNAUTHENTICATED");

  private final RunReport report;
  private final List<Breach> failed;
  private final Failures failures;
  private final NextSteps steps;

  /** Whether it is a trial that kept its limits, but not the pace of its load. */
  private final boolean fellBehind;

  public CauseWording(RunReport report) {
    this(report, false);
  }

  /** Returns the cause of a trial that failed, although its run may have passed. */
  public static CauseWording ofTrial(RunReport run) {
    return new CauseWording(run, run.verdict() == Verdict.PASSED && !onlyLostUsers(run));
  }

  private CauseWording(RunReport report, boolean fellBehind) {
    this.report = report;
    this.fellBehind = fellBehind;
    failed = Breach.all(report).stream().filter(Breach::hasFailed).toList();
    failures = new Failures(report);
    steps = new NextSteps(report.info());
  }

  /** Returns the causes of the errors and of the slow responses, those of the worse first. */
  public List<Line> lines() {
    List<Line> errors = ofErrors();
    List<Line> slowness = isSlow() && new Trust(report).isUsable() ? ofSlowness() : List.of();
    boolean isSlowFirst = !failed.isEmpty() && failed.getFirst().topic() == Breach.Topic.SPEED;
    return Stream.of(isSlowFirst ? slowness : errors, isSlowFirst ? errors : slowness)
        .flatMap(List::stream)
        .toList();
  }

  /** Like {@link #lines}, for the trial that failed at a load. */
  public List<Line> linesAt(Load load) {
    if (failed.isEmpty() && onlyLostUsers(report)) {
      return List.of(); // the trial's reason says why they left
    }
    if (ofErrors().isEmpty() && (!isSlow() || knownSlowness().isEmpty())) {
      String reason = isSlow() ? ": " + whyUnknown() : "";
      return List.of(Line.sentence("why %s failed is not known%s".formatted(load, reason)));
    }
    Line title = Line.text("Why %s failed:".formatted(load));
    return Stream.concat(Stream.of(title), lines().stream()).toList();
  }

  /** Tells whether users abandoned a workload, although no limit failed. */
  boolean wasOnlyAbandoned() {
    return failed.isEmpty() && !report.faults(Fault.WorkloadAbandoned.class).isEmpty();
  }

  /** Tells whether users left, while any others kept their pace. */
  private static boolean onlyLostUsers(RunReport report) {
    return report.faults(Fault.PaceMissed.class).isEmpty()
        && report.iterationTotals().dropped().total() == 0
        && report.faults().stream()
            .anyMatch(it -> it instanceof Fault.UsersLeft || it instanceof Fault.WorkloadAbandoned);
  }

  /** Tells whether {@link #lines} has a warning in it. */
  boolean includes(Fault warning) {
    return warning instanceof Fault.PoolWait ? isSlow() : hasErrors() && isOfErrors(warning);
  }

  private static boolean isOfErrors(Fault fault) {
    return fault instanceof Fault.FewUsersFailed
        || fault instanceof Fault.UsersLeft
        || fault instanceof Fault.OneDroneFailed;
  }

  private boolean hasErrors() {
    return failed.stream().anyMatch(each -> each.topic() == Breach.Topic.ERRORS);
  }

  /**
   * Timeouts are slow responses, unless a message may have been lost. So are late errors if a
   * finding may explain them, and a low throughput unless errors or the plan explain it.
   */
  private boolean isSlow() {
    if (!findings(report).isEmpty() && errors().stream().limit(1).anyMatch(failures::cameLate)) {
      return true;
    }
    if (fellBehind
        || (hasErrors()
            && failures.mostlyTimedOut()
            && !failures.neverSucceeded()
            && lostMessages().isEmpty())) {
      return true;
    }
    return failed.stream()
        .anyMatch(
            each ->
                each.topic() == Breach.Topic.SPEED
                    || (each.limit().kind() == Threshold.Kind.THROUGHPUT
                        && !hasErrors()
                        && !needsMoreArrivals(each.worst())));
  }

  /** Returns the commonest error, if it is of messages that may have been lost. */
  private Optional<ErrorGroup> lostMessages() {
    return errors().stream().findFirst().filter(failures::mayBeLostMessage);
  }

  /**
   * Tells whether the service kept up with all arrivals, but they were too few for a throughput.
   */
  private boolean needsMoreArrivals(ThresholdResult limit) {
    if (limit.kind() != Threshold.Kind.THROUGHPUT
        || report.iterationTotals().succeeded() < report.iterationTotals().planned()
        || report.workloads().values().stream().anyMatch(it -> it.plannedUsers().isPresent())) {
      return false;
    }
    Stats judged = ThresholdResults.select(limit, report.measured());
    double sent = judged.count() / Durations.seconds(judged.loadTime());
    return sent <= limit.bound()
        && Math.abs(limit.observed().orElse(0) - sent) < RATE_TOLERANCE * sent;
  }

  /** The errors come last, since a line that follows a response reads like a part of it. */
  private List<Line> ofErrors() {
    List<Line> lines = new ArrayList<>();
    warnings(it -> hasErrors() && isOfErrors(it))
        .forEach(each -> lines.add(Line.sentence(each.text())));
    for (ErrorGroup error : errors()) {
      lines.add(Line.text(describe(error)));
      if (!error.response().isBlank()) {
        lines.add(Line.text("One response was:"));
        lines.add(Line.quote(TextClipper.text(body(error), MAX_QUOTE)));
      }
    }
    missingResources().ifPresent(error -> lines.add(Line.text(describe(error))));
    return lines;
  }

  /** Returns the commonest error of a page's resources, if the answer mentions their check. */
  private Optional<ErrorGroup> missingResources() {
    boolean isMentioned =
        failed.stream().anyMatch(CauseWording::isOfResources) || !warnings(CauseWording::isOfResources).isEmpty();
    return afterWarmUp().filter(each -> isMentioned && Failures.isOfResources(each)).findFirst();
  }

  private static boolean isOfResources(Breach breach) {
    return breach.worst().faults().stream().anyMatch(CauseWording::isOfResources);
  }

  private static boolean isOfResources(Fault fault) {
    return fault instanceof Fault.CheckFailed it
        && it.check().equals(BuiltInCounters.RESOURCES_CHECK);
  }

  private Stream<ErrorGroup> afterWarmUp() {
    long start = Period.loadStart(report).toSeconds();
    return report.errors().stream().filter(each -> each.lastAt().toSeconds() >= start);
  }

  private static String describe(ErrorGroup error) {
    ErrorKey key = error.key();
    String message = TextClipper.text(error.message(), MAX_QUOTE);
    if (Failures.isDeparture(error)) {
      return "In %s%s, %s".formatted(FaultWording.quote(key.scenario()), at(key.place()), message);
    }
    return key.step().isEmpty()
        ? "An iteration failed%s: %s".formatted(at(key.place()), message)
        : FaultWording.quote(key.step()) + " failed: " + message;
  }

  /** Leaves out the status line, which the message repeats, unless there is nothing else. */
  private static String body(ErrorGroup error) {
    String[] parts = error.response().strip().split("\\R", error.key().status() == 0 ? 1 : 2);
    return parts[parts.length - 1].strip().replaceAll("\\s+", " ");
  }

  private static String at(String place) {
    return place.isEmpty() ? "" : " at " + place;
  }

  /** Returns the most frequent kinds of errors in the requests that broke a limit on errors. */
  private List<ErrorGroup> errors() {
    Set<Fault.Place> places = new HashSet<>();
    for (Breach each : failed) {
      each.worst().faults().forEach(fault -> place(fault).ifPresent(places::add));
    }
    Set<List<Object>> kinds = new HashSet<>();
    return afterWarmUp()
        .filter(each -> places.stream().anyMatch(place -> Failures.isIn(each.key(), place)))
        .filter(each -> kinds.add(List.of(each.key().type(), each.key().status())))
        .limit(MAX_ERRORS)
        .toList();
  }

  private static Optional<Fault.Place> place(Fault fault) {
    return switch (fault) {
      case Fault.StepFailed it -> Optional.of(it.place());
      case Fault.IterationsFailed it -> Optional.of(it.place());
      case Fault.Hang it -> Optional.of(it.place());
      default -> Optional.empty();
    };
  }

  public List<Line> ofSlowness() {
    List<Line> known = knownSlowness();
    if (!known.isEmpty() || isLimitedByClient()) {
      return known;
    }
    boolean isAboutMore =
        failed.stream()
            .anyMatch(
                each -> each.topic() == Breach.Topic.ERRORS || each.topic() == Breach.Topic.DATA);
    String slow = slowRequests().findFirst().map(FaultWording::quote).orElse("the service");
    String lead = isAboutMore ? "why " + slow + " was slow is not known" : "not known";
    return Stream.concat(Stream.of(lead + ": " + whyUnknown()), busiestPlace().stream())
        .map(Line::sentence)
        .toList();
  }

  /** Tells whether the commonest error is a limit of the client, and nothing else was slow. */
  private boolean isLimitedByClient() {
    List<String> limited = failures.timedOutInClient();
    return !limited.isEmpty()
        && errors().stream().limit(1).anyMatch(Failures::isClientLimit)
        && slowRequests().allMatch(limited::contains);
  }

  private Stream<String> slowRequests() {
    return failed.stream()
        .filter(each -> each.topic() == Breach.Topic.SPEED)
        .flatMap(Breach::requests);
  }

  /** Returns where the most threads were, which is worth a look even if it is no finding. */
  private Optional<String> busiestPlace() {
    double delayed =
        report.requestLocations().stream().mapToDouble(RequestLocation::requests).sum();
    return report.profiles().stream()
        .flatMap(each -> each.places().stream())
        .max(Comparator.comparingDouble(Profile.CodePlace::slowThreads))
        .filter(it -> it.slowThreads() >= Math.max(1, Math.max(2 * it.fastThreads(), delayed / 4)))
        .map(
            it ->
                "the most threads (%s) were %s in %s"
                    .formatted(Math.round(it.slowThreads()), it.activity(), it.label()));
  }

  private List<Line> knownSlowness() {
    List<ReportedFault> pool = warnings(Fault.PoolWait.class::isInstance);
    if (!pool.isEmpty()) {
      return List.of(Line.sentence(pool.getFirst().text()));
    }
    List<Finding> findings = findings(report);
    List<Line> lines = new ArrayList<>();
    findings.stream()
        .takeWhile(CauseWording::isContention)
        .forEach(each -> lines.add(Line.sentence(each.culprit())));
    List<Finding> causes = findings.stream().dropWhile(CauseWording::isContention).toList();
    if (causes.stream().limit(1).anyMatch(CauseWording::isSmallPlace)) {
      causes.forEach(each -> lines.add(Line.sentence(each.culprit())));
    } else if (!causes.isEmpty()) {
      lines.addAll(evidence(causes.getFirst()));
      causes.stream().skip(1).forEach(each -> lines.add(Line.sentence("also, " + each.culprit())));
    }
    causes.stream()
        .flatMap(each -> each.statements().stream())
        .forEach(each -> lines.add(Line.sentence(each)));
    return List.copyOf(lines);
  }

  /**
   * Returns the findings. That the machine was shared is for Trust to say, unless it outranks a
   * cause.
   */
  public static List<Finding> findings(RunReport report) {
    return report.findings().reversed().stream().dropWhile(CauseWording::isContention).toList().reversed();
  }

  /** The share of a pause or a capacity is no share of the delay. */
  static boolean isSmallPlace(Finding finding) {
    TargetMetric.Kind measured = finding.metric().kind();
    return finding.share() < 0.5
        && measured != TargetMetric.Kind.PAUSED
        && measured != TargetMetric.Kind.SHARE;
  }

  static boolean isContention(Finding finding) {
    return finding.kind() == Finding.Kind.CPU_CONTENTION;
  }

  private static List<Line> evidence(Finding finding) {
    String evidence = String.join("; ", finding.evidence());
    return switch (finding.evidence().size()) {
      case 0 -> List.of(Line.sentence(finding.culprit()));
      case 1 -> List.of(Line.sentence(finding.culprit() + ", " + evidence));
      default -> List.of(Line.sentence(finding.culprit()), Line.sentence("Evidence: " + evidence));
    };
  }

  private String whyUnknown() {
    return report.faults(Fault.CauseUnknown.class).stream()
        .map(Fault.CauseUnknown::reason)
        .findFirst()
        .orElse(
            wasProbed()
                ? "the probes found nothing"
                : "Orca %s not look inside the service"
                    .formatted(report.probes().isEmpty() ? "did" : "could"));
  }

  private boolean wasProbed() {
    return report.probes().stream().anyMatch(ProbeResult::hasData);
  }

  /** Returns the step against a known cause, or else against the worst breach. */
  public Optional<List<Line>> remedy() {
    if (wasOnlyAbandoned()) {
      return againstDepartures();
    }
    if (failed.isEmpty()) {
      return Breach.all(report).stream().findFirst().map(CauseWording::againstNoData);
    }
    Breach worst = failed.getFirst();
    Optional<List<Line>> known = knownRemedy();
    if (known.isEmpty()) {
      return Optional.ofNullable(against(worst));
    }
    // What the probes see in a cold service may be gone once it is warm.
    return slowOnlyUntil(worst)
        .filter(end -> end.compareTo(MAX_COLD_START) <= 0)
        .map(end -> NextSteps.either(NextSteps.warmUp(end), "If it is not", known.get()))
        .or(() -> known);
  }

  private static List<Line> againstNoData(Breach breach) {
    return NextSteps.say(
        switch (breach.limit().kind()) {
          case COST, TARGET ->
              "make sure that a probe measures what this limit names, in every replica and for the"
                  + " whole run";
          default -> "make sure that the test records what this limit names";
        });
  }

  private @Nullable List<Line> against(Breach worst) {
    if (needsMoreArrivals(worst.worst())) {
      return NextSteps.say(
          "the planned load cannot reach this minimum. Raise the load, or lower the minimum");
    }
    return switch (worst.limit().kind()) {
      case LEDGER -> NextSteps.say("look for those ids in the service's log");
      case CHECK_RATE -> againstCheck(worst);
      case LOST_CONNECTIONS ->
          lostOnlyByRejection()
              ? againstErrors(worst)
              : NextSteps.say(
                  "look in the service's log for a restart, a timeout or a limit on connections");
      case ERROR_RATE, FAILED_TIME -> againstErrors(worst);
      default -> isSlow() ? againstSlowness(worst) : null;
    };
  }

  private List<Line> againstCheck(Breach worst) {
    if (worst.limit().observed().orElse(0) == 0) { // else one iteration could pass by chance
      return steps.once("see whether the check fails without load too");
    }
    return NextSteps.say(
        isOfResources(worst) // which cannot be required
            ? "look for those files in the service's log"
            : "use require instead of check, so that Orca names an iteration that you can repeat");
  }

  private boolean lostOnlyByRejection() {
    return report.connections().stream()
        .flatMap(each -> each.reasons().stream())
        .filter(ConnectionResult.Reason::lost)
        .allMatch(reason -> REJECTIONS.contains(reason.text()));
  }

  /** Like {@link #remedy}, for a trial: it needs no search, and takes no warm-up from the plan. */
  public Optional<List<Line>> remedyInSearch() {
    if (!isSlow() && !failed.isEmpty()) {
      return remedy();
    }
    return knownRemedy()
        .or(this::againstDisturbance)
        .or(() -> report.probes().isEmpty() ? Optional.of(steps.probe()) : Optional.empty());
  }

  /** Returns the step against what was measured to be the cause, if anything was. */
  Optional<List<Line>> knownRemedy() {
    return NextSteps.firstAdvice(warnings(this::includes))
        .or(() -> Remedies.of(findings(report)).filter(any -> isSlow()))
        .or(() -> Optional.of(NextSteps.CHANGE_CLIENT).filter(any -> isLimitedByClient()));
  }

  private List<Line> againstErrors(Breach worst) {
    if (failures.wasUnreachable()) {
      return NextSteps.say("check the address in the test, and that the service is running");
    }
    if (failures.neverSucceeded() && failures.mostlyTimedOut()) { // as behind a firewall
      return steps.once(ANSWERS_WITHOUT_LOAD);
    }
    if (failures.mostlyTimedOut()) {
      return lostMessages()
          .filter(any -> !isSlow())
          .map(this::againstLoss)
          .orElseGet(() -> againstSlowness(worst));
    }
    Optional<ErrorGroup> commonest = errors().stream().findFirst();
    int status = commonest.map(each -> each.key().status()).orElse(0);
    Duration since =
        worst
            .period()
            .flatMap(Period::from)
            .or(() -> commonest.map(ErrorGroup::firstAt))
            .orElse(Duration.ZERO);
    return switch (status) {
      case 429 -> NextSteps.say("the service limits the rate of requests. Allow more for the test");
      case 401, 403 -> NextSteps.say(NextSteps.CHECK_LOGIN);
      // Unless the server or the network failed, one iteration shows what is wrong.
      default ->
          commonest
              .filter(each -> status / 100 != 5 && !Failures.couldNotConnect(each))
              .flatMap(each -> each.examples().stream().findFirst())
              .flatMap(example -> steps.repeat(example.id()))
              .orElseGet(
                  () ->
                      worst.blamesNeither() && failures.wereBetweenRequests()
                          ? NextSteps.say(
                              "compare what the test expects with what the service sent")
                          : steps.readLog(since));
    };
  }

  /** The first message went missing one timeout before its wait failed. */
  private List<Line> againstLoss(ErrorGroup error) {
    Stats wait = failures.requestOf(error);
    if (wait.succeeded() == 0) {
      return steps.once(ANSWERS_WITHOUT_LOAD);
    }
    Duration timeout = Duration.of(wait.failureTimesMicros().max().orElse(0), ChronoUnit.MICROS);
    Duration since = error.firstAt().minus(timeout);
    return steps.readLog(since.isNegative() ? Duration.ZERO : since);
  }

  private Optional<Duration> slowOnlyUntil(Breach worst) {
    return worst
        .period()
        .filter(it -> isSlow() && it.from().isEmpty() && it.bursts().isEmpty())
        .filter(it -> it.recovered() || wasMostlyFast(worst.worst()))
        .flatMap(Period::until);
  }

  private boolean wasMostlyFast(ThresholdResult limit) {
    Optional<Duration> median = ThresholdResults.select(limit, report.measured()).p50();
    return !hasErrors()
        && limit
            .boundTime()
            .flatMap(bound -> median.filter(it -> it.compareTo(bound) < 0))
            .isPresent();
  }

  private List<Line> againstSlowness(Breach worst) {
    Optional<Period> period = worst.period();
    return slowOnlyUntil(worst)
        .map(NextSteps::warmUp)
        .or(() -> againstDisturbance().map(step -> againstSuddenChange(worst).orElse(step)))
        .or(
            () ->
                period
                    .filter(it -> it.stall().isPresent())
                    .flatMap(Period::from)
                    .map(steps::readLog))
        .orElseGet(() -> report.probes().isEmpty() ? steps.probe() : afterProbes(worst));
  }

  /** A busy machine explains slow responses, but hardly those that never came. */
  private Optional<List<Line>> againstDisturbance() {
    return hasErrors() && failures.mostlyTimedOut()
        ? Optional.empty()
        : NextSteps.firstAdvice(warnings(Fault.Disturbance.class::isInstance));
  }

  /** If the service had coped with the same load until then, something else must have changed. */
  private Optional<List<Line>> againstSuddenChange(Breach worst) {
    return worst
        .period()
        .flatMap(Period::from)
        .filter(any -> worst.limit().period().filter(FailurePeriod::beganInSteadyLoad).isPresent())
        .map(steps::readLog);
  }

  private List<Line> afterProbes(Breach worst) {
    return againstSuddenChange(worst)
        .orElseGet(
            () ->
                wasProbed()
                    ? steps.searchLower()
                    : NextSteps.say(
                        "correct the probe, which recorded nothing, and run the test again"));
  }

  /** Returns the step that shows why a user left, if one did. */
  Optional<List<Line>> againstDepartures() {
    return departures()
        .findFirst()
        .map(
            error ->
                error.examples().stream()
                    .findFirst()
                    .flatMap(example -> steps.repeat(example.id()))
                    .orElse(NextSteps.say("find out why users left, and run the test again")));
  }

  private Stream<ErrorGroup> departures() {
    return report.errors().stream().filter(Failures::isDeparture);
  }

  /** Returns when a fault of the service began, if that is known. Leaving is the test's choice. */
  Optional<Duration> since(Fault fault) {
    return switch (fault) {
      case Fault.StepFailed it -> it.since();
      case Fault.IterationsFailed it
          when departures().noneMatch(each -> Failures.isIn(each.key(), it.place())) ->
          it.since();
      case Fault.Slowdown it -> Optional.of(it.since());
      case Fault.Stall it -> Optional.of(it.since());
      case Fault.Hang it -> Optional.of(it.since());
      default -> Optional.empty();
    };
  }

  private List<ReportedFault> warnings(Predicate<Fault> selected) {
    return new ReportedFaults(report)
        .warnings().stream().filter(each -> each.faults().stream().anyMatch(selected)).toList();
  }
}
