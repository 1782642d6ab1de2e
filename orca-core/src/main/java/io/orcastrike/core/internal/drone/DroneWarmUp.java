package io.orcastrike.core.internal.drone;

import io.orcastrike.api.Scenario;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.CodecWarmUp;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Warms up the engine once for all drones created for the same run in a process, unless a client's
 * warm-up already did.
 *
 * <p>Safe for use by many threads.
 */
public final class DroneWarmUp {
  /** Up to this heap usage, a collection takes only tens of milliseconds. */
  private static final long SMALL_HEAP = 256L << 20;

  private final Clock clock;
  private final JvmWarmUp mode;
  private final ReentrantLock lock = new ReentrantLock();
  private Duration warmed = Duration.ZERO;
  private boolean collected;

  /** Creates the default warm-up, {@link JvmWarmUp#CODE}. */
  public DroneWarmUp(Clock clock) {
    this(clock, JvmWarmUp.CODE);
  }

  public DroneWarmUp(Clock clock, JvmWarmUp mode) {
    this.clock = clock;
    this.mode = mode;
  }

  /** Returns a no-op warm-up, for iterations whose timings are not evaluated. */
  public static DroneWarmUp none(Clock clock) {
    return new DroneWarmUp(clock, JvmWarmUp.NONE);
  }

  /** Returns for how long a client may warm itself up. */
  Duration clientLength(RunPlan plan) {
    return mode == JvmWarmUp.NONE ? Duration.ZERO : EngineWarmUp.clientLength(plan);
  }

  private Duration length(RunPlan plan) {
    return mode == JvmWarmUp.NONE ? Duration.ZERO : EngineWarmUp.length(plan);
  }

  /**
   * Warms up the engine for as long as the plan's rate requires. Concurrent callers wait for it.
   */
  void warm(RunPlan plan) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      Duration left = length(plan).minus(warmed);
      if (left.isPositive()) {
        EngineWarmUp.run(left, clock, DroneWarmUp::roundTrip);
        warmed = warmed.plus(left);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Warms up a client and the engine together. */
  void warm(Scenario.Body body, Duration length) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      EngineWarmUp.run(body, length, clock, DroneWarmUp::roundTrip);
      warmed = warmed.plus(length);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Lets the JVM finish compiling and collecting garbage after a warm-up, so that this does not
   * happen in the first seconds of the load.
   */
  void rest(RunPlan plan) throws InterruptedException {
    if (!length(plan).isZero()) {
      if (mode == JvmWarmUp.CODE_AND_HEAP) {
        collectOnce();
      }
      CompilerIdleWait.await(clock);
    }
  }

  /** Triggers the first collection, which is slowest because it copies all long-lived objects. */
  private void collectOnce() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      Runtime jvm = Runtime.getRuntime();
      if (!collected && jvm.totalMemory() - jvm.freeMemory() <= SMALL_HEAP) {
        System.gc();
        collected = true;
      }
    } finally {
      lock.unlock();
    }
  }

  private static void roundTrip(MetricsSnapshot snapshot) {
    CodecWarmUp.roundTrip(new Message.Batch(1, 1, snapshot, true, null));
  }
}
