package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.config.DroneInfo;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The drones that have refused a run. They are known by name, since a drone that restarts forgets
 * that it refused.
 *
 * <p>Used by one thread at a time.
 */
final class Refusals {
  /**
   * For how many roll calls a refusal holds, and for how many a run waits if it exceeds the limits
   * of every drone.
   */
  private static final int ROLL_CALLS = 30;

  /** After so long, every waiting run has had the chance to take an idle drone. */
  private final long idleNanos;

  /** The drones whose limits the plan exceeds. */
  private final Set<String> overLimits = new HashSet<>();

  /** The roll call in which each of the other drones last refused, unless it has joined since. */
  private final SequencedMap<String, Long> expiring = new LinkedHashMap<>();

  /** How many roll calls drones over their limits have answered since any other drone last did. */
  private int overLimitsAnswers;

  private long lastOverLimitsAnswer = -1;

  Refusals(LeaderSettings settings) {
    this.idleNanos = settings.timing().joinValidity().toNanos();
  }

  void add(String name, RefusalKind kind, long rollCall) {
    if (kind == RefusalKind.OVER_LIMITS && overLimits.size() < DroneRegistry.MAX_DRONES) {
      overLimits.add(name);
    } else {
      expiring.putLast(name, rollCall);
      if (expiring.size() > DroneRegistry.MAX_DRONES) {
        expiring.pollFirstEntry();
      }
    }
  }

  /** Forgets a refusal that has proved to be temporary. */
  void joined(String name) {
    expiring.remove(name);
  }

  boolean contains(String name) {
    return overLimits.contains(name) || expiring.containsKey(name);
  }

  /**
   * Tells whether the run may ask a drone. One that has refused will probably do so again, so the
   * run gets it only if no other run wants it.
   */
  boolean mayAsk(Message.Status status, long rollCall) {
    Long refusedAt = expiring.get(status.name());
    boolean isUnwanted =
        status.state() == DroneInfo.State.IDLE && status.elapsedNanos() >= idleNanos;
    return !overLimits.contains(status.name())
        && (refusedAt == null || (rollCall - refusedAt > ROLL_CALLS && isUnwanted));
  }

  /** Notes an answer to a roll call, which may be a status or a refusal. */
  void answered(String name, long rollCall) {
    if (overLimits.contains(name)) {
      overLimitsAnswers += rollCall > lastOverLimitsAnswer ? 1 : 0;
      lastOverLimitsAnswer = rollCall;
    } else {
      overLimitsAnswers = 0;
    }
  }

  /** Tells whether only drones whose limits the plan exceeds have answered for a long time. */
  boolean exceedsAllLimits() {
    return overLimitsAnswers > ROLL_CALLS;
  }
}
