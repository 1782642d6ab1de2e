package io.orcastrike.report.internal.format;

import io.orcastrike.result.RunInfo;

/** Says which part of its plan a run had. */
public final class SelectionWords {
  private SelectionWords() {}

  public static String of(RunInfo info) {
    return info.only().isEmpty()
        ? "the whole plan"
        : "only \"%s\" of the plan".formatted(String.join("\", \"", info.only()));
  }
}
