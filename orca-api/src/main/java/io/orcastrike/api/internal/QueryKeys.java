package io.orcastrike.api.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the keys and signatures in the queries of a text, which may have any name, or none. */
final class QueryKeys {
  private static final Pattern QUERY = Pattern.compile("\\?[^\\s\"'<>]++");

  /** A field, or a separator that JSON has escaped. A placeholder in braces is no value. */
  private static final Pattern FIELD =
      Pattern.compile("\\\\u00\\w\\w|(?:([^?&;#\\\\{}=]*+)=(?!=|$))?+([^&;#\\\\{}]*+)");

  /** As long and as random as a key, and many services use it as one. */
  private static final Pattern UUID =
      Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /** Base64, and its parts alone, since a key may follow a readable prefix. Less is a short id. */
  private static final List<Pattern> RUNS =
      List.of(Pattern.compile("[\\w+/-]{16,}"), Pattern.compile("\\p{Alnum}{16,}"));

  /**
   * What words seldom have: a letter beside a digit, a capital that begins no word, or four
   * consonants in a row. Random text has one in every two to four characters.
   */
  private static final List<Pattern> ODDITIES =
      List.of(
          Pattern.compile("\\d(?=\\p{Alpha})|\\p{Alpha}(?=\\d)|[a-z](?=[A-Z](?![a-z]{2}))"),
          Pattern.compile("(?i)[a-z&&[^aeiouy]]{4}"));

  /** A time such as 20260115T103000Z has three. */
  private static final int MIN_ODDITIES = 4;

  private static final int CHARACTERS_PER_ODDITY = 8;

  private QueryKeys() {}

  /** Returns the values that look random, or that are long and named as a key, in order. */
  static List<SecretField> in(String text) {
    List<SecretField> keys = new ArrayList<>();
    for (Matcher query = QUERY.matcher(text); query.find(); ) {
      for (Matcher field = FIELD.matcher(text).region(query.start() + 1, query.end());
          field.find(); ) {
        String name = Objects.requireNonNullElse(field.group(1), "");
        String value = field.group(2);
        if (value != null && (SecretNames.isLongKey(name, value) || looksRandom(value))) {
          keys.add(new SecretField("", value, field.start(2), false));
        }
      }
    }
    return keys;
  }

  private static boolean looksRandom(String written) {
    String value = PercentEncoding.decodeIfValid(written);
    return UUID.matcher(value).find()
        || RUNS.stream()
            .flatMap(run -> run.matcher(value).results())
            .anyMatch(run -> isOdd(run.group()));
  }

  /** Each separator excuses an oddity, as in {@code galaxy-s24-5g-256gb}. */
  private static boolean isOdd(String run) {
    long oddities = ODDITIES.stream().flatMap(each -> each.matcher(run).results()).count();
    long separators = run.chars().filter(each -> !Character.isLetterOrDigit(each)).count();
    return oddities - separators >= Math.max(MIN_ODDITIES, run.length() / CHARACTERS_PER_ODDITY);
  }
}
