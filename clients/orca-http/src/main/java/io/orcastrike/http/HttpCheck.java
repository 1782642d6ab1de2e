package io.orcastrike.http;

import io.orcastrike.api.Experimental;
import io.orcastrike.http.internal.encoding.AddressPattern;
import io.orcastrike.http.internal.json.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An assertion on a response.
 *
 * <p>A check is counted under its step and its name, such as {@code GET /items: json /price}. The
 * expected value is no part of the name, so it may vary between calls. A call's second check of one
 * name ends in {@code #2}. A check that you name with {@code that}, or implement yourself, is
 * counted under its name alone.
 *
 * <p>A check that reads JSON fails if the body is invalid anywhere. So the first one parses the
 * whole body, whereas {@link Response#json(String)} stops at its value. Its cost grows with the
 * size of the body.
 */
public interface HttpCheck {
  /** Returns the name, which must not vary between calls. */
  String name();

  /** Tells whether the response passes. */
  boolean passes(Response response);

  /** Describes what was expected and what was found, if the check has failed; may be empty. */
  default String found(Response response) {
    return "";
  }

  /** Checks that the status is one of these. */
  static HttpCheck status(int... expected) {
    List<Integer> statuses = Arrays.stream(expected).boxed().toList();
    return new BuiltInCheck(
        "status",
        statuses.stream().map(String::valueOf).collect(Collectors.joining(" or ")),
        response -> statuses.contains(response.status()),
        response -> "was " + response.status(),
        statuses,
        false);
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
    return new BuiltInCheck(
        "redirected",
        path,
        response -> response.redirect().filter(to -> pattern.matches(to.target())).isPresent(),
        BuiltInCheck::redirect,
        List.of(),
        true);
  }

  /** Checks that the call was not redirected, for example to a login page. */
  static HttpCheck notRedirected() {
    return new BuiltInCheck(
        "not redirected", "", response -> response.redirect().isEmpty(), BuiltInCheck::redirect);
  }

  /** Checks that an element of the page matches a CSS selector, such as {@code #cart}. */
  @Experimental
  static HttpCheck pageHas(String selector) {
    return new BuiltInCheck(
        "page has",
        "element " + selector,
        response -> response.page().find(selector).isPresent(),
        BuiltInCheck::notFound);
  }

  /** Checks that no element of the page matches a CSS selector, such as {@code .error}. */
  static HttpCheck pageLacks(String selector) {
    return new BuiltInCheck(
        "page lacks",
        "no element " + selector,
        response -> response.page().find(selector).isEmpty(),
        response -> "found: " + BuiltInCheck.shortened(response.page().find(selector).orElse("")));
  }

  /** Checks that the first header with this name has the expected value. */
  static HttpCheck header(String name, String expected) {
    return new BuiltInCheck(
        "header " + name,
        expected,
        response -> response.header(name).equals(Optional.of(expected)),
        response -> BuiltInCheck.was(name, response.header(name)));
  }

  /** Checks that the body contains the text. */
  static HttpCheck bodyContains(String text) {
    return new BuiltInCheck(
        "body contains", text, response -> response.contains(text), BuiltInCheck::notFound);
  }

  /**
   * Checks that a regular expression is found somewhere in the body, as by {@link Response#match}.
   *
   * @throws IllegalArgumentException if the expression is invalid
   */
  static HttpCheck bodyMatches(String expression) {
    Pattern pattern = Response.pattern(expression);
    return new BuiltInCheck(
        "body matches",
        expression,
        response -> pattern.matcher(response.text()).find(),
        BuiltInCheck::notFound);
  }

  /**
   * Checks that the body is one GraphQL result that has {@code data} and no {@code errors}. Servers
   * send most errors with status 200.
   */
  static HttpCheck noGraphQlErrors() {
    return new BuiltInCheck(
        "no GraphQL errors",
        "",
        response -> !response.hasJson("/errors/0") && response.hasJson("/data"),
        response ->
            response
                .json("/errors/0/message")
                .or(() -> response.json("/errors/0"))
                .map(error -> "found: " + BuiltInCheck.shortened(error))
                .orElse("data was missing"));
  }

  /**
   * Checks the value at a JSON pointer. The expected value is converted to JSON, so {@code 1}
   * differs from {@code "1"}, a list matches an array, and a map or a record matches an object.
   * Numbers are compared by value, and the order of properties is ignored. A missing value, null or
   * invalid JSON fails the check. With a wildcard in the pointer, expect a list; an element without
   * the field fails the check. If the expected value cannot be converted, {@link #passes} throws an
   * exception.
   */
  static HttpCheck json(String pointer, Object expected) {
    return new BuiltInCheck(
        "json " + pointer,
        expected instanceof CharSequence ? "\"" + expected + "\"" : String.valueOf(expected),
        response ->
            response
                .rawJson(pointer)
                .filter(
                    found ->
                        Json.isEqual(
                            found, Json.of(expected, BuiltInCodec.writerOf(response.codec))))
                .isPresent(),
        response -> BuiltInCheck.json(response, pointer));
  }

  /**
   * Checks the first result of an XPath expression, as {@link Page#xpath} returns it. No result, a
   * wrong prefix or invalid XML fails the check. If the expression is invalid, {@link #passes}
   * throws an exception.
   */
  @Experimental
  static HttpCheck xpath(String expression, String expected) {
    Function<Response, Optional<String>> first =
        response -> response.page().xpathAll(expression).stream().findFirst();
    return new BuiltInCheck(
        "xpath " + expression,
        "\"" + expected + "\"",
        response -> first.apply(response).equals(Optional.of(expected)),
        response ->
            BuiltInCheck.was(
                expression.replace("/text()", ""),
                first.apply(response).map(value -> "\"" + value + "\"")));
  }

  /** Returns a custom check. It fails if it reads the body as JSON or XML, and that is invalid. */
  static HttpCheck that(String name, Predicate<Response> check) {
    return that(name, new BuiltInCheck(name, "", check, _ -> ""));
  }

  /** Gives a check a name, as in {@code that("has a price", bodyContains("price"))}. */
  static HttpCheck that(String name, HttpCheck check) {
    return new NamedCheck(name, check);
  }
}
