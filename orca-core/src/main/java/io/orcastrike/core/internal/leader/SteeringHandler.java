package io.orcastrike.core.internal.leader;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import io.orcastrike.core.internal.load.LoadChange;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.SteeredTime;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.result.Progress;
import java.time.Duration;
import java.util.List;

/**
 * Turns steering commands into load changes and tracks their effect on the plan.
 *
 * <p>Used by one thread at a time: the leader's.
 */
final class SteeringHandler {
  private static final long SECOND = 1_000_000_000L;

  /** The response to a load change while there is no load. */
  static final SteeringResponse NO_LOAD =
      SteeringResponse.no("the load has not started or has already ended");

  private final RunPlan plan;
  private final LeaderStateMachine machine;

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
      SteeringCommand command, long elapsed, ClockReading now, List<Effect> effects) {
    if (elapsed < 0 || machine.state() != LeaderStateMachine.State.RUNNING) {
      return NO_LOAD;
    }
    Progress.Steering load = last();
    long instant = machine.steerableFrom(now);
    long end = duration(elapsed).toNanos();
    if (instant >= end) {
      return SteeringResponse.no(
          "too late: the load ends at %s and cannot be changed before %s"
              .formatted(clock(end), clock(instant)));
    }
    return switch (command) {
      case SteeringCommand.Pause pause ->
          load.paused()
              ? SteeringResponse.no("the load is already paused")
              : change(new LoadChange(instant, load.factor(), true), now, effects, "pausing");
      case SteeringCommand.Resume resume ->
          load.paused()
              ? change(new LoadChange(instant, load.factor(), false), now, effects, "resuming")
              : SteeringResponse.no("the load is not paused");
      case SteeringCommand.Rate rate ->
          plan.hasArrivals()
              ? change(
                  new LoadChange(instant, rate.factor(), load.paused()),
                  now,
                  effects,
                  "changing to %s times the planned rate".formatted(rate.factor()))
              : SteeringResponse.no(
                  "cannot change the rate: the plan has no workload with an arrival rate");
      case SteeringCommand.Stop stop -> throw new IllegalArgumentException("not a load change");
      case SteeringCommand.Abort abort -> throw new IllegalArgumentException("not a load change");
    };
  }

  private SteeringResponse change(
      LoadChange change, ClockReading now, List<Effect> effects, String what) {
    try {
      effects.addAll(machine.steer(change, now));
      return SteeringResponse.yes("%s at %s".formatted(what, clock(change.instant())));
    } catch (IllegalArgumentException | IllegalStateException e) {
      return SteeringResponse.no(String.valueOf(e.getMessage()));
    }
  }

  private Progress.Steering last() {
    List<LoadChange> all = machine.steering();
    return all.isEmpty() ? Progress.Steering.PLANNED : load(all.getLast());
  }

  /** Returns the steering in effect at a time since T0, ignoring changes that are still pending. */
  Progress.Steering load(long elapsed) {
    return machine.steering().reversed().stream()
        .filter(change -> change.instant() <= elapsed)
        .findFirst()
        .map(SteeringHandler::load)
        .orElse(Progress.Steering.PLANNED);
  }

  private static Progress.Steering load(LoadChange change) {
    return new Progress.Steering(change.factor(), change.paused());
  }

  /** Returns the plan with steering applied. */
  RunPlan plan() {
    return plan.steered(time());
  }

  private SteeredTime time() {
    SteeredTime time = SteeredTime.UNSTEERED;
    for (LoadChange change : machine.steering()) {
      time = time.changed(change.instant(), change.factor(), change.paused());
    }
    return time;
  }

  /**
   * Returns the load's duration, excluding the grace period. An open pause is treated as ending
   * now.
   */
  Duration duration(long elapsed) {
    return plan.duration(resumed(elapsed));
  }

  /** Returns the load's duration, including the grace period. */
  Duration durationWithGrace(long elapsed) {
    return plan.durationWithGrace(resumed(elapsed));
  }

  private SteeredTime resumed(long elapsed) {
    SteeredTime time = time();
    if (!last().paused()) {
      return time;
    }
    long now = Math.max(elapsed, machine.steering().getLast().instant());
    return time.changed(now, last().factor(), false);
  }

  private static String clock(long nanos) {
    return Formats.clock(Math.max(0, nanos) / SECOND);
  }
}
