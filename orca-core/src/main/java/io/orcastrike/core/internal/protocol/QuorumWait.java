package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A run's wait for its quorum: how long it may last, and what is in the way. Waiting for drones and
 * preparing the test have separate limits.
 *
 * <p>Used by one thread at a time.
 */
final class QuorumWait {
  /** Why the run waits is said at most once in so many roll calls. */
  private static final int ROLL_CALLS_PER_NOTICE = 4;

  private final LeaderSettings settings;
  private final ProtocolTiming timing;
  private final Candidates candidates;
  private final Obstacles obstacles;
  private final DroneRegistry registry;
  private final Attachments attachments;
  private final long announcedAt;

  /** When the wait began. It begins again after {@code setUp}. */
  private long since;

  /**
   * For how long enough drones have been preparing, which does not count as waiting for them. It
   * allows for two attempts after the downloads.
   */
  private long preparingNanos;

  /** How much of that time had passed when a download last made progress. */
  private long downloadingNanos;

  /** Until when a run that has its quorum waits for further drones that are preparing. */
  private long extrasBy = Long.MAX_VALUE;

  private long rollCallAt;
  private int missedStarts;
  private String reportedObstacles = "";

  QuorumWait(
      LeaderSettings settings,
      Candidates candidates,
      DroneRegistry registry,
      Attachments attachments,
      ClockReading now) {
    this.settings = settings;
    this.timing = settings.timing();
    this.candidates = candidates;
    this.obstacles = new Obstacles(candidates, settings.invitation().min());
    this.registry = registry;
    this.attachments = attachments;
    this.announcedAt = now.nanos();
    this.since = now.nanos();
    this.rollCallAt = now.nanos();
  }

  /** Begins the wait for the drones to prepare the test. */
  void restart(ClockReading now) {
    since = now.nanos();
    rollCallAt = now.nanos();
    preparingNanos = 0;
  }

  /** Counts a roll call, and returns what is in the way if that is news. */
  Optional<String> countRollCall(boolean isSettingUp, ClockReading now) {
    if (candidates.isOnlyPreparing()) {
      long twoAttempts = downloadingNanos + 2 * timing.prepare().toNanos();
      preparingNanos = Math.min(preparingNanos + now.nanos() - rollCallAt, twoAttempts);
    }
    rollCallAt = now.nanos();
    if (candidates.countRollCall() % ROLL_CALLS_PER_NOTICE != 0) {
      return Optional.empty();
    }
    String before = reportedObstacles;
    reportedObstacles =
        isSettingUp
            ? "the drones are reserved, and the test is being set up"
            : String.join("; ", obstacles());
    return Optional.of(reportedObstacles).filter(text -> !text.isEmpty() && !text.equals(before));
  }

  private List<String> obstacles() {
    return Stream.concat(obstacles.texts().stream(), attachments.obstacle().stream()).toList();
  }

  /**
   * Restarts the time allowed for preparing. Downloads can extend it by at most {@code maxHold}.
   */
  void noteDownloadProgress() {
    downloadingNanos = Math.min(preparingNanos, timing.maxHold().toNanos());
  }

  /** Counts a team that did not confirm its start in time. */
  void countMissedStart() {
    missedStarts++;
  }

  /** Returns the time since the run was announced. */
  long elapsedNanos(ClockReading now) {
    return now.nanos() - announcedAt;
  }

  boolean hasTimedOut(ClockReading now) {
    return nanosLeft(now) <= 0;
  }

  private long nanosLeft(ClockReading now) {
    return timing.quorumWithin().toNanos() - (now.nanos() - since - preparingNanos);
  }

  /**
   * Tells whether a run that has its quorum is to wait for more drones. The first call starts that
   * wait.
   */
  boolean awaitsExtras(int ready, ClockReading now) {
    extrasBy = Math.min(extrasBy, now.nanos() + timing.joinValidity().toNanos());
    return ready < settings.invitation().max()
        && now.nanos() < extrasBy
        && nanosLeft(now) > timing.joinValidity().toNanos()
        && stillPreparing().isPresent();
  }

  /** Says which drones have been preparing the test for too long, if any. */
  Optional<String> prepareTimeout(ClockReading now) {
    return obstacles
        .preparing(timing.prepare())
        .filter(_ -> now.nanos() - since >= timing.prepare().toNanos())
        .map(
            names ->
                "loading and preparing the test took more than %s on %s; on a swarm --prepare-within allows more time"
                    .formatted(Formats.duration(timing.prepare()), names));
  }

  /** Says why further waiting is of no use, where that is so. */
  Optional<String> unreachable(ClockReading now) {
    if (candidates.lacksReplacements() && !hasTimedOut(now)) {
      return Optional.of(
          describe(now) + "; after setUp, a run waits only a minute for other drones");
    }
    int min = settings.invitation().min();
    return candidates.isExhausted()
            || candidates.exceedsAllLimits()
            || registry.isQuorumUnreachable(settings.everyone(), min)
        ? Optional.of(registry.describe(min, now) + vanished().map("; "::concat).orElse(""))
        : Optional.empty();
  }

  /** Says why the run has no team. */
  String describe(ClockReading now) {
    int min = settings.invitation().min();
    List<String> parts = new ArrayList<>();
    parts.add(
        missedStarts == 0 ? registry.describe(min, now) : registry.unconfirmed(missedStarts, now));
    vanished().ifPresent(parts::add);
    if (!candidates.lost().isEmpty()) {
      parts.add("lost after setUp began: " + Obstacles.listed(candidates.lost()));
    }
    List<Candidate> reserved = candidates.reserved().toList();
    if (!reserved.isEmpty()) {
      parts.add("reserved: " + Obstacles.names(reserved));
    }
    parts.addAll(obstacles());
    stillPreparing().ifPresent(parts::add);
    if (registry.isEmpty() && candidates.nobodyAnswers() && candidates.departed().isEmpty()) {
      parts.add(
          "none answered: check that drones are running, have the leader's address and namespace,"
              + " and trust its key");
    }
    return String.join("; ", parts);
  }

  /** Says which drones have not finished preparing the test, if any. */
  Optional<String> stillPreparing() {
    return obstacles.preparing(Duration.ZERO).map("still loading or preparing the test: "::concat);
  }

  private Optional<String> vanished() {
    return Optional.of(Obstacles.listed(candidates.vanished()))
        .filter(_ -> !candidates.vanished().isEmpty())
        .map(names -> names + " stopped responding while preparing the test");
  }
}
