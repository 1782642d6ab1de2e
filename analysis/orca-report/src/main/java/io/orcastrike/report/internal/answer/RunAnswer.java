package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.Answer;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import io.orcastrike.result.internal.wording.AnswerWording;
import io.orcastrike.result.internal.wording.DisruptionWording;
import io.orcastrike.result.internal.wording.Period;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.Symptoms;
import io.orcastrike.result.internal.wording.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds a style, the load and the figures to the answer of a run. */
public final class RunAnswer {
  private static final int MAX_TARGETS = 4;
  private static final Pattern COORDINATES = Pattern.compile("([^:]+:[^:]+:)[^:]+");

  private final RunReport report;
  private final Deliveries deliveries;
  private final Symptoms symptoms;

  private RunAnswer(RunReport report, Deliveries deliveries) {
    this.report = report;
    this.deliveries = deliveries;
    symptoms = Symptoms.of(report);
  }

  public static StyledAnswer of(RunReport report) {
    return of(report, Deliveries.NONE);
  }

  public static StyledAnswer of(RunReport report, Deliveries deliveries) {
    return new RunAnswer(report, deliveries).answer();
  }

  /** Returns the warnings that bear on a run's verdict, with any that its headline gives. */
  public static List<String> warnings(RunReport report, Deliveries deliveries) {
    return new AnswerWording(Symptoms.of(report), deliveries).warningTexts();
  }

  private StyledAnswer answer() {
    Verdict outcome = deliveries.outcome(report);
    AnswerWording words = new AnswerWording(symptoms, deliveries);
    Answer plain = words.answer();
    return new StyledAnswer(
        StatusStyle.of(outcome),
        Formats.words(outcome),
        outcome.exitCode() == 0,
        plain.headline(),
        words.headline().inHeadline(),
        tested(),
        figures(),
        words.reasonTexts(),
        plain.cause(),
        words.warningTexts(),
        plain.trust(),
        plain.trustText(),
        plain.next(),
        /* baseline= */ Optional.empty());
  }

  private List<Figures<?>> figures() {
    RequestFigures steps = new RequestFigures(report, symptoms.breaches().all());
    List<Figures<?>> figures = new ArrayList<>();
    figures.add(steps.requests());
    steps.waits().ifPresent(figures::add);
    figures.add(FailureFigures.of(report));
    steps.excused().ifPresent(figures::add);
    if (!report.disruptions().isEmpty()) {
      figures.add(FailureFigures.excused(report));
    }
    CounterFigures.of(report).ifPresent(figures::add);
    figures.add(ThresholdFigures.of(report, symptoms.breaches()));
    figures.addAll(ProbeFigures.of(symptoms));
    return List.copyOf(figures);
  }

  /**
   * Returns the services that a run tested, the build of a published test, and what the user chose
   * to leave out or change.
   */
  static List<String> subject(RunReport report) {
    RunInfo info = report.info();
    List<String> lines = new ArrayList<>(info.targets().stream().limit(MAX_TARGETS).toList());
    if (info.targets().size() > MAX_TARGETS) {
      lines.add("and more services"); // a result keeps only the first, so their number is unknown
    }
    build(info).ifPresent(build -> lines.add("with the test " + build));
    if (!info.only().isEmpty()) {
      lines.add(SettingValues.of(info).words(Setting.ONLY));
    }
    for (Fault omitted : report.faults(Fault.ThresholdsOmitted.class)) {
      lines.add(new ReportedFault(report, omitted).text());
    }
    lines.addAll(new DisruptionWording(report).ofLeftOut());
    if (info.pauseScale() != 1) {
      lines.add("with all pauses multiplied by " + Formats.exact(info.pauseScale()));
    }
    return lines;
  }

  /** Other addresses have colons too, but their files are not locked by group and artifact. */
  private static Optional<String> build(RunInfo info) {
    Matcher test = COORDINATES.matcher(info.test());
    return test.lookingAt()
            && info.lock().stream().anyMatch(file -> file.name().startsWith(test.group(1)))
        ? Optional.of(test.group())
        : Optional.empty();
  }

  private List<String> tested() {
    if (report.validity() == Validity.NO_LOAD) {
      return List.of();
    }
    List<String> lines = subject(report);
    lines.addAll(Texts.few(report.info().load()));
    lines.addAll(new DisruptionWording(report).ofBegun());
    lines.addAll(DatabaseRecovery.lines(report));
    boolean endedEarly =
        report.iterationTotals().notReached() > 0
            || (report.validity() == Validity.PARTIAL
                && Period.loadEnd(report).compareTo(report.info().planned()) < 0);
    if (endedEarly) {
      lines.add(
          "but the run ended early, at %s%s".formatted(Period.clock(report.elapsed()), whyEarly()));
    }
    lines.addAll(Texts.few(openConnections()));
    return lines;
  }

  private String whyEarly() {
    if (!report.faults(Fault.EndedByThreshold.class).isEmpty()) {
      return ", because a threshold failed";
    }
    return report.faults(Fault.EndedWithoutUsers.class).isEmpty()
        ? ""
        : ", because all users had left";
  }

  private List<String> openConnections() {
    Map<String, Double> byProtocol = new TreeMap<>();
    for (ConnectionResult each : report.connections()) {
      each.meanOpen()
          .ifPresent(
              mean ->
                  byProtocol.merge(
                      each.protocol(), mean * shareOfLoadTime(each.scenario()), Double::sum));
    }
    return byProtocol.entrySet().stream()
        .map(
            each ->
                "open %s connections: %s on average, including any ramps"
                    .formatted(each.getKey(), Formats.number(each.getValue(), 2)))
        .toList();
  }

  /** Scenarios that run one after another do not have their connections open at once. */
  private double shareOfLoadTime(String scenario) {
    Stats all = report.measured();
    return Durations.seconds(all.scenario(scenario).loadTime()) / Durations.seconds(all.loadTime());
  }
}
