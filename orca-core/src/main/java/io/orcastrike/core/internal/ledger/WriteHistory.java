package io.orcastrike.core.internal.ledger;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The writes that the drones have reported. Each drone has its own share of the memory.
 *
 * <p>Used by one thread at a time.
 */
public final class WriteHistory {
  /** Limits the writes per drone and ledger, and with them the time to merge one message. */
  private static final int MAX_WRITES = 250_000_000;

  /** The bytes of memory per write. A write needs at most one, while it is being compared. */
  private static final int MEMORY_PER_WRITE = 4;

  private final Map<String, List<DroneWrites>> ledgers = new HashMap<>();

  /**
   * Creates an empty history.
   *
   * @param team the number of drones
   * @param memory that the leader has, in bytes
   */
  public WriteHistory(List<String> names, int team, long memory) {
    for (String name : names) {
      int limit = (int) Math.min(MAX_WRITES, memory / MEMORY_PER_WRITE / names.size() / team);
      ledgers.put(name, Stream.generate(() -> new DroneWrites(limit)).limit(team).toList());
    }
  }

  /**
   * Adds what a drone reported.
   *
   * @param drone its index in the team
   */
  public void add(int drone, List<Writes> parts) {
    parts.forEach(part -> drones(part.ledger()).get(drone).add(part));
  }

  /**
   * Begins to compare a ledger with what one call of its reader finds. Nothing may be added after
   * this.
   *
   * @param isComplete tells whether all of a drone's reports have arrived
   * @param mask removes secrets from unexpected ids
   */
  public LedgerReading reading(
      String ledger, WriteIds ids, IntPredicate isComplete, UnaryOperator<String> mask) {
    return new LedgerReading(ledger, ids, drones(ledger), isComplete, mask);
  }

  private List<DroneWrites> drones(String ledger) {
    return Objects.requireNonNull(ledgers.get(ledger), ledger);
  }
}
