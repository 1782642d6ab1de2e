package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the {@link Answer} of a run. Each fault goes into one of its parts, or into none. */
public final class AnswerWording {
  /** A longer reason or warning would not do in the subject of an e-mail. */
  private static final int MAX_CLAUSE = 90;

  private final RunReport report;
  private final Deliveries deliveries;
  private final String plan;
  private final Symptoms symptoms;
  private final Breaches breaches;
  private final Trust trust;

  /** The reasons for the verdict that are neither thresholds nor doubts. */
  private final List<ReportedFault> reasons;

  private final List<ReportedFault> warnings;

  /**
   * The rest of the first line.
   *
   * @param inHeadline the reason or warning that it gives in full, if any
   */
  public record Headline(String text, Optional<String> inHeadline) {
    Headline(String text) {
      this(text, Optional.empty());
    }
  }

  public AnswerWording(Symptoms symptoms, Deliveries deliveries) {
    this.symptoms = symptoms;
    this.deliveries = deliveries;
    report = symptoms.report();
    plan = (report.info().isSmoke() ? "the smoke run of " : "") + report.info().plan();
    breaches = symptoms.breaches();
    trust = symptoms.trust();
    reasons = symptoms.faults().reasons().stream().filter(each -> each.part() == Part.WHY).toList();
    warnings = symptoms.faults().warnings().stream().filter(this::isWarning).toList();
  }

  /** Returns the answer with the exit code, for a run without a baseline. */
  public RunOutcome outcome() {
    return new RunOutcome(deliveries.outcome(report).exitCode(), answer(), report, deliveries);
  }

  public Answer answer() {
    Verdict outcome = deliveries.outcome(report);
    Headline headline = headline();
    List<String> allWarnings = warningTexts();
    return new Answer(
        Formats.words(outcome) + (outcome.exitCode() == 0 ? qualifier(allWarnings) : ""),
        headline.text(),
        without(headline.inHeadline(), reasonTexts()),
        new CauseWording(symptoms).lines(),
        without(headline.inHeadline(), allWarnings),
        trust.level(),
        trust.details(),
        deliveries.failed()
            ? NextSteps.SOLVE_IT
            : new NextStepChooser(symptoms).afterRun(warnings));
  }

  /** Returns what follows the first words of a pass with some warnings. */
  public static String qualifier(List<String> warnings) {
    return warnings.isEmpty() ? "" : warnings.size() == 1 ? ", with a warning" : ", with warnings";
  }

  /** Returns each text once, apart from the one that a headline gives. */
  public static List<String> without(Optional<String> inHeadline, List<String> texts) {
    return texts.stream().filter(text -> !inHeadline.equals(Optional.of(text))).distinct().toList();
  }

  /** Returns the reasons that the figures do not give, with any that the headline gives. */
  public List<String> reasonTexts() {
    List<String> texts = new ArrayList<>(deliveries.failures());
    reasons.forEach(each -> texts.add(each.text()));
    texts.addAll(breaches.explanations());
    return texts.stream().filter(text -> !text.isEmpty()).toList();
  }

  public Headline headline() {
    if (deliveries.outcome(report) != report.verdict()) {
      return new Headline(
          "the verdict on %s is %s, but the results were not delivered"
              .formatted(plan, Formats.words(report.verdict())));
    }
    String none = "no result for " + plan;
    String partial = "partial result for " + plan;
    return switch (report.verdict()) {
      case PASSED -> passed();
      case FAILED -> failed(none);
      case SMOKE_OK -> worked();
      case SMOKE_BROKEN ->
          because(
              plan + " did not work",
              breaches.worst().map(Breach::clause).orElseGet(this::whyBroken));
      case INVALID -> new Headline(none + ": " + trust.shortfall());
      case INCONCLUSIVE ->
          symptoms.blamesTest()
              ? failed(none)
              : new Headline(
                  "%s: %s"
                      .formatted(
                          none,
                          new DisruptionWording(report)
                              .doubt()
                              .map(DisruptionWording.Doubt::reason)
                              .orElse("data is missing that could change the verdict")));
      case NO_QUORUM -> because(none, "too few drones joined");
      case NOT_PREPARED -> because(none, "the test could not be prepared");
      case USAGE -> because(none, "the test, or the way it was started, has a mistake");
      case INTERNAL_ERROR -> because(none, "Orca had an internal error");
      case NOT_COMPLETED, INTERRUPTED, TERMINATED ->
          because(report.measured().count() > 0 ? partial : none, "the run ended early");
    };
  }

  private Headline failed(String none) {
    return breaches.all().isEmpty() || symptoms.wasOnlyAbandoned()
        ? because(none, withoutBreach())
        : new Headline(new FailureHeadline(report, breaches, symptoms.failures()).text());
  }

  /** Says how a run failed without breaking a threshold. */
  private String withoutBreach() {
    return report.faults(Fault.WorkloadAbandoned.class).isEmpty()
        ? "nothing was measured"
        : "users left before the load was complete";
  }

  /** Says how a smoke run broke, if neither a threshold nor a short reason does. */
  private String whyBroken() {
    if (report.validity() == Validity.NO_LOAD) {
      return trust.shortfall();
    }
    return report.hasAllData() ? "it failed" : "data is missing";
  }

  private Headline because(String lead, String general) {
    Optional<String> reason = shortFirst(reasons.stream().map(ReportedFault::text).toList());
    return new Headline(lead + ": " + reason.orElse(general), reason);
  }

  private Headline passed() {
    String limits = symptoms.hasOwnLimits() ? "its limits" : "Orca's default limits";
    // If requests failed, the service may have rejected much of the highest load.
    String load = report.measured().failed() > 0 ? "" : " at " + report.info().peak();
    String lead =
        new DisruptionWording(report).ofPass().orElse(plan + " stayed within " + limits + load);
    Optional<String> warning = unjudgedFailures(report).or(() -> shortFirst(warningTexts()));
    String failed = FailedRequests.ofPass(report).map("; "::concat).orElse("");
    return new Headline(lead + warning.map(", but "::concat).orElse("") + failed, warning);
  }

  private Headline worked() {
    RequestTotals all = RequestTotals.of(report.measured()).plus(RequestTotals.of(report.warmUp()));
    return new Headline(
        "%s worked: %s requests failed%s"
            .formatted(
                plan,
                FaultWording.of(all.failed(), all.count()),
                report.warmUp().count() > 0 ? ", counting the warm-up" : ""));
  }

  /** Names the failures that the first line of a pass must name, however long that makes it. */
  public static Optional<String> unjudgedFailures(RunReport report) {
    return Optional.of(report.faults().stream().filter(it -> Part.of(it) == Part.UNJUDGED).toList())
        .filter(failures -> !failures.isEmpty())
        .map(FaultWording::briefly);
  }

  /** Returns the first clause, if it fits into a headline. */
  public static Optional<String> shortFirst(List<String> clauses) {
    return clauses.stream().findFirst().filter(text -> text.length() <= MAX_CLAUSE);
  }

  /** Leaves out what the cause and the trust say, and what only repeats a broken threshold. */
  private boolean isWarning(ReportedFault warning) {
    Fault fault = warning.faults().getFirst();
    boolean bearsOnVerdict =
        switch (warning.part()) {
          case WARNING -> true;
          case SERVICE_WARNING -> trust.isUsable();
          case LIMIT, TESTED, WHY, CAUSE, TRUST, UNJUDGED -> false;
        };
    return bearsOnVerdict
        && !symptoms.isCause(fault)
        && breaches.all().stream().noneMatch(each -> each.covers(fault));
  }

  /** Returns the warnings that bear on the verdict, with any that the headline gives. */
  public List<String> warningTexts() {
    return Stream.of(
            unjudgedFailures(report).stream(),
            warnings.stream().map(ReportedFault::text),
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
}
