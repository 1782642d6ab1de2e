package io.orcastrike.core.internal.leader;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Disruption;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.load.DisruptionEvent;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.protocol.RunSettings;
import io.orcastrike.core.internal.protocol.RunSettingsBuilder;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.result.DisruptionResult.State;
import io.orcastrike.result.Launch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests when the code of "restart" runs, which begins at 5 s and has a limit of 5 s. */
class DisruptorTest {
  private final AtomicReference<Duration> now = new AtomicReference<>(Duration.ZERO);
  private final List<DisruptionEvent> events = new ArrayList<>();

  private Disruptor disruptor(Disruption code) throws Exception {
    Plan plan =
        Plan.named("shop")
            .load("buyers", LoadProfile.users(1).hold(ofSeconds(40)))
            .scenario("buy", _ -> {})
            .disrupt("restart", ofSeconds(5), code)
            .threshold(Metric.recovery("restart").below(ofSeconds(5)))
            .build();
    ClassPathLoader loader = new ClassPathLoader(() -> _ -> plan);
    RunSettings settings =
        RunSettingsBuilder.builder()
            .launch(Launch.by(Launch.Tool.JUNIT))
            .test(loader.name())
            .overrides(new PlanOverrides(7, 1, Optional.empty()))
            .note("")
            .traceUrl("")
            .maxLag(Duration.ZERO)
            .losses(LossPolicy.STOP)
            .min(1)
            .max(1)
            .build();
    TestLifecycle test =
        TestLifecycle.load(loader.find(loader.name()), settings, _ -> Optional.empty());
    return new Disruptor(test, now::get, events::add);
  }

  @Test
  void beginsLateWhileItsLimitHasNotPassed() throws Exception {
    Disruptor disruptor = disruptor(() -> {});
    now.set(ofMillis(9_900));

    assertThat(disruptor.poll(true)).isEmpty();
    assertThat(disruptor.finish(() -> false)).isEmpty();
    assertThat(events)
        .map(DisruptionEvent::state)
        .containsExactly(State.UNFINISHED, State.RETURNED);
  }

  @Test
  void doesNotBeginOnceItsLimitHasPassed() throws Exception {
    Disruptor disruptor = disruptor(() -> {});
    now.set(ofSeconds(13));

    assertThat(disruptor.poll(true))
        .hasValue(
            StopReason.disruptionFailed("Orca was 8 s late, so it did not begin \"restart\""));
    assertThat(events).map(DisruptionEvent::state).containsExactly(State.NOT_BEGUN);
  }

  @Test
  void letsCodeRunBeyondItsLimitButNotBeyondTheRun() throws Exception {
    Disruptor disruptor = disruptor(new CountDownLatch(1)::await);
    now.set(ofSeconds(5));
    assertThat(disruptor.poll(true)).isEmpty();
    now.set(ofSeconds(39));

    assertThat(disruptor.poll(true)).isEmpty();
    assertThat(disruptor.finish(() -> true))
        .hasValue(StopReason.disruptionFailed("the code of \"restart\" did not return"));
  }
}
