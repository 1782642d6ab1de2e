package io.orcastrike.http.internal.call;

import io.orcastrike.http.internal.exchange.BodyHandler;
import io.orcastrike.http.internal.exchange.CallBody;
import io.orcastrike.http.internal.exchange.Exchange;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.token.Token;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Puts a call's tokens into its request. If the target rejects them, it renews them and sends the
 * request once more.
 *
 * <p>Used by one thread, once.
 */
final class Authorization implements Exchange {
  private final Exchange next;
  private final Call call;
  private final Session session;
  private final Renewal renewal;

  /** One for each of the call's uses. */
  private final List<Token> tokens;

  /** Runs a login in the middle of a call. */
  @FunctionalInterface
  interface Renewal {
    /**
     * Runs the login.
     *
     * @param unexpected the 401 if the target had to accept the tokens; null if one may have
     *     expired
     */
    void run(Action login, @Nullable Reply unexpected) throws IOException, InterruptedException;
  }

  Authorization(Exchange next, Call call, Session session, List<Token> first, Renewal renewal) {
    this.next = next;
    this.call = call;
    this.session = session;
    this.tokens = new ArrayList<>(first);
    this.renewal = renewal;
  }

  @Override
  public Reply send(Request request, BodyHandler handler) throws IOException, InterruptedException {
    Reply first = next.send(withTokens(request), handler);
    if (!isUnauthorized(first)) {
      return first;
    }
    Reply unexpected = areTokensGuaranteed() ? first : null;
    if (unexpected != null) {
      for (int i = 0; i < tokens.size(); i++) {
        call.tokens().get(i).source().state().markDropped(tokens.get(i));
      }
    }
    if (!rejectTokens()) {
      return first;
    }
    if (!isRepeatable(request, first)) {
      ignoreRejections();
      return first;
    }
    try {
      renewal.run(this::renewTokens, unexpected);
    } catch (IOException _) {
      return first; // the failed renewal has a warning of its own
    }
    Reply second = next.send(withTokens(request.withMask(first.request().mask())), handler);
    if (isUnauthorized(second)) {
      ignoreRejections();
    }
    return second;
  }

  private Request withTokens(Request request) {
    Request result = request;
    for (int i = 0; i < tokens.size(); i++) {
      String token = tokens.get(i).text();
      result =
          call.tokens().get(i).placeIn(result, token).withMask(result.mask().and(List.of(token)));
    }
    return result;
  }

  /** Another origin never saw the tokens. */
  private boolean isUnauthorized(Reply reply) {
    return reply.status() == 401 && !call.checks().accepts(401) && !reply.hop().isCrossOrigin();
  }

  /** A write that a redirect has turned into a GET may have been carried out. */
  private static boolean isRepeatable(Request request, Reply rejected) {
    CallBody body = request.body();
    return (body == null || body.isRepeatable())
        && request.hop().method().equals(rejected.hop().method());
  }

  /** A 401 does not say which token it means, so one that may have expired explains it. */
  private boolean areTokensGuaranteed() {
    return IntStream.range(0, tokens.size())
        .allMatch(i -> call.tokens().get(i).source().state().isGuaranteed(tokens.get(i)));
  }

  /** Reports that the target has rejected the tokens, and tells whether others are available. */
  private boolean rejectTokens() {
    boolean hasOthers = false;
    for (int i = 0; i < tokens.size(); i++) {
      hasOthers |= call.tokens().get(i).source().state().reject(tokens.get(i));
    }
    return hasOthers;
  }

  private void renewTokens() throws IOException, InterruptedException {
    for (int i = 0; i < tokens.size(); i++) {
      tokens.set(i, call.tokens().get(i).renewed(session, call.request().timeouts().longest()));
    }
  }

  /** Reports that new tokens are not known to help. */
  private void ignoreRejections() {
    call.tokens().forEach(use -> use.source().state().ignoreRejections());
  }
}
