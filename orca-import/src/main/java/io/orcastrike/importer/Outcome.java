package io.orcastrike.importer;

import static io.orcastrike.importer.JavaText.quoted;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;

/** Writes the checks by which a replayed write must end as the recorded one did. */
final class Outcome {
  /** How Spring, Django, Rails and Bootstrap mark a rejected form. */
  static final String ERRORS =
      ".error, .errorlist, .field_with_errors, .has-error, .is-invalid, .alert-danger";

  private static final String COUNTS =
      "(?i)(rows_?)?(deleted|removed|updated|modified|inserted|affected)_?(count|rows)?";
  private static final ObjectMapper JSON = new ObjectMapper();

  private Outcome() {}

  /**
   * Returns the checks as Java expressions; for a read at most its redirect; none if no response
   * was recorded.
   */
  static List<String> checks(Visit visit, Exchange exchange, Optional<RecordedForm> form) {
    List<String> checks = new ArrayList<>();
    if (!exchange.hasResponse() || !(exchange.isWrite() || isActionLink(exchange))) {
      return checks;
    }
    Optional<URI> redirect =
        exchange
            .location()
            .or(
                () ->
                    Optional.of(exchange.answered())
                        .filter(to -> exchange.isRedirected() || !exchange.isWrite()))
            .filter(visit::includes);
    redirect.ifPresent(to -> checks.add("redirectedTo(%s)".formatted(quoted(shape(to, exchange)))));
    if (!exchange.isWrite()) {
      return checks;
    }
    if (redirect.isEmpty() || exchange.status() >= 400) {
      checks.add("status(%s)".formatted(exchange.status()));
    }
    if (redirect.isEmpty()
        && exchange.status() == 200
        && exchange.answered().equals(exchange.uri())) {
      checks.add("notRedirected()"); // a login page has status 200, too
    }
    if (exchange.isJson()) {
      checks.addAll(ofJson(exchange.responseBody()));
    } else if (exchange.isPage() && !exchange.responseBody().isBlank()) {
      Optional<String> formPath =
          form.map(each -> visit.exchanges().get(each.page()).answered().getPath());
      if (redirect.isEmpty() || formPath.equals(redirect.map(URI::getPath))) {
        checks.addAll(ofPage(exchange.page(), form));
      }
    }
    return checks;
  }

  /** Tells whether a GET redirects as a write does: to the same host, after a verb, id or query. */
  private static boolean isActionLink(Exchange get) {
    return !get.answered().equals(get.uri())
        && Exchange.origin(get.answered()).equals(get.origin())
        && (!get.query().isEmpty()
            || Names.action(get).filter(name -> !name.startsWith("create ")).isPresent());
  }

  /** Returns a path and query without whatever may differ: only plain words stay as values. */
  private static String shape(URI address, Exchange write) {
    String sent = letters(Field.decode(write.body())) + "&";
    List<String> requested = List.of(write.uri().getRawPath().split("/", -1));
    String path =
        Stream.of(address.getRawPath().replaceAll(";[^/]*", "").split("/", -1))
            .map(
                segment -> {
                  boolean isTyped =
                      !requested.contains(segment) && sent.contains("=" + letters(segment) + "&");
                  boolean isId =
                      segment.matches("(?!v\\d+$).*\\d.*") || ValueFinder.isGenerated(segment);
                  return !segment.isEmpty() && (isTyped || isId) ? "{id}" : segment;
                })
            .collect(joining("/"));
    String names =
        Field.parse(address.getRawQuery()).stream()
            .filter(field -> field.name().matches("[A-Za-z_-]+"))
            .map(
                field ->
                    field.name() + (isConstant(field.value(), write) ? "=" + field.value() : ""))
            .collect(joining("&"));
    return (path.isEmpty() ? "/" : path) + (names.isEmpty() ? "" : "?" + names);
  }

  private static boolean isConstant(String value, Exchange write) {
    return value.matches("[a-z_-]{1,20}|([A-Z][a-z]{2,}){1,3}")
        && !Tokens.sent(write).contains(value);
  }

  private static String letters(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z=&]", "");
  }

  /** Many applications answer a rejected form with status 200. */
  private static List<String> ofPage(Document page, Optional<RecordedForm> form) {
    Optional<String> gone =
        form.stream()
            .flatMap(each -> each.filled().stream().filter(f -> each.fields().contains(f.name())))
            .map(field -> "[name='%s']".formatted(field.name()))
            .filter(selector -> selector.matches("\\[name='[\\w.:$\\[\\]-]+']"))
            .filter(selector -> page.select(selector).isEmpty())
            .findFirst();
    List<String> checks = new ArrayList<>();
    gone.ifPresent(selector -> checks.add("pageLacks(%s)".formatted(quoted(selector))));
    if (gone.isEmpty() && page.select(ERRORS).isEmpty()) {
      checks.add("NO_FORM_ERRORS");
    }
    return checks;
  }

  /** Many APIs, and all of GraphQL, report errors with status 200. */
  private static List<String> ofJson(String body) {
    JsonNode root;
    try {
      root = JSON.readTree(body);
    } catch (JsonProcessingException e) {
      return List.of();
    }
    List<String> checks = new ArrayList<>();
    for (String key : List.of("ok", "success", "status", "result")) {
      String value = root.path(key).asText();
      if (value.matches("(?i)true|ok|success")) {
        checks.add("json(%s, %s)".formatted(quoted("/" + key), quoted(value)));
      }
    }
    for (Map.Entry<String, JsonNode> field : root.properties()) {
      if (field.getKey().matches(COUNTS) && field.getValue().asText().matches("[1-9]\\d?")) {
        checks.add(
            "json(%s, %s)"
                .formatted(quoted("/" + field.getKey()), quoted(field.getValue().asText())));
      }
    }
    if (root.has("data") && !root.has("errors")) {
      checks.add("NO_JSON_ERRORS");
    }
    return checks;
  }
}
