package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.ledger.Writes.Kind.ACKNOWLEDGED;
import static io.orcastrike.core.internal.ledger.Writes.Kind.ATTEMPTED;
import static io.orcastrike.core.internal.ledger.Writes.Kind.RESENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.leader.DroneMessageReader;
import io.orcastrike.core.internal.ledger.Writes;
import io.orcastrike.core.internal.metrics.DroneStatsBuilder;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.metrics.Redirect;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.SeriesStatsBuilder;
import io.orcastrike.core.internal.metrics.StepOrder;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Stats;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which reports of a load's end and of writes the leader accepts, 10 s into the run. */
class MessageLimitsTest {
  private static final long TOO_LONG = 60_000_000;
  private static final Plan PLAN =
      Plan.named("shop")
          .load("shoppers", LoadProfile.iterations(1))
          .scenario("pay", _ -> {})
          .verify(Ledger.named("orders"), Duration.ZERO, (_, _) -> {})
          .verify(Ledger.named("refunds"), Duration.ZERO, (_, _) -> {})
          .build();
  private static final Distribution TWO = Slices.micros(5, 7);
  private static final ErrorGroup.Example OLDEST = new ErrorGroup.Example("shoppers", 7, 1, "");

  private static Message read(Message.Batch batch) throws CodecException {
    byte[] bytes = Codec.encode(new Envelope(Messages.HEADER, batch));
    return new DroneMessageReader(PLAN).read(bytes, 10_000_000_000L).message();
  }

  private static void assertRejected(Message.Batch batch, String why) {
    assertThatThrownBy(() -> read(batch))
        .isInstanceOf(CodecException.class)
        .hasMessageContaining(why);
  }

  private static Message.Batch batch(UnaryOperator<MetricsSnapshotBuilder> content) {
    MetricsSnapshot snapshot =
        content.apply(MetricsSnapshotBuilder.builder(Slices.of(0, 1, 5))).build();
    return new Message.Batch(1, 1, snapshot, true, null);
  }

  private static Message.Batch unfinished(Unfinished iterations) {
    return batch(snapshot -> snapshot.unfinished(List.of(iterations)));
  }

  private static Message.Batch journey(MetricsSnapshot.Journey journey) {
    return batch(snapshot -> snapshot.journeys(List.of(journey)));
  }

  private static Message.Batch series(
      SeriesKey.Kind kind, String parent, String step, long micros) {
    SeriesKey key =
        new SeriesKey("shoppers", "pay", kind, parent, step, IterationOutcome.SUCCEEDED, false);
    return batch(snapshot -> snapshot.series(List.of(new SeriesStats(key, Slices.micros(micros)))));
  }

  private static Message.Batch twoCalls(UnaryOperator<SeriesStatsBuilder> figures) {
    SeriesStats calls = figures.apply(Slices.series("card", TWO, 0)).build();
    return batch(snapshot -> snapshot.series(List.of(calls)));
  }

  private static Message.Batch longest(String scenario, long micros) {
    return batch(
        snapshot ->
            snapshot.longest(
                List.of(new MetricsSnapshot.LongestSuccess("shoppers", scenario, micros))));
  }

  private static Message.Batch stopped(String workload, long micros) {
    MetricsSnapshot.DroneStats stats =
        DroneStatsBuilder.builder(Slices.of(0, 1, 5).drone())
            .stoppedMicros(Map.of(workload, micros))
            .build();
    return batch(snapshot -> snapshot.drone(stats));
  }

  private static Message.Batch writes(Writes... parts) {
    return batch(snapshot -> snapshot.writes(List.of(parts)));
  }

  @Test
  void acceptsPlausibleValues() throws CodecException {
    for (Message.Batch batch :
        List.of(
            unfinished(new Unfinished("shoppers", "pay", 1, 2, 0, 0, 0)),
            journey(Slices.journey("card")),
            twoCalls(
                calls ->
                    calls
                        .duringLoad(1)
                        .afterLoad(1)
                        .timeouts(2)
                        .statuses(Map.of("200", 1L, "404", 1L))
                        .sentBytes(9)),
            series(SeriesKey.Kind.REQUEST, "checkout", Stats.WAITING, 5),
            longest("pay", 9_000_000),
            stopped("shoppers", 9_000_000))) {
      assertThat(read(batch)).isEqualTo(batch);
    }
  }

  @Test
  void rejectsTimesLongerThanTheRun() {

    assertRejected(longest("pay", TOO_LONG), "longest successful iteration");
    assertRejected(stopped("shoppers", TOO_LONG), "stoppedMicros");
  }

  @Test
  void rejectsSumsOfTimesLongerThanTheRunForEach() throws CodecException {
    for (Message.Batch batch :
        List.of(
            twoCalls(calls -> calls.pausedMicros(2 * 9_000_000)),
            unfinished(new Unfinished("shoppers", "pay", 0, 20, 20 * 9_000_000, 0, 0)))) {
      assertThat(read(batch)).isEqualTo(batch);
    }
    assertRejected(twoCalls(calls -> calls.pausedMicros(2 * TOO_LONG)), "pausedMicros");
    assertRejected(twoCalls(calls -> calls.pausedMicros(-1)), "pausedMicros");
    assertRejected(
        unfinished(new Unfinished("shoppers", "pay", 0, 1, TOO_LONG, 0, 0)), "interruptedMicros");
    assertRejected(
        unfinished(new Unfinished("shoppers", "pay", 1, 0, 1, 0, 0)), "interruptedMicros");
  }

  @Test
  void rejectsUnknownOrOverlongNames() {
    assertRejected(longest("steal", 5), "scenario");
    assertRejected(stopped("thieves", 5), "load");
    assertRejected(journey(Slices.journey("x".repeat(501))), "length of step name");
  }

  private static Message.Batch examples(ErrorGroup.Example... examples) {
    ErrorKey key = new ErrorKey("pay", "card", "java.io.IOException", 0, "");
    return batch(
        snapshot ->
            snapshot.errors(
                List.of(
                    new MetricsSnapshot.Failures(
                        key, 9, 0, List.of(), List.of(), List.of(examples)))));
  }

  @Test
  void rejectsImpossibleExamples() throws CodecException {
    assertThat(read(examples(OLDEST, OLDEST, OLDEST))).isEqualTo(examples(OLDEST, OLDEST, OLDEST));
    assertRejected(examples(OLDEST, OLDEST, OLDEST, OLDEST), "error examples");
    Map.of(
            "unknown workload", new ErrorGroup.Example("thieves", 1, 1, ""),
            "iteration number", new ErrorGroup.Example("shoppers", -1, 1, ""),
            "trace id", new ErrorGroup.Example("shoppers", 1, 1, "a".repeat(201)),
            "user number", new ErrorGroup.Example("shoppers", 1, -1, ""))
        .forEach((why, wrong) -> assertRejected(examples(wrong), why));
  }

  @Test
  void rejectsImpossibleJourneys() {
    List<StepOrder.NestedStep> tooMany =
        Collections.nCopies(1_001, new StepOrder.NestedStep("", "card"));
    assertRejected(
        journey(new MetricsSnapshot.Journey("shoppers", "pay", tooMany)), "steps of a journey");
    assertRejected(
        unfinished(new Unfinished("shoppers", "pay", -1, 0, 0, 0, 0)), "unfinished iterations");
    assertRejected(
        unfinished(new Unfinished("shoppers", "pay", 0, 1, 0, 2, 0)), "looping iterations");
    assertRejected(unfinished(new Unfinished("shoppers", "pay", 0, 1, 0, 0, 2)), "with answers");
    assertRejected(
        unfinished(new Unfinished("shoppers", "steal", 1, 0, 0, 0, 0)), "unknown scenario");
    assertRejected(
        unfinished(new Unfinished("shoppers", "pay", 0, 1, -1, 0, 0)), "interruptedMicros");
  }

  @Test
  void rejectsImpossibleFiguresOfASeries() {
    Map<String, Long> many =
        IntStream.range(0, 102).boxed().collect(Collectors.toMap(i -> "" + i, _ -> 0L));

    assertRejected(twoCalls(calls -> calls.duringLoad(3)), "duringLoad");
    assertRejected(twoCalls(calls -> calls.duringLoad(2).afterLoad(1)), "afterLoad");
    assertRejected(twoCalls(calls -> calls.timeouts(3)), "timeouts");
    assertRejected(twoCalls(calls -> calls.sentBytes(-1)), "bytes");
    assertRejected(twoCalls(calls -> calls.receivedBytes(Long.MAX_VALUE)), "bytes");
    assertRejected(twoCalls(calls -> calls.statuses(many)), "statuses");
    assertRejected(
        twoCalls(calls -> calls.statuses(Map.of("x".repeat(501), 1L))), "length of status");
    assertRejected(twoCalls(calls -> calls.statuses(Map.of("200", -1L))), "status count");
    assertRejected(twoCalls(calls -> calls.statuses(Map.of("200", 2L, "404", 1L))), "status count");
  }

  /** The leader keeps these whatever its limits on names and memory. */
  @Test
  void rejectsUnnamedSeriesWithANameOrATimeLongerThanTheRun() {
    assertRejected(series(SeriesKey.Kind.ITERATION, "", "name", 5), "length of step name");
    assertRejected(series(SeriesKey.Kind.UNTIMED, "", "name", 5), "length of step name");
    assertRejected(series(SeriesKey.Kind.REQUEST, "name", "", 5), "length of step name");
    assertRejected(series(SeriesKey.Kind.PHASE, "name", Stats.WAITING, 5), "length of step name");
    for (SeriesKey.Kind kind : SeriesKey.Kind.values()) {
      assertRejected(series(kind, "", "", TOO_LONG), "time of an iteration");
    }
  }

  /** The leader's history ignores the counters that it has no room for, or no attempt. */
  @Test
  void acceptsAnyAscendingWrites() throws CodecException {
    Writes all = Slices.writes(ACKNOWLEDGED, 0, 0, Long.MAX_VALUE);
    for (Message.Batch batch :
        List.of(
            writes(Slices.writes(ATTEMPTED, 9, 0, 5), Slices.writes(ATTEMPTED, 10, 5, 6)),
            writes(
                all,
                Slices.writes(RESENT, 0, 0, 1),
                new Writes("refunds", ACKNOWLEDGED, 0, all.ranges())),
            writes(
                IntStream.range(0, 2_500)
                    .mapToObj(i -> Slices.writes(RESENT, 0, i, i + 1))
                    .toArray(Writes[]::new)))) {
      assertThat(read(batch)).isEqualTo(batch);
    }
  }

  @Test
  void rejectsImpossibleWrites() {
    assertRejected(writes(new Writes("thefts", ATTEMPTED, 0, List.of())), "ledger");
    for (int second : new int[] {Integer.MIN_VALUE, -1, 60, Integer.MAX_VALUE}) {
      assertRejected(writes(Slices.writes(ATTEMPTED, second, 0, 1)), "second of a write");
    }
    long[][] impossible = {
      {-1, 1}, {Long.MIN_VALUE, Long.MAX_VALUE}, {3, 3}, {3, 2}, {0, 5, 4, 6}, {7, 8, 0, 1}
    };
    for (Writes.Kind kind : Writes.Kind.values()) {
      for (long[] bounds : impossible) {
        assertRejected(writes(Slices.writes(kind, 0, bounds)), "must be ascending");
      }
      Writes all = Slices.writes(kind, 0, 0, Long.MAX_VALUE);
      assertRejected(writes(all, Slices.writes(kind, 0), all), "must be ascending");
    }
  }

  @Test
  void rejectsImpossibleConnections() {
    assertRejected(lost("steal", "reset", 1), "unknown scenario");
    assertRejected(lost("pay", "x".repeat(501), 1), "length of reason");
    assertRejected(lost("pay", "reset", -1), "connections");
  }

  private static Message.Batch lost(String scenario, String reason, long count) {
    Connection loss = new Connection("sse", State.LOST, reason);
    return batch(
        snapshot ->
            snapshot.connections(List.of(new MetricsSnapshot.Connections(scenario, loss, count))));
  }

  @Test
  void rejectsImpossibleRedirects() {
    assertRejected(redirected("steal", "cart", "/", 1), "unknown scenario");
    assertRejected(redirected("pay", "x".repeat(501), "/", 1), "length of step name");
    assertRejected(redirected("pay", "cart", "x".repeat(501), 1), "length of path");
    assertRejected(redirected("pay", "cart", "/", -1), "redirects");
  }

  private static Message.Batch redirected(
      String scenario, String request, String path, long count) {
    Redirect to = new Redirect(path, false);
    return batch(
        snapshot ->
            snapshot.redirects(
                List.of(new MetricsSnapshot.Redirects(scenario, request, to, count))));
  }
}
