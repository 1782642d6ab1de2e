package io.orcastrike.cli.terminal;

import io.orcastrike.api.Rate;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.CapacitySearchResult;
import io.orcastrike.report.capacity.SearchOutcome;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.report.internal.text.TextStyle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Formats the result of a capacity search, answer first. */
public final class CapacityText {
  private final CapacitySearchResult result;
  private final TerminalCapabilities capabilities;
  private final List<String> lines = new ArrayList<>();

  private CapacityText(CapacitySearchResult result, TerminalCapabilities capabilities) {
    this.result = result;
    this.capabilities = capabilities;
  }

  /**
   * Returns the whole text.
   *
   * @param ended why the search ended early
   * @param next the command to type next
   */
  public static String whole(
      CapacitySearchResult result,
      TerminalCapabilities capabilities,
      Optional<String> ended,
      List<String> warnings,
      List<Path> files,
      String next) {
    CapacityText text = new CapacityText(result, capabilities);
    text.addAnswer(ended);
    text.add(
        "thresholds", result.capacity().thresholds().stream().map(TerminalText::harmless).toList());
    if (!result.capacity().trials().isEmpty()) {
      text.title("trials, by rate");
      text.lines.addAll(TrialText.curve(result.capacity().trials(), capabilities));
    }
    text.add(
        "warnings",
        warnings.stream().map(each -> TextStyle.DOUBTFUL.on(each, capabilities)).toList());
    text.add("files", files.stream().map(Path::toString).toList());
    text.add("next", List.of(next));
    return text.text();
  }

  /** Returns the answer and the files only. */
  public static String brief(
      CapacitySearchResult result,
      TerminalCapabilities capabilities,
      Optional<String> ended,
      List<Path> files) {
    CapacityText text = new CapacityText(result, capabilities);
    text.addAnswer(ended);
    files.forEach(file -> text.lines.add(file.toString()));
    return text.text();
  }

  private String text() {
    return String.join(System.lineSeparator(), lines) + System.lineSeparator();
  }

  private void addAnswer(Optional<String> ended) {
    lines.add(
        "%s  %s  %s"
            .formatted(
                paint().on(result.outcome().name().replace('_', ' '), capabilities),
                TerminalText.harmless(result.plan()),
                answer()));
    if (!result.capacity().trials().isEmpty()) {
      lines.add("  " + TerminalText.harmless(result.capacity().conclusion()));
    }
    ended.ifPresent(reason -> lines.add("  " + TerminalText.harmless(reason)));
  }

  private String answer() {
    Capacity capacity = result.capacity();
    if (capacity.low().isEmpty()) {
      return result.outcome() == SearchOutcome.NEVER_PASSED
          ? "fails its thresholds even at " + rate(capacity.high())
          : "no passing rate was found";
    }
    String upTo = "passes its thresholds up to " + rate(capacity.low());
    return switch (result.outcome()) {
      case FOUND -> upTo + ", and fails at " + rate(capacity.high());
      case NEVER_FAILED, NEVER_PASSED -> upTo + ", possibly more";
      case OUT_OF_REACH -> upTo + ", possibly more (limited by the drones)";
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

  private static String rate(OptionalDouble perSecond) {
    return new Rate(perSecond.orElseThrow()).toString();
  }

  private void add(String title, List<String> section) {
    if (!section.isEmpty()) {
      title(title);
      section.forEach(line -> lines.add("  " + line));
    }
  }

  private void title(String text) {
    lines.add("");
    lines.add(TextStyle.BOLD.on(text, capabilities));
  }
}
