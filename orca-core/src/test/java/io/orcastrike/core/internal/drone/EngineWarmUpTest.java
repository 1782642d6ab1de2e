package io.orcastrike.core.internal.drone;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.core.internal.load.Plans;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class EngineWarmUpTest {
  private final Clock clock = new FreezeProofClock();
  private final AtomicInteger touched = new AtomicInteger();
  private final List<MetricsSnapshot> encoded = new ArrayList<>();

  @Test
  void scalesDurationWithRate() {
    Duration second = Duration.ofSeconds(1);
    assertThat(EngineWarmUp.length(plan(arrivalRate(perSecond(5)).hold(second)))).isZero();
    assertThat(EngineWarmUp.length(plan(arrivalRate(perSecond(700)).hold(second))))
        .isEqualTo(second);
    assertThat(EngineWarmUp.length(plan(arrivalRate(perSecond(90_000)).hold(second))))
        .isEqualTo(Duration.ofSeconds(3));
    assertThat(EngineWarmUp.clientLength(plan(arrivalRate(perSecond(90_000)).hold(second))))
        .isEqualTo(Duration.ofSeconds(6));
  }

  @Test
  void exercisesEngineAndCodec() throws InterruptedException {
    EngineWarmUp.run(Duration.ofMillis(300), clock, encoded::add);

    long ended =
        encoded.stream()
            .flatMap(snapshot -> snapshot.series().stream())
            .mapToLong(part -> part.count())
            .sum();
    assertThat(ended).isPositive();
  }

  @Test
  void runsClientWarmUp() throws InterruptedException {
    EngineWarmUp.run(
        it -> it.step("call", touched::incrementAndGet),
        Duration.ofMillis(200),
        clock,
        encoded::add);

    long calls =
        encoded.stream()
            .flatMap(snapshot -> snapshot.series().stream())
            .filter(part -> part.key().step().equals("call"))
            .mapToLong(part -> part.count())
            .sum();
    assertThat(calls).isPositive().isLessThanOrEqualTo(touched.get());
  }

  @Test
  void stopsWhenInterrupted() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> EngineWarmUp.run(Duration.ofSeconds(3), clock, encoded::add))
        .isInstanceOf(InterruptedException.class);
  }

  private RunPlan plan(LoadProfile profile) {
    return Plans.runPlan(Plans.of(profile, _ -> touched.incrementAndGet()));
  }
}
