package io.orcastrike.core.internal.protocol;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.DroneInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The drones that answer a leader's roll calls and have not refused its run, whether idle or busy.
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
    if (all.size() < DroneRegistry.MAX_DRONES || all.containsKey(process)) {
      all.put(process, new Candidate(status, rollCalls));
      if (!isOurs(status) && !status.draining()) {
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

  boolean isEmpty() {
    return all.isEmpty();
  }

  /** Tells whether there are enough drones for a quorum, counting those that are busy. */
  boolean reach(int quorum) {
    return statuses().filter(this::couldJoin).count() >= quorum;
  }

  /** Passes on the process and the nonce of each drone that is due an invitation. */
  void invite(BiConsumer<String, Long> invite) {
    uninvited.forEach(invite);
    uninvited.clear();
  }

  /** Names the drones that have been preparing this run for at least so long, if any. */
  Optional<String> preparing(Duration min) {
    List<String> names =
        names(
            each ->
                isOurs(each)
                    && each.state() == DroneInfo.State.PREPARING
                    && each.elapsedNanos() >= min.toNanos());
    return names.isEmpty() ? Optional.empty() : Optional.of(listed(names));
  }

  /** Says why these drones cannot make a quorum now; empty if nothing is in the way. */
  List<String> obstacles(int quorum) {
    if (!reach(quorum)) {
      List<String> usable = names(this::couldJoin);
      List<String> exiting = names(each -> !couldJoin(each));
      List<String> obstacles = new ArrayList<>();
      if (!usable.isEmpty()) {
        obstacles.add(
            "the swarm has only %s for this run (%s)"
                .formatted(Formats.plural(usable.size(), "drone"), listed(usable)));
      }
      if (!exiting.isEmpty()) {
        obstacles.add("about to exit: " + listed(exiting));
      }
      return List.copyOf(obstacles);
    }
    if (statuses().filter(each -> couldJoin(each) && !isBusy(each)).count() >= quorum) {
      return List.of();
    }
    return statuses()
        .filter(each -> couldJoin(each) && isBusy(each))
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

  private boolean isOurs(Message.Status status) {
    return status.run().equals(run);
  }

  private boolean isBusy(Message.Status status) {
    return !status.run().isEmpty() && !isOurs(status);
  }

  private boolean couldJoin(Message.Status status) {
    return !status.draining() || isOurs(status);
  }

  private List<String> names(Predicate<Message.Status> selected) {
    return statuses().filter(selected).map(Message.Status::name).sorted().toList();
  }

  private static String listed(List<String> names) {
    return names.stream().limit(DroneRegistry.MAX_NAMED).collect(joining(", "));
  }

  private Stream<Message.Status> statuses() {
    return all.values().stream().map(Candidate::status);
  }
}
