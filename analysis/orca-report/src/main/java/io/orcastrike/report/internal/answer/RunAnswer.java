package io.orcastrike.report.internal.answer;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.SelectionWords;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.format.Texts;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the {@link Answer} of a run. Each fault goes into one of its parts, or into none. */
public final class RunAnswer {
  private static final int MAX_TARGETS = 4;

  /** A longer reason or warning would not do in the subject of an e-mail. */
  private static final int MAX_CLAUSE = 90;

  private final RunReport report;
  private final Deliveries deliveries;
  private final String plan;
  private final List<Breach> breaches;
  private final Cause cause;
  private final Trust trust;

  /** The reasons for the verdict that are neither limits nor doubts. */
  private final List<Notice> reasons;

  private final List<Notice> warnings;

  private RunAnswer(RunReport report, Deliveries deliveries) {
    this.report = report;
    this.deliveries = deliveries;
    plan = report.info().plan();
    breaches = Breach.all(report);
    cause = new Cause(report);
    trust = new Trust(report);
    reasons = report.reasons().stream().filter(this::isOtherReason).toList();
    warnings = report.warnings().stream().filter(this::bearsOnVerdict).toList();
  }

  public static Answer of(RunReport report) {
    return of(report, Deliveries.NONE);
  }

  public static Answer of(RunReport report, Deliveries deliveries) {
    return new RunAnswer(report, deliveries).answer();
  }

  /** Returns the warnings that bear on a run's verdict, with any that its headline gives. */
  public static List<String> warnings(RunReport report, Deliveries deliveries) {
    return new RunAnswer(report, deliveries).warningTexts();
  }

  private Answer answer() {
    Verdict outcome = deliveries.outcome(report);

    Stream<String> why =
        Stream.of(
                deliveries.failures().stream(),
                reasons.stream().map(Notice::text),
                breaches.stream().map(Breach::explanation),
                Breach.replacements(breaches)
                    .filter(any -> hasOwnLimits() && report.measured().succeeded() > 0)
                    .stream())
            .flatMap(texts -> texts);
    return new Answer(
        StatusStyle.of(outcome),
        Formats.words(outcome),
        outcome == Verdict.PASSED,
        headline(),
        tested(),
        figures(),
        why.toList(),
        cause.lines(),
        warningTexts(),
        trust.text(),
        outcome == report.verdict() ? next() : NextSteps.SOLVE_IT,
        "");
  }

  private List<Figures<?>> figures() {
    RequestFigures steps = new RequestFigures(report, breaches, trust.hasTimes());
    List<Figures<?>> figures = new ArrayList<>();
    figures.add(steps.requests());
    steps.waits().ifPresent(figures::add);
    figures.add(LimitFigures.of(report));
    return List.copyOf(figures);
  }

  private String headline() {
    if (deliveries.outcome(report) != report.verdict()) {
      return "the verdict on %s is %s, but the results were not delivered"
          .formatted(plan, Formats.words(report.verdict()));
    }
    String none = "no result for " + plan;
    String partial = "partial result for " + plan;
    return switch (report.verdict()) {
      case PASSED -> passed();
      case FAILED ->
          breaches.isEmpty() ? because(none, withoutBreach()) : Breach.headline(breaches);
      case INVALID -> none + ": " + trust.shortfall();
      case INCONCLUSIVE -> none + ": data is missing that could change the verdict";
      case NO_QUORUM -> because(none, "too few drones joined");
      case NOT_PREPARED -> because(none, "the test could not be prepared");
      case USAGE -> because(none, "the test, or the way it was started, has a mistake");
      case INTERNAL_ERROR -> because(none, "Orca had an internal error");
      case NOT_COMPLETED, INTERRUPTED, TERMINATED ->
          because(report.measured().count() > 0 ? partial : none, "the run ended early");
    };
  }

  /** Says how a run failed without breaking a limit. */
  private String withoutBreach() {
    return report.faults(Fault.WorkloadAbandoned.class).isEmpty()
        ? "nothing was measured"
        : "users left before the load was complete";
  }

  private String because(String lead, String general) {
    return lead + ": " + shortFirst(reasons.stream().map(Notice::text).toList()).orElse(general);
  }

  private String passed() {
    if (!warnings.isEmpty() && warnings.getFirst().faults().getFirst() instanceof Fault.Stall) {
      return text(warnings.getFirst());
    }
    String limits = hasOwnLimits() ? "its limits" : "Orca's default limits";
    // A server that ends a connection, even normally, may have turned its user away.
    String lead =
        report.connections().stream().anyMatch(each -> each.ended() + each.lost() > 0)
            ? "%s stayed within %s at %s".formatted(plan, limits, report.info().peak())
            : "%s served %s within %s".formatted(plan, report.info().peak(), limits);
    return lead + shortFirst(warningTexts()).map(", but "::concat).orElse("");
  }

  /** Returns the first clause, if it fits into a headline. */
  static Optional<String> shortFirst(List<String> clauses) {
    return clauses.stream().findFirst().filter(text -> text.length() <= MAX_CLAUSE);
  }

  private boolean hasOwnLimits() {
    return report.thresholds().stream().anyMatch(each -> each.origin() == Origin.PLAN);
  }

  /** Returns the services that a run tested, and the part of the plan unless all of it ran. */
  static List<String> subject(RunInfo info) {
    List<String> lines = new ArrayList<>(info.targets().stream().limit(MAX_TARGETS).toList());
    if (info.targets().size() > MAX_TARGETS) {
      lines.add("and more services"); // a result keeps only the first, so their number is unknown
    }
    if (!info.only().isEmpty()) {
      lines.add(SelectionWords.of(info.only()));
    }
    return lines;
  }

  private List<String> tested() {
    if (report.validity() == Validity.NO_LOAD) {
      return List.of();
    }
    List<String> lines = subject(report.info());
    lines.addAll(Texts.few(report.info().load()));
    boolean endedEarly =
        report.iterationTotals().notReached() > 0
            || (report.validity() == Validity.PARTIAL
                && Period.loadEnd(report).compareTo(report.info().planned()) < 0);
    if (endedEarly) {
      boolean byLimit = !report.faults(Fault.EndedByThreshold.class).isEmpty();
      lines.add(
          "but it ended early, at %s%s"
              .formatted(
                  Period.clock(report.elapsed()), byLimit ? ", because a limit failed" : ""));
    }
    lines.addAll(Texts.few(openConnections()));
    return lines;
  }

  private List<String> openConnections() {
    return report.connections().stream()
        .filter(each -> each.meanOpen().isPresent())
        .sorted(Comparator.comparingDouble(each -> -each.meanOpen().orElseThrow()))
        .map(this::openConnections)
        .toList();
  }

  private String openConnections(ConnectionResult of) {
    boolean isOnlyScenario = report.measured().children().size() == 1;
    return "open %s connections%s: %s on average, including any ramps"
        .formatted(
            of.protocol(),
            isOnlyScenario ? "" : " of \"%s\"".formatted(of.scenario()),
            Formats.number(of.meanOpen().orElseThrow(), 2));
  }

  private boolean isOtherReason(Notice reason) {
    return isAboutNoLimit(reason) && !Trust.isDoubt(reason);
  }

  static boolean isAboutNoLimit(Notice reason) {
    return reason.kind() != Notice.Kind.THRESHOLD
        && reason.kind() != Notice.Kind.ENDED_BY_THRESHOLD;
  }

  /** Leaves out what Cause and Trust say, and what only repeats a broken limit. */
  private boolean bearsOnVerdict(Notice warning) {
    Fault fault = warning.faults().getFirst();
    boolean isOfService =
        warning.kind() == Notice.Kind.TARGET || warning.kind() == Notice.Kind.DEFAULT_THRESHOLD;
    return !Trust.isDoubt(warning)
        && !(fault instanceof Fault.CauseUnknown)
        && !cause.includes(fault)
        && (!isOfService || trust.isUsable())
        && breaches.stream().noneMatch(each -> each.covers(fault));
  }

  private List<String> warningTexts() {
    return Stream.of(
            warnings.stream().map(this::text),
            report.thresholds().stream()
                .filter(each -> passedDespiteGap(each) || toleratesBadWrites(each))
                .map(each -> each.description() + ": " + each.explanation()),
            deliveries.warnings().stream(),
            deliveries.sinks().stream()
                .filter(each -> !each.complete())
                .map(Delivery::description)
                .filter(text -> !deliveries.failures().contains(text)))
        .flatMap(texts -> texts)
        .toList();
  }

  private String text(Notice warning) {
    return warning.faults().getFirst() instanceof Fault.Stall stall
        ? Breach.silence(report, stall)
        : warning.text();
  }

  private static boolean passedDespiteGap(ThresholdResult result) {
    return result.state() == State.PASSED
        && result
            .remark()
            .filter(it -> it instanceof Remark.ProbeGap || it instanceof Remark.CostGap)
            .isPresent();
  }

  private static boolean toleratesBadWrites(ThresholdResult result) {
    return result.state() == State.PASSED
        && result.kind() == Threshold.Kind.LEDGER
        && result.observed().orElse(0) > 0;
  }

  private List<Line> next() {
    NextSteps steps = new NextSteps(report.info());
    return switch (report.verdict()) {
      case PASSED -> afterPass(steps);
      case FAILED -> cause.remedy().orElseGet(() -> advice(NextSteps.SOLVE_IT));
      case INVALID -> trust.remedy().orElse(NextSteps.SOLVE_IT);
      case INCONCLUSIVE, NOT_COMPLETED -> advice(NextSteps.SOLVE_IT);
      case USAGE, NOT_PREPARED -> steps.checkTest();
      case NO_QUORUM ->
          NextSteps.say(
              "start enough drones that accept this test, on the same server; if they are only"
                  + " busy, wait longer with --quorum-within");
      case INTERRUPTED, TERMINATED -> steps.runAgain("run the test to its end");
      case INTERNAL_ERROR -> NextSteps.say("report this as a bug in Orca, with the run's log");
    };
  }

  private List<Line> advice(List<Line> general) {
    return NextSteps.firstAdvice(report.reasons()).orElse(general);
  }

  private List<Line> afterPass(NextSteps steps) {
    return warnings.stream()
        .flatMap(each -> each.faults().stream().flatMap(fault -> cause.since(fault).stream()))
        .min(Duration::compareTo)
        .map(steps::readLog)
        .or(cause::againstDepartures)
        .or(() -> NextSteps.firstAdvice(warnings))
        .or(() -> trust.remedy().filter(any -> !report.faults(Fault.Disturbance.class).isEmpty()))
        .orElseGet(() -> hasOwnLimits() ? steps.search() : NextSteps.ADD_LIMITS);
  }
}
