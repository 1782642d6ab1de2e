package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.result.internal.SettingValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One visitor arrives at once, in a load that is measured from 60 s to 90 s. */
@Timeout(30)
class SteadyJourneysTest {
  private final CountDownLatch answer = new CountDownLatch(1);
  private final CountDownLatch never = new CountDownLatch(1);
  private final AtomicInteger waiting = new AtomicInteger();

  @Test
  void judgesWhatBeganInWarmUpAndEndedAfterIt() {
    Bench bench = started(ofSeconds(60), it -> it.step("page", () -> await(answer)));
    bench.at(70_000);
    answer.countDown();
    bench.until(() -> bench.load.inFlight() == 0).at(90_000);

    assertThat(judged(bench.ended()))
        .containsExactlyInAnyOrder("ITERATION SUCCEEDED", "REQUEST SUCCEEDED");
  }

  @Test
  void endsThinkingVisitorAtOnceWithoutFailure() {
    Bench bench =
        started(
            ofSeconds(60),
            it -> {
              it.step("page", () -> "fast");
              waiting.incrementAndGet();
              it.pause(Duration.ofHours(1));
            });

    MetricsSnapshot snapshot = bench.at(90_000).ended();

    assertThat(Counts.of(snapshot, 0).checkBalance().interrupted()).isEqualTo(1);
    assertThat(snapshot.unfinished()).isEmpty();
    assertThat(judged(snapshot)).isEmpty();
  }

  @Test
  void judgesRequestUnderWayButNoLaterOne() {
    Bench bench =
        started(
            ofSeconds(60),
            it -> {
              it.step("page", () -> await(answer));
              it.step("later", () -> "fast");
              it.step("last", () -> await(never));
            });
    bench.at(90_000).until(bench.load::isStopped).at(100_000);
    answer.countDown();
    MetricsSnapshot snapshot = bench.ended();

    assertThat(snapshot.series())
        .filteredOn(series -> series.key().isRequestOrGroup() && !series.key().warmUp())
        .extracting(series -> series.key().step())
        .containsExactly("page");
    assertThat(Counts.of(snapshot, 0).failed()).isZero();
  }

  @Test
  void failsRequestThatHasHungSinceTheWarmUp() {
    Bench bench = started(ofSeconds(60), it -> it.step("page", () -> await(never)));
    bench.at(90_000).until(bench.load::isStopped).at(119_000);
    assertThat(bench.load.isDone()).isFalse();

    assertThat(judged(bench.at(120_000).ended()))
        .containsExactlyInAnyOrder("ITERATION FAILED", "REQUEST FAILED");
  }

  @Test
  void waitsBeyondPlannedGraceWhileLengthOfJourneyIsUnknown() {
    Bench bench =
        started(
            Duration.ZERO,
            it -> {
              it.step("page", () -> "fast");
              await(answer);
            });
    bench.at(30_000).until(bench.load::isStopped).at(500_000);
    answer.countDown();

    assertThat(bench.counts().succeeded()).isEqualTo(1);
  }

  private Bench started(Duration journey, Scenario body) {
    Plan plan = Plans.of(arrivalRate(perSecond(1)).hold(ofSeconds(1)).grace(ofSeconds(2)), body);
    double rate = 1.0 / (journey.toSeconds() + 30);
    SteadyLoad load = new SteadyLoad(rate, Duration.ZERO, journey, ofSeconds(30));
    PlanOverrides overrides =
        new PlanOverrides(
            1, SettingValues.USUAL, Optional.empty(), Optional.of(load), List.of(), false);
    Bench bench = new Bench(RunPlan.of(plan, overrides, getClass().getClassLoader()), 0, 1);
    bench.load.start();
    return bench.at(0).until(() -> waiting.get() == 1);
  }

  private void await(CountDownLatch latch) throws InterruptedException {
    waiting.incrementAndGet();
    latch.await();
  }

  private static List<String> judged(MetricsSnapshot snapshot) {
    return snapshot.series().stream()
        .filter(series -> !series.key().warmUp())
        .map(series -> series.key().kind() + " " + series.key().outcome())
        .toList();
  }
}
