package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.answer.Answer;

/** The answer of a run, a comparison or a capacity search, and the tables behind it. */
public interface Summary {
  Answer answer();

  /** Adds the tables, which a brief summary leaves out. */
  void addDetails(TextPage page);
}
