package io.orcastrike.core.internal.protocol;

import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The runs whose roll calls a drone has received. Only drones can say which runs wait: a leader's
 * Redis user may not read roll calls, and a leader cannot verify another's signature.
 *
 * <p>Used by one thread at a time.
 */
final class AnnouncedRuns {
  static final int MAX_RUNS = 32;

  /** A run that has not called the roll for this many heartbeats no longer waits. */
  private static final int SILENT_HEARTBEATS = 3;

  private final ProtocolTiming timing;

  /** Run ids sort by time. */
  private final NavigableMap<String, Announced> runs = new TreeMap<>();

  private record Announced(RunSummary run, long at) {}

  AnnouncedRuns(ProtocolTiming timing) {
    this.timing = timing;
  }

  /**
   * Notes a roll call. Forgets the runs whose invitations would be too old, and the youngest if
   * there are too many.
   *
   * @param kept the runs that are not to be forgotten
   */
  void add(RunSummary run, Set<String> kept, ClockReading now) {
    runs.put(run.id(), new Announced(run, now.nanos()));
    long since = now.nanos() - timing.joinValidity().toNanos();
    runs.values().removeIf(each -> each.at() < since && !kept.contains(each.run().id()));
    if (runs.size() > MAX_RUNS) {
      runs.descendingKeySet().stream()
          .filter(id -> !kept.contains(id))
          .findFirst()
          .ifPresent(runs::remove);
    }
  }

  /**
   * Returns the answer to a query.
   *
   * @param holder the run that holds the drone, or empty
   */
  Message.Runs report(String holder, ClockReading now) {
    long since = now.nanos() - SILENT_HEARTBEATS * timing.heartbeat().toNanos();
    Announced held = runs.get(holder);
    return new Message.Runs(
        held == null ? null : held.run(),
        runs.values().stream().filter(each -> each.at() > since).map(Announced::run).toList());
  }
}
