package io.orcastrike.http.internal.session;

import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.http.internal.cookie.CookieJar;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestHead;
import io.orcastrike.http.internal.exchange.BodyHandler;
import io.orcastrike.http.internal.exchange.CallBody;
import io.orcastrike.http.internal.exchange.DefaultHeaders;
import io.orcastrike.http.internal.exchange.Exchange;
import io.orcastrike.http.internal.exchange.RedirectStep;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.exchange.Route;
import io.orcastrike.http.internal.exchange.StepTimings;
import io.orcastrike.http.internal.exchange.Transcript;
import io.orcastrike.http.internal.upgrade.Upgrade;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.ResponseHead;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request over a user's connections, with the user's headers and cookies.
 *
 * <p>Used by one thread, for the requests of one call. The call's timeout counts from its creation.
 */
public final class Network implements Exchange {
  private final Session session;
  private final HttpSettings settings;
  private final StepTimings sums;

  /** Null outside the load. */
  private final @Nullable ClientIteration iteration;

  private long begin = System.nanoTime();

  /** The trace header to add; null if the call is not traced or the test sets its own. */
  private @Nullable String trace;

  /**
   * Creates the exchange of a call.
   *
   * @param sums receives the timings of each request
   */
  public Network(Session session, StepTimings sums) {
    this.session = session;
    this.settings = session.settings();
    this.sums = sums;
    this.iteration = session.recorder();
  }

  /** Leaves a login in the middle of the call out of the call's timeout. */
  public void exclude(long loginNanos) {
    begin += loginNanos;
  }

  @Override
  public Reply send(Request asked, BodyHandler handler) throws IOException, InterruptedException {
    RedirectStep hop = asked.hop();
    requireAllowed(asked);
    if (!hop.isRedirected()) {
      beginTrace(asked);
    }
    List<String> notes = new ArrayList<>();
    WireRequest sent = hooked(upgraded(complete(asked, notes), asked.upgrade()), asked);
    Request request = asked.withMask(asked.mask().and(sent));
    PhaseTimings timings = new PhaseTimings(begin, request.timeouts());
    WireResponse received = null;
    try (WireResponse response = session.connections().exchange(hop.origin(), sent, timings)) {
      received = response;
      if ("close".equalsIgnoreCase(request.header("Connection"))) {
        response.last();
      }
      ResponseHead head = response.head();
      if (head.first("Set-Cookie") != null) {
        session.state().cookies().store(hop.address(), head.all("Set-Cookie"), notes::add);
      }
      Reply reply = new Reply(request, response.status(), head, handler.read(response));
      log(() -> Transcript.of(sent, timings.isHttp2(), reply, notes));
      return reply;
    } catch (IOException e) {
      log(() -> Transcript.of(sent, timings.isHttp2(), request, e));
      throw session.client().streams().explained(e);
    } finally {
      sums.add(timings, received);
      count(sent, hop, timings);
    }
  }

  private void log(Supplier<String> text) {
    if (iteration != null) {
      iteration.exchange(text);
    }
  }

  private void count(WireRequest sent, RedirectStep hop, PhaseTimings timings) {
    session.client().count(Traffic.REQUESTS, 1L + timings.retried());
    if (timings.unanswered() > 0) {
      session.client().count(Traffic.UNANSWERED, timings.unanswered());
    }
    if (iteration != null) {
      iteration.sent(hop.isSafe(), timings.deliveries(), id -> mayContain(sent, id));
    }
  }

  private static boolean mayContain(WireRequest request, String id) {
    return request.headContains(id)
        || (request.body() instanceof CallBody body
            && (request.hasField("Content-Encoding") || body.mayContain(id)));
  }

  private void requireAllowed(Request request) throws IOException {
    Origin origin = request.hop().origin();
    if (!settings.allows(origin)) {
      throw new IOException(
          "call to %s refused: add it to restrictTo(...) if it may get load (%s)"
              .formatted(origin.url(), request.call()));
    }
  }

  private void beginTrace(Request request) {
    if (settings.traced()
        && iteration != null
        && request.header("traceparent") == null
        && !session.headers().has("traceparent")) {
      trace = iteration.traceparent().orElse(null);
    }
  }

  /** Adds the default headers, the cookies, the trace and the length. */
  private WireRequest complete(Request request, List<String> notes) {
    RedirectStep hop = request.hop();
    DefaultHeaders defaults = session.headers();
    List<HeaderField> fields = request.headers();
    String cookies = session.cookies(hop.address(), notes::add);
    if (DefaultHeaders.isAmong(fields, "Cookie")
        || (cookies != null && request.getsCredentials() && defaults.has("Cookie"))) {
      fields = withCookies(fields, cookies);
      cookies = null;
    }
    CallBody body = request.body();
    WireRequest plain = hop.isRedirected() ? null : request.route().plain(request.target());
    if (plain != null
        && body == null
        && trace == null
        && cookies == null
        && fields.isEmpty()
        && defaults.equals(settings.headers())) {
      return plain;
    }
    RequestHead head = new RequestHead(hop.method(), request.target());
    defaults.addTo(head, hop.origin(), request.getsCredentials(), fields);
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
            ? Objects.requireNonNull(session.headers().first("Cookie"))
            : String.join("; ", own);
    List<HeaderField> merged = new ArrayList<>(fields);
    merged.removeIf(field -> field.is("Cookie"));
    merged.add(new HeaderField("Cookie", CookieJar.merge(ofUser, written)));
    return merged;
  }

  private static WireRequest upgraded(WireRequest request, @Nullable Upgrade upgrade) {
    return upgrade == null ? request : request.upgrading(upgrade.fields(request));
  }

  /** Returns the request with the headers that the client's hook sets. A retry asks it again. */
  private WireRequest hooked(WireRequest complete, Request request)
      throws IOException, InterruptedException {
    if (settings.hook().isEmpty() || !request.getsCredentials()) {
      return complete;
    }
    List<String> fields = settings.hook().get().fields(complete, request.hop().address());
    return complete.withFields(fields, () -> hooked(complete, request));
  }
}
