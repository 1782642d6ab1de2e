package io.orcastrike.core.internal.drone;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.internal.engine.DroneLoad;
import io.orcastrike.core.internal.engine.Lease;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.secret.SecretMask;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Warms up the engine before a drone joins, so that cold code does not slow the first seconds of
 * the load. It runs empty scenarios and any warm-up iterations that a client supplies. It touches
 * neither the target nor the author's code.
 */
public final class EngineWarmUp {
  private static final double RATE = 10_000;
  private static final double RATE_BESIDE_CLIENT = 3_000;
  private static final int CLIENT_USERS = 8;
  private static final double CLIENT_RATE = 1_000;
  private static final long MAX_MILLIS = 3_000;
  private static final Duration CLIENT_GRACE = Duration.ofSeconds(1);
  private static final long TICK = 20_000_000L;

  private EngineWarmUp() {}

  /** Returns the warm-up time for a plan's rate: zero for low rates, 3 s at most. */
  public static Duration length(RunPlan plan) {
    return plan.needsWarmUp()
        ? Duration.ofMillis((long) Math.min(MAX_MILLIS, 300 + plan.firstRate()))
        : Duration.ZERO;
  }

  /** Returns the warm-up time for engine and client together, which have twice the code. */
  public static Duration clientLength(RunPlan plan) {
    return length(plan).multipliedBy(2);
  }

  /**
   * Warms the engine.
   *
   * @param codec receives each snapshot, to encode it
   */
  public static void run(Duration length, Clock clock, Consumer<MetricsSnapshot> codec)
      throws InterruptedException {
    run(engine(RATE, length), clock, codec);
  }

  /**
   * Runs a client's warm-up iterations, both with unpaced users and as arrivals. The engine's own
   * run alongside, so the JIT compiler sees both.
   *
   * @param codec receives each snapshot, to encode it
   */
  public static void run(
      Scenario body, Duration length, Clock clock, Consumer<MetricsSnapshot> codec)
      throws InterruptedException {
    Duration half = length.dividedBy(2);
    run(
        engine(RATE_BESIDE_CLIENT, length)
            .load("users", users(CLIENT_USERS).hold(length).warmUp(half).grace(CLIENT_GRACE))
            .scenario("visit", body)
            .load("arrivals", rising(CLIENT_RATE, length).warmUp(half).grace(CLIENT_GRACE))
            .scenario("arrive", body),
        clock,
        codec);
  }

  /** Runs one iteration of a client, to load its classes. It does not wait for the run's clock. */
  static void runOnce(Scenario body) throws InterruptedException {
    run(
        Plan.named("warm-up").load("once", iterations(1)).scenario("visit", body),
        Clock.system(),
        _ -> {});
  }

  /**
   * Returns a plan that covers the usual code paths, because a new path deoptimizes compiled code:
   * rising and steady rates, one and several scenarios, warm-up and measurement.
   */
  private static Plan.Builder engine(double rate, Duration length) {
    Duration half = length.dividedBy(2);
    AtomicReference<@Nullable Thread> last = new AtomicReference<>();
    return Plan.named("warm-up")
        .load("load", rising(rate, length).warmUp(half).grace(Duration.ZERO))
        .scenario("one", it -> iterate(it, last))
        .scenario("other", it -> iterate(it, last));
  }

  private static ArrivalRate rising(double rate, Duration length) {
    Duration ramp = length.dividedBy(4);
    return arrivalRate(perSecond(0)).rampTo(perSecond(rate), ramp).hold(length.minus(ramp));
  }

  private static void run(Plan.Builder plan, Clock clock, Consumer<MetricsSnapshot> codec)
      throws InterruptedException {
    PlanOverrides overrides = new PlanOverrides(0, 1, Optional.empty());
    RunPlan runPlan = RunPlan.of(plan.build(), overrides, EngineWarmUp.class.getClassLoader());
    HealthSampler health = new HealthSampler(clock.nanos());
    long t0 = clock.nanos();
    // Every request of the load passes a mask, so that code must be warm too.
    MetricsRecorder recorder = new MetricsRecorder(t0, Set.of(), SecretMask.of(List.of()));
    DroneLoad load =
        new DroneLoad(runPlan, new Partition(0, 1), clock, Lease.endless(clock), t0, recorder);
    load.start();
    try {
      while (!load.isDone()) {
        long now = clock.nanos();
        clock.sleepUntil(now + TICK);
        load.tick(now + TICK);
        codec.accept(recorder.cutAll((int) ((now - t0) / 1_000_000_000L), health.sample(now)));
      }
    } finally {
      load.abort();
    }
  }

  /** Also exercises the rare case of unparking a thread that is not parked. */
  private static void iterate(Iteration iteration, AtomicReference<@Nullable Thread> last)
      throws Exception {
    LockSupport.unpark(last.getAndSet(Thread.currentThread()));
    LockSupport.unpark(Thread.currentThread());
    LockSupport.park();
    iteration.step("step", () -> iteration.number());
    iteration.check("check", true);
  }
}
