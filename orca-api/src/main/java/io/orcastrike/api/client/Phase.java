package io.orcastrike.api.client;

import io.orcastrike.api.Iteration;
import java.util.Arrays;
import java.util.Optional;

/**
 * A part of a call's time that a client records as a sub-step, such as {@code search > connect}.
 * Reports list phases apart from the other steps.
 */
public enum Phase {
  /**
   * Waiting for a connection from the client's own pool. If most of the time is spent there, the
   * result says so beside the verdict.
   */
  POOL_WAIT("pool wait"),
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
  /** Loading the resources of a page. */
  RESOURCES("resources");

  private final String suffix;

  Phase(String name) {
    this.suffix = Iteration.PART + name;
  }

  /** Returns the phase that a sub-step stands for; empty for any other step. */
  public static Optional<Phase> of(String step) {
    return Arrays.stream(values()).filter(phase -> step.endsWith(phase.suffix)).findFirst();
  }

  /** Returns the name under which this phase of a step is recorded. */
  public String nameIn(String step) {
    return step + suffix;
  }
}
