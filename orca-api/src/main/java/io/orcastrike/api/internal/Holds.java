package io.orcastrike.api.internal;

/** Names what clients count about holds, and what the leader reads to warn about them. */
public final class Holds {
  private Holds() {}

  /** Returns the counter of holds that the server ended normally before the load had ended. */
  public static String endedEarly(String protocol) {
    return protocol + " holds ended early";
  }
}
