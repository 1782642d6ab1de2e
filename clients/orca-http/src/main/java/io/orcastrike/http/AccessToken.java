package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.OAuth.Grant;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An access token that renews itself while it is used: in the background, after 70 to 80% of its
 * life, so that users do not all ask at once. A wait for a token counts as a pause, not as response
 * time.
 *
 * <p>If the target answers 401, the token is renewed, once for all users who share it, and the call
 * is sent once more. A streamed body or a write that was already redirected is not sent again.
 * Then, and if the new token is rejected too, a 401 causes no renewal for 5 seconds.
 *
 * <p>Safe for use by many threads.
 */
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
   * Returns the token, for an iteration.
   *
   * @throws IOException if the endpoint gives none, and the last one has expired
   */
  Grant current(Iteration iteration) throws IOException, InterruptedException {
    FutureTask<Grant> request;
    synchronized (this) {
      renew();
      if (grant != null && !hasExpired()) {
        return grant;
      }
      if (pendingRequest == null) {
        throw failed(Objects.requireNonNull(failure));
      }
      request = pendingRequest;
    }
    try {
      return iteration.forClient().pauseUntil(request);
    } catch (ExecutionException e) {
      throw failed(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  private static IOException failed(Throwable cause) {
    return new IOException(cause.getMessage(), cause);
  }

  private boolean hasExpired() {
    return nanos.getAsLong() - expiresAt >= 0;
  }

  /** Expires a token that the target rejected, and tells whether another is to be had. */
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
  private void renew() {
    collect();
    boolean isFirst = grant == null && failure == null;
    if (pendingRequest == null && (isFirst || nanos.getAsLong() - renewAt >= 0)) {
      Grant last = grant;
      failure = null;
      pendingRequest =
          new FutureTask<>(
              () -> {
                try {
                  return requestToken(last);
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
  private Grant requestToken(@Nullable Grant last) throws IOException, InterruptedException {
    if (last != null && last.refresh() != null) {
      try {
        return endpoint.requestToken(
            Map.of("grant_type", "refresh_token", "refresh_token", last.refresh()));
      } catch (IOException e) {
        // It may be expired or already used: fall back to credentials.
      }
    }
    return endpoint.requestToken(form);
  }
}
