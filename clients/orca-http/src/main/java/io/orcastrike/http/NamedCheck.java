package io.orcastrike.http;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** A check built from a name and a predicate. */
record NamedCheck(String name, Predicate<Response> check, Function<Response, String> actual)
    implements HttpCheck {
  private static final int MAX_CHARACTERS = 60;

  @Override
  public boolean passes(Response response) {
    try {
      return check.test(response);
    } catch (InvalidJsonException e) {
      return false;
    }
  }

  @Override
  public String found(Response response) {
    try {
      return actual.apply(response);
    } catch (InvalidJsonException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Describes a redirect, without the parts that may hold a session. */
  static String redirect(Response response) {
    return was(
        response
            .redirect()
            .map(to -> "redirected to " + to.target().replaceAll("\\?.*|;[^/?]*", ""))
            .or(() -> Optional.of("status " + response.status())));
  }

  static String notFound(Response response) {
    return String.format(Locale.ROOT, "was not found in %,d bytes", response.body().length);
  }

  static String was(Optional<String> value) {
    return value.map(text -> "was " + shortened(text)).orElse("was missing");
  }

  static String shortened(String text) {
    return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "…";
  }
}
