package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.RequestDetails;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a call as a step: times it, checks the response and records its phases.
 *
 * <p>Used by one thread, once.
 */
final class HttpStep {
  private final HttpCall call;
  private final Route route;
  private final String target;
  private final RedirectingExchange exchange;
  private final Iteration iteration;
  private final String name;
  private final ClientRequest request;
  private @Nullable Response response;

  HttpStep(HttpCall call, Route route, String target) {
    this.call = call;
    this.route = route;
    this.target = target;
    this.exchange = new RedirectingExchange(call, route, target);
    this.iteration = call.user().iteration();
    this.name = call.step() == null ? route.name() : call.step();
    this.request = ClientIteration.of(iteration).request(name);
  }

  Response run() throws IOException, InterruptedException {
    call.built().sent();
    call.authorize();
    request.describe(this::details);
    try {
      try {
        if (call.eventCall() != null && call.eventCall().hasAttemptsLeft()) {
          attempt();
        } else {
          request.timeout(call.timeouts().whole()).run(this::exchangeAndReport);
        }
      } catch (IOException | HttpRequirementException | LeakException e) {
        if (!continuesAfter(e)) {
          throw e;
        }
        return failed(e);
      }
      Response received = response;
      if (received == null) {
        throw new InterruptedException("the call was cancelled");
      }
      received.decode(); // outside the step's timing
      return received;
    } catch (IOException | InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException("the iteration did not rethrow the step's exception", e);
    } finally {
      recordParts();
      countChecks();
    }
  }

  private boolean continuesAfter(Exception failure) {
    return call.continuesOnFailure()
        && !Thread.currentThread().isInterrupted()
        && ClientIteration.of(iteration).mayContinueAfter(failure);
  }

  private Response failed(Exception failure) {
    JsonCodec codec = call.user().http().settings().json();
    return response == null
        ? new Response(
            route.call(),
            route.hop(target, false),
            0,
            null,
            null,
            codec,
            call.mask(),
            false,
            failure)
        : response.with(failure);
  }

  private RequestDetails details() {
    return exchange.parts().details(route.hop(target, false).address().url());
  }

  private boolean exchangeAndReport() throws Exception {
    try {
      exchangeUnlessCancelled();
    } finally {
      exchange.parts().reportTo(request);
    }
    return true;
  }

  /** Reconnects an event stream. An attempt that the stream will repeat is no failed request. */
  private void attempt() throws Exception {
    long begin = System.nanoTime();
    IOException failure = null;
    try {
      exchange();
    } catch (IOException e) {
      if (!EventCall.isRejection(e)) {
        iteration.count("http retries", 1);
        throw e;
      }
      failure = e;
    }
    exchange.parts().reportTo(request);
    request.record(begin, System.nanoTime(), failure);
    if (failure != null) {
      throw failure;
    }
  }

  /** A test that stops waiting for the late headers of an event stream does not fail the step. */
  private void exchangeUnlessCancelled() throws Exception {
    try {
      exchange();
    } catch (IOException | InterruptedException e) {
      EventCall events = call.eventCall();
      if (response != null || events == null || !events.isCancelled()) {
        throw e;
      }
    }
  }

  private void exchange() throws Exception {
    Response received;
    try {
      received = send();
    } catch (IOException e) {
      requireNoLeak(0); // a redirect may have leaked before the call failed
      throw e;
    }
    response = received;
    requireNoLeak(received.status()); // first, because other errors quote the response
    request.note(call.isConfidential() ? received::toString : received::summary);
    if (!call.accepts(received.status())) {
      throw new HttpStatusException(received, call.user().http().settings());
    }
    if (call.eventCall() != null) {
      call.eventCall().require(received);
    }
    if (!call.requirements().isEmpty() || received.hasSuspectBody()) {
      received.decode();
    }
    for (HttpCheck each : call.requirements()) {
      if (!count(each, received)) {
        String found = received.quoteOr(each.found(received), "");
        throw new HttpRequirementException(
            found.isEmpty() ? each.name() : each.name() + ", " + found, received);
      }
    }
    if (call.loadsResources(received)) {
      long begin = System.nanoTime();
      PageResources resources = new PageResources(call.user(), received);
      IOException failure = resources.load();
      if (call.user().http().settings().owner() == HttpSettings.Owner.DRONE) {
        // Only shared connections add a wait that a browser would not have.
        exchange.parts().resourcesWaited(resources.longestWait());
      }
      exchange.parts().resources(System.nanoTime() - begin, resources.receivedBytes(), failure);
      iteration.check("resources loaded", failure == null);
    }
  }

  private void requireNoLeak(int status) {
    if (exchange.leak().isPresent()) {
      throw new LeakException(exchange.leak().get(), route.call(), status);
    }
  }

  /** Sends the call, and once more if its access token was rejected. */
  private Response send() throws Exception {
    Response first = exchange.run();
    if (!isUnauthorized(first) || !call.rejectToken()) {
      return first;
    }
    if (!isRepeatable(first)) {
      call.keepToken();
      return first;
    }
    long loginBegin = System.nanoTime();
    try {
      request.untimed(
          () -> {
            call.authorize();
            return true;
          });
    } catch (IOException e) {
      return first; // the failed renewal has a warning of its own
    }
    iteration.count("http retries after 401", 1);
    Response second = exchange.runAgain(System.nanoTime() - loginBegin);
    if (isUnauthorized(second)) {
      call.keepToken();
    }
    return second;
  }

  /** Another origin never saw the token. */
  private boolean isUnauthorized(Response received) {
    return received.status() == 401 && !call.accepts(401) && !received.hop().isCrossOrigin();
  }

  /** A write that was redirected may have been carried out. */
  private boolean isRepeatable(Response rejected) {
    CallBody body = call.body();
    RedirectStep first = route.hop(target, body != null);
    return (body == null || body.isRepeatable())
        && (first.method().equals("GET") || first.equals(rejected.hop()));
  }

  private void recordParts() {
    Http http = call.user().http();
    if (http.settings().parts()) {
      exchange.parts().recordTo(request);
    } else {
      exchange.parts().recordTroubleTo(request);
    }
    if (exchange.parts().retries() > 0) {
      iteration.count("http retries", exchange.parts().retries());
    }
    if (exchange.parts().failedAddresses() > 0) {
      iteration.count("http address failovers", exchange.parts().failedAddresses());
    }
  }

  private void countChecks() {
    if (response != null) {
      for (HttpCheck each : call.checks()) {
        count(each, response);
      }
    }
  }

  private boolean count(HttpCheck check, Response received) {
    boolean passed = check.passes(received);
    ClientIteration.of(iteration)
        .check(
            nameOf(check), passed, () -> passed ? "" : received.quoteOr(check.found(received), ""));
    return passed;
  }

  /** Tells a check apart from the others of its kind, in this step and in other steps. */
  private String nameOf(HttpCheck check) {
    if (!(check instanceof BuiltInCheck)) {
      return check.name();
    }
    int earlier = namesakes(check, call.requirements());
    earlier += call.requirements().contains(check) ? 0 : namesakes(check, call.checks());
    return name + ": " + check.name() + (earlier == 0 ? "" : " #" + (earlier + 1));
  }

  /** Counts the checks of the same name that come before one. */
  private static int namesakes(HttpCheck check, List<HttpCheck> all) {
    int count = 0;
    for (int i = 0; i < all.size() && !all.get(i).equals(check); i++) {
      count += all.get(i).name().equals(check.name()) ? 1 : 0;
    }
    return count;
  }
}
