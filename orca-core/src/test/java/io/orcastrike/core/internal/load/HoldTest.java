package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When the load ends for an iteration that waits for it, and what its connections count as. */
@Timeout(30)
class HoldTest {
  private final Map<Long, CompletableFuture<?>> ends = new ConcurrentHashMap<>();

  private void hold(Iteration it) throws Exception {
    CompletableFuture<?> end = ClientIteration.of(it).loadEnd().toCompletableFuture();
    ends.put(it.user(), end);
    ClientIteration.of(it).pauseUntil(end);
  }

  private Bench holding(int users, Plan plan) {
    return Bench.started(plan).at(0).until(() -> ends.size() == users);
  }

  private void assertHeldUntil(long millis, Bench bench) {
    bench.at(millis - 100);
    assertThat(ends.values()).noneMatch(CompletableFuture::isDone);
    assertThat(bench.at(millis + 20).counts().checkBalance().interrupted()).isZero();
  }

  @Test
  void endsWithWorkloadEvenWithoutGrace() {
    assertHeldUntil(
        5_000,
        holding(50, Plans.of(users(50).hold(ofSeconds(5)).grace(Duration.ZERO), this::hold)));
  }

  @Test
  void endsForUsersThatRampDownRemovesAndOnStop() {
    Bench bench =
        holding(4, Plans.of(users(4).hold(ofSeconds(1)).rampTo(0, ofSeconds(4)), this::hold));

    bench.at(2_500).until(() -> bench.load.inFlight() == 2);

    assertThat(ends).allSatisfy((user, end) -> assertThat(end.isDone()).isEqualTo(user >= 2));
    assertThat(bench.stop().counts().checkBalance().started()).isEqualTo(4);
  }

  @Test
  void endsFixedIterationsAtMaximumDuration() {
    assertHeldUntil(
        9_000, holding(2, Plans.of(iterations(2).users(2).maxDuration(ofSeconds(9)), this::hold)));
  }

  @Test
  void endsFixedIterationsWithOtherWorkloads() {
    Plan plan =
        Plan.named("chat")
            .load("listeners", iterations(2).users(2))
            .scenario("listen", this::hold)
            .load("senders", arrivalRate(perSecond(1)).hold(ofSeconds(3)))
            .scenario("send", _ -> {})
            .build();

    assertHeldUntil(3_000, holding(2, plan));
  }

  @Test
  void cutsOffIterationThatGoesOnAfterItsHold() {
    Bench bench =
        holding(
            1,
            Plans.of(
                users(1).hold(ofSeconds(1)).grace(Duration.ZERO),
                it -> {
                  hold(it);
                  it.pause(ofHours(1));
                }));
    bench.at(1_000).until(bench.load::isStopped);

    assertThat(bench.at(11_000).counts().interrupted()).isEqualTo(1);
  }

  @Test
  void measuresOnlyWhatOutlastsWarmUp() {
    List<ConnectionRecorder> open = new CopyOnWriteArrayList<>();
    Bench bench =
        holding(
            5,
            Plans.of(
                users(5).hold(ofSeconds(5)).warmUp(ofSeconds(2)),
                it -> {
                  open.add(ClientIteration.of(it).opened("sse"));
                  hold(it);
                }));
    open.get(0).lost("early");
    open.get(1).closed();
    open.get(2).received();
    bench.at(3_000);
    open.get(2).received();
    open.get(2).lost("late");
    open.get(2).lost("again");

    MetricsSnapshot snapshot = bench.at(5_000).ended();

    assertThat(snapshot.connections())
        .extracting(MetricsSnapshot.Connections::event, MetricsSnapshot.Connections::count)
        .containsOnly(
            tuple(new Connection("sse", State.OPENED, ""), 3L),
            tuple(new Connection("sse", State.LOST, "late"), 1L));
    // After the warm-up, two were open for 3 s, and one for 1 s.
    assertThat(
            snapshot.connections().stream()
                .mapToLong(MetricsSnapshot.Connections::openMicros)
                .sum())
        .isEqualTo(7_000_000);
    assertThat(snapshot.counters())
        .containsExactly(new MetricsSnapshot.Counter("sse messages received", 1));
    assertThat(snapshot.series())
        .filteredOn(each -> each.key().isIteration())
        .singleElement()
        .matches(each -> !each.key().warmUp());
  }
}
