package io.orcastrike.http;

import io.orcastrike.http.internal.encoding.AddressPattern;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * An assertion on a response. Its name identifies a series, so use {@link #that} to keep values
 * that vary between calls out of the name.
 */
public interface HttpCheck {
  /** Returns the name under which the check is counted. */
  String name();

  /** Tells whether the response passes. */
  boolean passes(Response response);

  /** Describes what was found instead, for a failed requirement's message; may be empty. */
  default String found(Response response) {
    return "";
  }

  /** Checks that the status is one of these. */
  static HttpCheck status(int... expected) {
    return new StatusCheck(Arrays.stream(expected).boxed().toList());
  }

  /**
   * Checks that the call's redirects ended at this path, as those of an accepted form do. If a
   * redirect was not followed, its {@code Location} counts.
   *
   * @param path the whole path, in which each {@code {placeholder}} stands for any one segment,
   *     such as {@code /orders/{id}}; {@code ;jsessionid=…} is ignored. It may end in query
   *     parameters that must be present, with any value or an encoded one: {@code /a?saved&do=list}
   */
  static HttpCheck redirectedTo(String path) {
    AddressPattern pattern = new AddressPattern(path);
    return new NamedCheck(
        "redirected to " + path,
        response -> response.redirect().filter(to -> pattern.matches(to.target())).isPresent(),
        NamedCheck::redirect);
  }

  /** Checks that the call was not redirected, for example to a login page. */
  static HttpCheck notRedirected() {
    return new NamedCheck(
        "not redirected", response -> response.redirect().isEmpty(), NamedCheck::redirect);
  }

  /** Checks that no element of the page matches a CSS selector, such as {@code .error}. */
  static HttpCheck pageLacks(String selector) {
    return new NamedCheck(
        "page lacks " + selector,
        response -> response.page().find(selector).isEmpty(),
        response -> "found: " + NamedCheck.shortened(response.page().find(selector).orElse("")));
  }

  /** Checks that the first header with this name has the expected value. */
  static HttpCheck header(String name, String expected) {
    return new NamedCheck(
        "%s: %s".formatted(name, expected),
        response -> response.header(name).equals(Optional.of(expected)),
        response -> NamedCheck.was(response.header(name)));
  }

  /** Checks that the body contains the text. */
  static HttpCheck bodyContains(String text) {
    return new NamedCheck(
        "body contains " + text, response -> response.text().contains(text), NamedCheck::notFound);
  }

  /**
   * Checks that a regular expression is found somewhere in the body, as by {@link Response#match}.
   *
   * @throws java.util.regex.PatternSyntaxException if the expression is invalid
   */
  static HttpCheck bodyMatches(String expression) {
    Pattern pattern = Pattern.compile(expression);
    return new NamedCheck(
        "body matches " + expression,
        response -> pattern.matcher(response.text()).find(),
        NamedCheck::notFound);
  }

  /**
   * Checks that the body is one GraphQL result that has {@code data} and no {@code errors}. Servers
   * send most errors with status 200.
   */
  static HttpCheck noGraphQlErrors() {
    return new NamedCheck(
        "no GraphQL errors",
        response -> response.json("/errors/0").isEmpty() && response.json("/data").isPresent(),
        response ->
            response
                .json("/errors/0/message")
                .or(() -> response.json("/errors/0"))
                .map(error -> "found: " + NamedCheck.shortened(error))
                .orElse("data was missing"));
  }

  /**
   * Checks the value at a JSON pointer. Strings are compared unquoted, anything else as JSON.
   * Invalid JSON fails the check.
   */
  static HttpCheck json(String pointer, Object expected) {
    return new NamedCheck(
        "json %s is %s".formatted(pointer, expected),
        response -> response.json(pointer).equals(Optional.of(String.valueOf(expected))),
        response -> NamedCheck.was(response.json(pointer)));
  }

  /** Returns a custom check. It fails if it reads the body as JSON and the JSON is invalid. */
  static HttpCheck that(String name, Predicate<Response> check) {
    return new NamedCheck(name, check, response -> "");
  }
}
