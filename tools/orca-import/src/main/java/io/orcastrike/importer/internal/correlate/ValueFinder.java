package io.orcastrike.importer.internal.correlate;

import static io.orcastrike.importer.internal.code.Expression.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Expression.ArrayElement;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.JsonScalars;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Finds a value in a recorded response, and tells how to extract it from a new one. */
final class ValueFinder {
  private static final int MAX_CONTEXT = 40;
  private static final int MAX_OCCURRENCES = 10;
  private static final Pattern WORD = Pattern.compile("\\w+");

  /**
   * How to extract a value.
   *
   * @param name what the response calls the value; empty: nothing
   */
  record Extractor(String name, UnaryOperator<Expression> fromResponse) {
    /** Returns an extractor whose result is then decoded. */
    private Extractor then(UnaryOperator<Expression> decode) {
      return new Extractor(name, response -> decode.apply(fromResponse.apply(response)));
    }
  }

  private final Exchange exchange;

  /** The first pointer of each generated value in the response's JSON. */
  private final Map<String, String> pointers = new HashMap<>();

  /** The generated values of the page's attributes. */
  private final Set<String> attributes = new HashSet<>();

  /** The values of the page's hidden fields, by their names. */
  private final Map<String, Set<String>> hidden = new HashMap<>();

  ValueFinder(Exchange exchange) {
    this.exchange = exchange;
    JsonScalars.values(exchange.isJson() ? exchange.responseBody() : "")
        .forEach(
            (pointer, value) -> {
              if (Tokens.isGenerated(value)) {
                pointers.putIfAbsent(value, pointer);
              }
            });
    if (exchange.isPage()) {
      exchange.page().stream()
          .flatMap(each -> each.attributes().asList().stream())
          .map(Attribute::getValue)
          .filter(Tokens::isGenerated)
          .forEach(attributes::add);
      for (Element input : exchange.page().select("input[type=hidden][name~=^[\\w.:$\\[\\]-]+$]")) {
        hidden.computeIfAbsent(input.attr("name"), _ -> new HashSet<>()).add(input.val());
      }
    }
  }

  /** Finds a generated value that a later request sends. */
  Optional<Extractor> find(String value) {
    return inParameters(value)
        .or(() -> inHeaders(value))
        .or(() -> inJson(value))
        .or(() -> inPath(value))
        .or(() -> inAttributes(value))
        .or(() -> inText(exchange.responseBody(), value));
  }

  /** Finds a hidden field that a script has sent, unless its name has other values on the page. */
  Optional<Extractor> inHiddenField(Field field) {
    String selector = "input[type=hidden][name='%s']".formatted(field.name());
    return Set.of(field.value()).equals(hidden.get(field.name()))
        ? Optional.of(new Extractor(field.name(), attribute(selector, "value")))
        : Optional.empty();
  }

  /** Returns the expression for a value that a script has copied from a cookie. */
  static Optional<Expression> inCookies(Exchange request, String value) {
    for (String cookie : request.header("Cookie").split(";\\s*", -1)) {
      String[] parts = cookie.split("=", 2);
      Expression current = Symbol.USER.invoke("cookie", text(parts[0]));
      if (parts.length == 2 && parts[1].equals(value)) {
        return Optional.of(current);
      }
      if (parts.length == 2 && Field.decode(parts[1]).equals(value)) {
        return Optional.of(urlDecoded(current));
      }
    }
    return Optional.empty();
  }

  /** Reads a header of a response. */
  static UnaryOperator<Expression> header(String name) {
    return response -> response.invoke("header", text(name)).invoke("orElseThrow");
  }

  /** Reads a value of a JSON response. */
  static UnaryOperator<Expression> json(String pointer) {
    return response -> response.invoke("json", text(pointer)).invoke("orElseThrow");
  }

  /** Reads the whole body of a response, without the space around it. */
  static Expression strippedBody(Expression response) {
    return response.invoke("text").invoke("strip");
  }

  private static UnaryOperator<Expression> attribute(String selector, String key) {
    return response -> response.invoke("page").invoke("attribute", text(selector), text(key));
  }

  private static Expression urlDecoded(Expression value) {
    return Symbol.URL_DECODER.invoke("decode", value, Symbol.UTF_8);
  }

  private static Expression unescaped(Expression value) {
    return value.invoke("replace", text("\\/"), text("/"));
  }

  private Optional<Extractor> inParameters(String value) {
    return Stream.of(exchange.finalUri().getRawQuery(), exchange.finalUri().getRawFragment())
        .flatMap(fields -> Field.parse(fields).stream())
        .filter(field -> field.value().equals(value) && !exchange.query().contains(field))
        .findFirst()
        .map(Field::name)
        .map(name -> new Extractor(name, response -> response.invoke("parameter", text(name))));
  }

  private Optional<Extractor> inHeaders(String value) {
    return exchange.responseHeaders().entrySet().stream()
        .filter(each -> each.getValue().equals(value))
        .findFirst()
        .map(each -> new Extractor("", header(each.getKey())));
  }

  private Optional<Extractor> inJson(String value) {
    return Optional.ofNullable(pointers.get(value))
        .map(pointer -> new Extractor(pointer.replaceFirst(".*/((id|\\d+)$)?", ""), json(pointer)));
  }

  /** Searches the Location header, or the path after redirects. */
  private Optional<Extractor> inPath(String value) {
    String location = exchange.responseHeaders().get("Location");
    String address = location == null ? exchange.finalUri().getPath() : location;
    int at = List.of(address.split("/", -1)).indexOf(value);
    if (at < 0 || List.of(exchange.uri().getPath().split("/", -1)).contains(value)) {
      return Optional.empty();
    }
    UnaryOperator<Expression> read =
        location == null
            ? response -> response.invoke("uri").invoke("getPath")
            : header("Location");
    return Optional.of(
        new Extractor("", read)
            .then(path -> new ArrayElement(path.invoke("split", text("/")), at)));
  }

  private Optional<Extractor> inAttributes(String value) {
    if (!attributes.contains(value)) {
      return Optional.empty();
    }
    Document page = exchange.page();
    for (Element each : page.getAllElements()) {
      for (Attribute attribute : each.attributes()) {
        String key = attribute.getKey();
        if (attribute.getValue().equals(value) && key.matches("content|value|data-[\\w-]+")) {
          String name = each.attr("name");
          String selector = name.matches("[\\w.:$-]+") ? "[name=" + name + "]" : "[" + key + "]";
          if (each.equals(page.selectFirst(selector))) {
            return Optional.of(new Extractor(name, attribute(selector, key)));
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
                    .map(found -> found.then(ValueFinder::urlDecoded)))
        .or(
            () ->
                byContext(body, value.replace("/", "\\/"))
                    .map(found -> found.then(ValueFinder::unescaped)));
  }

  /** Matches the value by as few preceding words as possible, avoiding generated ones. */
  private static Optional<Extractor> byContext(String body, String value) {
    int at = body.indexOf(value);
    if (at >= 0 && body.strip().equals(value)) {
      return Optional.of(new Extractor("", ValueFinder::strippedBody));
    }
    for (int n = 0; at >= 0 && n < MAX_OCCURRENCES; n++, at = body.indexOf(value, at + 1)) {
      int end = at + value.length();
      String stop = end == body.length() ? "\n" : body.substring(end, end + 1);
      if (WORD.matcher(stop).matches()) {
        continue; // a part of something longer
      }
      String before = body.substring(Math.max(0, at - MAX_CONTEXT), at);
      for (MatchResult word : WORD.matcher(before).results().toList().reversed()) {
        if (Tokens.isGenerated(word.group())) {
          break;
        }
        String regex =
            "%s([^%s]+)".formatted(escapeRegex(before.substring(word.start())), escapeRegex(stop));
        Matcher found = Pattern.compile(regex).matcher(body);
        if (found.find() && found.group(1).equals(value)) {
          return Optional.of(new Extractor("", response -> response.invoke("match", text(regex))));
        }
      }
    }
    return Optional.empty();
  }

  /** Escapes a text for a regular expression, more readably than {@link Pattern#quote}. */
  static String escapeRegex(String text) {
    return text.replaceAll("[\\\\\\[\\](){}.*+?^$|]", "\\\\$0");
  }
}
