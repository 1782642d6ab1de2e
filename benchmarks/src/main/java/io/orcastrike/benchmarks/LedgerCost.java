package io.orcastrike.benchmarks;

import static io.orcastrike.api.LoadProfile.iterations;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.Orca;
import io.orcastrike.core.internal.ledger.WriteIds;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.SnapshotSplitter;
import io.orcastrike.core.internal.recorder.ErrorReader;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What a ledger costs, beside no ledger and one made by hand. Memory and the time to verify come
 * from a whole run, with four drones in the leader's process and a file as the store. The processor
 * time comes from a drone alone. Each is measured in a fresh JVM.
 */
public final class LedgerCost {
  private static final Ledger ORDERS = Ledger.named("orders");
  private static final String QUIET = "-Dslf4j.internal.verbosity=ERROR";
  private static final int DRONES = 4;
  private static final int USERS = 16;
  private static final double UNKNOWN = 0.02;
  private static final double LOST = 1e-5;

  /** Shared, so that stack traces are not part of the cost. */
  @SuppressWarnings("StaticAssignmentOfThrowable")
  private static final TimeoutException NO_ANSWER = new TimeoutException();

  private final Kind kind;
  private final int writes;
  private final Set<UUID> acknowledged = ConcurrentHashMap.newKeySet();
  private final LongAdder lostByStore = new LongAdder();
  private volatile long heapBytes;

  /** When the reading began, moved forward by the time that measuring the heap took. */
  private volatile long readAt;

  private enum Kind {
    NONE("no ledger", "-Xmx128m"),
    ORCA("Orca", "-Xmx128m"),
    BY_HAND("by hand", "-Xmx2g");

    final String label;
    final String heap;

    Kind(String label, String heap) {
      this.label = label;
      this.heap = heap;
    }
  }

  private LedgerCost(Kind kind, int writes) {
    this.kind = kind;
    this.writes = writes;
  }

  /** Runs it; the arguments are the rounds, 3 by default, and the writes, 10 million by default. */
  public static void main(String... arguments) throws Exception {
    String writes = arguments.length > 1 ? arguments[1] : "10000000";
    System.out.printf(
        "%-10s %10s %8s %9s %6s %9s %16s%n",
        "ledger", "limit", "heap MB", "verify s", "lost", "reported", "CPU µs per write");
    for (int round = 0; round < Programs.rounds(arguments); round++) {
      for (Kind kind : Kind.values()) {
        System.out.printf(
            "%-10s %10s %35s %16s%n",
            kind.label,
            kind.heap,
            FreshJvm.run(Part.class, List.of(kind.heap, QUIET), "run", kind.name(), writes),
            FreshJvm.run(Part.class, List.of("-Xmx2g", QUIET), "drone", kind.name(), writes));
      }
    }
  }

  /** One measurement, in its own JVM. */
  public static final class Part {
    private Part() {}

    /** The arguments are "run" or "drone", the kind of ledger and the number of writes. */
    public static void main(String... arguments) throws Exception {
      Kind kind = Kind.valueOf(arguments[1]);
      int writes = Integer.parseInt(arguments[2]);
      if (arguments[0].equals("drone")) {
        new LedgerCost(kind, writes / 5).microsOnDrone(); // compiles the code
        System.out.printf(Locale.ROOT, "%.2f%n", new LedgerCost(kind, writes).microsOnDrone());
        return;
      }
      Path file = Files.createTempFile("orca-ledger", ".txt");
      try (Writer store = Files.newBufferedWriter(file)) {
        System.out.println(new LedgerCost(kind, writes).run(file, store));
      } finally {
        Files.delete(file);
      }
    }
  }

  /** Returns a scenario with one write. Of those without an answer, half are stored. */
  private Scenario scenario(Iteration.WriteAction store) {
    Iteration.WriteAction send =
        id -> {
          double fate = ThreadLocalRandom.current().nextDouble();
          if (fate >= 1 - LOST) {
            lostByStore.increment();
          } else if (fate >= UNKNOWN / 2) {
            store.write(id);
          }
          if (fate < UNKNOWN) {
            throw NO_ANSWER;
          }
        };
    return it -> {
      try {
        switch (kind) {
          case NONE -> send.write("order-" + it.number());
          case ORCA -> it.write(ORDERS, send);
          case BY_HAND -> {
            UUID id = UUID.randomUUID();
            send.write(id.toString());
            acknowledged.add(id);
          }
        }
      } catch (TimeoutException _) {
        // Recording a failed iteration is no cost of the ledger.
      }
    };
  }

  private double microsOnDrone() throws InterruptedException {
    RunPlan plan = Loads.plan(iterations(writes).users(USERS / DRONES), scenario(_ -> {}));
    Header header = new Header(Header.VERSION, "run", "leader", "sender", 1, 1);
    WriteRecorder log = new WriteRecorder(WriteIds.of("run", List.of(ORDERS)), 0);
    long begin = Programs.cpuNanos();
    long t0 = System.nanoTime();
    Loads.run(
        plan,
        t0,
        10_000_000L,
        new MetricsRecorder(t0, Set.of(), new ErrorReader("", text -> text), log),
        snapshot ->
            SnapshotSplitter.of(snapshot)
                .forEach(
                    part ->
                        Codec.encode(
                            new Envelope(header, new Message.Batch(1, 1, part, true, null)))));
    return (Programs.cpuNanos() - begin) / 1e3 / writes;
  }

  private String run(Path file, Writer store) throws Exception {
    Plan.Builder builder =
        Plan.named("benchmark")
            .load("load", iterations(writes).users(USERS))
            .scenario("write", scenario(id -> store.write(id + "\n")));
    switch (kind) {
      case NONE -> builder.finalCheck("read", _ -> read(file, store, _ -> {}));
      case ORCA -> builder.verify(ORDERS, Duration.ZERO, (_, found) -> read(file, store, found));
      case BY_HAND ->
          builder.finalCheck(
              "read", _ -> read(file, store, id -> acknowledged.remove(UUID.fromString(id))));
    }
    long[] comparedAt = new long[1];
    Plan plan = builder.finalCheck("compared", _ -> comparedAt[0] = System.nanoTime()).build();
    RunReport report = Orca.test(() -> _ -> plan).drones(DRONES).start().await();
    long reported = kind == Kind.ORCA ? lost(report) : acknowledged.size();
    if (comparedAt[0] == 0 || (kind != Kind.NONE && reported != lostByStore.sum())) {
      throw new IllegalStateException(
          "%s writes were lost and %s reported: %s"
              .formatted(lostByStore, reported, report.reasons()));
    }
    return String.format(
        Locale.ROOT,
        "%8.1f %9.2f %6d %9d",
        heapBytes / 1e6,
        (comparedAt[0] - readAt) / 1e9,
        lostByStore.sum(),
        reported);
  }

  private long lost(RunReport report) {
    LedgerResult ledger = report.ledgers().getFirst();
    if (ledger.attempted() != writes
        || !(ledger.gap() + ledger.failure()).isEmpty()
        || ledger.duplicated().orElseThrow().count() + ledger.unexpected().orElseThrow().count()
            > 0) {
      throw new IllegalStateException("the ledger was not verified: " + report.reasons());
    }
    return ledger.lost().orElseThrow().count();
  }

  private void read(Path file, Writer store, Consumer<String> found) throws IOException {
    store.flush();
    measureHeap();
    long begin = System.nanoTime();
    try (Stream<String> ids = Files.lines(file)) {
      ids.forEach(found);
    }
    long reading = System.nanoTime() - begin;
    measureHeap();
    readAt = System.nanoTime() - reading;
  }

  private void measureHeap() {
    System.gc();
    long used = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    heapBytes = Math.max(heapBytes, used);
  }
}
