package io.orcastrike.http;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.OAuth.Grant;
import io.orcastrike.http.internal.wire.HttpTimeoutException;
import io.orcastrike.http.internal.wire.Timeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An access token that renews itself while it is used: in the background, after 70 to 80% of its
 * life, so that users do not all ask at once. Fetching it is a request of its own, named like
 * {@code POST https://login.example/token}.
 *
 * <p>A call that has no valid token waits for one within its step, for at most its {@linkplain
 * HttpBuilder#callTimeout call timeout}, or else the longest of the client's timeouts.
 *
 * <p>If the target answers 401, the token is renewed, once for all users who share it, and the call
 * is sent once more. A streamed body or a write that was already redirected is not sent again.
 * Then, and if the new token is rejected too, a 401 causes no renewal for 5 seconds.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class AccessToken {
  private static final Duration AFTER_USELESS_RENEWAL = Duration.ofSeconds(5);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private final OAuth endpoint;
  private final Map<String, String> form;
  private final LongSupplier nanos;
  private @Nullable Grant grant;
  private long renewAt;
  private long expiresAt;
  private OptionalLong ignoresRejectionsUntil = OptionalLong.empty();
  private @Nullable FutureTask<Grant> pendingRequest;
  private @Nullable Throwable failure;

  /** When the endpoint answered. A user who pauses may take the answer much later. */
  private volatile long answeredAt;

  AccessToken(OAuth endpoint, Map<String, String> form, LongSupplier nanos) {
    this.endpoint = endpoint;
    this.form = form;
    this.nanos = nanos;
  }

  /**
   * Returns the current token for another client, such as gRPC's, without the prefix {@code
   * Bearer}. Call this for each request, since that is what renews the token. A rejection by the
   * other client's server causes no renewal.
   *
   * <p>If there is no valid token, this waits as a call does. The wait counts in the iteration's
   * time.
   *
   * @throws IOException if the endpoint gives none in time, and the last one has expired
   */
  public String value(Iteration iteration) throws IOException, InterruptedException {
    return current(iteration, endpoint.timeouts(), System.nanoTime()).token();
  }

  /**
   * Returns the token. If that starts a token request, it is recorded in the iteration's scenario.
   *
   * @param callBegin when the call that needs it began, by {@link System#nanoTime()}
   * @throws IOException if the endpoint gives none in time, and the last one has expired
   */
  Grant current(Iteration iteration, Timeouts timeouts, long callBegin)
      throws IOException, InterruptedException {
    FutureTask<Grant> request;
    synchronized (this) {
      renew(iteration);
      if (grant != null && !hasExpired()) {
        return grant;
      }
      if (pendingRequest == null) {
        throw failed(Objects.requireNonNull(failure));
      }
      request = pendingRequest;
    }
    try {
      return request.get(timeouts.nanosLeft(callBegin), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw failed(Objects.requireNonNullElse(e.getCause(), e));
    } catch (TimeoutException e) {
      throw new HttpTimeoutException(
          "wait for token endpoint %s timed out after %s"
              .formatted(endpoint.shown(), Formats.duration(timeouts.longest())));
    }
  }

  private static IOException failed(Throwable cause) {
    return new IOException(cause.getMessage(), cause);
  }

  private boolean hasExpired() {
    return nanos.getAsLong() - expiresAt >= 0;
  }

  /** Expires a token that the target rejected, and tells whether another is available. */
  @SuppressWarnings("ReferenceEquality") // an endpoint may grant the same text again
  synchronized boolean reject(Grant rejected) {
    collect();
    if (rejected != grant || hasExpired()) {
      return true;
    }
    long now = nanos.getAsLong();
    if (now - ignoresRejectionsUntil.orElse(now) < 0) {
      return false;
    }
    expiresAt = now;
    renewAt = now;
    return true;
  }

  /** Spares the endpoint for a while, since the target may reject every token. */
  synchronized void ignoreRejections() {
    ignoresRejectionsUntil = OptionalLong.of(nanos.getAsLong() + AFTER_USELESS_RENEWAL.toNanos());
  }

  /** Collects a finished token request. A failure is retried after a second. */
  private void collect() {
    FutureTask<Grant> task = pendingRequest;
    if (task != null && task.isDone()) {
      pendingRequest = null;
      if (task.state() == FutureTask.State.SUCCESS) {
        take(task.resultNow());
      } else {
        failure = task.exceptionNow();
        renewAt = answeredAt + AFTER_FAILURE.toNanos();
      }
    }
  }

  /** Starts a token request when one is due. */
  private void renew(Iteration iteration) {
    collect();
    boolean isFirst = grant == null && failure == null;
    if (pendingRequest == null && (isFirst || nanos.getAsLong() - renewAt >= 0)) {
      Grant last = grant;
      ClientIteration client = iteration.forClient();
      failure = null;
      pendingRequest =
          new FutureTask<>(
              () -> {
                try {
                  return client.sharedRequest(
                      "POST " + endpoint.shown(), () -> requestToken(last, client));
                } finally {
                  answeredAt = nanos.getAsLong();
                }
              });
      Thread.ofVirtual().start(pendingRequest);
    }
  }

  private void take(Grant granted) {
    grant = granted;
    long life = granted.life().toNanos();
    expiresAt = answeredAt + life;
    renewAt = answeredAt + (long) (life * ThreadLocalRandom.current().nextDouble(0.7, 0.8));
  }

  /** Requests a token, trying the refresh token first if there is one. */
  private Grant requestToken(@Nullable Grant last, ClientIteration client)
      throws IOException, InterruptedException {
    StepTimings parts = new StepTimings();
    try {
      return requestToken(last, parts);
    } finally {
      parts.reportResponseTo(client);
    }
  }

  private Grant requestToken(@Nullable Grant last, StepTimings parts)
      throws IOException, InterruptedException {
    if (last != null && last.refresh() != null) {
      try {
        return endpoint.requestToken(
            Map.of("grant_type", "refresh_token", "refresh_token", last.refresh()), parts);
      } catch (IOException e) {
        if (e.getCause() instanceof HttpTimeoutException) {
          throw e;
        }
        // It may be expired or already used: fall back to credentials.
      }
    }
    return endpoint.requestToken(form, parts);
  }
}
