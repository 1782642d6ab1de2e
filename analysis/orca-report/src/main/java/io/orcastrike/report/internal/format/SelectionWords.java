package io.orcastrike.report.internal.format;

import java.util.List;

/** Says which part of its plan a run had. */
public final class SelectionWords {
  private SelectionWords() {}

  /** Describes the names that were selected; none stands for all. */
  public static String of(List<String> only) {
    return only.isEmpty()
        ? "the whole plan"
        : "only \"%s\" of the plan".formatted(String.join("\", \"", only));
  }
}
