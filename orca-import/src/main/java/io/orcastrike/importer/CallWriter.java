package io.orcastrike.importer;

import static io.orcastrike.importer.JavaText.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URI;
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
  private static final String PATH_DELIMITERS = "/|;\\w+=|(?<=/\\d{1,18})\\.[a-z]{2,5}$";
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
  private final Set<String> ambiguous = new LinkedHashSet<>();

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
   * @param comments the lines that mark what it sends as recorded, although that may be wrong
   */
  record Call(String code, String comments) {}

  Call write(boolean withResources) {
    ownHeaders(exchange).forEach((name, value) -> pieces.add(header(name, value)));
    if (exchange.status() >= 400) {
      pieces.add(".status(%s /* failed in the recording, too */)".formatted(exchange.status()));
    }
    exchange.location().ifPresent(this::stopAtRedirect);
    if (withResources && exchange.isPage()) {
      pieces.add(".withResources()");
    }
    Optional<RecordedForm> form = RecordedForm.find(visit.exchanges().subList(0, index), exchange);
    require(form);
    form.ifPresentOrElse(this::submit, this::send);
    return new Call(
        chain(),
        comments(RecordedValues.NOT_FOUND, constants)
            + comments(RecordedValues.AMBIGUOUS, ambiguous));
  }

  private String comments(RecordedValues reason, Set<String> values) {
    String where = " %s %s".formatted(exchange.method(), exchange.uri().getRawPath());
    return values.stream().map(what -> reason.comment(what + where)).collect(joining());
  }

  /** Ends the call where the recorded one ended, or where it left the application. */
  private void stopAtRedirect(URI location) {
    if (!visit.includes(location)) {
      pieces.add(
          ".status(%s /* redirects to a host that is left out */)".formatted(exchange.status()));
    } else if (exchange.answered().equals(exchange.uri())) {
      pieces.add(".redirects(0)");
    }
  }

  private void require(Optional<RecordedForm> form) {
    List<String> checks = new ArrayList<>(Outcome.checks(visit, exchange, form));
    boolean isLogin = form.filter(each -> hasPassword(each.filled())).isPresent();
    if (isLogin && exchange.isPage() && exchange.passwordInputs().isEmpty()) {
      checks.addFirst("LOGGED_IN");
    }
    if (!checks.isEmpty()) {
      pieces.add(".require(%s)".formatted(String.join(", " + BREAK, checks)));
    }
  }

  /** Returns what a write does, such as "create task", unless another route does the same. */
  private Optional<String> action() {
    Optional<String> action =
        exchange.isWrite() && exchange.hasResponse() ? Names.action(exchange) : Optional.empty();
    boolean isUnique =
        visit.exchanges().stream()
                .filter(each -> each.isWrite() && Names.action(each).equals(action))
                .map(each -> each.method() + each.uri().getPath().replaceAll("[^/]*\\d[^/]*", ""))
                .distinct()
                .count()
            == 1;
    return action.filter(name -> isUnique);
  }

  private void submit(RecordedForm form) {
    boolean isLogin = hasPassword(form.filled());
    // The URL comes from the page, and its id may change each time.
    String origin = exchange.origin().equals(visit.target()) ? "" : exchange.origin();
    String route = exchange.method() + " " + origin + path(new ArrayList<>());
    boolean isNewPassword =
        isLogin && route.matches("(?i).*(regist|sign.?up|join|passw|new|add).*");
    String name = isLogin && !isNewPassword ? "log in" : action().orElse(route);
    pieces.addFirst("user.step(%s)".formatted(quoted(name)));
    StringBuilder code =
        new StringBuilder(
            ".submit(%s.page().form(%s)"
                .formatted(
                    variables.response(form.page()), form.selector(id -> variables.id(index, id))));
    if (!form.button().isEmpty()) {
      code.append(BREAK + ".press(%s)".formatted(quoted(form.button())));
    }
    form.cleared().forEach(each -> code.append(BREAK + ".without(%s)".formatted(quoted(each))));
    Set<String> unfilled = new HashSet<>(form.fields());
    for (Field field : form.filled()) {
      code.append(BREAK)
          .append(unfilled.remove(field.name()) ? ".with(" : ".add(")
          .append("%s, %s)".formatted(quoted(field.name()), code(field, isLogin)));
    }
    pieces.add(code + ")");
  }

  private void send() {
    arguments(exchange.query()).forEach(field -> pieces.add(".query(%s)".formatted(field)));
    addBody();
    String method = exchange.method();
    pieces.addFirst(pieces.isEmpty() && VERBS.contains(method) ? "user" : "user.request()");
    shareHeaders();
    if (pieces.getFirst().equals("user.request()")) {
      action().ifPresent(name -> pieces.set(0, "user.step(%s)".formatted(quoted(name))));
    }
    List<Field> ids = new ArrayList<>();
    StringBuilder arguments = new StringBuilder(quoted(path(ids)));
    if (!exchange.origin().equals(visit.target())) {
      arguments.insert(0, variables.host(exchange.origin()) + " + ");
    }
    for (Field id : ids) {
      Optional<String> code = variables.correlate(index, id);
      if (code.isEmpty()) {
        mark(id, id.value() + " in");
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
    StringBuilder path = new StringBuilder();
    for (String piece : exchange.uri().getRawPath().splitWithDelimiters(PATH_DELIMITERS, -1)) {
      Field field = Ids.segment(path.toString(), piece);
      if (isId(field) || path.toString().endsWith(";jsessionid=")) {
        ids.add(field);
        path.append("{id}");
      } else {
        path.append(piece);
      }
    }
    return path.isEmpty() ? "/" : path.toString();
  }

  private boolean isId(Field segment) {
    String value = segment.value();
    return value.matches("\\d+")
        || (value.length() >= MIN_ID_LENGTH
            && ValueFinder.isGenerated(value)
            && !value.matches(".*\\.[a-z]{2,5}"))
        || !(variables.trace(index, segment) instanceof Ids.Fixed fixed
            && fixed != Ids.Fixed.AMBIGUOUS);
  }

  /** Marks an id that is sent as recorded, unless it was there before the visit. */
  private void mark(Field id, String what) {
    Ids.Origin origin = variables.trace(index, id);
    if (origin == Ids.Fixed.AMBIGUOUS) {
      ambiguous.add(what);
    } else if (origin == Ids.Fixed.UNKNOWN && Names.isId(id.name())) {
      constants.add(what);
    }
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
    } else if (index > 0
        && field.value().matches(".*\\d.*")
        && code.equals(quoted(field.value()))) {
      mark(field, field.name() + " of");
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
