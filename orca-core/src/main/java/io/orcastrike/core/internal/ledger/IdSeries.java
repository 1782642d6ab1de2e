package io.orcastrike.core.internal.ledger;

import java.util.HexFormat;

/**
 * The ids of one drone's writes to one ledger.
 *
 * <p>Immutable.
 *
 * @param start the part of each id before its counter, up to the last hyphen
 * @param isUuid whether the counter is the last group of a UUID, instead of a decimal number
 */
record IdSeries(String start, boolean isUuid) {
  private static final int UUID_DIGITS = 12;

  String id(long counter) {
    return start + (isUuid ? HexFormat.of().toHexDigits(counter, UUID_DIGITS) : counter);
  }

  /** Returns the counter of an id; a negative number unless a drone writes it exactly like this. */
  long counter(String id) {
    try {
      long counter = Long.parseLong(id, start.length(), id.length(), isUuid ? 16 : 10);
      return id(counter).equals(id) ? counter : -1;
    } catch (NumberFormatException _) {
      return -1;
    }
  }
}
