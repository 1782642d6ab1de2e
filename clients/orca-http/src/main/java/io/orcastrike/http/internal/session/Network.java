package io.orcastrike.http;

import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.http.internal.cookie.CookieJar;
import io.orcastrike.http.internal.encoding.ContentDecoder;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.KeptBody;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.encoding.RequestHead;
import io.orcastrike.http.internal.upgrade.Upgrade;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends a call's request, follows redirects and returns the final response.
 *
 * <p>Used by one thread, for one call. If it runs again, the call's timeout goes on.
 */
final class RedirectingExchange {
  private final HttpCall call;
  private final Route route;
  private final String target;
  private final HttpUser user;
  private final ClientIteration iteration;
  private final HttpSettings settings;
  private final StepTimings parts = new StepTimings();

  /** From when the timeout of the call counts. */
  private long begin;

  /** The trace header to add; null if the call is not traced or the test sets its own. */
  private @Nullable String trace;

  private Optional<Marks.Leak> leak = Optional.empty();

  private record Redirect(RedirectStep next, Optional<Obstacle> obstacle) {}

  /** Why a redirect may not be followed. */
  private enum Obstacle {
    RESTRICTED,
    TOO_MANY,
    STREAMED_BODY,
    BODY_WITHOUT_TLS,
    BODY_TO_OTHER_ORIGIN;

    String text(HttpCall call) {
      return switch (this) {
        case RESTRICTED -> "add that server to restrictTo(...) if it may get load";
        case TOO_MANY ->
            "too many redirects; the limit is redirects(%s)".formatted(call.redirects());
        case STREAMED_BODY -> "a streamed body cannot be sent again; call that address directly";
        case BODY_WITHOUT_TLS -> "the body would be sent without TLS; call that address directly";
        case BODY_TO_OTHER_ORIGIN ->
            "the body would go to another origin; call that address directly, or add"
                + " redirectBody()";
      };
    }
  }

  RedirectingExchange(HttpCall call, Route route, String target) {
    this.call = call;
    this.route = route;
    this.target = target;
    this.user = call.user();
    this.iteration = ClientIteration.of(user.iteration());
    this.settings = user.http().settings();
  }

  /** Returns the phase timings so far. */
  StepTimings parts() {
    return parts;
  }

  /** Returns the first leak in the responses so far. */
  Optional<Marks.Leak> leak() {
    return leak;
  }

  Response run() throws IOException, InterruptedException {
    begin = System.nanoTime();
    return run(0);
  }

  /**
   * Sends the call a second time with a new token, which counts as a resend. The time of the login
   * does not count.
   */
  Response runAgain(long loginNanos) throws IOException, InterruptedException {
    begin += loginNanos;
    return run(1);
  }

  private Response run(int earlierRuns) throws IOException, InterruptedException {
    beginTrace();
    RedirectStep hop = route.hop(target, call.body() != null);
    requireAllowed(hop);
    for (int followed = 0; ; followed++) {
      List<String> notes = new ArrayList<>();
      WireRequest asked = request(hop, followed == 0, notes);
      WireRequest request =
          hooked(
              call.reader() instanceof Upgrade to ? asked.upgrading(to.fields(asked)) : asked, hop);
      PhaseTimings timings = new PhaseTimings(begin, call.timeouts());
      Origin origin = hop.origin();
      boolean isSafe = hop.isSafe();
      WireResponse received = null;
      try (WireResponse reply = user.connections().exchange(origin, request, timings)) {
        received = reply;
        if (call.closesConnection()) {
          reply.last();
        }
        if (reply.head().first("Set-Cookie") != null) {
          user.keep(hop.address(), reply.head().all("Set-Cookie"), notes::add);
        }
        Redirect redirect = redirect(hop, reply, followed);
        KeptBody body = null;
        try {
          body = redirect == null ? body(reply) : null;
        } finally {
          checkMarks(reply, body); // the headers count even if the body cannot be read
        }
        Response response =
            new Response(
                route.call(),
                hop,
                reply.status(),
                reply.head(),
                body,
                settings.json(),
                call.mask(),
                call.isConfidential() && reply.status() < 400,
                null);
        iteration.exchange(
            () ->
                call.isConfidential()
                    ? ofLogin(response)
                    : response.masked(
                        Transcript.of(request, origin, timings)
                            + response.transcript()
                            + Transcript.notes(notes)));
        if (redirect == null) {
          return response;
        }
        RedirectStep next = redirect.next();
        if (redirect.obstacle().isPresent()) {
          throw new IOException(
              "redirect to %s not followed: %s (%s)"
                  .formatted(
                      new RequestAddress(next.origin(), next.address().plainPath()).url(),
                      redirect.obstacle().get().text(call),
                      route.call()));
        }
        ContentDecoder.skip(reply.body());
        hop = next;
      } catch (IOException e) {
        iteration.exchange(
            () ->
                call.isConfidential()
                    ? ofLogin(e)
                    : call.mask().apply(Transcript.of(request, origin, timings) + e));
        throw user.http().streams().explained(e);
      } finally {
        parts.add(timings, received);
        user.http().count(Traffic.REQUESTS, 1L + timings.retried());
        if (timings.unanswered() > 0) {
          user.http().count(Traffic.UNANSWERED, timings.unanswered());
        }
        int times = timings.deliveries() + (followed == 0 ? earlierRuns : 0);
        iteration.sent(isSafe, times, id -> mayContain(request, id));
      }
    }
  }

  private void checkMarks(WireResponse reply, @Nullable KeptBody body) {
    Optional<Marks> marks = call.marks();
    if (marks.isPresent()) {
      Optional<Marks.Leak> found = marks.get().check(user.iteration(), reply.head(), body);
      leak = leak.or(() -> found);
    }
  }

  private static String ofLogin(Object outcome) {
    return outcome + " (the headers and bodies of a login are not shown)\n";
  }

  private boolean getsCredentials(RedirectStep hop) {
    return route.isOwn() && !hop.isCrossOrigin();
  }

  /** Returns the request with the headers that the client's hooks set. A retry asks them again. */
  private WireRequest hooked(WireRequest request, RedirectStep hop)
      throws IOException, InterruptedException {
    if (settings.hooks().isEmpty() || !getsCredentials(hop)) {
      return request;
    }
    OutgoingRequest outgoing = new OutgoingRequest(request, hop.address(), settings.maxBody());
    for (RequestHook hook : settings.hooks()) {
      try {
        hook.beforeRequest(outgoing);
      } catch (InterruptedException | UsageException e) {
        throw e;
      } catch (Exception e) {
        if (!CallbackFailures.isMistake(e)) {
          throw new IOException("beforeRequest failed: " + e, e);
        }
        UsageException mistake = new UsageException("beforeRequest failed: " + e);
        mistake.setStackTrace(e.getStackTrace()); // so that the report names the hook's line
        throw mistake;
      }
    }
    return request.withFields(outgoing.fields(), () -> hooked(request, hop));
  }

  private static boolean mayContain(WireRequest request, String id) {
    return request.headContains(id)
        || (request.body() instanceof CallBody body
            && (request.hasField("Content-Encoding") || body.mayContain(id)));
  }

  private void requireAllowed(RedirectStep hop) throws IOException {
    if (!settings.allows(hop.origin())) {
      throw new IOException(
          "call to %s://%s refused: add it to restrictTo(...) if it may get load (%s)"
              .formatted(hop.origin().scheme(), hop.origin().authority(), route.call()));
    }
  }

  private void beginTrace() {
    if (settings.traced()
        && !DefaultHeaders.isAmong(call.headers(), "traceparent")
        && !user.defaultHeaders().has("traceparent")) {
      trace = iteration.traceparent().orElse(null);
    }
  }

  /** Returns where a redirect leads; null if the reply is the response to the call. */
  private @Nullable Redirect redirect(RedirectStep hop, WireResponse reply, int followed)
      throws IOException {
    String location = call.redirects() == 0 ? null : reply.head().first("Location");
    if (location != null && call.reader() instanceof Upgrade upgrade) {
      location = upgrade.httpAddress(location);
    }
    RedirectStep next;
    try {
      next = hop.next(reply.status(), location);
    } catch (IOException e) {
      if (call.expectsRedirect(reply.status())) {
        return null; // such as the callback of a mobile app
      }
      throw e;
    }
    if (next == null) {
      return null;
    }
    Optional<Obstacle> obstacle = obstacle(hop, next, followed);
    boolean isResponse =
        call.expectsRedirect(reply.status())
            && obstacle.filter(found -> found != Obstacle.TOO_MANY).isPresent(); // never a loop
    return isResponse ? null : new Redirect(next, obstacle);
  }

  private Optional<Obstacle> obstacle(RedirectStep hop, RedirectStep next, int followed) {
    if (!settings.allows(next.origin())) {
      return Optional.of(Obstacle.RESTRICTED);
    }
    if (followed == call.redirects()) {
      return Optional.of(Obstacle.TOO_MANY);
    }
    CallBody body = next.hasBody() ? call.body() : null;
    if (body == null) {
      return Optional.empty();
    }
    if (!body.isRepeatable()) {
      return Optional.of(Obstacle.STREAMED_BODY);
    }
    if (next.isCrossOrigin() && hop.origin().secure() && !next.origin().secure()) {
      return Optional.of(Obstacle.BODY_WITHOUT_TLS);
    }
    return next.isCrossOrigin() && !call.redirectsBody()
        ? Optional.of(Obstacle.BODY_TO_OTHER_ORIGIN)
        : Optional.empty();
  }

  private WireRequest request(RedirectStep hop, boolean isFirst, List<String> notes) {
    boolean isOwn = getsCredentials(hop);
    DefaultHeaders defaults = user.defaultHeaders();
    List<HeaderField> fields = fields(hop);
    String cookies = user.cookies(hop.address(), notes::add);
    if (DefaultHeaders.isAmong(fields, "Cookie")
        || (cookies != null && isOwn && defaults.has("Cookie"))) {
      fields = withCookies(fields, cookies);
      cookies = null;
    }
    WireRequest plain = route.plain();
    if (plain != null
        && isFirst
        && trace == null
        && cookies == null
        && fields.isEmpty()
        && defaults.equals(settings.headers())
        && call.isPlain()) {
      return plain;
    }
    CallBody body = hop.hasBody() ? call.body() : null;
    RequestHead head = new RequestHead(hop.method(), hop.address().target());
    defaults.addTo(head, hop.origin(), isOwn, fields);
    fields.forEach(head::field);
    head.trace(trace).cookies(cookies);
    if (body != null) {
      head.framing(body.length());
    } else if (Route.hasLength(hop.method())) {
      head.framing(OptionalLong.of(0));
    }
    return head.request(body);
  }

  /** Merges the user's cookies and the call's, or else the default ones, into one header. */
  private List<HeaderField> withCookies(List<HeaderField> fields, @Nullable String ofUser) {
    List<String> own =
        fields.stream().filter(field -> field.is("Cookie")).map(HeaderField::value).toList();
    String written =
        own.isEmpty()
            ? Objects.requireNonNull(user.defaultHeaders().first("Cookie"))
            : String.join("; ", own);
    List<HeaderField> merged = new ArrayList<>(fields);
    merged.removeIf(field -> field.is("Cookie"));
    merged.add(new HeaderField("Cookie", CookieJar.merge(ofUser, written)));
    return merged;
  }

  /** Returns the call's headers. Another origin gets only harmless headers and content headers. */
  private List<HeaderField> fields(RedirectStep hop) {
    boolean isLost = call.body() != null && !hop.hasBody();
    return isLost || hop.isCrossOrigin()
        ? call.headers().stream()
            .filter(field -> !(isLost && field.is("Origin"))) // as in browsers
            .filter(
                field ->
                    field.describesBody()
                        ? !isLost
                        : !hop.isCrossOrigin() || field.isSafeForAnyOrigin())
            .toList()
        : call.headers();
  }

  private @Nullable KeptBody body(WireResponse reply) throws IOException {
    DecodedBody body = new DecodedBody(reply, route.call());
    if (!call.accepts(reply.status())) {
      return body.ofFailed(settings.maxBody());
    }
    if (call.eventCall() != null) {
      return call.eventCall().takeOver(reply, body);
    }
    if (call.reader() instanceof Upgrade upgrade) {
      upgrade.accept(reply, user.iteration());
      return null;
    }
    if (call.reader() != null) {
      body.stream(call.reader());
      return null;
    }
    if (call.discards()) {
      reply.discard();
      return null;
    }
    return body.keep(settings.maxBody());
  }
}
