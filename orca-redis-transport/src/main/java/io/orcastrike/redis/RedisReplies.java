package io.orcastrike.redis;

import static java.util.Objects.requireNonNullElseGet;

import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulConnection;
import io.orcastrike.api.internal.Causes;
import io.orcastrike.api.internal.Waits;
import io.orcastrike.core.internal.net.ConnectionError;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.spi.RefusedException;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.UnrecoverableKeyException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Waits for Redis replies and explains failures in plain words.
 *
 * @param place the server's name in error messages
 */
record RedisReplies(String place) {
  private static final Pattern REFUSAL =
      Pattern.compile(
          "WRONGPASS|NOAUTH|NOPERM|NOPROTO|ERR (invalid password|AUTH|unknown command)");

  /** What Lettuce reports instead of the reason, if a handshake fails before it listens. */
  private static final String LOST_REASON = "RedisHandshakeHandler not registered";

  private static final int MAX_ATTEMPTS = 3;

  /**
   * Waits for a reply, {@linkplain Waits#inSlices in slices}.
   *
   * @throws InterruptedIOException if interrupted; the interrupt flag stays set
   * @throws IOException on a timeout or an error reply
   */
  <T> T await(CompletionStage<T> answer, Duration max) throws IOException {
    Future<T> reply = answer.toCompletableFuture();
    try {
      Waits.inSlices(max, nanos -> TimeLimit.endOf(reply).await(Duration.ofNanos(nanos)));
      return reply.get(0, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw interrupted(e);
    } catch (ExecutionException e) {
      throw explain(e.getCause() == null ? e : e.getCause());
    } catch (TimeoutException e) {
      throw explain(e);
    }
  }

  /**
   * Waits for a new connection; one that comes too late is closed. If Lettuce has lost the reason
   * for a failure, such as a wrong password, this connects again to learn it.
   */
  <C extends StatefulConnection<?, ?>> C awaitConnection(
      Supplier<CompletionStage<C>> connect, Duration max) throws IOException {
    for (int attempt = 1; ; attempt++) {
      CompletionStage<C> pending = connect.get();
      try {
        return await(pending, max);
      } catch (IOException e) {
        var _ = pending.thenAccept(RedisConnection::closeAsync);
        if (attempt == MAX_ATTEMPTS || !LOST_REASON.equals(Causes.root(e).getMessage())) {
          throw e;
        }
      }
    }
  }

  InterruptedIOException interrupted(InterruptedException cause) {
    InterruptedIOException e = new InterruptedIOException("interrupted while waiting for " + place);
    e.initCause(cause);
    return e;
  }

  IOException replica() {
    return new IOException(
        place
            + " is a replica, so messages published there do not reach other servers; use the"
            + " address of the master or its sentinels");
  }

  /** Returns an exception with a readable message. */
  IOException explain(Throwable cause) {
    if (cause instanceof IOException e
        && (e instanceof RefusedException || e.getCause() instanceof RedisException)) {
      return e;
    }
    List<Throwable> causes = Causes.of(cause);
    String reason = reason(causes);
    // A refusal has no cause, since the server may have quoted the password.
    return causes.stream().anyMatch(RedisReplies::isRefusal)
        ? new RefusedException(reason)
        : new IOException(reason, cause);
  }

  private static boolean isRefusal(Throwable cause) {
    return REFUSAL.matcher(String.valueOf(cause.getMessage())).lookingAt();
  }

  private String reason(List<Throwable> causes) {
    for (Throwable c : causes.reversed()) {
      String text = String.valueOf(c.getMessage());
      if (text.startsWith("WRONGPASS") || text.startsWith("ERR invalid password")) {
        return place + " rejected the user name or password";
      } else if (text.startsWith("NOAUTH")) {
        return place + " requires a password, but none was given";
      } else if (text.startsWith("ERR AUTH")) {
        return place + " has no password configured, but one was given";
      } else if (text.startsWith("NOPERM")) {
        String remedy =
            text.contains("'sentinel")
                ? "grant it +sentinel|get-master-addr-by-name there"
                : "'orca acl' prints the rules";
        return "%s denied this user a permission that Orca needs (%s); %s"
            .formatted(place, text, remedy);
      } else if (text.startsWith("NOPROTO") || text.startsWith("ERR unknown command")) {
        String withoutArguments = text.replaceFirst("(?s), with args.*", "");
        return place + " is too old: Redis 6 or newer is required (" + withoutArguments + ")";
      } else if (isConnectionClosed(text)) {
        return place
            + " closed the connection; does it require TLS (rediss://) or a client certificate?"
            + missingKeyStore();
      } else if (c instanceof UnrecoverableKeyException) {
        return place
            + " cannot be reached (javax.net.ssl.keyStorePassword does not open the key store)";
      } else if (c instanceof RedisCommandTimeoutException) {
        return timedOut();
      }
    }
    Throwable root = causes.getLast();
    return ConnectionError.of(causes.getFirst())
        .map(this::reason)
        .orElseGet(
            () -> place + " failed: " + requireNonNullElseGet(root.getMessage(), root::toString));
  }

  private String reason(ConnectionError error) {
    String unreachable = "%s cannot be reached (%s)".formatted(place, error.text());
    return switch (error.kind()) {
      case UNKNOWN_HOST, BROKEN -> unreachable;
      case CANNOT_CONNECT, CONNECT_TIMEOUT -> unreachable + "; is it running?";
      case TLS ->
          unreachable
              + "; check that it uses TLS, that its certificate is trusted,"
              + " and whether it requires a client certificate (javax.net.ssl.keyStore)"
              + missingKeyStore();
      case READ_TIMEOUT -> timedOut();
    };
  }

  private static String missingKeyStore() {
    String keys = System.getProperty("javax.net.ssl.keyStore", "");
    return keys.isEmpty() || new File(keys).isFile() ? "" : " (key store not found: " + keys + ")";
  }

  private String timedOut() {
    return place
        + " timed out; check the address, whether Redis needs TLS (rediss://), and whether it is"
        + " overloaded";
  }

  private static boolean isConnectionClosed(String text) {
    return text.contains("closed prematurely")
        || text.contains("Connection reset")
        || text.contains(LOST_REASON);
  }
}
