package io.orcastrike.http;

import io.orcastrike.api.internal.Tokens;
import io.orcastrike.http.internal.xml.XmlException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A check that the test has not named.
 *
 * @param expected empty if the name says it all
 * @param statuses the expected ones, if it checks the status
 * @param checksDestination whether it checks where a redirect ended
 */
record BuiltInCheck(
    String name,
    String expected,
    Predicate<Response> check,
    Function<Response, String> actual,
    List<Integer> statuses,
    boolean checksDestination)
    implements HttpCheck {
  /** Longer than any output keeps, so that a secret at the cut-off can still be masked. */
  private static final int MAX_CHARACTERS = 4_000;

  BuiltInCheck(
      String name, String expected, Predicate<Response> check, Function<Response, String> actual) {
    this(name, expected, check, actual, List.of(), false);
  }

  @Override
  public boolean passes(Response response) {
    try {
      return check.test(response);
    } catch (InvalidJsonException | XmlException _) {
      return false;
    }
  }

  @Override
  public String found(Response response) {
    String start = expected.isEmpty() ? "" : "expected " + expected + ", ";
    try {
      return start + actual.apply(response);
    } catch (InvalidJsonException | XmlException e) {
      return start + e.getMessage();
    }
  }

  /** Returns the statuses that a check expects; none if it checks something else. */
  static List<Integer> statuses(HttpCheck check) {
    return switch (check) {
      case BuiltInCheck builtIn -> builtIn.statuses();
      case NamedCheck named -> statuses(named.check());
      default -> List.of();
    };
  }

  /** Tells whether a check is {@link HttpCheck#redirectedTo}. */
  static boolean isRedirectedTo(HttpCheck check) {
    return switch (check) {
      case BuiltInCheck builtIn -> builtIn.checksDestination();
      case NamedCheck named -> isRedirectedTo(named.check());
      default -> false;
    };
  }

  static String redirect(Response response) {
    return response
        .redirectPath()
        .map(path -> "was redirected to " + shortened(path))
        .orElse("was status " + response.status());
  }

  /** Quotes a string without escaping it, so that a secret in it can be masked. */
  static String json(Response response, String pointer) {
    String quote = response.rawJson(pointer).orElse("").startsWith("\"") ? "\"" : "";
    return was(pointer, response.json(pointer).map(value -> quote + value + quote));
  }

  static String notFound(Response response) {
    return String.format(Locale.ROOT, "was not found in %,d bytes", response.body().length);
  }

  /** Describes the value of a field, unless it is a secret. */
  static String was(String name, Optional<String> value) {
    return value
        .map(text -> "was " + (Tokens.isSecret(name, text) ? Tokens.MASK : shortened(text)))
        .orElse("was missing");
  }

  static String shortened(String text) {
    return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "…";
  }
}
