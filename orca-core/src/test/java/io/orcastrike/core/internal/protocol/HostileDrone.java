package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.internal.ledger.Writes;
import io.orcastrike.core.internal.metrics.Departures;
import io.orcastrike.core.internal.metrics.DroneStatsBuilder;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.SeriesStatsBuilder;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.metrics.StepOrder;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.core.internal.protocol.Message.Phase;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.SlowIterationDataBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A malicious drone. It joins normally, and then sends true, false and malformed messages in
 * proportions that depend on its seed.
 *
 * <p>Used by one thread at a time.
 */
final class HostileDrone {

  private static final List<Message> ALL = Messages.all();

  private static final long[] EXTREMES = {
    Long.MIN_VALUE, -1, 0, 1, 100, Integer.MAX_VALUE, 1L << 40, 1L << 53, Long.MAX_VALUE
  };

  private static final double[] SHARES = {0, 0.001, 0.01, 0.2};

  private final SplittableRandom random;
  private final Identity identity = new Identity("hostile");
  private final double lies;
  private final double names;
  private final boolean floods;
  private final boolean inflatesWrites;
  private long number;
  private long nextBatch = 1;
  private int cut;

  HostileDrone(SplittableRandom random) {
    this.random = random;
    this.lies = SHARES[random.nextInt(SHARES.length)];
    this.names = random.nextDouble();
    this.floods = random.nextInt(64) == 0;
    this.inflatesWrites = random.nextInt(8) == 0;
  }

  /**
   * Returns its next message.
   *
   * @param others the process ids that it has seen
   * @param t0 the proposed start time; 0 if there is none
   * @param second the second of the run; negative if the load has not started
   */
  byte[] next(List<String> others, long t0, int second) {
    Message message = message(t0, second);
    String sender = lies() ? others.get(random.nextInt(others.size())) : identity.secret();
    Header header =
        new Header(Header.VERSION, Times.RUN, Times.LEADER, sender, ++number, any(number));
    byte[] bytes = Codec.encode(new Envelope(header, message));
    return lies() ? new HostileBytes(List.of(bytes), random.nextLong()).next() : bytes;
  }

  /** Returns its answer to a roll call, without which nobody is invited. */
  byte[] status() {
    Header header =
        new Header(Header.VERSION, Times.RUN, Times.LEADER, identity.secret(), ++number, 0);
    Message status =
        new Message.Status(
            "hostile", "", DroneInfo.State.READY, Times.RUN, "", any(0), any(0), false, 0);
    return Codec.encode(new Envelope(header, status));
  }

  private Message message(long t0, int second) {
    if (lies()) {
      return ALL.get(random.nextInt(ALL.size()));
    }
    if (second < 0) {
      return t0 == 0
          ? new Message.Join("hostile", "1.2", PlanDigest.of(Times.PLAN), List.of())
          : new Message.Confirm(any(t0));
    }
    return random.nextInt(3) == 0 ? heartbeat(second) : batch(second);
  }

  private Message heartbeat(int second) {
    Phase phase = random.nextInt(200) == 0 ? Phase.RELEASED : Phase.RUNNING;
    return new Message.DroneHeartbeat(
        phase, any(1), any(1), any(second * 1_000_000_000L), List.of());
  }

  private Message batch(int second) {
    boolean ends = random.nextInt(100) == 0;
    long batch = any(nextBatch);
    nextBatch += random.nextInt(20) == 0 ? 0 : 1;
    int from = Math.min(cut, second);
    cut = second;
    return new Message.Batch(
        batch,
        any(Math.max(1, batch - random.nextInt(3))),
        ends ? null : snapshot(from, second),
        random.nextInt(10) > 0,
        ends ? Slices.last(Slices.sums()) : null);
  }

  private MetricsSnapshot snapshot(int from, int to) {
    int later = Math.clamp(any(to), from, 8_640_000);
    return MetricsSnapshotBuilder.builder()
        .from(from)
        .to(later)
        .workloads(
            some(
                () ->
                    new MetricsSnapshot.WorkloadCounts(
                        name("shoppers"), false, any(9), any(9), dropped())))
        .series(some(this::series))
        .longest(
            some(() -> new MetricsSnapshot.LongestSuccess(name("shoppers"), name("pay"), any(7))))
        .unfinished(
            some(
                () ->
                    new Unfinished(
                        name("shoppers"), name("pay"), any(1), any(1), any(1), any(1), any(1))))
        .journeys(some(this::journey))
        .connections(
            some(
                () ->
                    new MetricsSnapshot.Connections(
                        name("pay"),
                        new Connection(anyName(), State.values()[random.nextInt(3)], anyName()),
                        any(1))))
        .checks(some(() -> new CheckResult(name("pay"), anyName(), any(1), any(1), any(1))))
        .counters(some(() -> new MetricsSnapshot.Counter(anyName(), any(1))))
        .distributions(
            some(
                () ->
                    new MetricsSnapshot.CustomDistribution(
                        anyName(), lies(), distribution(value()))))
        .errors(some(this::failures))
        .slowest(some(this::slow))
        .writes(writes(from))
        .drone(
            DroneStatsBuilder.builder()
                .stoppedMicros(Map.of(name("shoppers"), any(1_000_000)))
                .lag(distribution(1_000))
                .wakeUpLag(distribution(1_000))
                .health(new DroneHealthData(lies() ? Double.NaN : 0.5, 0, any(5)))
                .inFlight(any(1))
                .users(any(1))
                .departures(
                    lies()
                        ? Map.of(name("shoppers"), new Departures(any(1), "no login"))
                        : Map.of())
                .standstillMicros(any(1))
                .oldestMicros(any(1))
                .shortages(Map.of(Shortage.NAME, any(0)))
                .mergedNames(lies() ? List.of("GET /items/7") : List.of())
                .build())
        .build();
  }

  /** The kinds are unrelated, so that writes are also acknowledged without an attempt. */
  private List<Writes> writes(int second) {
    List<Writes> parts = new ArrayList<>();
    long next = random.nextInt(20);
    for (int i = random.nextInt(floods || random.nextInt(100) == 0 ? 2_500 : 6); i > 0; i--) {
      Writes.Kind kind = Writes.Kind.values()[random.nextInt(3)];
      long length = 1L << random.nextInt(inflatesWrites ? 48 : 4);
      Writes.Range range = new Writes.Range(any(next), any(next + length));
      parts.add(new Writes(name("orders"), kind, (int) any(second), List.of(range)));
      next += length + random.nextInt(3);
    }
    return parts;
  }

  private IterationTotals.Dropped dropped() {
    return new IterationTotals.Dropped(any(0), any(0), any(0));
  }

  private SeriesStats series() {
    IterationOutcome outcome = IterationOutcome.values()[random.nextInt(3)];
    SeriesKey key =
        new SeriesKey(
            name("shoppers"),
            name("pay"),
            lies() ? SeriesKey.Kind.values()[random.nextInt(5)] : SeriesKey.Kind.REQUEST,
            name(""),
            random.nextInt(10) == 0 ? "" : anyName(),
            outcome,
            lies());
    return SeriesStatsBuilder.builder()
        .key(key)
        .times(distribution(value()))
        .pausedMicros(any(3))
        .duringLoad(any(1))
        .afterLoad(any(0))
        .timeouts(any(0))
        .statuses(Map.of(anyName(), any(1)))
        .sentBytes(any(20))
        .receivedBytes(any(30))
        .build();
  }

  private MetricsSnapshot.Journey journey() {
    return new MetricsSnapshot.Journey(
        name("shoppers"), name("pay"), some(() -> new StepOrder.NestedStep(anyName(), anyName())));
  }

  private ErrorGroup.Example example() {
    return new ErrorGroup.Example(name("shoppers"), any(1), any(1), name(""));
  }

  private MetricsSnapshot.Failures failures() {
    ErrorKey key = new ErrorKey(name("pay"), anyName(), anyName(), (int) any(500), anyName());
    return new MetricsSnapshot.Failures(
        key,
        any(2),
        any(1),
        List.of(anyName()),
        List.of(new MetricsSnapshot.Variant(any(1), anyName(), anyName(), any(1), any(1))),
        lies() ? some(this::example) : List.of(example()));
  }

  private SlowIteration slow() {
    return SlowIterationDataBuilder.builder()
        .workload(name("shoppers"))
        .scenario(name("pay"))
        .number(any(1))
        .user(any(1))
        .beganMicros(Math.max(0, any(5)))
        .tookMicros(Math.max(0, any(5)))
        .outcome(IterationOutcome.FAILED)
        .trace("")
        .build();
  }

  private <T> List<T> some(Supplier<T> one) {
    int max = floods || random.nextInt(100) == 0 ? 60 : 3;
    return Stream.generate(one).limit(random.nextInt(max)).toList();
  }

  /** Seldom one that takes much memory. */
  private long value() {
    return 1L << random.nextInt(random.nextInt(20) == 0 ? 62 : 12);
  }

  private Distribution distribution(long about) {
    DistributionBuilder builder = new DistributionBuilder();
    IntStream.range(0, 1 + random.nextInt(3)).forEach(i -> builder.record(about + i));
    return builder.build();
  }

  /** Few names, or new ones again and again. */
  private String anyName() {
    if (lies()) {
      return "x".repeat(random.nextInt(9_000));
    }
    return "step " + (random.nextDouble() < names ? random.nextInt(1_000_000) : random.nextInt(5));
  }

  private String name(String planned) {
    return lies() ? anyName() : planned;
  }

  private long any(long truth) {
    return lies() ? EXTREMES[random.nextInt(EXTREMES.length)] : truth;
  }

  private boolean lies() {
    return random.nextDouble() < lies;
  }
}
