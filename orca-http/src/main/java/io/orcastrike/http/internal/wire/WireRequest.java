package io.orcastrike.http.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * A request: its complete head, and what follows it.
 *
 * <p>Safe for use by many threads only if its body is.
 *
 * @param method as it appears in the head
 * @param head all bytes up to and including the empty line, with {@code Content-Length} or {@code
 *     Transfer-Encoding: chunked} if there is a body; not copied, must not change
 * @param body null if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared; a copy for each request costs time
public record WireRequest(String method, byte[] head, @Nullable RequestBody body) {
  /** Tells whether the request is idempotent and can be resent. */
  boolean isRepeatable() {
    return switch (method) {
      case "GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE" ->
          body == null || body.isRepeatable();
      default -> false;
    };
  }
}
