package io.orcastrike.report.internal.answer;

import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.internal.wording.AnswerWording;
import io.orcastrike.result.internal.wording.Texts;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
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
 * @param inHeadline the reason or warning that the headline gives in full, if any
 * @param tested the service and the load
 * @param allReasons the reasons for the outcome that the figures do not give
 * @param cause a finding with its evidence, the server's own words, or that it is not known
 * @param allWarnings what a reader should know, although it did not decide the outcome
 * @param trustText the sentences that explain the level of trust
 * @param next one step
 * @param baseline what became of the run in its baseline or its pair, if the rest does not say
 */
@RecordBuilder
public record StyledAnswer(
    StatusStyle baseStyle,
    String baseOutcome,
    boolean isPass,
    String headline,
    Optional<String> inHeadline,
    List<String> tested,
    List<Figures<?>> figures,
    List<String> allReasons,
    List<Line> cause,
    List<String> allWarnings,
    Answer.Trust trustLevel,
    String trustText,
    List<Line> next,
    Optional<Part> baseline) {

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
    return baseOutcome + (isPass ? AnswerWording.qualifier(allWarnings) : "");
  }

  private boolean warns() {
    return isPass && !allWarnings.isEmpty();
  }

  /** Returns the reasons that the headline does not give. */
  public List<String> why() {
    return AnswerWording.without(inHeadline, allReasons);
  }

  /** Returns the warnings that the headline does not give. */
  public List<String> warnings() {
    return AnswerWording.without(inHeadline, allWarnings);
  }

  /** Returns the level of trust in one word, and then its sentences. */
  public String trust() {
    return switch (trustLevel) {
      case RELIABLE -> "Reliable. " + trustText;
      case ROUGH -> "Rough. " + trustText;
      case UNUSABLE -> "Unusable. " + trustText;
    };
  }

  /** Returns its words, without styles and figures. */
  public Answer plain() {
    return new Answer(outcome(), headline, why(), cause, warnings(), trustLevel, trustText, next);
  }

  /** Returns the outcome and the headline. */
  public String firstLine() {
    return plain().firstLine();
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
        Part.of("Trust", List.of(trust())),
        baseline.orElse(new Part("", List.of())),
        new Part("Next", next));
  }

  /** Returns a copy with further warnings. */
  public StyledAnswer withWarnings(List<String> others) {
    List<String> all = Stream.concat(allWarnings.stream(), others.stream()).distinct().toList();
    return StyledAnswerBuilder.builder(this).allWarnings(all).build();
  }

  /** Returns a copy in the words of a run's outcome, which a baseline may have changed. */
  public StyledAnswer withOutcome(RunOutcome run) {
    Answer words = run.answer();
    if (words.equals(plain())) {
      return this;
    }
    StatusStyle ofPass = words.warnings().isEmpty() ? style() : StatusStyle.DOUBTFUL;
    return new StyledAnswer(
        run.passed() ? ofPass : StatusStyle.BAD,
        words.outcome(),
        false,
        words.headline(),
        Optional.empty(),
        tested,
        figures,
        words.reasons(),
        words.cause(),
        words.warnings(),
        words.trust(),
        words.trustText(),
        words.next(),
        Optional.empty());
  }

  /** Returns a copy with another next step. */
  public StyledAnswer withNext(List<Line> step) {
    return StyledAnswerBuilder.builder(this).next(step).build();
  }

  private static List<Part> present(Part... parts) {
    return Stream.of(parts).filter(part -> !part.lines.isEmpty()).toList();
  }
}
