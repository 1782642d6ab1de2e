package io.orcastrike.core.internal.protocol;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.DroneInfo;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The drones that answer a leader's roll calls and could join its run, whether idle or busy.
 * Silence is counted in roll calls, so that a leader that was paused forgets nobody.
 *
 * <p>Used by one thread at a time.
 */
final class Candidates {
  private static final int MAX_NAMED_RUNS = 5;

  private final String run;
  private final int maxMissed;
  private final Map<String, Candidate> all = new LinkedHashMap<>();

  /** By process, the nonce of each status that no invitation has answered yet. */
  private final Map<String, Long> uninvited = new LinkedHashMap<>();

  private long rollCalls;

  private record Candidate(Message.Status status, long rollCall) {}

  /**
   * Creates an empty set.
   *
   * @param maxMissed how many roll calls a drone may miss
   */
  Candidates(String run, int maxMissed) {
    this.run = run;
    this.maxMissed = maxMissed;
  }

  /** Notes a drone's answer. */
  void add(String process, Message.Status status) {
    boolean isOurs = status.run().equals(run);
    if (status.draining() && !isOurs) {
      remove(process);
    } else if (all.size() < DroneRegistry.MAX_DRONES || all.containsKey(process)) {
      all.put(process, new Candidate(status, rollCalls));
      if (!isOurs) {
        uninvited.put(process, status.nonce());
      }
    }
  }

  /** Notes that a drone has prepared the test, before its next status says so. */
  void joined(String process) {
    all.computeIfPresent(
        process,
        (key, old) ->
            new Candidate(
                StatusBuilder.builder(old.status()).run(run).state(DroneInfo.State.READY).build(),
                rollCalls));
  }

  void remove(String process) {
    all.remove(process);
    uninvited.remove(process);
  }

  /** Counts a roll call, and returns how many there have been. */
  long countRollCall() {
    rollCalls++;
    all.values().removeIf(each -> rollCalls - each.rollCall() > maxMissed);
    uninvited.keySet().retainAll(all.keySet());
    return rollCalls;
  }

  int size() {
    return all.size();
  }

  /** Passes on the process and the nonce of each drone that is due an invitation. */
  void invite(BiConsumer<String, Long> invite) {
    uninvited.forEach(invite);
    uninvited.clear();
  }

  /** Returns the names of the drones that have been preparing this run for at least so long. */
  List<String> preparing(Duration min) {
    return statuses()
        .filter(each -> each.run().equals(run) && each.state() == DroneInfo.State.PREPARING)
        .filter(each -> each.elapsedNanos() >= min.toNanos())
        .map(Message.Status::name)
        .limit(DroneRegistry.MAX_NAMED)
        .toList();
  }

  /** Says why these drones are not enough for a quorum now; empty if nothing is in the way. */
  List<String> obstacles(int quorum) {
    if (!all.isEmpty() && all.size() < quorum) {
      String names =
          statuses()
              .map(Message.Status::name)
              .sorted()
              .limit(DroneRegistry.MAX_NAMED)
              .collect(joining(", "));
      return List.of(
          "the swarm has only %s for this run (%s)"
              .formatted(Formats.plural(all.size(), "drone"), names));
    }
    return statuses()
        .filter(each -> !each.run().isEmpty() && !each.run().equals(run))
        .collect(groupingBy(Message.Status::run, TreeMap::new, toList()))
        .values()
        .stream()
        .limit(MAX_NAMED_RUNS)
        .map(Candidates::busy)
        .toList();
  }

  private static String busy(List<Message.Status> drones) {
    long remaining = drones.stream().mapToLong(Message.Status::remainingNanos).max().orElse(0);
    long minutes = Math.round(remaining / 60e9);
    String time =
        minutes == 0 ? "less than a minute" : "about " + Formats.plural(minutes, "more minute");
    return "%s %s busy with run %s%s"
        .formatted(
            Formats.plural(drones.size(), "drone"),
            drones.size() == 1 ? "is" : "are",
            drones.getFirst().run(),
            remaining == 0 ? "" : ", for " + time);
  }

  private Stream<Message.Status> statuses() {
    return all.values().stream().map(Candidate::status);
  }
}
