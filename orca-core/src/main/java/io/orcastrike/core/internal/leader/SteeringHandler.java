package io.orcastrike.core.internal.leader;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import io.orcastrike.core.internal.load.LoadChange;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import java.util.List;
import java.util.Map;

/**
 * Turns new rates into load changes and tracks their effect on the plan.
 *
 * <p>Used by one thread at a time: the leader's.
 */
final class SteeringHandler {
  private static final long SECOND = 1_000_000_000L;

  /** The response to a load change while there is no load. */
  static final SteeringResponse NO_LOAD =
      SteeringResponse.no("the load has not started or has already ended");

  private final LeaderStateMachine machine;
  private RunPlan plan;

  /** How many changes and finished workloads the plan includes. */
  private int announcements;

  SteeringHandler(RunPlan plan, LeaderStateMachine machine) {
    this.plan = plan;
    this.machine = machine;
  }

  /**
   * Changes the load if possible.
   *
   * @param elapsed nanoseconds from T0
   * @param effects collects the state machine's effects
   */
  SteeringResponse change(
      SteeringCommand.Rate rate, long elapsed, ClockReading now, List<Effect> effects) {
    if (elapsed < 0 || machine.state() != LeaderStateMachine.State.RUNNING) {
      return NO_LOAD;
    }
    long instant = machine.steerableFrom(now);
    long end = plan().duration().toNanos();
    if (instant >= end && !plan.waits()) {
      return SteeringResponse.no(
          "too late: the load ends at %s and cannot be changed before %s"
              .formatted(clock(end), clock(instant)));
    }
    if (!plan.hasArrivals()) {
      return SteeringResponse.no(
          "cannot change the rate: the plan has no workload with an arrival rate");
    }
    try {
      effects.addAll(machine.steer(new LoadChange(instant, rate.factor()), now));
      return SteeringResponse.yes(
          "changing to %s times the planned rate at %s".formatted(rate.factor(), clock(instant)));
    } catch (IllegalArgumentException | IllegalStateException e) {
      return SteeringResponse.no(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the rate factor at a time since T0, ignoring changes that are still pending. */
  double factor(long elapsed) {
    return LoadChange.factorAt(machine.steering(), elapsed);
  }

  /** Returns the plan with steering applied, and with the starts that are known by now. */
  RunPlan plan() {
    List<LoadChange> changes = machine.steering();
    Map<String, Long> finished = machine.finished();
    if (changes.size() + finished.size() != announcements) { // both only grow
      announcements = changes.size() + finished.size();
      plan = plan.with(changes, finished);
    }
    return plan;
  }

  private static String clock(long nanos) {
    return Formats.clock(Math.max(0, nanos) / SECOND);
  }
}
