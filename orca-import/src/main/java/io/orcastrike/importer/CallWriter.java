package io.orcastrike.importer;

import static io.orcastrike.importer.JavaText.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes one recorded request as a call of {@code orca-http}.
 *
 * <p>Used by one thread, once.
 */
final class CallWriter {
  /** Where a piece of a call is broken if it does not fit into a line. */
  private static final String BREAK = "\f";

  private static final int MAX_CALL_LENGTH = 70;
  private static final int MAX_PIECE_LENGTH = 92;
  private static final int MIN_ID_LENGTH = 12;
  private static final Set<String> VERBS = Set.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD");

  /** Headers that a browser, a tracer or our own client sets by itself. */
  private static final Pattern AUTOMATIC =
      Pattern.compile(
          "(?i)(:|sec-|accept-|proxy-|upgrade).*|host|connection|content-(length|type)|transfer-encoding|te"
              + "|user-agent|origin|referer|cache-control|pragma|priority|purpose|dnt|if-none-match"
              + "|if-modified-since|x-client-data|traceparent|tracestate|baggage|sentry-trace");

  private static final Pattern PART =
      Pattern.compile(
          "(?is)content-disposition: form-data; name=\"(.*?)\"(?:; filename=\"(.*?)\")?"
              + ".*?\r\n\r\n(.*?)(?:\r\n)?\\z");

  private final Visit visit;
  private final int index;
  private final Exchange exchange;
  private final Variables variables;
  private final List<String> pieces = new ArrayList<>();
  private final Set<String> constants = new LinkedHashSet<>();

  CallWriter(Visit visit, int index, Variables variables) {
    this.visit = visit;
    this.index = index;
    this.exchange = visit.exchanges().get(index);
    this.variables = variables;
  }

  /**
   * A call.
   *
   * @param code the Java expression
   * @param constants what it sends as recorded although it looks generated
   */
  record Call(String code, List<String> constants) {}

  Call write(boolean withResources) {
    ownHeaders(exchange).forEach((name, value) -> pieces.add(header(name, value)));
    if (exchange.status() >= 400) {
      pieces.add(".status(%s /* failed in the recording, too */)".formatted(exchange.status()));
    }
    if (withResources && exchange.isPage()) {
      pieces.add(".withResources()");
    }
    RecordedForm.find(visit.exchanges().subList(0, index), exchange)
        .ifPresentOrElse(this::submit, this::send);
    String where = " %s %s".formatted(exchange.method(), exchange.uri().getRawPath());
    return new Call(chain(), constants.stream().map(what -> what + where).toList());
  }

  private void submit(RecordedForm form) {
    boolean isLogin = hasPassword(form.filled());
    if (isLogin && exchange.isPage() && exchange.passwordInputs().isEmpty()) {
      pieces.add(".require(LOGGED_IN)");
    }
    // The URL comes from the page, and its id may change each time.
    String name = isLogin ? "log in" : exchange.method() + " " + path(new ArrayList<>());
    pieces.addFirst("user.step(%s)".formatted(quoted(name)));
    StringBuilder code =
        new StringBuilder(
            ".submit(%s.page().form(%s)"
                .formatted(variables.response(form.page()), quoted(form.selector())));
    form.cleared().forEach(each -> code.append(BREAK + ".without(%s)".formatted(quoted(each))));
    Set<String> unfilled = new HashSet<>(form.fields());
    for (Field field : form.filled()) {
      code.append(BREAK)
          .append(unfilled.remove(field.name()) ? ".with(" : ".add(")
          .append("%s, %s)".formatted(quoted(field.name()), variables.code(index, field, isLogin)));
    }
    pieces.add(code + ")");
  }

  private void send() {
    arguments(exchange.query()).forEach(field -> pieces.add(".query(%s)".formatted(field)));
    addBody();
    String method = exchange.method();
    pieces.addFirst(pieces.isEmpty() && VERBS.contains(method) ? "user" : "user.request()");
    shareHeaders();
    List<Field> ids = new ArrayList<>();
    StringBuilder arguments = new StringBuilder(quoted(path(ids)));
    for (Field id : ids) {
      Optional<String> code = variables.correlate(index, id);
      if (code.isEmpty()) {
        constants.add(id.value() + " in");
      }
      arguments.append(", ").append(code.orElse(quoted(id.value())));
    }
    pieces.add(
        VERBS.contains(method)
            ? ".%s(%s)".formatted(method.toLowerCase(Locale.ROOT), arguments)
            : ".send(%s, %s)".formatted(quoted(method), arguments));
  }

  /**
   * Returns the path with a placeholder per id, and collects the ids: 7 in /orders/7 is an orderId.
   */
  private String path(List<Field> ids) {
    String origin = exchange.origin().equals(visit.target()) ? "" : exchange.origin();
    StringBuilder path = new StringBuilder();
    String kind = "";
    for (String piece : exchange.uri().getRawPath().splitWithDelimiters("/|;\\w+=", -1)) {
      String value = Field.decode(piece.replace("+", "%2B"));
      boolean isId =
          value.length() >= MIN_ID_LENGTH
              && ValueFinder.isGenerated(value)
              && !value.matches(".*\\.[a-z]{2,5}");
      if (isId || value.matches("\\d+")) {
        ids.add(new Field(kind.replaceFirst("(ie)?s$|id=$", "") + "Id", value));
        path.append("{id}");
      } else {
        kind = piece.equals("/") ? kind : piece;
        path.append(piece);
      }
    }
    return origin + (path.isEmpty() ? "/" : path);
  }

  /** Returns the headers that the application has set. */
  private Map<String, String> ownHeaders(Exchange of) {
    Map<String, String> own = new LinkedHashMap<>(of.headers());
    own.entrySet()
        .removeIf(
            header ->
                switch (header.getKey().toLowerCase(Locale.ROOT)) {
                  case "accept" -> header.getValue().matches("(\\*/\\*|text/html).*");
                  case "cookie" -> visit.exchanges().size() > 1; // then responses set them
                  default -> AUTOMATIC.matcher(header.getKey()).matches();
                });
    return own;
  }

  private String header(String name, String value) {
    if (name.equalsIgnoreCase("Authorization") && value.contains(" ")) {
      String[] parts = value.split(" +", 2);
      return authorization(parts[0], parts[1]);
    }
    String code = name.equalsIgnoreCase("Accept") ? quoted(value) : string(name, value, false);
    return ".header(%s, %s)".formatted(quoted(name), code);
  }

  /** Headers that many calls have in common are written once. */
  private void shareHeaders() {
    Map<String, String> own = ownHeaders(exchange);
    if (own.size() > 1
        && visit.exchanges().stream().map(this::ownHeaders).filter(own::equals).count() > 2) {
      List<String> headers = pieces.subList(0, 1 + own.size());
      String supplier = variables.supplier(index, String.join("\n    ", headers));
      headers.clear();
      pieces.addFirst(supplier + ".get()");
    }
  }

  private String authorization(String scheme, String credentials) {
    if (scheme.equalsIgnoreCase("Basic")) {
      String[] both = new String(Base64.getMimeDecoder().decode(credentials), UTF_8).split(":", 2);
      if (both.length == 2 && !both[1].isEmpty()) { // else the name is the secret
        return ".basicAuth(%s, %s)"
            .formatted(string("user", both[0], true), string("password", both[1], true));
      }
    }
    String token = string("token", credentials, false);
    return scheme.equalsIgnoreCase("Bearer")
        ? ".bearer(%s)".formatted(token)
        : ".header(\"Authorization\", %s + %s)".formatted(quoted(scheme + " "), token);
  }

  private void addBody() {
    String body = exchange.body();
    Optional<JsonTemplate> json = JsonTemplate.parse(body);
    String type = exchange.headers().getOrDefault("Content-Type", "text/plain");
    if (json.isPresent()) {
      if (!type.matches("application/json(;.*)?")) {
        pieces.add(".header(\"Content-Type\", %s)".formatted(quoted(type)));
      }
      boolean isLogin = hasPassword(json.get().fields());
      pieces.add(".json(%s)".formatted(json.get().arguments(f -> code(f, isLogin), variables)));
    } else if (exchange.sends("multipart")) {
      addList("multipart", parts());
    } else if (exchange.sends("x-www-form-urlencoded") && !body.isEmpty()) {
      addList("form", arguments(Field.parse(body)));
    } else if (!body.isEmpty()) {
      addList(
          "body",
          List.of("(%s).getBytes(UTF_8)".formatted(variables.embed(index, body)), quoted(type)));
    }
  }

  private List<String> parts() {
    List<Field> fields = new ArrayList<>();
    List<String> files = new ArrayList<>();
    String boundary = exchange.body().lines().findFirst().orElse("--");
    for (String text : exchange.body().split(Pattern.quote(boundary), -1)) {
      Matcher part = PART.matcher(text);
      if (!part.find()) {
        continue;
      }
      if (part.group(2) == null) {
        fields.add(new Field(part.group(1), part.group(3)));
      } else if (!part.group(2).isEmpty()) {
        files.add(
            "Part.file(%s, Path.of(%s))".formatted(quoted(part.group(1)), quoted(part.group(2))));
      }
    }
    List<String> parts = new ArrayList<>();
    arguments(fields).forEach(field -> parts.add("Part.field(%s)".formatted(field)));
    parts.addAll(files);
    return parts.isEmpty() ? List.of("/* not recorded: add Part.file(name, path) */") : parts;
  }

  private void addList(String method, List<String> arguments) {
    pieces.add(".%s(%s%s)".formatted(method, BREAK, String.join(", " + BREAK, arguments)));
  }

  /** Returns each field as two arguments. */
  private List<String> arguments(List<Field> fields) {
    boolean isLogin = hasPassword(fields);
    return fields.stream().map(each -> quoted(each.name()) + ", " + code(each, isLogin)).toList();
  }

  private boolean hasPassword(List<Field> fields) {
    return fields.stream().map(Field::name).anyMatch(variables::isPassword);
  }

  private String string(String name, String value, boolean isLogin) {
    return variables.asString(code(new Field(name, value), isLogin));
  }

  private String code(Field field, boolean isLogin) {
    String code = variables.code(index, field, isLogin);
    if (index > 0 && ValueFinder.isGenerated(field.value()) && code.equals(quoted(field.value()))) {
      constants.add(field.name() + " of");
    }
    return code;
  }

  /** Joins the pieces on one line if they fit, else one per line. */
  private String chain() {
    String line = String.join("", pieces).replace(BREAK, "");
    if (pieces.getFirst().equals("user")
        || (line.length() <= MAX_CALL_LENGTH && !line.contains("\n"))) {
      return line;
    }
    return pieces.stream()
        .map(piece -> piece.length() <= MAX_PIECE_LENGTH ? piece.replace(BREAK, "") : piece)
        .map(piece -> piece.replaceAll(" ?" + BREAK + "|\n", "\n        "))
        .collect(joining("\n    "));
  }
}
