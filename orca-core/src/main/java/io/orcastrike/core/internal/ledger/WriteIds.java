package io.orcastrike.core.internal.ledger;

import io.orcastrike.core.internal.bundle.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The ids of a run's writes. {@code kqzmbtxwhd-a2-48213} is write 48,213 of drone 2 in the first
 * ledger.
 *
 * <p>Immutable.
 *
 * @param prefix the part that is derived from the run's id, with its hyphen
 * @param ledgers the names, in the order of the plan
 */
public record WriteIds(String prefix, List<String> ledgers) {
  /** No vowels, so that a prefix is never a word. */
  private static final String LETTERS = "bcdfghjklmnpqrstvwxz";

  private static final int LENGTH = 10;

  /** Returns the ids of a run. */
  public static WriteIds of(String runId, List<String> ledgers) {
    byte[] hash = Sha256.of(runId.getBytes(StandardCharsets.UTF_8));
    StringBuilder prefix = new StringBuilder();
    for (int i = 0; i < LENGTH; i++) {
      prefix.append(LETTERS.charAt(Byte.toUnsignedInt(hash[i]) % LETTERS.length()));
    }
    return new WriteIds(prefix + "-", List.copyOf(ledgers));
  }

  /** Returns the part of an id before its counter. */
  String start(String ledger, int drone) {
    return prefix + (char) ('a' + ledgers.indexOf(ledger)) + drone + "-";
  }

  /** Tells whether an id belongs to another run, or to another ledger of this run. */
  boolean isForeign(String id, String ledger) {
    if (!id.startsWith(prefix)) {
      return true;
    }
    int index = id.length() > prefix.length() ? id.charAt(prefix.length()) - 'a' : -1;
    return index >= 0 && index < ledgers.size() && !ledgers.get(index).equals(ledger);
  }
}
