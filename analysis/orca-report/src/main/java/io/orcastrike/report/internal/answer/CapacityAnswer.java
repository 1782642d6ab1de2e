package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.CapacitySearchResult;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.LowestFailure;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.ThresholdWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The first lines of a capacity search's result, as every output shows them.
 *
 * @param shown the run of one of the trials
 * @param failed the run that ended the search early
 */
public record CapacityAnswer(
    CapacitySearchResult result, Optional<RunReport> shown, Optional<EarlyEnd> failed) {
  private static final int MAX_TEXTS = 3;

  public String outcome() {
    return Formats.words(result.outcome());
  }

  /** Returns what follows the outcome in the first line. */
  public String headline() {
    return result.plan() + ": " + capacity().conclusion();
  }

  public StatusStyle style() {
    return switch (result.outcome()) {
      case FOUND, NEVER_FAILED -> StatusStyle.GOOD;
      case NEVER_PASSED -> StatusStyle.BAD;
      case MIXED, LIMITED_BY_ORCA, UNFINISHED -> StatusStyle.DOUBTFUL;
    };
  }

  public Capacity capacity() {
    return result.capacity();
  }

  public Answer answer() {
    return new Answer(
        style(),
        outcome(),
        headline(),
        shown.map(run -> RunAnswer.subject(run.info())).orElse(List.of()),
        List.of(),
        Stream.concat(trials().stream(), why().stream()).toList(),
        LowestFailure.of(capacity()).stream()
            .map(each -> Line.text(each.lines().getFirst()))
            .toList(),
        warnings(),
        "",
        next().stream().map(Line::text).toList());
  }

  /** Says which run ended the search. */
  public static String endedBy(EarlyEnd end) {
    return "Run %s ended the search: %s%s"
        .formatted(
            end.run().info().runId(),
            Formats.words(end.verdict()),
            end.reason().map(text -> ", " + text).orElse(""));
  }

  /** Returns the thresholds to meet, in words. */
  public List<String> limits() {
    return shown.stream()
        .flatMap(run -> run.thresholds().stream())
        .filter(each -> each.origin() == ThresholdResult.Origin.PLAN)
        .map(each -> new ThresholdWords(each).rule())
        .toList();
  }

  /** Returns the evidence for both ends of the range. */
  private List<String> trials() {
    List<String> lines = new ArrayList<>();
    capacity().low().ifPresent(load -> lines.add(tally(load, Outcome.PASSED, "passed")));
    capacity().high().ifPresent(load -> lines.add(tally(load, Outcome.FAILED, "failed")));
    double high = capacity().high().orElse(Double.POSITIVE_INFINITY);
    firstFailure()
        .filter(trial -> trial.load() < high)
        .ifPresent(trial -> lines.add("results were mixed from " + words(trial.load())));
    return lines;
  }

  private String tally(double load, Outcome outcome, String verb) {
    List<Outcome> all =
        capacity().trials().stream()
            .filter(trial -> trial.load() == load)
            .map(Trial::outcome)
            .toList();
    if (all.size() == 1) {
      return "%s %s in one trial".formatted(words(load), verb);
    }
    return "%s %s %s of %s"
        .formatted(
            words(load),
            verb,
            all.stream().filter(outcome::equals).count(),
            Formats.plural(all.size(), "trial"));
  }

  private List<String> why() {
    List<String> lines = new ArrayList<>();
    failure()
        .ifPresent(
            trial -> {
              lines.add("At %s, %s".formatted(words(trial.load()), trial.reason()));
              lines.addAll(first(trial.breaches()));
            });
    lastAt(capacity().outOfReach(), trial -> trial.outcome() == Outcome.INVALID)
        .ifPresent(
            trial -> {
              lines.add("At %s, Orca reached its own limit:".formatted(words(trial.load())));
              lines.add(trial.reason());
            });
    failed.map(CapacityAnswer::endedBy).ifPresent(lines::add);
    return lines;
  }

  /** Returns all warnings, of which the answer has the first few. */
  public List<String> warnings() {
    Stream<String> ofTrial =
        shown.stream()
            .flatMap(run -> run.warnings().stream().filter(CapacityAnswer::concernsSearch))
            .map(each -> "In the trial that the report shows, " + each.text());
    return Stream.of(disturbances(), ofTrial.toList(), result.warnings())
        .flatMap(List::stream)
        .toList();
  }

  private static boolean concernsSearch(Notice warning) {
    return warning.kind() == Notice.Kind.DEFAULT_THRESHOLD
        || warning.kind() == Notice.Kind.OMITTED_THRESHOLDS;
  }

  /** Returns what disturbed the trials at the ends of the range. One trial stands for all. */
  private List<String> disturbances() {
    Predicate<Trial> isDisturbed = trial -> !trial.disturbances().isEmpty();
    return failure()
        .filter(isDisturbed)
        .or(() -> lastAt(capacity().high(), isDisturbed))
        .or(() -> lastAt(capacity().low(), isDisturbed))
        .stream()
        .flatMap(
            trial ->
                trial.disturbances().stream()
                    .map(text -> "At %s, %s".formatted(words(trial.load()), text)))
        .toList();
  }

  private Optional<Trial> lastAt(OptionalDouble load, Predicate<Trial> wanted) {
    return capacity().trials().reversed().stream()
        .filter(trial -> load.equals(OptionalDouble.of(trial.load())) && wanted.test(trial))
        .findFirst();
  }

  /** Returns the failed trial that the answer explains. */
  private Optional<Trial> failure() {
    return LowestFailure.of(capacity()).map(LowestFailure::trial).or(this::firstFailure);
  }

  /** Returns the last failed trial at the lowest load that ever failed. */
  private Optional<Trial> firstFailure() {
    return capacity().trials().reversed().stream()
        .filter(trial -> trial.outcome() == Outcome.FAILED)
        .min(Comparator.comparingDouble(Trial::load));
  }

  private List<String> next() {
    if (failed.isPresent()) {
      return List.of("Fix what ended the search, and run it again.");
    }
    int count = capacity().trials().size();
    return switch (result.outcome()) {
      case FOUND -> List.of();
      case LIMITED_BY_ORCA -> List.of("Give Orca more resources or more drones, and search again.");
      case NEVER_FAILED -> List.of("The search reached its highest load. Raise that with --to.");
      case MIXED -> List.of("The trials contradict each other. Measure for longer with --hold.");
      case NEVER_PASSED ->
          List.of("The search tries no lower load. Check the service and the limits.");
      case UNFINISHED ->
          count == 0
              ? List.of()
              : List.of(
                  "The search ended after %s. %s"
                      .formatted(
                          Formats.plural(count, "trial"),
                          count < result.search().maxTrials()
                              ? "Run it again to its end."
                              : "Allow more with --trials."));
    };
  }

  private String words(double load) {
    return capacity().unit().words(load);
  }

  private static List<String> first(List<String> texts) {
    return texts.size() <= MAX_TEXTS + 1
        ? texts
        : Stream.concat(
                texts.stream().limit(MAX_TEXTS),
                Stream.of("and %s more".formatted(texts.size() - MAX_TEXTS)))
            .toList();
  }
}
