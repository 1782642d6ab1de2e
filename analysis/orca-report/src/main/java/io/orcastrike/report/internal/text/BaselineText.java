package io.orcastrike.report.internal.text;

import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.internal.answer.Answer;
import io.orcastrike.report.internal.answer.BaselineAnswer;

/** The answer of a run with a baseline, and the tables of both as text. */
public record BaselineText(BaselineResult result) implements Summary {
  @Override
  public Answer answer() {
    return new BaselineAnswer(result).answer();
  }

  @Override
  public void addDetails(TextPage page) {
    new RunText(result.report(), result.deliveries()).addDetails(page);
    new BaselineAnswer(result)
        .comparison()
        .ifPresent(it -> new ComparisonText(it).addDetails(page));
  }
}
