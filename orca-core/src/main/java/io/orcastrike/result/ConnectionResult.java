package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The sockets or streams of one protocol that a scenario opened, excluding those that ended within
 * the warm-up. Those that were neither ended nor lost were closed by the test or by the end of the
 * run.
 *
 * <p>Immutable.
 */
@Experimental
public interface ConnectionResult {
  /** Returns the scenario that opened them. */
  String scenario();

  /** Returns the protocol, such as {@code websocket}, {@code sse} or {@code grpc}. */
  String protocol();

  /** Returns how many were opened. */
  long opened();

  /** Returns how many the server ended normally. */
  long ended();

  /** Returns how many were lost. */
  long lost();

  /**
   * Returns how many were open at a time, on average over the scenario's {@linkplain Stats#loadTime
   * time under load}, ramps included. It is empty if the scenario has no measured figures.
   */
  OptionalDouble meanOpen();

  /**
   * Returns why they were lost and then why they ended, each with the most frequent first. A run
   * keeps up to 50 reasons of each kind; the rest are counted last, as {@link Stats#OTHER}.
   */
  List<Reason> reasons();

  /**
   * Connections that ended in the same way.
   *
   * @param lost whether they were lost, or else ended normally
   * @param text at most 200 characters, which may come from the server
   */
  @Experimental
  record Reason(boolean lost, String text, long count) {}
}
