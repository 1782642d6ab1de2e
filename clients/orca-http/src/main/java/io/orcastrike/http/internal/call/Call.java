package io.orcastrike.http.internal.call;

import io.orcastrike.http.internal.exchange.BodyHandler;
import io.orcastrike.http.internal.exchange.DecodedBody;
import io.orcastrike.http.internal.exchange.Exchange;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.exchange.StepTimings;
import io.orcastrike.http.internal.session.Network;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.session.StreamSearch;
import io.orcastrike.http.internal.token.Token;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A call as the test has built it.
 *
 * <p>Immutable.
 *
 * @param name the name of its step
 * @param request its first request, as yet without the tokens
 */
public record Call(
    String name, Request request, List<TokenUse> tokens, Checks checks, Options options) {

  /**
   * What happens around the request.
   *
   * @param redirects how many are followed
   * @param redirectsBody whether a redirect may take the body to another origin
   * @param streamed null unless the test streams the body, and it is searched for leaks
   * @param continues whether a failed call returns instead of throwing
   * @param loadsResources tells whether the resources of a response are loaded
   */
  public record Options(
      int redirects,
      boolean redirectsBody,
      boolean checksLeaks,
      @Nullable StreamSearch streamed,
      boolean continues,
      Predicate<Reply> loadsResources) {}

  public Call named(String other) {
    return new Call(other, request, tokens, checks, options);
  }

  public Call withRequest(Request other) {
    return new Call(name, other, tokens, checks, options);
  }

  /** Returns a valid token for each of {@link #tokens}, after the logins that are due. */
  List<Token> logIn(Session session) throws IOException, InterruptedException {
    if (tokens.isEmpty()) {
      return List.of();
    }
    List<Token> valid = new ArrayList<>(tokens.size());
    for (TokenUse use : tokens) {
      valid.add(use.first(session, request.timeouts().longest()));
    }
    return List.copyOf(valid);
  }

  /**
   * Sends the request through all exchanges that the call needs, and returns the last reply.
   *
   * @param first what {@link #logIn} returned
   * @param renewal runs a login that becomes necessary on the way
   * @param handler reads the body if its status is accepted
   */
  Reply send(
      Session session,
      List<Token> first,
      Authorization.Renewal renewal,
      StepTimings timings,
      BodyHandler handler)
      throws IOException, InterruptedException {
    Network network = new Network(session, timings);
    Exchange exchange =
        options.checksLeaks() ? LeakCheck.around(network, session, options.streamed()) : network;
    exchange = new Redirects(exchange, this, session.settings());
    if (!first.isEmpty()) {
      Authorization.Renewal untimed =
          (login, unexpected) -> {
            long begin = System.nanoTime();
            renewal.run(login, unexpected);
            network.exclude(System.nanoTime() - begin);
          };
      exchange = new Authorization(exchange, this, session, first, untimed);
    }
    return exchange.send(
        request,
        response ->
            checks.accepts(response.status())
                ? handler.read(response)
                : new DecodedBody(response, request.call()).ofFailed(session.settings().maxBody()));
  }

  /**
   * Sends the call outside the load. Whatever would be counted as a failure is thrown, except for a
   * 401 that a new token resolves, and a read or a login that ends at a login page.
   */
  public Reply sendUnmeasured(Session session, BodyHandler handler)
      throws IOException, InterruptedException {
    Reply reply =
        send(session, logIn(session), (login, _) -> login.run(), new StepTimings(), handler);
    checks.require(reply, (_, _, _) -> {});
    reply.decode();
    LoginWatch.of(this, session).judge(reply, reply.redirect().orElse(null), null);
    if (options.loadsResources().test(reply)) {
      IOException failure = new PageResources(session, reply).load();
      if (failure != null) {
        throw failure;
      }
    }
    return reply;
  }
}
