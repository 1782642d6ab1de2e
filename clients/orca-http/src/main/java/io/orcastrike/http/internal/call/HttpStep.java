package io.orcastrike.http.internal.call;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.exchange.StepTimings;
import io.orcastrike.http.internal.session.HttpSettings;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.token.Token;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a call as a step of an iteration: times it, checks the response and records its phases.
 *
 * <p>Used by one thread, once.
 */
public final class HttpStep {
  private final Call call;
  private final Session session;
  private final Receiver receiver;
  private final Iteration iteration;
  private final ClientIteration recorder;
  private final ClientRequest request;
  private final StepTimings timings = new StepTimings();
  private @Nullable Reply reply;

  /** A 401 that fails the request even if its repeat succeeds. */
  private @Nullable Reply rejection;

  /**
   * How a step has ended.
   *
   * @param failure null unless the call has failed, and the iteration goes on
   */
  public record Outcome(Reply reply, @Nullable Exception failure) {}

  public HttpStep(Call call, Session session, Receiver receiver) {
    this.call = call;
    this.session = session;
    this.receiver = receiver;
    this.iteration = session.iteration();
    this.recorder = ClientIteration.of(iteration);
    this.request = recorder.request(call.name());
    if (session.client().tokens().isInSharedLogin()) {
      request.inSharedLogin();
    }
  }

  /** Logs in if that is due, and then runs the step. */
  public Outcome run() throws IOException, InterruptedException {
    List<Token> tokens = call.logIn(session);
    LoginWatch logins = LoginWatch.of(call, session);
    boolean hasFailed = true;
    request.describe(this::details);
    try {
      try {
        receiver.record(
            request.timeout(call.request().timeouts().whole()), () -> exchange(tokens, logins));
        hasFailed = false;
      } catch (TokenRejectedException _) {
        // The failure is recorded, and the test goes on with the second response.
      } catch (IOException | HttpRequirementException | LoginPageException | LeakException e) {
        if (!continuesAfter(e)) {
          throw e;
        }
        return new Outcome(reply == null ? new Reply(call.request(), 0, null, null) : reply, e);
      }
      Reply received = reply;
      if (received == null) {
        throw new InterruptedException("the call was cancelled");
      }
      if (call.options().checksLeaks() && session.marks().isPresent()) {
        received.decode(); // a body that the leak check could not search must not pass
      }
      return new Outcome(received, null);
    } catch (IOException | InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw notRethrown(e);
    } finally {
      recordPhases();
      if (reply != null) {
        call.checks().count(reply, counter(hasFailed));
      }
    }
  }

  private Checks.Counter counter(boolean withRequest) {
    return (name, passed, note) -> recorder.check(name, passed, withRequest, note);
  }

  private boolean continuesAfter(Exception failure) {
    return call.options().continues()
        && !Thread.currentThread().isInterrupted()
        && recorder.mayContinueAfter(failure);
  }

  private RequestDetails details() {
    Request first = call.request();
    return timings.details(first.mask().apply(first.hop().address().url()));
  }

  private void exchange(List<Token> tokens, LoginWatch logins)
      throws IOException, InterruptedException {
    try {
      Reply received = call.send(session, tokens, this::renew, timings, receiver);
      reply = received;
      request.note(received::summary);
      if (call.checks().accepts(received.status())) {
        receiver.require(received);
      }
      call.checks().require(received, counter(/* withRequest= */ true));
      RequestAddress to = received.redirect().orElse(null);
      boolean isExpected = logins.judge(received, to, request);
      if (to != null) {
        request.redirected(session.client().destination(to.plainPath(), received), isExpected);
      }
      if (call.options().loadsResources().test(received)) {
        loadResources(received);
      }
      failIfRejected();
    } catch (LeakException e) {
      reply = e.reply();
      throw e;
    } finally {
      timings.reportTo(request);
    }
  }

  private void failIfRejected() throws TokenRejectedException {
    Reply first = rejection;
    if (first != null) {
      timings.status(first.status());
      request.note(first::summary);
      throw new TokenRejectedException(first);
    }
  }

  private void renew(Action login, @Nullable Reply unexpected)
      throws IOException, InterruptedException {
    rejection = unexpected;
    try {
      request.untimed(
          () -> {
            login.run();
            return true;
          });
    } catch (IOException | InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw notRethrown(e);
    }
    iteration.count(Traffic.REPEATED_AFTER_401.counter(), 1);
  }

  private static IllegalStateException notRethrown(Exception other) {
    return new IllegalStateException("the iteration did not rethrow the step's exception", other);
  }

  private void loadResources(Reply page) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    PageResources resources = new PageResources(session, page);
    IOException failure = resources.load();
    if (session.settings().owner() == HttpSettings.Owner.DRONE) {
      // Only shared connections add a wait that a browser would not have.
      timings.resourcesWaited(resources.longestWait());
    }
    timings.resources(System.nanoTime() - begin, resources.receivedBytes(), failure);
    iteration.count(BuiltInCounters.HTTP_RESOURCES, resources.requests());
    iteration.check(BuiltInCounters.RESOURCES_CHECK, failure == null);
  }

  private void recordPhases() {
    if (session.settings().recordsPhases()) {
      timings.recordTo(request);
    } else {
      timings.recordTroubleTo(request);
    }
    if (timings.retries() > 0) {
      iteration.count(BuiltInCounters.HTTP_RETRIES, timings.retries());
    }
    if (timings.failedAddresses() > 0) {
      iteration.count(BuiltInCounters.HTTP_FAILOVERS, timings.failedAddresses());
    }
  }
}
