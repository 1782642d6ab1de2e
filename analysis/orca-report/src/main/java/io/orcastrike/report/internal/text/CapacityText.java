package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.CapacitySearchResult;
import io.orcastrike.report.capacity.SearchOutcome;
import io.orcastrike.report.internal.capacity.LowestFailure;
import io.orcastrike.report.internal.table.Answer;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.report.internal.table.TrialTable;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The result of a capacity search as text, answer first.
 *
 * @param failed the run that ended the search early
 * @param warnings of the search
 */
public record CapacityText(
    CapacitySearchResult result, Optional<RunReport> failed, List<String> warnings)
    implements Summary {
  private static final int BAR = 24;

  @Override
  public void addOutcome(TextPage page) {
    String outcome = paint().on(Formats.words(result.outcome()), page.capabilities());
    page.add(
        List.of("%s  %s  %s".formatted(outcome, TerminalText.harmless(result.plan()), answer())));
    List<String> reasons = new ArrayList<>();
    if (!result.capacity().trials().isEmpty()) {
      reasons.add(result.capacity().conclusion());
    }
    failed.map(CapacityText::endedBy).ifPresent(reasons::add);
    page.add(page.indented(reasons, TextStyle.PLAIN));
  }

  @Override
  public void addDetails(TextPage page, List<String> others) {
    LowestFailure.of(result.capacity())
        .filter(failure -> !failure.trial().diagnosis().isEmpty())
        .ifPresent(
            failure -> {
              page.title("why " + failure.text());
              failure
                  .trial()
                  .diagnosis()
                  .forEach(each -> SummaryHead.add(new Answer.Part("Seen", List.of(each)), page));
            });
    page.section("thresholds", page.indented(result.capacity().thresholds(), TextStyle.PLAIN));
    page.section("trials, by load", trials(page.capabilities()));
    List<String> all = Stream.concat(warnings.stream(), others.stream()).toList();
    page.section("warnings", page.indented(all, TextStyle.DOUBTFUL));
  }

  /** Says which run ended the search. */
  public static String endedBy(RunReport report) {
    return "run %s ended the search: %s%s"
        .formatted(
            report.info().runId(),
            Formats.words(report.verdict()),
            report.reasons().isEmpty()
                ? ""
                : ", " + TerminalText.harmless(report.reasons().getFirst().toString()));
  }

  private String answer() {
    Capacity capacity = result.capacity();
    if (capacity.low().isEmpty()) {
      return result.outcome() == SearchOutcome.NEVER_PASSED
          ? "fails its thresholds even at " + load(capacity.high())
          : "no passing load was found";
    }
    String upTo = "passes its thresholds up to " + load(capacity.low());
    return switch (result.outcome()) {
      case FOUND -> upTo + ", and fails at " + load(capacity.high());
      case NEVER_FAILED, NEVER_PASSED -> upTo + ", possibly more";
      case OUT_OF_REACH -> upTo + ", possibly more (limited by Orca)";
      case UNFINISHED -> upTo + " (search incomplete)";
    };
  }

  private TextStyle paint() {
    return switch (result.outcome()) {
      case FOUND, NEVER_FAILED -> TextStyle.GOOD;
      case NEVER_PASSED -> TextStyle.BAD;
      case OUT_OF_REACH, UNFINISHED -> TextStyle.DOUBTFUL;
    };
  }

  private String load(OptionalDouble load) {
    return result.capacity().unit().text(load.orElseThrow());
  }

  /** Returns the curve of latency against throughput. */
  private List<String> trials(TerminalCapabilities capabilities) {
    List<Trial> trials =
        result.capacity().trials().stream()
            .sorted(Comparator.comparingDouble(Trial::load))
            .toList();
    long max =
        trials.stream()
            .flatMap(trial -> trial.p95().stream())
            .mapToLong(Duration::toNanos)
            .max()
            .orElse(0);
    Table<Trial> table =
        TrialTable.addTo(
                Table.of(trials).text("", trial -> mark(trial.outcome(), capabilities)),
                result.capacity().unit())
            .withoutDetails()
            .text(
                "p95",
                trial ->
                    bar(
                        max == 0 ? 0 : (double) trial.p95().orElse(Duration.ZERO).toNanos() / max,
                        capabilities));
    return TextTable.layOut(table, capabilities, BAR, trial -> paint(trial.outcome()));
  }

  private static String bar(double share, TerminalCapabilities capabilities) {
    return Bar.progress(share, BAR, capabilities).replace('╌', ' ').replace('-', ' ');
  }

  private static String mark(Outcome outcome, TerminalCapabilities capabilities) {
    return switch (outcome) {
      case PASSED -> capabilities.text("✓", "ok");
      case FAILED -> capabilities.text("✗", "FAILED");
      case INVALID -> "?";
    };
  }

  private static TextStyle paint(Outcome outcome) {
    return switch (outcome) {
      case PASSED -> TextStyle.GOOD;
      case FAILED -> TextStyle.BAD;
      case INVALID -> TextStyle.DOUBTFUL;
    };
  }
}
