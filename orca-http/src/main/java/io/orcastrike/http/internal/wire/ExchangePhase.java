package io.orcastrike.http.internal.wire;

import java.time.Duration;

/** A phase of an HTTP exchange, with its name for error messages. */
enum ExchangePhase {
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

  Duration limit(Timeouts timeouts) {
    return switch (this) {
      case CONNECT -> timeouts.connect();
      case TLS -> timeouts.tls();
      case FIRST_BYTE -> timeouts.firstByte();
      case SENDING, BODY -> timeouts.body();
    };
  }

  /** Returns the timeout exception for this phase, with a detail appended to its message. */
  HttpTimeoutException timeoutException(Origin origin, Timeouts timeouts, String detail) {
    String how =
        switch (this) {
          case CONNECT, TLS, FIRST_BYTE -> "timed out after";
          case SENDING, BODY -> "stalled for more than";
        };
    return new HttpTimeoutException(
        "%s %s %s%s".formatted(at(origin), how, text(limit(timeouts)), detail));
  }

  /** Formats a duration for messages. */
  static String text(Duration time) {
    return time.toMillis() % 1000 == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
  }
}
