package io.orcastrike.http.internal.wire;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.socket.Expirable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.time.Duration;
import javax.net.ssl.SSLException;

/** A phase of an HTTP exchange, with its name for error messages. */
public enum ExchangePhase {
  CONNECT("connecting to %s"),
  TLS("TLS handshake with %s"),
  SENDING("sending to %s"),
  FIRST_BYTE("waiting for the first byte from %s"),
  BODY("reading the body from %s");

  private final String text;

  ExchangePhase(String text) {
    this.text = text;
  }

  String at(Origin origin) {
    return text.formatted(origin);
  }

  public Duration limit(Timeouts timeouts) {
    return switch (this) {
      case CONNECT -> timeouts.connect();
      case TLS -> timeouts.tls();
      case FIRST_BYTE -> timeouts.firstByte();
      case SENDING, BODY -> timeouts.body();
    };
  }

  /**
   * Returns an exception that names this phase, the origin and why the operation failed.
   *
   * @param isClosed whether its pool was closed
   * @param detail appended to the message
   */
  public IOException failure(
      Expirable operation,
      Origin origin,
      Timeouts timeouts,
      boolean isClosed,
      IOException cause,
      String detail) {
    String what = at(origin);
    if (operation.isPastLimit() || operation.isOverdue()) {
      IOException timeout =
          operation.isPastLimit()
              ? timeouts.callTimedOut(what + detail)
              : timeoutException(origin, timeouts, detail);
      if (this == CONNECT) { // as in the JDK's client, the cause says that no server was reached
        timeout.initCause(new ConnectException("timed out"));
      }
      return timeout;
    }
    if (Thread.currentThread().isInterrupted()) {
      return new InterruptedIOException(what + " was interrupted");
    }
    if (isClosed) {
      return new IOException(what + " was aborted: connection pool closed");
    }
    String message = "%s failed: %s%s".formatted(what, cause.getMessage(), detail);
    IOException failure =
        switch (cause) {
          case MalformedResponseException _ -> new MalformedResponseException(message);
          case EOFException _ -> new EOFException(message);
          case SSLException _ -> new SSLException(message);
          default -> this == CONNECT ? new ConnectException(message) : new IOException(message);
        };
    failure.initCause(cause);
    return failure;
  }

  /** Returns the timeout exception for this phase, with a detail appended to its message. */
  private HttpTimeoutException timeoutException(Origin origin, Timeouts timeouts, String detail) {
    String how =
        switch (this) {
          case CONNECT, TLS, FIRST_BYTE -> "timed out after";
          case SENDING, BODY -> "stalled for more than";
        };
    return new HttpTimeoutException(
        "%s %s %s%s".formatted(at(origin), how, Formats.duration(limit(timeouts)), detail), this);
  }
}
