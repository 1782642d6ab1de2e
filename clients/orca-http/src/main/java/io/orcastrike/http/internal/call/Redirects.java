package io.orcastrike.http.internal.call;

import io.orcastrike.http.internal.encoding.ContentDecoder;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.BodyHandler;
import io.orcastrike.http.internal.exchange.CallBody;
import io.orcastrike.http.internal.exchange.Exchange;
import io.orcastrike.http.internal.exchange.RedirectStep;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.session.HttpSettings;
import io.orcastrike.http.internal.wire.ResponseHead;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Follows redirects, and returns the final reply. */
record Redirects(Exchange next, Call call, HttpSettings settings) implements Exchange {
  private record Redirect(RedirectStep to, Optional<Obstacle> obstacle) {}

  /** Why a redirect may not be followed. */
  private enum Obstacle {
    RESTRICTED,
    TOO_MANY,
    TOKEN_TO_OTHER_ORIGIN,
    STREAMED_BODY,
    BODY_WITHOUT_TLS,
    BODY_TO_OTHER_ORIGIN
  }

  @Override
  public Reply send(Request first, BodyHandler handler) throws IOException, InterruptedException {
    Request request = first;
    for (int followed = 0; ; followed++) {
      Reply reply = next.send(request, skippingRedirects(handler, request, followed));
      Redirect redirect =
          redirect(request, reply.status(), Objects.requireNonNull(reply.head()), followed);
      if (redirect == null) {
        return reply;
      }
      if (redirect.obstacle().isPresent()) {
        RedirectStep to = redirect.to();
        String url = new RequestAddress(to.origin(), reply.shownPath(to)).url();
        throw new IOException(
            "redirect to %s not followed: %s (%s)"
                .formatted(
                    reply.request().mask().apply(url),
                    describe(redirect.obstacle().get()),
                    request.call()));
      }
      request = reply.request().redirectedTo(redirect.to());
    }
  }

  private BodyHandler skippingRedirects(BodyHandler handler, Request request, int followed) {
    return response -> {
      Redirect redirect = redirect(request, response.status(), response.head(), followed);
      if (redirect == null) {
        return handler.read(response);
      }
      if (redirect.obstacle().isEmpty()) {
        ContentDecoder.skip(response.body());
      }
      return null;
    };
  }

  /** Returns where a redirect leads; null if the response is the call's final one. */
  private @Nullable Redirect redirect(Request request, int status, ResponseHead head, int followed)
      throws IOException {
    if (!RedirectStep.isRedirect(status) || call.options().redirects() == 0) {
      return null;
    }
    String location = head.first("Location");
    if (location != null && request.upgrade() != null) {
      location = request.upgrade().httpAddress(location);
    }
    boolean isExpected = call.checks().expectsRedirect(status);
    RedirectStep to;
    try {
      to = request.hop().next(status, location);
    } catch (IOException e) {
      if (isExpected) {
        return null; // such as the callback of a mobile app
      }
      throw e;
    }
    if (to == null) {
      return null;
    }
    Optional<Obstacle> obstacle = obstacle(request, to, followed);
    boolean isLoop = obstacle.equals(Optional.of(Obstacle.TOO_MANY));
    return isExpected && obstacle.isPresent() && !isLoop ? null : new Redirect(to, obstacle);
  }

  private Optional<Obstacle> obstacle(Request from, RedirectStep to, int followed) {
    if (!settings.allows(to.origin())) {
      return Optional.of(Obstacle.RESTRICTED);
    }
    if (followed == call.options().redirects()) {
      return Optional.of(Obstacle.TOO_MANY);
    }
    if (to.isCrossOrigin()
        && from.mask().findsKnown(from.target())
        && from.mask().findsKnown(to.address().target())) {
      return Optional.of(Obstacle.TOKEN_TO_OTHER_ORIGIN);
    }
    CallBody body = to.hasBody() ? from.body() : null;
    if (body == null) {
      return Optional.empty();
    }
    if (!body.isRepeatable()) {
      return Optional.of(Obstacle.STREAMED_BODY);
    }
    if (to.isCrossOrigin() && from.hop().origin().secure() && !to.origin().secure()) {
      return Optional.of(Obstacle.BODY_WITHOUT_TLS);
    }
    return to.isCrossOrigin() && !call.options().redirectsBody()
        ? Optional.of(Obstacle.BODY_TO_OTHER_ORIGIN)
        : Optional.empty();
  }

  private String describe(Obstacle obstacle) {
    return switch (obstacle) {
      case RESTRICTED -> "add that server to restrictTo(...) if it may get load";
      case TOO_MANY ->
          "too many redirects; the limit is redirects(%s)".formatted(call.options().redirects());
      case TOKEN_TO_OTHER_ORIGIN ->
          "the token in the query would go to another origin; call that address directly";
      case STREAMED_BODY -> "a streamed body cannot be sent again; call that address directly";
      case BODY_WITHOUT_TLS -> "the body would be sent without TLS; call that address directly";
      case BODY_TO_OTHER_ORIGIN ->
          "the body would go to another origin; call that address directly, or add redirectBody()";
    };
  }
}
