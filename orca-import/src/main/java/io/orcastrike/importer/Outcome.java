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
import java.util.Optional;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;

/** Writes the checks by which a replayed write must end as the recorded one did. */
final class Outcome {
  /** How Spring, Django, Rails and Bootstrap mark a rejected form. */
  static final String ERRORS =
      ".error, .errorlist, .field_with_errors, .has-error, .is-invalid, .alert-danger";

  private static final ObjectMapper JSON = new ObjectMapper();

  private Outcome() {}

  /** Returns the checks as Java expressions; none for a read, or if no response was recorded. */
  static List<String> checks(Visit visit, Exchange exchange, Optional<RecordedForm> form) {
    List<String> checks = new ArrayList<>();
    if (!exchange.isWrite() || !exchange.hasResponse()) {
      return checks;
    }
    Optional<URI> redirect =
        exchange
            .location()
            .or(() -> Optional.of(exchange.answered()).filter(to -> exchange.isRedirected()))
            .filter(visit::includes);
    redirect.ifPresent(to -> checks.add("redirectedTo(%s)".formatted(quoted(shape(to, exchange)))));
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

  /** Returns a path with a placeholder for whatever may differ, and the names in its query. */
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
            .map(Field::name)
            .filter(name -> name.matches("[A-Za-z_-]+"))
            .collect(joining("&"));
    return (path.isEmpty() ? "/" : path) + (names.isEmpty() ? "" : "?" + names);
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
    if (root.has("data") && !root.has("errors")) {
      checks.add("NO_JSON_ERRORS");
    }
    return checks;
  }
}
