package io.orcastrike.importer;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates texts that try to become code in a generated test, or to change on their way. */
final class HostileTexts {
  static final long SEED = Long.getLong("seed", 1);
  private static final int RANDOM_TEXTS = 5 * Integer.getInteger("tests.cases", 1);

  /** What ends a literal or a comment, or means something to a formatter or a template. */
  private static final List<String> ATTACKS =
      List.of(
          "\"); injected(); //",
          "\" + injected() + \"",
          "\"\"\"); injected(); //",
          "\"\"\"\"\"\"\"",
          "*/ injected(); /*",
          "\ninjected();",
          "\rinjected();",
          "\\u000a injected();",
          "\\\\u000d injected();",
          "\\uu0022); injected(); //",
          "\\u",
          "\\",
          "\n//DEPS evil:evil:RELEASE\n",
          "x".repeat(70) + ",//DEPS evil:evil:RELEASE",
          "$BODY$CLIENT$FIELDS$METHODS$SECRETS$TARGET$TYPE",
          "%s%n%",
          "\1name 0\1\f\0",
          "\033[2J\u0085\u2028\u202e",
          " firstId( URLEncoder. status( (LOGGED_IN NO_FORM_ERRORS",
          "'`{@code ö🐋",
          "\\u0022 \\\" \\",
          "{id}{}${a}$1{0}",
          "%zz %2 %%",
          "class new null yield this",
          Character.MIN_HIGH_SURROGATE + "\\u000a " + Character.MIN_LOW_SURROGATE,
          "\u2066\u200b\ufeff\u007f\u009b\t",
          "</script><!-- ]]> &amp; ../");

  private HostileTexts() {}

  /** Returns a harmless text, each attack alone, and random combinations of attacks. */
  static List<String> all() {
    Random random = new Random(SEED);
    List<String> texts = new ArrayList<>(List.of("harmless"));
    texts.addAll(ATTACKS);
    for (int i = 0; i < RANDOM_TEXTS; i++) {
      texts.add(random.ints(3, 0, ATTACKS.size()).mapToObj(ATTACKS::get).collect(joining()));
    }
    return texts;
  }

  /** Returns all attacks, repeated until no constant of a class file can hold them. */
  static String tooLongForConstant() {
    String all = String.join("", ATTACKS);
    return all.repeat(65_535 / all.length() + 1);
  }

  /** Replaces unpaired surrogates, which no file or command line can hold. */
  static String wellFormed(String text) {
    return text.replaceAll("\\p{Cs}", "\uFFFD");
  }
}
