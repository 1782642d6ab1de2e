package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.Iterations;
import io.orcastrike.core.internal.load.SteeredTime;
import io.orcastrike.result.IterationOutcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The pauses of a modelled run. Each iteration goes as it would without them, only later by the
 * pauses before it was due. So the right verdict is that of the run without pauses.
 *
 * @param lengths in seconds, by the second of the load at which a pause begins
 */
record Pauses(NavigableMap<Integer, Integer> lengths) {
  static final Pauses NONE = new Pauses(new TreeMap<>());

  private static final long SECOND = 1_000_000_000L;

  /** Draws up to three pauses, from one second to twice as long as the load. */
  static Pauses draw(RandomGenerator random, Design design, Fault fault) {
    NavigableMap<Integer, Integer> lengths = new TreeMap<>();
    int last = design.seconds() - 1;
    for (int i = Design.pick(random, 1, 1, 2, 3); i > 0; i--) {
      int at = Design.pick(random, 0, last, random.nextInt(last), random.nextInt(last));
      // A stall cannot be told from a slow call unless it holds up the load for a while.
      if (fault.type() != Fault.Type.STALL || at <= fault.from() || at > fault.to()) {
        lengths.put(at, (int) Design.logUniform(random, 1, Math.min(200, 2 * design.seconds())));
      }
    }
    return new Pauses(lengths);
  }

  SteeredTime time() {
    SteeredTime time = SteeredTime.UNSTEERED;
    for (int at : lengths.keySet()) {
      long resumed = at + upTo(at);
      time =
          time.changed((resumed - lengths.get(at)) * SECOND, 1, true)
              .changed(resumed * SECOND, 1, false);
    }
    return time;
  }

  /** Returns the design with as much more time, since a maximum duration includes pauses. */
  Design applyTo(Design design) {
    int seconds = design.seconds() + upTo(design.seconds());
    List<Design.Load> loads =
        design.loads().stream()
            .map(
                load ->
                    load.profile() instanceof Iterations fixed
                        ? new Design.Load(
                            load.name(),
                            fixed.maxDuration(Duration.ofSeconds(seconds)),
                            load.visits())
                        : load)
            .toList();
    return new Design(loads, seconds, design.warmUp(), design.grace(), design.drones());
  }

  History applyTo(History history) {
    Map<String, Double> stopped = new HashMap<>(history.stopped());
    stopped.replaceAll((load, time) -> time + upTo(time));
    return new History(
        history.trips().stream().map(this::applyTo).toList(),
        history.drops().stream().map(drop -> drop.later(upTo(drop.due()))).toList(),
        stopped,
        history.end() + upTo(history.end()));
  }

  private History.Trip applyTo(History.Trip trip) {
    if (trip.outcome != IterationOutcome.INTERRUPTED) {
      return trip.later(upTo(trip.start), 0);
    }
    // It is cut off after all pauses. One that hangs waits through them; another starts after them.
    int all = upTo(trip.end);
    int before =
        Thresholds.isHung(trip.calls.getLast()) || trip.wasStruck() ? upTo(trip.start) : all;
    return trip.later(before, all - before);
  }

  private int upTo(double time) {
    return lengths.headMap((int) time, true).values().stream().mapToInt(length -> length).sum();
  }
}
