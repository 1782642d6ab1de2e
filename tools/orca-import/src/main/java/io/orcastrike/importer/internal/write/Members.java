package io.orcastrike.importer.internal.write;

import static java.util.stream.Collectors.joining;

import io.orcastrike.importer.internal.code.Symbol;
import java.util.Map;
import java.util.Set;

/** The constants and methods that a test declares only if it uses them. */
final class Members {
  private static final String LOGGED_IN =
      """
        /** A failed login often returns status 200 and asks for the password again. */
        private static final HttpCheck LOGGED_IN =
            HttpCheck.that(
                "logged in",
                response -> response.page().attributes("input[type=password]", "type").isEmpty());

      """;

  private static final String NO_FORM_ERRORS =
      """
        /** A rejected form often returns status 200 and shows what is wrong. */
        private static final HttpCheck NO_FORM_ERRORS =
            HttpCheck.that("no form errors", response -> response.page().attributes(
                "%s",
                "class").isEmpty());

      """
          .formatted(Checks.FORM_ERRORS);

  private static final String NO_JSON_ERRORS =
      """
        private static final HttpCheck NO_JSON_ERRORS =
            HttpCheck.that("no errors", response -> response.json("/errors").isEmpty());

      """;

  private static final String ISO_MILLIS =
      """
        private static final DateTimeFormatter ISO_MILLIS =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

      """;
  private static final String PICK_ONLY =
      """
      distinct()
              .reduce((one, other) -> {
                throw new IllegalStateException("several ids match " + expression);
              })\
      """;

  private static final Map<Symbol, String> CONSTANTS =
      Map.of(
          Symbol.ISO_MILLIS,
          ISO_MILLIS,
          Symbol.LOGGED_IN,
          LOGGED_IN,
          Symbol.NO_FORM_ERRORS,
          NO_FORM_ERRORS,
          Symbol.NO_JSON_ERRORS,
          NO_JSON_ERRORS);

  private static final Map<Symbol, String> METHODS =
      Map.of(
          Symbol.FIRST_ID, idMethod("firstId", "findFirst()"),
          Symbol.ONLY_ID, idMethod("onlyId", PICK_ONLY),
          Symbol.LAST_ID, idMethod("lastId", "reduce((earlier, later) -> later)"),
          Symbol.HIGHEST_ID,
              idMethod("highestId", "max(Comparator.comparingLong(Long::parseLong))"));

  private Members() {}

  /** Declares the constants among the symbols, each followed by an empty line. */
  static String constants(Set<Symbol> used) {
    return used.stream().map(each -> CONSTANTS.getOrDefault(each, "")).collect(joining());
  }

  /** Declares the methods among the symbols, each after an empty line. */
  static String methods(Set<Symbol> used) {
    return used.stream().map(each -> METHODS.getOrDefault(each, "")).collect(joining());
  }

  private static String idMethod(String name, String pick) {
    return """

      private static String %s(String text, String expression) {
        return Pattern.compile(expression).matcher(text).results()
            .map(match -> match.group(1))
            .%s
            .orElseThrow(() -> new NoSuchElementException("no id matches " + expression));
      }
    """
        .formatted(name, pick);
  }
}
