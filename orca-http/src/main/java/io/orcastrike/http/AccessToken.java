package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.OAuth.Grant;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An access token that renews itself while it is used: in the background, after 70 to 80% of its
 * life, so that users do not all ask at once. A wait for a token counts as a pause, not as response
 * time.
 *
 * <p>Safe for use by many threads.
 */
public final class AccessToken implements AutoCloseable {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(5);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private final OAuth endpoint;
  private final Map<String, String> form;
  private final LongSupplier nanos;
  private @Nullable Grant grant;
  private long renewAt;
  private long expiresAt;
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
  String value(Iteration iteration) throws IOException, InterruptedException {
    while (true) {
      synchronized (this) {
        renew();
        if (grant != null && nanos.getAsLong() - expiresAt < 0) {
          return grant.token();
        }
        if (failure != null) {
          throw new IOException(failure.getMessage(), failure);
        }
      }
      iteration.pause(BETWEEN_LOOKS);
    }
  }

  /**
   * Collects a finished token request and starts a new one when due. Retries a failure after a
   * second.
   */
  private void renew() {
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
    long life = Duration.ofSeconds(Math.max(1, granted.seconds())).toNanos();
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

  /** Forgets the token; its user has ended. */
  @Override
  public synchronized void close() {
    grant = null;
  }
}
