package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import java.time.Duration;

/**
 * What a client knows about a request, for the request log. What it does not know is empty or zero.
 *
 * <p>Immutable.
 *
 * @param address where the request was sent, such as a URL
 * @param connect the time to open connections, including TLS
 * @param firstByte the time from the start of the request until the response began to arrive
 */
@Experimental
public record RequestDetails(String address, Duration connect, Duration firstByte) {
  /** Creates the details of a request whose phases are unknown. */
  public RequestDetails(String address) {
    this(address, Duration.ZERO, Duration.ZERO);
  }
}
