package io.orcastrike.api.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A name as its words, so that {@code apiKey}, {@code API_KEY} and {@code api-key} are alike. What
 * is looked for is written in lower case and without separators, such as {@code apikey}.
 *
 * @param letters the words in lower case, joined
 * @param starts where each word begins in them
 */
record NameWords(String letters, List<Integer> starts) {
  /** A word, a number or any other character, after the separator that may come before it. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?s)(?:(?<=\\p{Alnum})[_. -](?=\\p{Alnum}))?([A-Z]++[a-z]*+|[a-z]++|\\d++|.)");

  static NameWords of(String name) {
    StringBuilder letters = new StringBuilder();
    List<Integer> starts = new ArrayList<>();
    for (var word = WORD.matcher(name); word.find(); ) {
      starts.add(letters.length());
      letters.append(word.group(1).toLowerCase(Locale.ROOT));
    }
    return new NameWords(letters.toString(), starts);
  }

  boolean contains(Collection<String> any) {
    return any.stream().anyMatch(letters::contains);
  }

  /** Also finds the end of a word, as {@code token} in {@code mytoken}. */
  boolean endsWith(Collection<String> any) {
    return any.stream().anyMatch(letters::endsWith);
  }

  /** Finds only whole words, as {@code pin} in {@code userPin}, but not in {@code spin}. */
  boolean endsWithWord(Collection<String> any) {
    return any.stream()
        .anyMatch(it -> letters.endsWith(it) && isBoundary(letters.length() - it.length()));
  }

  boolean startsWithWord(Collection<String> any) {
    return any.stream().anyMatch(it -> letters.startsWith(it) && isBoundary(it.length()));
  }

  private boolean isBoundary(int index) {
    return index == letters.length() || starts.contains(index);
  }

  /** Returns the name without an ending, or the same if it has another. */
  NameWords without(String ending) {
    return letters.endsWith(ending) ? upTo(letters.length() - ending.length()) : this;
  }

  /** Returns the name without the digits at its end. */
  NameWords withoutNumber() {
    int end = letters.length();
    while (end > 0 && Character.isDigit(letters.charAt(end - 1))) {
      end--;
    }
    return upTo(end);
  }

  private NameWords upTo(int end) {
    return new NameWords(letters.substring(0, end), starts);
  }
}
