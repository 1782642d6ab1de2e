package io.orcastrike.importer;

import static io.orcastrike.importer.JavaText.quoted;
import static java.util.stream.Collectors.joining;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes one recorded request as a call of {@code orca-http}.
 *
 * <p>Used by one thread, once.
 */
final class CallWriter {
  /** Where a piece of a call is broken if it does not fit into a line. */
  static final String BREAK = "\f";

  private static final int MAX_CALL_LENGTH = 70;
  private static final int MAX_PIECE_LENGTH = 92;
  private static final int MIN_ID_LENGTH = 12;
  private static final String PATH_DELIMITERS =
      "/|;\\w+=|(?<=/bot\\d{1,18}):|(?<=/\\d{1,18})\\.[a-z]{2,5}$";
  private static final Set<String> VERBS = Set.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD");

  private final Visit visit;
  private final int index;
  private final Exchange exchange;
  private final Variables variables;
  private final RequestHeaders headers;
  private final RequestWriter request;
  private final List<String> pieces = new ArrayList<>();
  private final Set<String> constants = new LinkedHashSet<>();

  CallWriter(Visit visit, int index, Variables variables) {
    this.visit = visit;
    this.index = index;
    this.exchange = visit.exchanges().get(index);
    this.variables = variables;
    this.headers = new RequestHeaders(visit);
    this.request = new RequestWriter(exchange, index, variables, this::code);
  }

  /**
   * A call.
   *
   * @param code the Java expression
   * @param comments the lines that mark what it sends as recorded, although that may be wrong
   */
  record Call(String code, String comments) {}

  Call write(boolean withResources) {
    headers.of(exchange).forEach((name, value) -> pieces.add(request.header(name, value)));
    pieces.addAll(exchange.curl() == null ? List.of() : exchange.curl().call());
    if (exchange.status() >= 400) {
      pieces.add(".status(%s /* failed in the recording, too */)".formatted(exchange.status()));
    }
    Poll poll = exchange.poll();
    if (poll != null && !poll.statuses().isEmpty()) {
      pieces.add(
          ".status(%s)"
              .formatted(poll.statuses().stream().map(String::valueOf).collect(joining(", "))));
    }
    exchange.location().ifPresent(this::stopAtRedirect);
    if (withResources && exchange.isPage()) {
      pieces.add(".withResources()");
    }
    Optional<RecordedForm> form = RecordedForm.find(visit.exchanges().subList(0, index), exchange);
    require(form);
    form.ifPresentOrElse(this::submit, this::send);
    return new Call(
        poll == null ? chain() : poll.around(chain(), Names.noun(exchange.uri().getPath())),
        comments(RecordedValues.NOT_FOUND, constants)
            + comments(RecordedValues.AMBIGUOUS, variables.doubts(index)));
  }

  private String comments(RecordedValues reason, Set<String> values) {
    String where =
        " %s %s".formatted(exchange.method(), Secrets.masked(exchange.uri().getRawPath()));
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
    if (Names.operation(exchange).isPresent()) {
      return Names.operation(exchange);
    }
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
    String route = exchange.method() + " " + origin + route();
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
    form.cleared()
        .forEach(
            each -> code.append(BREAK + ".without(%s)".formatted(variables.embed(index, each))));
    Set<String> unfilled = new HashSet<>(form.fields());
    for (Field field : form.filled()) {
      code.append(BREAK)
          .append(unfilled.remove(field.name()) ? ".with(" : ".add(")
          .append("%s, %s)".formatted(variables.embed(index, field.name()), code(field, isLogin)));
    }
    pieces.add(code + ")");
  }

  private void send() {
    pieces.addAll(request.query());
    pieces.addAll(request.body());
    String method = exchange.method();
    String start = pieces.isEmpty() && VERBS.contains(method) ? "user" : "user.request()";
    pieces.addFirst(action().map(name -> "user.step(%s)".formatted(quoted(name))).orElse(start));
    shareHeaders();
    List<String> values = new ArrayList<>();
    String path = path(values);
    StringBuilder arguments = new StringBuilder(quoted(path));
    if (!exchange.origin().equals(visit.target())) {
      arguments.insert(0, variables.host(exchange.origin()) + " + ");
    }
    values.forEach(each -> arguments.append(", ").append(each));
    pieces.add(
        VERBS.contains(method)
            ? ".%s(%s)".formatted(method.toLowerCase(Locale.ROOT), arguments)
            : ".send(%s, %s)".formatted(quoted(method), arguments));
  }

  /** Returns the path with a placeholder per id, and adds the code for each to the values. */
  private String path(List<String> values) {
    StringBuilder path = new StringBuilder();
    StringBuilder recorded = new StringBuilder();
    for (String piece : exchange.uri().getRawPath().splitWithDelimiters(PATH_DELIMITERS, -1)) {
      Field id = Ids.segment(recorded.toString(), piece);
      boolean isKey = Secrets.isKeyInPath(recorded.toString(), id.value());
      boolean isId = isKey || isId(id) || path.toString().endsWith(";jsessionid=");
      Optional<String> code = isId ? variables.correlate(index, id) : Optional.empty();
      if (code.isPresent() || isKey) {
        values.add(code.orElseGet(() -> variables.secret("token", id.value())));
        path.append("{id}");
      } else {
        String within = withinSegment(piece, values);
        // A placeholder encodes its value anew, which must not change one that is sent as recorded.
        if (isId
            && within.equals(piece)
            && RequestWriter.percentEncoded(id.value()).equals(piece)) {
          mark(id, id.value() + " in");
          values.add(quoted(id.value()));
          within = "{id}";
        }
        path.append(within);
      }
      recorded.append(piece);
    }
    return path.isEmpty() ? "/" : path.toString();
  }

  /** Replaces the ids in a segment such as {@code Items(7)}. */
  private String withinSegment(String piece, List<String> values) {
    StringBuilder segment = new StringBuilder();
    int from = 0;
    for (Secrets.Span span : Tokens.of(new Field("", piece))) {
      boolean isFree = span.from() >= from && !span.field().value().equals(piece);
      Optional<String> code = isFree ? variables.token(index, span.field()) : Optional.empty();
      if (code.isPresent()) {
        values.add(code.get());
        segment.append(piece, from, span.from()).append("{id}");
        from = span.to();
      }
    }
    return segment + piece.substring(from);
  }

  /** Returns the path with a placeholder per id, for the name of a step. */
  private String route() {
    StringBuilder path = new StringBuilder();
    for (String piece : exchange.uri().getRawPath().splitWithDelimiters(PATH_DELIMITERS, -1)) {
      boolean isId =
          isId(Ids.segment(path.toString(), piece)) || path.toString().endsWith(";jsessionid=");
      path.append(isId ? "{id}" : piece);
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
      variables.doubts(index).add(what);
    } else if (origin == Ids.Fixed.UNKNOWN && Names.isId(id.name())) {
      constants.add(what);
    }
  }

  /** Headers that many calls have in common are written once. */
  private void shareHeaders() {
    Map<String, String> own = headers.of(exchange);
    if (own.size() > 1
        && visit.exchanges().stream().map(headers::of).filter(own::equals).count() > 2) {
      List<String> shared = pieces.subList(1, 1 + own.size());
      String function = variables.headers(index, "\n    " + String.join("\n    ", shared));
      shared.clear();
      pieces.set(0, "%s.apply(%s)".formatted(function, pieces.getFirst()));
    }
  }

  private boolean hasPassword(List<Field> fields) {
    return fields.stream().map(Field::name).anyMatch(variables::isPassword);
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
