package io.orcastrike.importer.internal.write;

import static io.orcastrike.importer.internal.code.Expression.call;
import static io.orcastrike.importer.internal.code.Expression.number;
import static io.orcastrike.importer.internal.code.Expression.text;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Expression.Call;
import io.orcastrike.importer.internal.code.Expression.Chain;
import io.orcastrike.importer.internal.code.Expression.Concatenation;
import io.orcastrike.importer.internal.code.Expression.Equality;
import io.orcastrike.importer.internal.code.Expression.Lambda;
import io.orcastrike.importer.internal.code.Expression.Numeral;
import io.orcastrike.importer.internal.code.Expression.Wrap;
import io.orcastrike.importer.internal.code.Expression.Wrapped;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.correlate.CallValues;
import io.orcastrike.importer.internal.correlate.Names;
import io.orcastrike.importer.internal.correlate.RecordedForm;
import io.orcastrike.importer.internal.correlate.RecordedLink;
import io.orcastrike.importer.internal.correlate.RecordedPath;
import io.orcastrike.importer.internal.correlate.Variables;
import io.orcastrike.importer.internal.read.CurlSettings;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Poll;
import io.orcastrike.importer.internal.read.Visit;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes one recorded request as a call of {@code orca-http}.
 *
 * <p>Used by one thread, once.
 */
final class CallWriter {
  /** The methods that the client has a shortcut for. */
  private static final Set<String> COMMON_METHODS =
      Set.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD");

  private final Visit visit;
  private final int index;
  private final Exchange exchange;
  private final RequestHeaders headers;
  private final Variables variables;
  private final CallValues values;
  private final Actions actions;
  private final RequestWriter request;
  private final Optional<RecordedLink> link;
  private final Optional<RecordedForm> form;
  private final String suffix;
  private final List<Expression> checks;

  /** The path with its placeholders, once it is written; null if it comes from a page. */
  private @Nullable String sentPath;

  CallWriter(
      Visit visit,
      int index,
      RequestHeaders headers,
      Variables variables,
      CallValues values,
      Actions actions) {
    this.visit = visit;
    this.index = index;
    this.exchange = visit.exchanges().get(index);
    this.headers = headers;
    this.variables = variables;
    this.values = values;
    this.actions = actions;
    this.request = new RequestWriter(exchange, headers, variables, values);
    List<Exchange> before = visit.exchanges().subList(0, index);
    this.link = RecordedLink.find(before, exchange);
    this.form = link.isPresent() ? Optional.empty() : RecordedForm.find(before, exchange);
    this.suffix = actions.suffix(exchange);
    this.checks = checks();
  }

  /** Says what the user must add to the call, if the recording lacks its body. */
  Optional<String> missing() {
    String advice =
        form.isPresent()
            ? "add your input to the form: with(…), attach(…), press(…)"
            : "add its fields and files to multipart(…)";
    return exchange.lacksParts()
        ? Optional.of("body of %s; %s".formatted(Names.request(exchange), advice))
        : Optional.empty();
  }

  /**
   * Names the call if it is a write that checks nothing but status 200. Call {@link #write} first.
   */
  Optional<String> unchecked() {
    boolean accepts200 = exchange.status() == 200 || !exchange.hasResponse();
    return exchange.isWrite() && accepts200 && Checks.PLAIN_200.containsAll(checks)
        ? Optional.of((sentPath == null ? route() : route(sentPath)) + suffix)
        : Optional.empty();
  }

  /** Returns the expression that makes the request and yields its response. */
  Expression write(boolean withResources) {
    Optional<String> action = actions.of(exchange);
    List<Call> ownHeaders = request.headers();
    List<Call> options = statusesAndRedirects();
    if (withResources && exchange.isPage()) {
      options.add(call("withResources"));
    }
    if (exchange.responseContent().isLarge()) {
      options.add(call("discardBody"));
    }
    require().ifPresent(options::add);
    List<Call> settings = Stream.concat(ownHeaders.stream(), options.stream()).toList();
    Expression once =
        form.map(each -> submit(each, action, settings))
            .or(() -> link.flatMap(each -> follow(each, action, settings)))
            .orElseGet(() -> send(action, ownHeaders, options));
    Poll poll = exchange.poll();
    return poll == null ? once : repeat(once, poll);
  }

  private List<Call> statusesAndRedirects() {
    List<Call> options = new ArrayList<>();
    CurlSettings curl = exchange.curl();
    if (curl != null) {
      curl.redirects().ifPresent(max -> options.add(call("redirects", number(max))));
    }
    if (exchange.status() >= 400) {
      options.add(acceptRecordedStatus("failed in the recording, too"));
    }
    Poll poll = exchange.poll();
    if (poll != null && !poll.errorStatuses().isEmpty()) {
      options.add(
          call("acceptStatus", poll.errorStatuses().stream().map(Expression::number).toList()));
    }
    // The call ends where it left the application, or where the recorded one ended.
    Optional<URI> location = exchange.location();
    if (location.isPresent() && !visit.includes(location.get())) {
      options.add(acceptRecordedStatus("redirects to a host that is left out"));
    } else if (location.isPresent() && exchange.finalUri().equals(exchange.uri())) {
      options.add(call("redirects", number(0)));
    }
    // A write requires its redirect. A read is not redirected if its user is still logged in.
    boolean isAccepted = location.filter(to -> !visit.includes(to)).isPresent();
    if (checks.isEmpty() && !isAccepted && values.ledToLogin(exchange)) {
      options.add(call("acceptStatus", new Numeral(302, "led to a login page in the recording")));
    }
    return options;
  }

  private Call acceptRecordedStatus(String reason) {
    return call("acceptStatus", new Numeral(exchange.status(), reason));
  }

  private List<Expression> checks() {
    List<Expression> checks =
        new ArrayList<>(Checks.of(visit, exchange, form, values.ledToLogin(exchange)));
    boolean isLogin = form.filter(each -> values.hasPassword(each.filled())).isPresent();
    if (isLogin && exchange.isPage() && exchange.passwordInputs().isEmpty()) {
      checks.addFirst(Symbol.LOGGED_IN);
    }
    return checks;
  }

  private Optional<Call> require() {
    if (checks.isEmpty()) {
      return Optional.empty();
    }
    List<Expression> arguments = new ArrayList<>(checks);
    arguments.subList(1, arguments.size()).replaceAll(check -> new Wrapped(check, Wrap.IF_LONG));
    return Optional.of(call("require", arguments));
  }

  private Expression submit(RecordedForm form, Optional<String> action, List<Call> settings) {
    String route = route();
    boolean isLogin =
        values.hasPassword(form.filled())
            && !route.matches("(?i).*(regist|sign.?up|join|passw|new|add).*");
    List<Call> calls = new ArrayList<>(settings);
    calls.add(call("submit", request.filledIn(form)));
    Optional<String> name = isLogin ? Optional.of("log in") : action;
    return new Chain(name.map(this::named).orElseGet(() -> step(route)), calls, Wrap.IF_LONG);
  }

  /** Reads a link from its page; empty if the recorded URL will do. */
  private Optional<Expression> follow(
      RecordedLink link, Optional<String> action, List<Call> settings) {
    Optional<String> selector = link.selector(values);
    if (selector.isEmpty()) {
      return Optional.empty();
    }
    Expression page = variables.response(link.page()).invoke("page");
    List<Call> calls = new ArrayList<>(settings);
    calls.add(call("get", page.invoke("attribute", text(selector.get()), text("href"))));
    Expression start = action.map(this::named).orElseGet(() -> step(route()));
    return Optional.of(new Chain(start, calls, Wrap.IF_LONG));
  }

  /** Names a step whose URL comes from a page, and may have another id each time. */
  private String route() {
    return route(RecordedPath.route(exchange, values));
  }

  private String route(String path) {
    String origin = exchange.origin().equals(visit.target()) ? "" : exchange.origin();
    return exchange.method() + " " + origin + path;
  }

  private Expression send(Optional<String> action, List<Call> ownHeaders, List<Call> options) {
    List<Call> calls = new ArrayList<>(options);
    calls.addAll(request.query());
    calls.addAll(request.body());
    RecordedPath template = RecordedPath.of(exchange, values);
    sentPath = template.path();
    Optional<Expression> step = action.map(this::named);
    if (step.isEmpty() && !suffix.isEmpty()) {
      step = Optional.of(step(route(template.path())));
    }

    boolean isPlain = step.isEmpty() && ownHeaders.isEmpty() && calls.isEmpty();
    if (isPlain && COMMON_METHODS.contains(exchange.method())) {
      return new Chain(Symbol.USER, List.of(methodAndPath(template)), Wrap.NEVER);
    }
    Expression start = step.orElseGet(() -> Symbol.USER.invoke("request"));
    if (headers.areCommon(exchange)) {
      Lambda add =
          new Lambda(List.of(Symbol.CALL), new Chain(Symbol.CALL, ownHeaders, Wrap.ALWAYS));
      start = variables.declare(index, Symbol.CALL_OPERATOR, "api", add).invoke("apply", start);
    } else {
      calls.addAll(0, ownHeaders);
    }
    calls.add(methodAndPath(template));
    return new Chain(start, calls, Wrap.IF_LONG);
  }

  private Call methodAndPath(RecordedPath template) {
    Expression path = text(template.path());
    Expression host = variables.hosts().get(exchange.origin());
    List<Expression> arguments = new ArrayList<>(template.arguments());
    arguments.addFirst(host == null ? path : new Concatenation(host, path));
    if (COMMON_METHODS.contains(exchange.method())) {
      return call(exchange.method().toLowerCase(Locale.ROOT), arguments);
    }
    arguments.addFirst(text(exchange.method()));
    return call("send", arguments);
  }

  private Expression named(String action) {
    return step(actions.claim(action, exchange));
  }

  private Expression step(String name) {
    return Symbol.USER.invoke("step", text(name + suffix));
  }

  private Expression repeat(Expression once, Poll poll) {
    Expression isLast =
        switch (poll.until()) {
          case Poll.HasStatus(int status) ->
              new Equality(Symbol.RESPONSE.invoke("status"), number(status));
          case Poll.HasValue(String pointer, String value) ->
              Symbol.RESPONSE
                  .invoke("json", text(pointer))
                  .invoke("orElse", text(""))
                  .invoke("equals", text(value));
        };
    String name = ("wait for " + Names.noun(exchange.uri().getPath())).strip();
    return Symbol.IT.invoke(
        "poll",
        text(actions.claim(name, exchange)),
        Symbol.OF_MILLIS.with(number(poll.intervalMillis())),
        Symbol.OF_SECONDS.with(number(poll.timeoutSeconds())),
        new Wrapped(new Lambda(List.of(), once), Wrap.ALWAYS),
        new Wrapped(new Lambda(List.of(Symbol.RESPONSE), isLast), Wrap.ALWAYS));
  }
}
