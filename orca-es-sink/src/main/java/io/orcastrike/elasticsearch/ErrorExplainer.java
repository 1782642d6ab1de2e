package io.orcastrike.elasticsearch;

import co.elastic.clients.elasticsearch._types.ErrorCause;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.apache.http.ConnectionClosedException;
import org.jspecify.annotations.Nullable;

/** Explains in plain words why a request failed, and what to do about it. */
final class ErrorExplainer {
  private static final int MAX_LENGTH = 300;
  private static final String TOO_LONG =
      "rejected the request as too large: increase http.max_content_length";
  private static final String WILL_RETRY = "a running test retries automatically";

  private ErrorExplainer() {}

  /** Explains why a request failed. */
  static String of(ElasticsearchAddress server, Exception thrown) {
    if (thrown instanceof MissingTemplatesException) {
      return "%s %s".formatted(server, thrown.getMessage());
    }
    RequestError answer = RequestError.of(thrown);
    if (answer.cause() != null) {
      return of(server, answer.status(), answer.cause());
    }
    String text = ofNetwork(thrown);
    if (text.isEmpty() && answer.status() > 0) {
      text = ofHttpStatus(answer.status(), String.valueOf(thrown.getMessage()));
    }
    return text.isEmpty()
        ? "%s: %s".formatted(server, clip(thrown.toString()))
        : "%s %s".formatted(server, text);
  }

  private static String ofNetwork(Exception thrown) {
    for (@Nullable Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLException) {
        return "has an untrusted certificate or does not use TLS (%s): specify the CA certificate file, or check the address"
            .formatted(clip(String.valueOf(cause.getMessage())));
      }
      if (cause instanceof UnknownHostException) {
        return "cannot be resolved (unknown host): check the address";
      }
      if (cause instanceof ConnectException) {
        return "cannot be reached (%s): %s".formatted(clip(cause.getMessage() + ""), WILL_RETRY);
      }
      if (cause instanceof SocketException || cause instanceof ConnectionClosedException) {
        return "closed the connection (%s): %s"
            .formatted(clip(cause.getMessage() + ""), WILL_RETRY);
      }
      if (cause instanceof SocketTimeoutException || cause instanceof TimeoutException) {
        return "timed out: " + WILL_RETRY;
      }
    }
    return "";
  }

  private static String ofHttpStatus(int status, String message) {
    return switch (status) {
      case 401 -> "rejected the credentials (401): check the user and password, or the API key";
      case 403 -> "denied access (403): see docs/elasticsearch.md for the required privileges";
      case 413 -> TOO_LONG;
      case 429 -> "is busy (429): " + WILL_RETRY;
      case 502, 503, 504 ->
          "is unavailable behind its proxy (%s): %s".formatted(status, WILL_RETRY);
      default ->
          "does not appear to be Elasticsearch (%s, %s): check the address"
              .formatted(status, clip(message));
    };
  }

  /** Says why a request, or one document, was refused. */
  static String of(ElasticsearchAddress server, int status, @Nullable ErrorCause cause) {
    boolean isBlock = cause != null && String.valueOf(cause.type()).contains("cluster_block");
    String reason = cause == null ? "" : clip(reason(cause));
    String what =
        switch (status) {
          case 401 -> "rejected the credentials (401): check the user and password, or the API key";
          case 403 ->
              isBlock
                  ? "rejects writes (%s): remove the index block; %s".formatted(reason, WILL_RETRY)
                  : "denied access (%s): grant the privileges listed in docs/elasticsearch.md"
                      .formatted(reason);
          case 404 -> "has no matching data stream (%s): run orca es setup".formatted(reason);
          case 406 -> "is not Elasticsearch 8 or 9 (406, %s): check the address".formatted(reason);
          case 413 -> TOO_LONG;
          case 429 ->
              isBlock
                  ? "is out of disk space (%s): free up space; %s".formatted(reason, WILL_RETRY)
                  : "is busy (%s): %s".formatted(reason, WILL_RETRY);
          default ->
              status >= 500
                  ? "is not ready (%s, %s): %s".formatted(status, reason, WILL_RETRY)
                  : "rejected the request (%s, %s)".formatted(status, reason);
        };
    return "%s %s".formatted(server, what);
  }

  private static String reason(ErrorCause cause) {
    String what = String.valueOf(cause.reason());
    String text = cause.type() == null ? what : "%s: %s".formatted(cause.type(), what);
    ErrorCause nested = cause.causedBy();
    for (int i = 0; i < 5 && nested != null; i++) {
      text = text + "; " + nested.reason();
      nested = nested.causedBy();
    }
    return text;
  }

  private static String clip(String text) {
    String line = text.replaceAll("\\s+", " ");
    return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…";
  }
}
