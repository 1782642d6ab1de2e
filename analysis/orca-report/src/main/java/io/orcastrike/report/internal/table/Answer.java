package io.orcastrike.report.internal.table;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.SelectionWords;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ThresholdWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What every summary of a run says first, in the same words: the headline, the facts, the deciding
 * thresholds and the conclusions. The texts may contain anything that a test or a target wrote.
 */
public record Answer(RunReport report, Deliveries deliveries) {
  /** The label of the advice. */
  public static final String NEXT = "Next";

  private static final int MAX_NOTICES = 5;
  private static final int MAX_TARGETS = 9;
  private static final int MAX_THRESHOLDS = 4;

  /** Creates the answer of a run without deliveries. */
  public Answer(RunReport report) {
    this(report, Deliveries.NONE);
  }

  /** One part of the answer, whose texts each begin a line. */
  public record Part(String label, List<String> texts) {
    @Override
    public String toString() {
      return texts.stream().map(text -> label + ": " + text).collect(Collectors.joining("\n"));
    }
  }

  /** Returns how the run ended, its deliveries included. */
  public Verdict outcome() {
    return deliveries.outcome(report);
  }

  /** Returns the outcome as people read it, such as {@code NOT COMPLETED}. */
  public String verdict() {
    return Formats.words(outcome());
  }

  /** Returns what follows the verdict, such as {@code shop: responses were too slow}. */
  public String headline() {
    return headlineOf().text();
  }

  /** Returns the main reason why the run did not pass. */
  public Optional<Notice> mainReason() {
    List<Notice> causes = reasons(true);
    return Headline.first(report, causes).or(() -> causes.stream().findFirst());
  }

  private Headline headlineOf() {
    if (outcome() != report.verdict()) {
      String text =
          "%s: the verdict is %s, but the results were not delivered"
              .formatted(report.info().plan(), Formats.words(report.verdict()));
      return new Headline(text, Optional.empty());
    }
    return Headline.of(
        report, report.verdict() == Verdict.PASSED ? report.reasons() : reasons(true));
  }

  /** Returns what was tested, and what was measured. */
  public List<Part> facts() {
    return present(
        Stream.of(
            new Part("Target", targets()), new Part("Load", load()), new Part("Result", result())));
  }

  /** Returns the thresholds that decided the verdict. */
  public ThresholdTable thresholds() {
    return ThresholdTable.deciding(report, MAX_THRESHOLDS);
  }

  /** Returns what the headline leaves out: reasons, causes, warnings, and what to do next. */
  public List<Part> conclusions() {
    Optional<Notice> told = headlineOf().quoted();
    // Further faults do not explain the one that the headline has told in full.
    boolean isTold =
        told.filter(it -> untold(List.of(it), told).isEmpty())
            .filter(
                it -> report.thresholds().stream().anyMatch(each -> each.state() == State.FAILED))
            .isPresent();
    return present(
        Stream.of(
            new Part("Problem", deliveries.failures()),
            new Part(isTold ? "Also" : "Why", untold(reasons(true), told)),
            new Part("Cause", causes()),
            new Part("Warning", untold(reasons(false), told)),
            new Part(NEXT, outcome() == report.verdict() ? next() : List.of())));
  }

  /** Returns the first line of each finding that no warning repeats. */
  List<String> causes() {
    return findings().stream().flatMap(text -> text.lines().limit(1)).toList();
  }

  /** Returns the texts of the findings that no warning repeats. */
  public List<String> findings() {
    boolean warnsOfOthers = !report.faults(Fault.TargetMachineBusy.class).isEmpty();
    return report.findings().stream()
        .filter(each -> !warnsOfOthers || each.kind() != Finding.Kind.CPU_CONTENTION)
        .map(Finding::text)
        .toList();
  }

  /** Returns what those findings say after their first lines. */
  public List<String> evidence() {
    return findings().stream().flatMap(text -> text.lines().skip(1)).toList();
  }

  /** Returns the warnings that belong beside the verdict, also one that is in the headline. */
  public List<Part> warnings() {
    return reasons(false).stream()
        .limit(MAX_NOTICES)
        .map(each -> new Part("Warning", List.of(each.text())))
        .toList();
  }

  /** Returns the whole answer as plain lines. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(verdict() + "  " + headline()));
    facts().forEach(part -> lines.add(part.toString()));
    Table<ThresholdResult> table = thresholds().table(each -> new ThresholdRow(each).state());
    for (ThresholdResult row : table.rows()) {
      StringJoiner line = new StringJoiner(", ", new ThresholdRow(row).state() + ": ", "");
      for (Column<ThresholdResult> column : table.columns().subList(1, table.columns().size())) {
        String text = column.cell(row).text();
        boolean isTitled =
            column.isNumeric()
                || (column.kind() == Column.Kind.TEXT && row.state() == State.FAILED);
        if (!text.isEmpty()) {
          line.add(isTitled ? column.title() + " " + text : text);
        }
      }
      lines.add(line.toString());
    }
    Stream.of(thresholds().rest()).filter(rest -> !rest.isEmpty()).forEach(lines::add);
    conclusions().forEach(part -> lines.add(part.toString()));
    return lines;
  }

  private static List<Part> present(Stream<Part> parts) {
    return parts.filter(part -> !part.texts.isEmpty()).toList();
  }

  /** If thresholds failed a run, solving Orca's own problems would not make it pass. */
  private List<Notice> reasons(boolean causes) {
    boolean isDecided =
        report.verdict() == Verdict.FAILED
            && report.thresholds().stream().anyMatch(each -> each.state() == State.FAILED);
    Predicate<Notice> isWarning =
        each -> report.warnings().contains(each) || (isDecided && each.kind() == Notice.Kind.DRONE);
    return report.reasons().stream().filter(causes ? isWarning.negate() : isWarning).toList();
  }

  /** Returns what neither the headline nor the table says of some notices. */
  private List<String> untold(List<Notice> notices, Optional<Notice> told) {
    List<String> texts = new ArrayList<>();
    for (Notice each : notices) {
      Optional<ThresholdResult> threshold = Headline.threshold(report, each);
      // The load says that a threshold ended it, and the headline that Orca was too busy.
      boolean isKnown =
          (each.kind() == Notice.Kind.ENDED_BY_THRESHOLD && endedEarly())
              || (report.verdict() == Verdict.INVALID
                  && each.faults().stream().anyMatch(Fault.ThresholdsUndecided.class::isInstance));
      if (!told.equals(Optional.of(each))
          && !isKnown
          && (threshold.isEmpty() || !each.faults().isEmpty())) {
        texts.add(each.text());
      }
      if (threshold.isPresent()) {
        String subject = told.equals(Optional.of(each)) ? "" : threshold.get().description() + ": ";
        remark(threshold.get()).ifPresent(text -> texts.add(subject + text));
      } else if (each.faults().isEmpty()) {
        texts.add(each.explanation());
      }
    }
    texts.removeIf(String::isEmpty);
    int more = texts.size() - MAX_NOTICES;
    if (more > 0) {
      texts.subList(MAX_NOTICES, texts.size()).clear();
      texts.add("and %s more in result.json".formatted(more));
    }
    return texts;
  }

  /** Returns what the explanation of a threshold says beyond its rows and its faults. */
  public static Optional<String> remark(ThresholdResult result) {
    if (result.state() == State.FAILED && result.bestCase().isPresent()) { // the row has its period
      return Optional.of("it " + new ThresholdWords(result).bestCase());
    }
    boolean isNew =
        result.bestCase().isEmpty()
            && result.faults().stream().allMatch(Fault.TooSlow.class::isInstance);
    return Optional.of(result.requests().stream().findFirst().orElse(result).explanation())
        .filter(text -> isNew && !text.isEmpty());
  }

  /** A result keeps only the first targets, so their number is not known. */
  List<String> targets() {
    List<String> all = report.info().targets();
    return all.size() <= MAX_TARGETS
        ? all
        : Stream.concat(all.stream().limit(MAX_TARGETS), Stream.of("and more")).toList();
  }

  /** Says which part of the plan ran; empty for the whole plan. */
  public List<String> selection() {
    List<String> only = report.info().only();
    return only.isEmpty() ? List.of() : List.of(SelectionWords.of(only));
  }

  private List<String> load() {
    if (report.validity() == Validity.NO_LOAD) {
      return List.of();
    }
    List<String> load = new ArrayList<>(report.info().load());
    load.addAll(selection());
    if (report.info().pauseScale() != 1) {
      load.add("with all pauses multiplied by " + Formats.exact(report.info().pauseScale()));
    }
    if (endedEarly()) {
      boolean aborted = !report.faults(Fault.EndedByThreshold.class).isEmpty();
      load.add(
          "but it ended early, at %s%s"
              .formatted(
                  Formats.clock(report.elapsed().toSeconds()),
                  aborted ? ", because a threshold failed" : ""));
    }
    return List.copyOf(load);
  }

  private boolean endedEarly() {
    Duration loaded =
        report.rates().warmUpEnd().orElse(Duration.ZERO).plus(report.rates().loadTime());
    return report.iterationTotals().notReached() > 0
        || (report.validity() == Validity.PARTIAL && loaded.compareTo(report.info().planned()) < 0);
  }

  private List<String> result() {
    Stats all = report.measured();
    if (all.count() == 0) {
      return List.of();
    }
    StringJoiner text = new StringJoiner(", ").add(Formats.plural(all.count(), "request"));
    if (all.failed() > 0) {
      text.add(
          "%s failed (%s)"
              .formatted(
                  Formats.count(all.failed()), Formats.percent(all.errorRate().orElseThrow())));
    }
    if (all.interrupted() > 0) {
      text.add(Formats.count(all.interrupted()) + " could not be sent");
    }
    boolean isClean = all.succeeded() == all.count();
    if (isClean) {
      text.add(foundWrongData() ? "all answered" : "no errors");
    }
    all.p95()
        .ifPresent(
            p95 ->
                text.add(
                    "95%% %swithin %s"
                        .formatted(isClean ? "" : "of the others ", Formats.time(p95))));
    long unsent =
        all.children().stream()
            .flatMap(scenario -> scenario.children().stream())
            .filter(each -> each.kind() == Stats.Kind.UNNAMED)
            .mapToLong(each -> each.failed() - each.failureTimesMicros().count())
            .sum();
    return unsent == 0
        ? List.of(text.toString())
        : List.of(
            text.toString(),
            "%s of the failures happened between requests, in the test's code"
                .formatted(Formats.count(unsent)));
  }

  /** Tells whether checks or ledgers found errors that no request shows. */
  private boolean foundWrongData() {
    Set<Threshold.Kind> kinds =
        Set.of(Threshold.Kind.CHECK_RATE, Threshold.Kind.LEDGER, Threshold.Kind.FINAL_CHECK);
    return report.thresholds().stream()
        .anyMatch(each -> each.state() == State.FAILED && kinds.contains(each.kind()));
  }

  private List<String> next() {
    List<String> own =
        report.reasons().stream()
            .flatMap(each -> each.advice().stream())
            .distinct()
            .map(
                text ->
                    text.isEmpty()
                        ? text
                        : Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".")
            .toList();

    return Stream.concat(new Advice(report).steps().stream(), own.stream().limit(MAX_NOTICES))
        .toList();
  }
}
