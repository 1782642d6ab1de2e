package io.orcastrike.importer;

import static io.orcastrike.importer.JavaText.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Finds a value in a recorded response, and writes the code that extracts it from a new one. */
final class ValueFinder {
  private static final int MIN_GENERATED_LENGTH = 8;
  private static final int MIN_GENERATED_CAPITALS = 5;
  private static final int MAX_CONTEXT = 40;
  private static final int MAX_OCCURRENCES = 10;
  private static final Pattern WORD = Pattern.compile("\\w+");

  /**
   * Code that extracts a value.
   *
   * @param name what the response calls the value; empty: nothing
   * @param code makes the Java expression from the name of the response's variable
   */
  record Extractor(String name, UnaryOperator<String> code) {
    private static Extractor of(String name, String call) {
      return new Extractor(name, response -> response + "." + call);
    }

    private Extractor within(String format) {
      return new Extractor(name, response -> format.formatted(code.apply(response)));
    }
  }

  private ValueFinder() {}

  /** Tells whether a value looks generated, like a token: words and addresses do not. */
  static boolean isGenerated(String value) {
    boolean isMixed =
        value.chars().filter(Character::isUpperCase).count() >= MIN_GENERATED_CAPITALS
            && value.chars().anyMatch(Character::isLowerCase);
    return value.length() >= MIN_GENERATED_LENGTH
        && !value.contains("://")
        && value.chars().noneMatch(Character::isWhitespace)
        && (isMixed || value.chars().anyMatch(Character::isDigit));
  }

  /** Finds a generated value that a later request sends. */
  static Optional<Extractor> find(Exchange response, String value) {
    return inParameters(response, value)
        .or(() -> inHeaders(response, value))
        .or(() -> inJson(response, value))
        .or(() -> inPath(response, value))
        .or(() -> inAttributes(response, value))
        .or(() -> inText(response.responseBody(), value));
  }

  /** Returns the code that reads a value which a script has copied from a cookie. */
  static Optional<String> inCookies(Exchange request, String value) {
    for (String cookie : request.headers().getOrDefault("Cookie", "").split(";\\s*", -1)) {
      String[] parts = cookie.split("=", 2);
      String code = "user.cookie(%s)".formatted(quoted(parts[0]));
      if (parts.length == 2 && parts[1].equals(value)) {
        return Optional.of(code);
      }
      if (parts.length == 2 && Field.decode(parts[1]).equals(value)) {
        return Optional.of("URLDecoder.decode(%s, UTF_8)".formatted(code));
      }
    }
    return Optional.empty();
  }

  private static Optional<Extractor> inParameters(Exchange response, String value) {
    return Stream.of(response.answered().getRawQuery(), response.answered().getRawFragment())
        .flatMap(fields -> Field.parse(fields).stream())
        .filter(field -> field.value().equals(value) && !response.query().contains(field))
        .findFirst()
        .map(field -> Extractor.of(field.name(), "parameter(%s)".formatted(quoted(field.name()))));
  }

  private static Optional<Extractor> inHeaders(Exchange response, String value) {
    return response.responseHeaders().entrySet().stream()
        .filter(field -> field.getValue().equals(value))
        .findFirst()
        .map(
            field ->
                Extractor.of("", "header(%s).orElseThrow()".formatted(quoted(field.getKey()))));
  }

  /** Searches the Location header, or the path after redirects. */
  private static Optional<Extractor> inPath(Exchange response, String value) {
    String location = response.responseHeaders().get("Location");
    String address = location == null ? response.answered().getPath() : location;
    String code = location == null ? "uri().getPath()" : "header(\"Location\").orElseThrow()";
    int at = List.of(address.split("/", -1)).indexOf(value);
    return at < 0 || List.of(response.uri().getPath().split("/", -1)).contains(value)
        ? Optional.empty()
        : Optional.of(Extractor.of("", "%s.split(\"/\")[%s]".formatted(code, at)));
  }

  private static Optional<Extractor> inJson(Exchange response, String value) {
    return JsonTemplate.values(response.isJson() ? response.responseBody() : "").entrySet().stream()
        .filter(field -> field.getValue().equals(value))
        .findFirst()
        .map(
            field ->
                Extractor.of(
                    field.getKey().replaceFirst(".*/((id|\\d+)$)?", ""),
                    "json(%s).orElseThrow()".formatted(quoted(field.getKey()))));
  }

  private static Optional<Extractor> inAttributes(Exchange response, String value) {
    if (!response.isPage()) {
      return Optional.empty();
    }
    Document page = response.page();
    for (Element each : page.getAllElements()) {
      for (Attribute attribute : each.attributes()) {
        String key = attribute.getKey();
        if (attribute.getValue().equals(value) && key.matches("content|value|data-[\\w-]+")) {
          String name = each.attr("name");
          String selector = name.matches("[\\w.:$-]+") ? "[name=" + name + "]" : "[" + key + "]";
          if (each.equals(page.selectFirst(selector))) {
            return Optional.of(
                Extractor.of(
                    name, "page().attribute(%s, %s)".formatted(quoted(selector), quoted(key))));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Searches for the value plain, URL-encoded or script-escaped. */
  private static Optional<Extractor> inText(String body, String value) {
    return byContext(body, value)
        .or(
            () ->
                byContext(body, URLEncoder.encode(value, UTF_8))
                    .map(found -> found.within("URLDecoder.decode(%s, UTF_8)")))
        .or(
            () ->
                byContext(body, value.replace("/", "\\/"))
                    .map(found -> found.within("%s.replace(\"\\\\/\", \"/\")")));
  }

  /** Matches the value by as few preceding words as possible, avoiding generated ones. */
  private static Optional<Extractor> byContext(String body, String value) {
    if (body.strip().equals(value)) {
      return Optional.of(Extractor.of("", "text().strip()"));
    }
    int at = body.indexOf(value);
    for (int n = 0; at >= 0 && n < MAX_OCCURRENCES; n++, at = body.indexOf(value, at + 1)) {
      int end = at + value.length();
      String stop = end == body.length() ? "\n" : body.substring(end, end + 1);
      if (WORD.matcher(stop).matches()) {
        continue; // a part of something longer
      }
      String before = body.substring(Math.max(0, at - MAX_CONTEXT), at);
      for (var word : WORD.matcher(before).results().toList().reversed()) {
        if (isGenerated(word.group())) {
          break;
        }
        String expression =
            "%s([^%s]+)".formatted(escape(before.substring(word.start())), escape(stop));
        Matcher found = Pattern.compile(expression).matcher(body);
        if (found.find() && found.group(1).equals(value)) {
          return Optional.of(Extractor.of("", "match(%s)".formatted(quoted(expression))));
        }
      }
    }
    return Optional.empty();
  }

  /** Escapes a text for a regular expression. */
  static String escape(String text) {
    return text.replaceAll("[\\\\\\[\\](){}.*+?^$|]", "\\\\$0");
  }
}
