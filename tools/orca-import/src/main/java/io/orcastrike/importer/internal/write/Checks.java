package io.orcastrike.importer.internal.write;

import static io.orcastrike.importer.internal.code.Expression.number;
import static io.orcastrike.importer.internal.code.Expression.text;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.LoginWords;
import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.correlate.Names;
import io.orcastrike.importer.internal.correlate.RecordedForm;
import io.orcastrike.importer.internal.correlate.Tokens;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.Visit;
import io.orcastrike.shaded.jackson.core.JsonProcessingException;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.ObjectMapper;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;

/** Writes the checks by which a replayed write must end as the recorded one did. */
final class Checks {
  /** How Spring, Django, Rails and Bootstrap mark a rejected form. */
  static final String FORM_ERRORS =
      ".error, .errorlist, .field_with_errors, .has-error, .is-invalid, .alert-danger";

  /** The checks that any direct response with status 200 passes. */
  static final List<Expression> PLAIN_200 =
      List.of(Symbol.STATUS.with(number(200)), Symbol.NOT_REDIRECTED.with());

  private static final String COUNTS =
      "(?i)(rows_?)?(deleted|removed|updated|modified|inserted|affected)_?(count|rows)?";
  private static final ObjectMapper JSON = new ObjectMapper();

  private Checks() {}

  /** Returns the checks: for a read at most its redirect, and none without a response. */
  static List<Expression> of(
      Visit visit, Exchange exchange, Optional<RecordedForm> form, boolean ledToLogin) {
    List<Expression> checks = new ArrayList<>();
    if (!exchange.hasResponse()
        || !(exchange.isWrite()
            || isActionLink(exchange)
            || (!ledToLogin && endedAtLoginPage(exchange)))) {
      return checks;
    }
    Optional<URI> location = exchange.location();
    if (location.isEmpty() && (exchange.isRedirected() || !exchange.isWrite())) {
      location = Optional.of(exchange.finalUri());
    }
    Optional<URI> redirect = location.filter(visit::includes);
    redirect.ifPresent(to -> checks.add(Symbol.REDIRECTED_TO.with(text(shape(to, exchange)))));
    if (!exchange.isWrite()) {
      return checks;
    }
    if (redirect.isEmpty() || exchange.status() >= 400) {
      checks.add(Symbol.STATUS.with(number(exchange.status())));
    }
    if (redirect.isEmpty()
        && exchange.status() == 200
        && exchange.finalUri().equals(exchange.uri())) {
      checks.add(Symbol.NOT_REDIRECTED.with()); // a login page has status 200, too
    }
    if (exchange.isJson()) {
      checks.addAll(ofJson(exchange.responseBody()));
    } else if (exchange.isPage() && !exchange.responseBody().isBlank()) {
      Optional<String> formPath =
          form.map(each -> visit.exchanges().get(each.page()).finalUri().getPath());
      if (redirect.isEmpty() || formPath.equals(redirect.map(URI::getPath))) {
        checks.addAll(ofPage(exchange.page(), form));
      }
    }
    return checks;
  }

  /** Tells whether a GET was redirected to what the client may take for a login page. */
  private static boolean endedAtLoginPage(Exchange get) {
    URI end = get.location().orElse(get.finalUri());
    return !end.equals(get.uri())
        && (!get.passwordInputs().isEmpty()
            || LoginWords.isPage(end.getPath().replaceFirst(";.*", "")));
  }

  /** Tells whether a GET redirects as a write does: to the same host, after a verb, id or query. */
  private static boolean isActionLink(Exchange get) {
    return !get.finalUri().equals(get.uri())
        && Exchange.origin(get.finalUri()).equals(get.origin())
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
                      (Tokens.hasDigit(segment) && !segment.matches("v\\d+"))
                          || Tokens.isGenerated(segment);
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
  private static List<Expression> ofPage(Document page, Optional<RecordedForm> form) {
    Optional<String> gone =
        form.stream()
            .flatMap(each -> each.filled().stream().filter(f -> each.fields().contains(f.name())))
            .map(field -> "[name='%s']".formatted(field.name()))
            .filter(selector -> selector.matches("\\[name='[\\w.:$\\[\\]-]+']"))
            .filter(selector -> page.select(selector).isEmpty())
            .findFirst();
    List<Expression> checks = new ArrayList<>();
    gone.ifPresent(selector -> checks.add(Symbol.PAGE_LACKS.with(text(selector))));
    if (gone.isEmpty() && page.select(FORM_ERRORS).isEmpty()) {
      checks.add(Symbol.NO_FORM_ERRORS);
    }
    return checks;
  }

  /** Many APIs, and all of GraphQL, report errors with status 200. */
  private static List<Expression> ofJson(String body) {
    JsonNode root;
    try {
      root = JSON.readTree(body);
    } catch (JsonProcessingException _) {
      return List.of();
    }
    List<Expression> checks = new ArrayList<>();
    for (String key : List.of("ok", "success", "status", "result")) {
      String value = root.path(key).asText();
      if (value.matches("(?i)true|ok|success")) {
        checks.add(
            Symbol.JSON.with(
                text("/" + key), root.path(key).isBoolean() ? Symbol.TRUE : text(value)));
      }
    }
    for (Map.Entry<String, JsonNode> field : root.properties()) {
      JsonNode count = field.getValue();
      if (field.getKey().matches(COUNTS) && count.asText().matches("[1-9]\\d?")) {
        checks.add(
            Symbol.JSON.with(
                text("/" + field.getKey()),
                count.isNumber() ? Expression.number(count.asLong()) : text(count.asText())));
      }
    }
    if (root.has("data") && !root.has("errors")) {
      checks.add(Symbol.NO_JSON_ERRORS);
    }
    return List.copyOf(checks);
  }
}
