package io.orcastrike.api;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A value that is never shown: password, token, key.
 *
 * <p>Safe for use by many threads.
 */
public final class Secret {
  static volatile boolean wasAnyPrinted;

  private final String value;

  /** Shared by the secrets of a test. */
  private final AtomicBoolean wasPrinted;

  Secret(String value, AtomicBoolean wasPrinted) {
    this.value = value;
    this.wasPrinted = wasPrinted;
  }

  /** Returns the value itself. */
  public String reveal() {
    return value;
  }

  /**
   * Returns {@code ***} instead of the value. Orca's clients refuse to send that, so pass them the
   * secret itself, or join {@link #reveal}.
   */
  @Override
  public String toString() {
    wasPrinted.set(true);
    wasAnyPrinted = true;
    return "***";
  }
}
