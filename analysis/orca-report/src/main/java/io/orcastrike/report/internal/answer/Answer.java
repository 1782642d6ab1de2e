package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What every output says first of a run, a capacity search or a comparison. Its texts may contain
 * anything that a test or a target wrote, so an output must escape them.
 *
 * <p>Immutable.
 *
 * @param outcome the first words, such as {@code FAILED}
 * @param headline the rest of the first line, which would do as the subject of an e-mail
 * @param tested the service and the load
 * @param why the reasons for the outcome that neither the headline nor the figures give
 * @param cause a finding with its evidence, the server's own words, or that it is not known
 * @param warnings what a reader should know, although it did not decide the outcome
 * @param trust begins with Reliable, Rough or Unusable
 * @param next one step
 * @param baseline what became of the run in its baseline; empty if it has none
 */
@RecordBuilder
public record Answer(
    StatusStyle style,
    String outcome,
    String headline,
    List<String> tested,
    List<Figures<?>> figures,
    List<String> why,
    List<Line> cause,
    List<String> warnings,
    String trust,
    List<Line> next,
    String baseline) {
  private static final int MAX_TEXTS = 4;

  /** Creates the answer of a result without a baseline. */
  public Answer(
      StatusStyle style,
      String outcome,
      String headline,
      List<String> tested,
      List<Figures<?>> figures,
      List<String> why,
      List<Line> cause,
      List<String> warnings,
      String trust,
      List<Line> next) {
    this(style, outcome, headline, tested, figures, why, cause, warnings, trust, next, "");
  }

  /** Lines under a label. */
  public record Part(String label, List<Line> lines) {
    /** Returns a part with the first few of some texts. */
    public static Part of(String label, List<String> texts) {
      int shown = texts.size() > MAX_TEXTS + 1 ? MAX_TEXTS : texts.size();
      List<Line> lines = new ArrayList<>(texts.stream().limit(shown).map(Line::text).toList());
      if (shown < texts.size()) {
        lines.add(Line.text("and %s more".formatted(Formats.count(texts.size() - shown))));
      }
      return new Part(label, lines);
    }
  }

  /** Returns the outcome and the headline. */
  public String firstLine() {
    return outcome + "  " + headline;
  }

  /** Returns the parts that come before the figures. */
  public List<Part> opening() {
    return present(new Part("Tested", tested.stream().map(Line::text).toList()));
  }

  /** Returns the parts that follow the figures. */
  public List<Part> conclusions() {
    return present(
        Part.of("Why", why),
        new Part("Cause", cause),
        Part.of("Warning", warnings),
        Part.of("Trust", trust.isEmpty() ? List.of() : List.of(trust)),
        Part.of("Baseline", baseline.isEmpty() ? List.of() : List.of(baseline)),
        new Part("Next", next));
  }

  /** Returns a copy with further warnings. */
  public Answer withWarnings(List<String> others) {
    List<String> all = Stream.concat(others.stream(), warnings.stream()).toList();
    return AnswerBuilder.builder(this).warnings(all).build();
  }

  /** Returns a copy with another next step. */
  public Answer withNext(List<Line> step) {
    return AnswerBuilder.builder(this).next(step).build();
  }

  private static List<Part> present(Part... parts) {
    return Stream.of(parts).filter(part -> !part.lines.isEmpty()).toList();
  }
}
