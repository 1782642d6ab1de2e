package io.orcastrike.core.internal.engine;

import static io.orcastrike.api.LoadProfile.iterations;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.core.internal.debug.StandaloneIteration;
import io.orcastrike.core.internal.load.Bench;
import io.orcastrike.core.internal.load.Plans;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.IterationEvent;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How polls and pauses count in the times of steps and scenarios. */
@Timeout(30)
class WaitingTest {
  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void countsPollInStepAndScenario() {
    MetricsSnapshot snapshot =
        run(
            it -> it.poll("job", ofMillis(100), ofHours(1), attempts::incrementAndGet, n -> n == 3),
            100,
            200);

    assertThat(snapshot.errors()).isEmpty();
    assertThat(snapshot.series())
        .filteredOn(series -> series.key().kind() != SeriesKey.Kind.UNTIMED)
        .hasSize(2)
        .allSatisfy(
            series -> assertThat(series.times().max().orElseThrow()).isBetween(200_000L, 201_000L));
  }

  @Test
  void triesLastAtTimeoutAndShowsLastResult() {
    MetricsSnapshot snapshot =
        run(
            it ->
                it.poll(
                    "job",
                    ofMillis(100),
                    ofMillis(150),
                    () -> "state " + attempts.incrementAndGet(),
                    "done"::equals),
            100,
            150);

    assertThat(snapshot.errors().getFirst().samples())
        .containsExactly(
            "TimeoutException: condition not met within 150 ms (3 attempts); last result: state 3");
  }

  @Test
  void acceptsResultUpToTenPercentAfterTimeout() {
    assertThat(pollOnce(1_100).errors()).isEmpty();
    assertThat(pollOnce(1_101).errors().getFirst().samples())
        .containsExactly(
            "TimeoutException: condition not met within 1 s, only after 1.101 s (1 attempt); last"
                + " result: done");
  }

  private static MetricsSnapshot pollOnce(long millis) {
    return run(
        it ->
            it.poll(
                "job",
                ofMillis(100),
                ofMillis(1_000),
                () -> {
                  it.pause(ofMillis(millis));
                  return "done";
                },
                "done"::equals),
        millis);
  }

  @Test
  void endsPollWhenCutOff() {
    AtomicBoolean hasEnded = new AtomicBoolean();
    Scenario body =
        it -> {
          try {
            it.poll("job", ofMillis(60_000), ofHours(1), () -> false, done -> done);
          } finally {
            hasEnded.set(true);
          }
        };
    Bench bench =
        Bench.started(
            Plans.of(iterations(1).maxDuration(ofMillis(1_000)).grace(ofMillis(1_000)), body));
    bench.at(0).until(() -> bench.clock.isAwaited(bench.t0 + 60_000 * Bench.MILLI));
    bench.at(1_000).at(2_000).until(hasEnded::get);

    assertThat(bench.ended().errors()).isEmpty();
  }

  @Test
  void interruptsPollAtOnceWhenStopped() {
    Bench bench =
        Bench.started(
            Plans.of(
                iterations(1),
                it -> it.poll("job", ofMillis(100), ofHours(1), () -> false, done -> done)));
    bench.at(0).until(() -> bench.clock.isAwaited(bench.t0 + 100 * Bench.MILLI));

    assertThat(bench.stop().counts().checkBalance().interrupted()).isEqualTo(1);
  }

  @Test
  void excludesPauseFromStepAroundIt() {
    MetricsSnapshot snapshot = run(it -> it.step("visit", () -> it.pause(ofMillis(300))), 300);

    assertThat(snapshot.series())
        .hasSize(2)
        .allMatch(series -> series.times().max().orElseThrow() == 0);
  }

  @Test
  void excludesWaitForUnmeasuredWork() {
    CompletableFuture<String> held = new CompletableFuture<>();
    Bench bench =
        Bench.started(
            Plans.of(
                iterations(1),
                it -> it.step("call", () -> ClientIteration.of(it).pauseUntil(held))));
    bench.at(0).until(() -> held.getNumberOfDependents() > 0).at(300);
    held.complete("t");

    assertThat(bench.ended().series())
        .hasSize(2)
        .allMatch(series -> series.times().max().orElseThrow() == 0);
  }

  @Test
  void skipsOnlyPausesBetweenStepsOutsideOfRun() throws Exception {
    try (StandaloneIteration standalone = StandaloneIteration.withoutPlan(0)) {
      Iteration it = standalone.iteration();
      it.pause(ofHours(1));
      it.step("wait", () -> it.pause(ofMillis(1)));

      assertThat(standalone.events())
          .startsWith(
              new IterationEvent.Pause(ofHours(1), true),
              new IterationEvent.Pause(ofMillis(1), false));
      assertThatIllegalArgumentException()
          .isThrownBy(() -> it.poll("job", Duration.ZERO, ofHours(1), () -> true, done -> done))
          .withMessageContaining("must be positive");
    }
  }

  /** Runs one iteration, which sleeps until each of the given milliseconds. */
  private static MetricsSnapshot run(Scenario body, long... wakeUps) {
    Bench bench = Bench.started(Plans.of(iterations(1), body)).at(0);
    for (long millis : wakeUps) {
      bench
          .until(
              () -> bench.clock.isAwaited(bench.t0 + millis * Bench.MILLI) || bench.hasLongPause())
          .at(millis);
    }
    return bench.ended();
  }
}
