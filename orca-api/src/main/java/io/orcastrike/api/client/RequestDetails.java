package io.orcastrike.api.client;

import java.time.Duration;

/**
 * What a client knows about a request, for the request log. What it does not know is empty or zero.
 *
 * <p>Immutable.
 *
 * @param address where the request was sent, such as a URL
 * @param status of the response, such as {@code 200} or {@code NOT_FOUND}
 * @param bytes received
 * @param connect the time to open connections, including TLS
 * @param firstByte the time from the start of the request until the response began to arrive
 */
public record RequestDetails(
    String address, String status, long bytes, Duration connect, Duration firstByte) {
  /** Creates the details of a request whose size and phases are unknown. */
  public RequestDetails(String address, String status) {
    this(address, status, 0, Duration.ZERO, Duration.ZERO);
  }
}
