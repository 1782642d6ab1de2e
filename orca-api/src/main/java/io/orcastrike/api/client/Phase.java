package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import java.util.Arrays;
import java.util.Optional;

/**
 * A part of a call's time that a client {@linkplain Iteration#recordPhase records}, such as {@code
 * search > connect}. Reports list these apart from the steps.
 */
@Experimental
public enum Phase {
  /**
   * Waiting for a connection from the client's own pool, or for a place on one. If a limit on time
   * failed only because of this wait, the result says so.
   */
  POOL_WAIT("pool wait"),
  /** Waiting for the lookup of a host name. */
  DNS("DNS"),
  /** Opening a connection. */
  CONNECT("connect"),
  /** The TLS handshake. */
  TLS("TLS"),
  /** Sending the request. */
  SEND("send"),
  /** Waiting for the first byte of the response. */
  FIRST_BYTE("first byte"),
  /** Receiving the rest of the response. */
  BODY("body"),
  /** Sending the request and receiving the whole response, if a client times them as one. */
  RESPONSE("response"),
  /** Loading the resources of a page. */
  RESOURCES("resources");

  private final String label;

  Phase(String label) {
    this.label = label;
  }

  /** Returns the phase with this label; empty for any other, such as the gaps of a stream. */
  public static Optional<Phase> of(String label) {
    return Arrays.stream(values()).filter(phase -> phase.label.equals(label)).findFirst();
  }

  /** Returns the name under which this phase is recorded. */
  public String label() {
    return label;
  }
}
