package io.orcastrike.report.internal.answer;

import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.format.Texts;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/**
 * What every output says first of a run, a capacity search or a comparison. Its texts may contain
 * anything that a test or a target wrote, so an output must escape them.
 *
 * <p>Immutable.
 *
 * @param baseStyle the style, were there no warnings
 * @param baseOutcome the first words, such as {@code FAILED}, were there no warnings
 * @param isPass whether the outcome is a pass, which a warning qualifies
 * @param headline the rest of the first line, which would do as the subject of an e-mail
 * @param tested the service and the load
 * @param allReasons the reasons for the outcome that the figures do not give
 * @param cause a finding with its evidence, the server's own words, or that it is not known
 * @param allWarnings what a reader should know, although it did not decide the outcome
 * @param trust begins with Reliable, Rough or Unusable
 * @param next one step
 * @param baseline what became of the run in its baseline; empty if it has none
 */
@RecordBuilder
public record Answer(
    StatusStyle baseStyle,
    String baseOutcome,
    boolean isPass,
    String headline,
    List<String> tested,
    List<Figures<?>> figures,
    List<String> allReasons,
    List<Line> cause,
    List<String> allWarnings,
    String trust,
    List<Line> next,
    String baseline) {

  /** Lines under a label. */
  public record Part(String label, List<Line> lines) {
    /** Returns a part with the first few of some texts. */
    public static Part of(String label, List<String> texts) {
      return new Part(label, Texts.few(texts).stream().map(Line::text).toList());
    }
  }

  /** Returns the style, which is never good with a warning. */
  public StatusStyle style() {
    return warns() && baseStyle == StatusStyle.GOOD ? StatusStyle.DOUBTFUL : baseStyle;
  }

  /** Returns the first words, such as {@code PASSED, with a warning}. */
  public String outcome() {
    String suffix = allWarnings.size() == 1 ? ", with a warning" : ", with warnings";
    return baseOutcome + (warns() ? suffix : "");
  }

  private boolean warns() {
    return isPass && !allWarnings.isEmpty();
  }

  /** Returns the reasons that the headline does not give. */
  public List<String> why() {
    return untold(allReasons);
  }

  /** Returns the warnings that the headline does not give. */
  public List<String> warnings() {
    return untold(allWarnings);
  }

  /** A text is told if a clause of the headline ends with it. */
  private List<String> untold(List<String> texts) {
    return texts.stream()
        .filter(text -> !text.isEmpty() && !(headline + ";").contains(text + ";"))
        .distinct()
        .toList();
  }

  /** Returns the outcome and the headline. */
  public String firstLine() {
    return outcome() + "  " + headline;
  }

  /** Returns the parts that come before the figures. */
  public List<Part> opening() {
    return present(new Part("Tested", tested.stream().map(Line::text).toList()));
  }

  /** Returns the parts that follow the figures. */
  public List<Part> conclusions() {
    return present(
        Part.of("Why", why()),
        new Part("Cause", cause),
        Part.of("Warning", warnings()),
        Part.of("Trust", List.of(trust)),
        Part.of("Baseline", baseline.isEmpty() ? List.of() : List.of(baseline)),
        new Part("Next", next));
  }

  /** Returns a copy with further warnings. */
  public Answer withWarnings(List<String> others) {
    List<String> all = Stream.concat(allWarnings.stream(), others.stream()).distinct().toList();
    return AnswerBuilder.builder(this).allWarnings(all).build();
  }

  /** Returns a copy with another next step. */
  public Answer withNext(List<Line> step) {
    return AnswerBuilder.builder(this).next(step).build();
  }

  private static List<Part> present(Part... parts) {
    return Stream.of(parts).filter(part -> !part.lines.isEmpty()).toList();
  }
}
