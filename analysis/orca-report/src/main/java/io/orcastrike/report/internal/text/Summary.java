package io.orcastrike.report.internal.text;

import java.util.List;

/** What a summary says of a run, a comparison or a capacity search. */
public interface Summary {
  /** Adds the outcome, which is all that a brief summary says. */
  void addOutcome(TextPage page);

  /**
   * Adds the rest.
   *
   * @param warnings of the caller, to follow the subject's own
   */
  void addDetails(TextPage page, List<String> warnings);
}
