package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.api.Ledger;
import io.orcastrike.core.internal.ledger.LedgerReading;
import io.orcastrike.core.internal.ledger.WriteHistory;
import io.orcastrike.core.internal.ledger.WriteIds;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A run's ledger and a store that may be faulty, with the true fate of every write. */
final class SimLedger {
  static final String NAME = "orders";

  private static final long SECOND = 1_000_000_000L;
  private static final int NEVER = Integer.MAX_VALUE;

  private final World world;
  private final Truth truth;
  private final WriteIds ids;
  private final SplittableRandom random;
  private final boolean isFaulty;
  private final List<Write> writes = new ArrayList<>();
  private final List<String> invented = new ArrayList<>();

  /** By drone, how many snapshots the leader has merged. */
  private final Map<Integer, Integer> merged = new HashMap<>();

  private WriteHistory history;

  private static final class Write {
    int drone;
    long counter;
    String id;
    long endsAt;
    boolean isAcknowledged;
    boolean wasResent;
    int copies;

    /** The number of the first snapshot that was cut after the write had ended. */
    int reportedAt = NEVER;

    int timesSent() {
      return wasResent ? 2 : 1;
    }

    boolean isLost() {
      return isAcknowledged && copies == 0;
    }
  }

  /** Has random numbers of its own, so that the rest of the world is the same without it. */
  SimLedger(World world, Truth truth, String run) {
    this.world = world;
    this.truth = truth;
    this.ids = WriteIds.of(run, List.of(Ledger.named(NAME)));
    this.random = new SplittableRandom(31 * world.seed + run.hashCode());
    this.isFaulty = random.nextBoolean();
  }

  /** The writes of one drone. */
  final class Writer {
    final WriteRecorder recorder;
    private final int drone;
    private final List<Write> open = new ArrayList<>();
    private int cuts;

    Writer(int drone) {
      this.drone = drone;
      this.recorder = new WriteRecorder(ids, drone);
    }

    /** Begins a write. Most end at once, some seconds later, and a few never. */
    void write(int second) {
      Write write = new Write();
      write.drone = drone;
      write.counter = recorder.log(NAME).attempt(second);
      write.id = recorder.log(NAME).id(write.counter);
      int slowness = random.nextInt(100);
      long takes = slowness < 80 ? 0 : random.nextLong(5 * SECOND);
      write.endsAt = slowness == 99 ? Long.MAX_VALUE : world.now() + takes;
      write.isAcknowledged = slowness != 99 && random.nextInt(5) > 0;
      write.wasResent = random.nextInt(8) == 0;
      store(write);
      writes.add(write);
      open.add(write);
    }

    /** Ends the writes that are due, just before a snapshot is cut. */
    void beforeCut() {
      cuts++;
      for (Write write : open) {
        if (write.endsAt <= world.now()) {
          boolean isAcknowledged =
              write.isAcknowledged || world.mistake == Mistake.ACKNOWLEDGES_FAILED_WRITES;
          recorder.log(NAME).end(write.counter, isAcknowledged, write.wasResent);
          write.reportedAt = cuts;
        }
      }
      open.removeIf(write -> write.reportedAt != NEVER);
    }
  }

  private void store(Write write) {
    write.copies = random.nextInt(write.isAcknowledged ? 1 : 0, write.timesSent() + 1);
    switch (isFaulty ? random.nextInt(100) : -1) {
      case 0 -> write.copies = 0;
      case 1 -> write.copies = write.timesSent() + 1;
      case 2 -> invented.add(write.id + (random.nextBoolean() ? "x" : "-0"));
      case 3 -> invented.add(write.id.replaceFirst("\\d+$", "" + (1_000_000 + write.counter)));
      default -> {}
    }
  }

  /** The leader merges a snapshot. */
  void merge(int drone, MetricsSnapshot snapshot) {
    history().add(drone, snapshot.writes());
    merged.merge(drone, 1, Integer::sum);
  }

  /** The leader has died, and only its journal is left. */
  void forget() {
    history = null;
    merged.clear();
  }

  private WriteHistory history() {
    if (history == null) {
      history = new WriteHistory(ids.ledgers(), truth.team().size(), 1 << 30);
    }
    return history;
  }

  /** Reads the store, and compares the leader's result with the truth. */
  void verify(IntPredicate isComplete) {
    IntPredicate believed =
        world.mistake == Mistake.TRUSTS_INCOMPLETE_WRITES ? _ -> true : isComplete;
    LedgerReading reading = history().reading(NAME, ids, believed, UnaryOperator.identity());
    for (Write write : writes) {
      for (int i = 0; i < write.copies; i++) {
        reading.accept(write.id);
      }
    }
    invented.forEach(reading);
    LedgerResult result = reading.result(1);

    Predicate<Write> isReported = write -> write.reportedAt <= merged.getOrDefault(write.drone, 0);
    Predicate<Write> isDuplicated = write -> write.copies > write.timesSent();
    boolean hasAll = IntStream.range(0, truth.team().size()).allMatch(isComplete);
    compare(
        "lost",
        result.lost().orElseThrow(),
        ids(isReported.and(Write::isLost)),
        ids(Write::isLost));
    compare(
        "duplicated",
        result.duplicated().orElseThrow(),
        ids(
            isReported
                .and(isDuplicated)
                .and(write -> write.isAcknowledged || isComplete.test(write.drone))),
        ids(isDuplicated));
    Set<String> unexpected = Set.copyOf(invented);
    compare(
        "unexpected",
        result.unexpected().orElseThrow(),
        hasAll ? unexpected : Set.of(),
        unexpected);
    truth.check(result.gap().isEmpty() == hasAll, "missing writes are a gap", "'%s'", result.gap());
    long acknowledged = ids(isReported.and(write -> write.isAcknowledged)).size();
    truth.check(
        result.acknowledged() == acknowledged && (!hasAll || result.attempted() == writes.size()),
        "every reported write is in the ledger",
        "%d of %d acknowledged, %d of %d attempted",
        result.acknowledged(),
        acknowledged,
        result.attempted(),
        writes.size());
    world.counts.faultyStores += hasAll && result.lost().orElseThrow().count() > 0 ? 1 : 0;
    world.counts.unreportedWrites += !isFaulty && result.unreported().orElseThrow() > 0 ? 1 : 0;
  }

  private Set<String> ids(Predicate<Write> which) {
    return writes.stream().filter(which).map(write -> write.id).collect(Collectors.toSet());
  }

  /**
   * Compares one kind of fault.
   *
   * @param provable the faults that follow from what the leader has received
   */
  private void compare(String what, AffectedWrites found, Set<String> provable, Set<String> all) {
    Set<String> accused = Set.copyOf(found.ids());
    List<String> wrong = accused.stream().filter(id -> !all.contains(id)).toList();
    truth.check(wrong.isEmpty(), "no false accusation", "%s are not %s", wrong, what);
    List<String> missed = provable.stream().filter(id -> !accused.contains(id)).toList();
    truth.check(
        missed.isEmpty() && found.count() == accused.size(),
        "every provable fault of the store is reported",
        "%s are %s too, and the count is %d",
        missed,
        what,
        found.count());
  }
}
