package io.orcastrike.core.internal.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.core.RandomCases;
import io.orcastrike.core.internal.leader.DroneMessageReader;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.SnapshotSplitter;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.AffectedWrites.Period;
import io.orcastrike.result.LedgerResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Writes from recorder to result, against a model that keeps every id in a map. */
@Timeout(60)
class WriteHistoryTest {
  private static final String ORDERS = "orders";
  private static final WriteIds IDS =
      WriteIds.of("run", List.of(Ledger.named("refunds"), Ledger.named(ORDERS)));
  private static final int TEAM = 2;

  private final Map<String, Write> model = new LinkedHashMap<>();
  private WriteHistory history = history(1 << 30);

  /** The fate of a write; {@code copies} is how often it is stored. */
  private record Write(int second, boolean acknowledged, boolean resent, int copies) {
    boolean isLost() {
      return acknowledged && copies == 0;
    }

    boolean isDuplicated() {
      return copies > (resent ? 2 : 1);
    }
  }

  private static WriteHistory history(long memory) {
    return new WriteHistory(IDS.ledgers(), TEAM, memory);
  }

  /** Begins a write, and returns what ends it. */
  private Runnable begin(WriteRecorder recorder, Write write) {
    WriteRecorder.Log log = recorder.log(ORDERS);
    long counter = log.attempt(write.second());
    assertThat(model.put(log.id(counter), write) == null).isTrue();
    return () -> log.end(counter, write.acknowledged(), write.resent());
  }

  /** Returns all that a drone reports of random writes, which end in any order. */
  private List<Writes> writeRandomly(int drone, int count, int maxPause, Random random) {
    WriteRecorder recorder = new WriteRecorder(IDS, drone);
    List<Writes> parts = new ArrayList<>();
    List<Runnable> open = new ArrayList<>();
    int second = 0;
    for (int i = 0; i < count; i++) {
      second += random.nextInt(5) == 0 ? random.nextInt(maxPause + 1) : 0;
      open.add(
          begin(
              recorder,
              new Write(second, random.nextInt(4) > 0, random.nextInt(4) == 0, random.nextInt(4))));
      while (!open.isEmpty() && random.nextBoolean()) {
        open.remove(random.nextInt(open.size())).run();
      }
      if (random.nextInt(10) == 0) {
        WriteRecorder.Log other = recorder.log("refunds");
        other.end(other.attempt(second), true, true);
        parts.addAll(recorder.cut(false));
      }
    }
    open.forEach(Runnable::run);
    parts.addAll(recorder.cut(true));
    return parts;
  }

  private LedgerResult read(boolean isComplete, String... more) {
    LedgerReading reading =
        history.reading(ORDERS, IDS, _ -> isComplete, id -> id.replace("hunter2", "***"));
    model.forEach((id, write) -> Collections.nCopies(write.copies(), id).forEach(reading));
    Arrays.stream(more).forEach(reading);
    return reading.result(1);
  }

  private List<String> ids(Predicate<Write> which) {
    return model.keySet().stream().filter(id -> which.test(model.get(id))).toList();
  }

  /** Compares with the model. Times may be early by less than the resolution, in seconds. */
  private void assertExact(LedgerResult result, int resolution) {
    assertThat(result.attempted()).isEqualTo(model.size());
    assertThat(result.acknowledged()).isEqualTo(ids(Write::acknowledged).size());
    assertThat(result.found().orElseThrow()).isEqualTo(ids(write -> write.copies() > 0).size());
    assertThat(result.resent().orElseThrow())
        .isEqualTo(ids(write -> write.resent() && write.copies() == 2).size());
    assertThat(
            List.of(
                result.unexpected().orElseThrow().count(),
                result.unreported().orElseThrow(),
                result.ignored().orElseThrow()))
        .containsOnly(0L);
    assertThat(result.gap()).isEmpty();
    assertExact(result.lost().orElseThrow(), Write::isLost, resolution);
    assertExact(result.duplicated().orElseThrow(), Write::isDuplicated, resolution);
    assertExact(
        result.recovered().orElseThrow(),
        write -> !write.acknowledged() && write.copies() > 0,
        resolution);
  }

  private void assertExact(AffectedWrites found, Predicate<Write> which, int resolution) {
    int[] seconds =
        model.values().stream().filter(which).mapToInt(Write::second).sorted().toArray();
    assertThat(found.count()).isEqualTo(seconds.length);
    assertThat(found.ids()).hasSize(Math.min(seconds.length, 1_000)).doesNotHaveDuplicates();
    for (int i = 0; i < found.examples().size(); i++) {
      Write write = model.get(found.examples().get(i).id());
      long second = found.examples().get(i).second().orElseThrow();
      assertThat(write).matches(which);
      assertThat(List.of(write.second() - second, seconds[i] - second))
          .allMatch(early -> early >= 0 && early < resolution);
    }
    assertThat(found.periods()).hasSizeLessThanOrEqualTo(50);
    assertThat(found.periods().stream().mapToLong(Period::count).sum()).isEqualTo(seconds.length);
    int end = -1;
    for (Period period : found.periods()) {
      int[] within =
          Arrays.stream(seconds)
              .filter(s -> s >= period.fromSecond() && s < period.toSecond())
              .toArray();
      assertThat(period.fromSecond()).isGreaterThan(end).isGreaterThan(within[0] - resolution);
      assertThat(period.toSecond()).isLessThanOrEqualTo(within[within.length - 1] + resolution);
      assertThat(period.count()).isEqualTo(within.length);
      end = period.toSecond();
    }
  }

  @Test
  void matchesModelWhenPartsAreRepeatedAndReordered() {
    for (int seed = 0; seed < RandomCases.times(30); seed++) {
      Random random = new Random(seed);
      model.clear();
      history = history(1 << 30);
      for (int drone = 0; drone < TEAM; drone++) {
        List<Writes> parts = writeRandomly(drone, random.nextInt(200), 1 + seed % 20, random);
        parts.addAll(parts.stream().filter(_ -> random.nextBoolean()).toList());
        Collections.shuffle(parts, random);
        history.add(drone, parts);
      }
      assertExact(read(true), 1);
    }
  }

  @Test
  void neverAccusesFalselyFromAnyPrefixOfTheParts() {
    for (int seed = 0; seed < RandomCases.times(10); seed++) {
      model.clear();
      history = history(1 << 30);
      for (Writes part : writeRandomly(1, 80, 1, new Random(seed))) {
        history.add(1, List.of(part));
        LedgerResult result = read(false);
        assertThat(result.lost().orElseThrow().ids()).allMatch(id -> model.get(id).isLost());
        assertThat(result.duplicated().orElseThrow().ids())
            .allMatch(id -> model.get(id).isDuplicated());
        assertThat(result.unexpected().orElseThrow().count()).isZero();
        assertThat(result.gap()).isEqualTo("a drone's last writes were not reported");
      }
      assertThat(read(false).lost().orElseThrow().count()).isEqualTo(ids(Write::isLost).size());
    }
  }

  /** One drone writes for less than 4,096 s, and the other for between 4 and 8 times that. */
  @Test
  void keepsCountsExactAndEarliestExamplesInALongRun() {
    Random random = new Random(1);
    history.add(0, writeRandomly(0, 500, 10, random));
    List<Writes> parts = writeRandomly(1, 7_000, 35, random);
    Collections.shuffle(parts, random);
    history.add(1, parts);

    LedgerResult result = read(true);

    assertExact(result, 8);
    assertThat(result.lost().orElseThrow().count()).isGreaterThan(1_000);
    assertThat(result.lost().orElseThrow().periods()).hasSizeGreaterThan(1);
    assertThat(result.lost().orElseThrow().periods().getLast().toSecond()).isGreaterThan(4 * 4_096);
  }

  @Test
  void fitsAHundredThousandAlternatingWritesIntoMessages() throws Exception {
    WriteRecorder recorder = new WriteRecorder(IDS, 1);
    for (int i = 0; i < 100_000; i++) {
      begin(recorder, new Write(0, i % 2 == 0, false, i % 9_998 == 0 ? 0 : 1 - i % 2)).run();
    }
    MetricsSnapshot snapshot =
        MetricsSnapshotBuilder.builder()
            .to(1)
            .writes(recorder.cut(true))
            .drone(MetricsSnapshot.DroneStats.UNKNOWN)
            .build();
    Plan plan =
        Plan.named("shop")
            .load("buyers", LoadProfile.iterations(1))
            .scenario("buy", _ -> {})
            .verify(Ledger.named(ORDERS), Duration.ZERO, (_, _) -> {})
            .build();
    DroneMessageReader leader = new DroneMessageReader(plan);
    Header header = new Header(Header.VERSION, "run", "leader", "drone", 1, 1);

    List<MetricsSnapshot> parts = SnapshotSplitter.of(snapshot);
    for (MetricsSnapshot part : parts) {
      byte[] bytes = Codec.encode(new Envelope(header, new Message.Batch(1, 1, part, true, null)));
      history.add(1, ((Message.Batch) leader.read(bytes, 0).message()).snapshot().writes());
    }

    assertThat(parts).hasSizeBetween(2, 16);
    assertExact(read(true), 1);
  }

  @Test
  void reportsGapBeyondADronesShareOfTheMemory() {
    history = history(1_600);
    Random random = new Random(1);
    history.add(0, writeRandomly(0, 100, 1, random));
    assertExact(read(true), 1);

    history.add(1, writeRandomly(1, 300, 1, random));
    LedgerResult result = read(true);

    assertThat(result.gap()).startsWith("the leader can verify only 100 writes per drone");
    assertThat(result.unexpected().orElseThrow().count()).isZero();
    assertThat(result.duplicated().orElseThrow().ids())
        .allMatch(id -> model.get(id).isDuplicated());
    assertThat(result.lost().orElseThrow().ids())
        .containsExactlyInAnyOrderElementsOf(
            ids(Write::isLost).stream().filter(id -> id.matches(".*-\\d\\d?")).toList());
  }

  @Test
  void ignoresAcknowledgementsWithoutAnAttempt() {
    history = history(1_600);
    history.add(
        0,
        List.of(
            new Writes(
                ORDERS,
                Writes.Kind.ACKNOWLEDGED,
                0,
                List.of(new Writes.Range(0, Long.MAX_VALUE)))));

    LedgerResult result = read(true);

    assertThat(List.of(result.acknowledged(), result.lost().orElseThrow().count()))
        .containsOnly(0L);
    assertThat(result.gap()).startsWith("the leader can verify only 100 writes per drone");
  }

  @Test
  void stopsMergingADroneThatRepeatsHugeRanges() {
    history = history(1_600);
    List<Writes.Range> all = List.of(new Writes.Range(0, 100));
    history.add(0, Collections.nCopies(1_000, new Writes(ORDERS, Writes.Kind.RESENT, 0, all)));
    history.add(0, List.of(new Writes(ORDERS, Writes.Kind.ATTEMPTED, 0, all)));
    history.add(1, writeRandomly(1, 100, 1, new Random(1)));

    LedgerResult result = read(true);

    assertThat(result.gap()).isNotEmpty();
    assertThat(result.attempted()).isEqualTo(100);
    assertExact(result.lost().orElseThrow(), Write::isLost, 1);
  }

  @Test
  void findsAWriteOnlyByItsExactId() {
    WriteRecorder recorder = new WriteRecorder(IDS, 1);
    begin(recorder, new Write(0, true, false, 0)).run();
    begin(recorder, new Write(0, true, false, 0)).run();
    history.add(1, recorder.cut(true));
    String run = IDS.prefix();
    List<String> unexpected =
        Stream.of(
                "",
                "b",
                "b1",
                "b1-",
                "b1-00",
                "b01-0",
                "b1-+0",
                "b1--0",
                "b1-0x",
                "b1-\u0660",
                "b1-2",
                "b1-4294967296",
                "b1-" + "9".repeat(20),
                "b0-0",
                "b2-0",
                "c1-0",
                "B1-0")
            .map(rest -> run + rest)
            .toList();
    List<String> stored = new ArrayList<>(unexpected);
    stored.addAll(unexpected);
    stored.addAll(List.of(run + "b1-0\u0000\u001b[2J", run + "hunter2", " " + run + "b1-1 \r\n"));
    stored.addAll(
        Arrays.asList(
            null,
            "",
            run.substring(0, 5),
            "x" + run + "b1-0",
            run + "a1-0",
            WriteIds.of("other", List.of()).prefix() + "b1-0"));

    LedgerResult result = read(true, stored.toArray(String[]::new));

    assertThat(result.lost().orElseThrow().ids()).containsExactly(run + "b1-0");
    assertThat(result.found().orElseThrow()).isEqualTo(1);
    assertThat(result.ignored().orElseThrow()).isEqualTo(6);
    assertThat(result.unexpected().orElseThrow().count()).isEqualTo(unexpected.size() + 2);
    assertThat(result.unexpected().orElseThrow().ids())
        .containsAll(unexpected)
        .endsWith(run + "b1-0  [2J", run + "***");
  }

  @Test
  void countsUnexpectedIdsThatAreShortenedToTheSameExample() {
    String start = IDS.prefix() + "x" + "\ud83d\ude00".repeat(100);
    String[] stored = IntStream.range(0, 1_500).mapToObj(i -> start + i).toArray(String[]::new);

    AffectedWrites unexpected = read(true, stored).unexpected().orElseThrow();

    assertThat(unexpected.count()).isEqualTo(1_500);
    assertThat(unexpected.ids())
        .hasSize(1_000)
        .containsOnly(IDS.prefix() + "x" + "\ud83d\ude00".repeat(43) + "…");
  }

  @Test
  void allowsOneResendOfAWriteThatOutlastsTheLoad() {
    WriteRecorder recorder = new WriteRecorder(IDS, 0);
    Runnable endsTooLate = begin(recorder, new Write(0, false, true, 2));
    begin(recorder, new Write(0, false, false, 2)).run();
    history.add(0, recorder.cut(false));
    begin(recorder, new Write(1, false, true, 3));
    history.add(0, recorder.cut(true));
    endsTooLate.run();

    assertExact(read(true), 1);
    assertThatIllegalStateException().isThrownBy(() -> recorder.log(ORDERS).attempt(2));
  }

  @Test
  void missesNoWriteOfConcurrentWritersAndReaders() {
    WriteRecorder recorder = new WriteRecorder(IDS, 0);
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      List<CompletableFuture<List<String>>> writers =
          Stream.generate(() -> CompletableFuture.supplyAsync(() -> writeMany(recorder), threads))
              .limit(4)
              .toList();
      while (!writers.stream().allMatch(CompletableFuture::isDone)) {
        history.add(0, recorder.cut(false));
      }
      history.add(0, recorder.cut(true));
      LedgerReading reading = history.reading(ORDERS, IDS, _ -> true, id -> id);
      writers.stream()
          .map(writer -> writer.thenAcceptAsync(ids -> ids.forEach(reading), threads))
          .toList()
          .forEach(CompletableFuture::join);

      LedgerResult result = reading.result(1);
      assertThat(result.attempted()).isEqualTo(80_000);
      assertThat(List.of(result.acknowledged(), result.found().orElseThrow()))
          .containsOnly(40_000L);
      assertThat(
              List.of(
                  result.lost().orElseThrow(),
                  result.duplicated().orElseThrow(),
                  result.unexpected().orElseThrow()))
          .containsOnly(AffectedWrites.NONE);
    }
  }

  /** Makes 20,000 writes, and returns the ids of the half that was acknowledged. */
  private static List<String> writeMany(WriteRecorder recorder) {
    WriteRecorder.Log log = recorder.log(ORDERS);
    List<String> acknowledged = new ArrayList<>();
    for (int i = 0; i < 20_000; i++) {
      long counter = log.attempt(i / 1_000);
      log.end(counter, i % 2 == 0, false);
      if (i % 2 == 0) {
        acknowledged.add(log.id(counter));
      }
    }
    return acknowledged;
  }
}
