package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import java.time.Duration;

/**
 * What a client knows about a request, for the request log. What it does not know is empty or zero.
 *
 * <p>Immutable.
 *
 * @param address where the request was sent, such as a URL
 * @param status of the response, such as {@code 200} or {@code NOT_FOUND}
 * @param sentBytes of the request's body
 * @param receivedBytes of the response's body
 * @param connect the time to open connections, including TLS
 * @param firstByte the time from the start of the request until the response began to arrive
 */
@Experimental
public record RequestDetails(
    String address,
    String status,
    long sentBytes,
    long receivedBytes,
    Duration connect,
    Duration firstByte) {
  /** Creates the details of a request whose sizes and phases are unknown. */
  public RequestDetails(String address, String status) {
    this(address, status, 0, 0, Duration.ZERO, Duration.ZERO);
  }
}
