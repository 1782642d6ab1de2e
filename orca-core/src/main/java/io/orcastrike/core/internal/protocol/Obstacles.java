package io.orcastrike.core.internal.protocol;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.DroneInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Puts into words what keeps a run's candidates from making its quorum. */
record Obstacles(Candidates candidates, int quorum) {
  private static final int MAX_NAMED_RUNS = 5;

  /** Says why the drones cannot make a quorum now; empty if nothing is in the way. */
  List<String> texts() {
    List<Candidate> swarm =
        candidates.usableAtRecentRollCalls().max(Comparator.comparingInt(List::size)).orElseThrow();
    if (swarm.size() < quorum) {
      return tooFew(swarm);
    }
    long free =
        candidates.stream()
            .filter(each -> each.couldJoin() && (each.isOurs() || each.isIdle()))
            .count();
    return swarm.stream()
        .filter(each -> free < quorum && each.isBusy())
        .map(Candidate::status)
        .collect(groupingBy(Message.Status::run, TreeMap::new, toList()))
        .values()
        .stream()
        .limit(MAX_NAMED_RUNS)
        .map(Obstacles::busy)
        .toList();
  }

  private List<String> tooFew(List<Candidate> swarm) {
    List<String> texts = new ArrayList<>();
    if (!swarm.isEmpty()) {
      texts.add(
          "the swarm has only %s for this run (%s)"
              .formatted(Formats.plural(swarm.size(), "drone"), names(swarm)));
    }
    List<Candidate> exiting = candidates.stream().filter(each -> !each.couldJoin()).toList();
    if (!exiting.isEmpty()) {
      texts.add("about to exit: " + names(exiting));
    }
    return texts;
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

  /**
   * Names the drones that have been preparing this run for at least so long, if any, and the code
   * that most of them are in.
   */
  Optional<String> preparing(Duration min) {
    List<Candidate> slow =
        candidates.stream()
            .filter(each -> each.isOurs(DroneInfo.State.PREPARING))
            .filter(each -> each.status().elapsedNanos() >= min.toNanos())
            .toList();
    return slow.isEmpty() ? Optional.empty() : Optional.of(names(slow) + location(slow));
  }

  private static String location(List<Candidate> drones) {
    return drones.stream()
        .map(Candidate::status)
        .filter(each -> !each.location().isEmpty())
        .collect(groupingBy(Message.Status::location, TreeMap::new, counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(most -> ", last seen in " + most.getKey())
        .orElse("");
  }

  static String names(List<Candidate> drones) {
    return listed(drones.stream().map(Candidate::name).sorted().toList());
  }

  static String listed(List<String> names) {
    return names.stream().limit(DroneRegistry.MAX_NAMED).collect(joining(", "));
  }
}
