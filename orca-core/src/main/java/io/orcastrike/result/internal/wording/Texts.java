package io.orcastrike.result.internal.wording;

import io.orcastrike.api.internal.Formats;
import java.util.List;
import java.util.stream.Stream;

/** Keeps lists of texts short. */
public final class Texts {
  private static final int FEW = 4;

  private Texts() {}

  /** Returns as many texts as an answer has room for, and the number of the others. */
  public static List<String> few(List<String> texts) {
    return first(texts, FEW, "");
  }

  /** Like {@link #few}, for a longer list of what the result's file has in full. */
  public static List<String> ofResult(List<String> texts, int max) {
    return first(texts, max, " in result.json");
  }

  /** A single further text takes no more room than its number would. */
  private static List<String> first(List<String> texts, int max, String where) {
    if (texts.size() <= max + 1) {
      return texts;
    }
    String rest = "and %s more%s".formatted(Formats.count(texts.size() - max), where);
    return Stream.concat(texts.stream().limit(max), Stream.of(rest)).toList();
  }
}
