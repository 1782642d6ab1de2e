package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.LowestFailure;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.format.ThresholdWords;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The first lines of a capacity search's result, as every output shows them.
 *
 * @param shown the run of one of the trials
 * @param failed the run that ended the search early
 */
public record CapacityAnswer(
    CapacitySearchResult result, Optional<RunReport> shown, Optional<RunReport> failed) {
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
      case OUT_OF_REACH, UNFINISHED -> StatusStyle.DOUBTFUL;
    };
  }

  public Capacity capacity() {
    return result.capacity();
  }

  /** Returns the parts that have something to say. */
  public List<Answer.Part> parts() {
    return Stream.of(
            new Answer.Part(
                "Target", first(shown.map(run -> run.info().targets()).orElse(List.of()))),
            new Answer.Part("Limits", first(limits())),
            new Answer.Part("Trials", trials()),
            new Answer.Part("Why", why()),
            new Answer.Part(
                "Cause",
                LowestFailure.of(capacity())
                    .map(each -> each.trial().diagnosis().subList(0, 1))
                    .orElse(List.of())),
            new Answer.Part("Next", next()))
        .filter(part -> !part.texts().isEmpty())
        .toList();
  }

  /** Says which run ended the search. */
  public static String endedBy(RunReport report) {
    return "Run %s ended the search: %s%s"
        .formatted(
            report.info().runId(),
            Formats.words(report.verdict()),
            report.reasons().isEmpty() ? "" : ", " + report.reasons().getFirst());
  }

  private List<String> limits() {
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
    above(Outcome.FAILED)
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
    return "%s %s %s of %s"
        .formatted(
            words(load),
            verb,
            all.stream().filter(outcome::equals).count(),
            Formats.plural(all.size(), "trial"));
  }

  private List<String> why() {
    List<String> lines = new ArrayList<>();
    above(Outcome.FAILED)
        .ifPresent(
            trial -> {
              lines.add("At %s, %s".formatted(words(trial.load()), trial.reason()));
              lines.addAll(first(trial.breaches()));
            });
    above(Outcome.INVALID)
        .filter(trial -> trial.load() < capacity().high().orElse(Double.POSITIVE_INFINITY))
        .ifPresent(
            trial -> {
              lines.add("At %s, Orca reached its own limit:".formatted(words(trial.load())));
              lines.add(trial.reason());
            });
    failed.map(CapacityAnswer::endedBy).ifPresent(lines::add);
    return lines;
  }

  /** Returns the last trial with an outcome at the lowest such load above the passing one. */
  private Optional<Trial> above(Outcome outcome) {
    return capacity().trials().reversed().stream()
        .filter(trial -> trial.outcome() == outcome && trial.load() > capacity().low().orElse(0))
        .min(Comparator.comparingDouble(Trial::load));
  }

  private List<String> next() {
    int count = capacity().trials().size();
    return switch (result.outcome()) {
      case FOUND, OUT_OF_REACH -> List.of();
      case NEVER_FAILED -> List.of("The search reached its highest load. Raise that with --to.");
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
