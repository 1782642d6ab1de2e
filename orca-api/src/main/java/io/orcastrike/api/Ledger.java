package io.orcastrike.api;

import io.orcastrike.api.internal.CheckReturnValue;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A record of writes to the system under test, which is compared with what the system holds after
 * the load.
 *
 * <pre>{@code
 * private final Ledger orders = Ledger.named("orders");
 * // in the plan
 * .verify(orders, ofSeconds(30), (run, found) -> database.references(run.prefix()).forEach(found))
 * // in a scenario
 * it.write(orders, id -> user.step("order").json(Map.of("ref", id)).post("/orders"));
 * }</pre>
 *
 * <p>The run fails if a write is {@linkplain Metric#lost lost} or {@linkplain Metric#duplicated
 * duplicated}, or if an id is {@linkplain Metric#unexpected unexpected}. The terms are those of
 * Jepsen's checkers for sets and queues.
 *
 * <p>Immutable.
 *
 * @param name identifies the ledger in the plan and in the result
 * @param allowsDuplicates whether duplicates are only reported
 * @param usesUuids whether the ids are UUIDs
 * @param settlingTime how long to wait before one more reading; zero for none
 */
@Experimental
public record Ledger(
    String name, boolean allowsDuplicates, boolean usesUuids, Duration settlingTime) {
  /** Returns a ledger whose writes must each be stored exactly once. */
  public static Ledger named(String name) {
    return new Ledger(name, false, false, Duration.ZERO);
  }

  /** Returns this ledger for a system that promises to store each write at least once. */
  @CheckReturnValue
  public Ledger allowingDuplicates() {
    return new Ledger(name, true, usesUuids, settlingTime);
  }

  /**
   * Returns this ledger with ids that are UUIDs, such as {@code
   * 5f0c93d1-7be4-4000-8002-00000000bc55}. They have the form of version 4 in RFC 9562, but consist
   * of the run's {@linkplain FinishedRun#prefix prefix}, the ledger, the drone and a counter. They
   * are written in lower case, and recognized in either.
   */
  @CheckReturnValue
  public Ledger usingUuids() {
    return new Ledger(name, allowsDuplicates, true, settlingTime);
  }

  /**
   * Returns this ledger for a system that may store a write again later, such as a broker that
   * redelivers messages. When reading would otherwise end, Orca waits for this time and reads once
   * more, to find such duplicates. What was found before still counts, so a write that missed the
   * {@linkplain Plan.Builder#verify deadline} stays lost. Stopping the run ends the wait, and the
   * run then cannot pass.
   *
   * @param time at most 30 days, which {@link Plan.Builder#build()} checks
   */
  @CheckReturnValue
  public Ledger settlingFor(Duration time) {
    return new Ledger(name, allowsDuplicates, usesUuids, time);
  }

  /** Reads the ids that the system under test has stored. */
  @Experimental
  @FunctionalInterface
  public interface Reader {
    /**
     * Passes each stored id to {@code found}, once for each time it is stored, in any order. Each
     * call starts over and must read everything. Ids of other runs and ledgers are ignored, as is
     * white space around an id.
     *
     * @param found safe for use by many threads, until this method returns
     * @throws Exception if reading failed; what this call has found is discarded
     */
    void read(FinishedRun run, Consumer<String> found) throws Exception;
  }
}
