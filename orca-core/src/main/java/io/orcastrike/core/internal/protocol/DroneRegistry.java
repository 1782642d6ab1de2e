package io.orcastrike.core.internal.protocol;

import static java.util.stream.Collectors.joining;

import io.orcastrike.core.internal.load.PlanLine;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The drones that have joined a run, or refused it.
 *
 * <p>Used by one thread at a time.
 */
final class DroneRegistry {
  /** Gives equal swarms equal teams. Numeric name suffixes sort numerically. */
  private static final Comparator<RegisteredDrone> BY_NAME =
      Comparator.comparingInt((RegisteredDrone peer) -> peer.name.length())
          .thenComparing(peer -> peer.name)
          .thenComparing(peer -> peer.process);

  /** The maximum number of known drones, ready or not. */
  static final int MAX_DRONES = 2 * Team.MAX_DRONES;

  /** The maximum number of drones listed when a run has no quorum. */
  static final int MAX_NAMED = 50;

  private List<PlanLine> canonical;
  private final Duration joinValidity;
  private final Map<String, RegisteredDrone> peers = new LinkedHashMap<>();

  private final Set<String> askedParameters = new HashSet<>();
  private boolean prepareFailed;

  /**
   * Makes a registry.
   *
   * @param canonical the plan, line by line, that every drone must have too
   * @param joinValidity how long a join stays valid
   */
  DroneRegistry(List<PlanLine> canonical, Duration joinValidity) {
    this.canonical = canonical;
    this.joinValidity = joinValidity;
  }

  /** Replaces the plan that every drone must have, since rows from {@code setUp} can change it. */
  void expect(List<PlanLine> plan) {
    canonical = plan;
  }

  @Nullable RegisteredDrone find(String process) {
    return peers.get(process);
  }

  /**
   * Processes a drone's message and returns its entry, if any.
   *
   * @param open whether there is no team yet, so stale drones can be evicted
   */
  @Nullable RegisteredDrone handle(Envelope envelope, boolean open, ClockReading now) {
    String process = envelope.header().sender();
    if (open && peers.size() >= MAX_DRONES) {
      peers.values().removeIf(peer -> !isFresh(peer, now));
    }
    if (peers.size() < MAX_DRONES) {
      switch (envelope.message()) {
        case Message.Join join -> join(process, join, now);
        case Message.Refuse refuse -> refuse(process, refuse, open, now);
        default -> {} // not relevant here
      }
    }
    return find(process);
  }

  private boolean isFresh(RegisteredDrone peer, ClockReading now) {
    return peer.silentNanos(now) <= joinValidity.toNanos();
  }

  /** Registers a ready drone, or refuses it if its plan differs. */
  void join(String process, Message.Join join, ClockReading now) {
    if (!peers.containsKey(process)) {
      String refusal = PlanDigest.refusal(canonical, join.planDigest()).orElse(null);
      TeamMember member = new TeamMember(process, join.name(), join.version());
      peers.put(process, new RegisteredDrone(member, refusal, now.nanos()));
      join.asked().stream()
          .takeWhile(_ -> askedParameters.size() < Message.Join.MAX_ASKED)
          .forEach(askedParameters::add);
    }
  }

  /** Returns the parameters that drones had asked for when they joined. */
  Set<String> askedParameters() {
    return Set.copyOf(askedParameters);
  }

  /** Registers a team member read from the journal, for {@code orca report}. */
  RegisteredDrone restore(TeamMember member, ClockReading now) {
    return peers.computeIfAbsent(
        member.process(), _ -> new RegisteredDrone(member, null, now.nanos()));
  }

  /** Notes a drone that will not take part. It may have joined, left, and failed to return. */
  private void refuse(String process, Message.Refuse refuse, boolean open, ClockReading now) {
    prepareFailed |= refuse.kind() == RefusalKind.PREPARE_FAILED;
    TeamMember member = new TeamMember(process, refuse.name(), "");
    if (open || !peers.containsKey(process)) {
      peers.put(process, new RegisteredDrone(member, refuse.reason(), now.nanos()));
    }
  }

  /** Leaves a drone out until it is heard of again. */
  void exclude(RegisteredDrone peer, ClockReading now) {
    peer.silentSince(now.nanos() - joinValidity.toNanos() - 1);
  }

  /** Returns the drones that can be chosen for a team, in order. */
  List<RegisteredDrone> ready(ClockReading now) {
    return peers.values().stream()
        .filter(peer -> peer.refusal() == null)
        .filter(peer -> isFresh(peer, now))
        .sorted(BY_NAME)
        .toList();
  }

  /**
   * Tells whether too many have refused for a quorum.
   *
   * @param everyone how many drones exist; 0: unknown
   */
  boolean isQuorumUnreachable(int everyone, int min) {
    long refused = peers.values().stream().filter(peer -> peer.refusal() != null).count();
    return everyone > 0 && everyone - refused < min;
  }

  /** Tells whether a drone would have joined, had the test's {@code prepare} not failed. */
  boolean prepareFailed() {
    return prepareFailed;
  }

  boolean isEmpty() {
    return peers.isEmpty();
  }

  /** Says that teams were formed so many times, and that none confirmed its start. */
  String unconfirmed(int attempts, ClockReading now) {
    List<RegisteredDrone> silent =
        peers.values().stream()
            .filter(peer -> peer.refusal() == null && !isFresh(peer, now))
            .toList();
    return "enough drones joined, but the start was not confirmed in time (%s %s)"
            .formatted(attempts, attempts == 1 ? "attempt" : "attempts")
        + (silent.isEmpty()
            ? "; a machine or the transport may be overloaded"
            : "; no response from " + names(silent))
        + refusals();
  }

  /** Says who is ready, who is not, and why. */
  String describe(int min, ClockReading now) {
    List<RegisteredDrone> ready = ready(now);
    String joined = ready.isEmpty() ? "" : " (" + names(ready) + ")";
    return "%s of %s drones joined%s%s".formatted(ready.size(), min, joined, refusals());
  }

  /** Gives each reason once. A drone that has restarted may have refused several times. */
  private String refusals() {
    Map<String, Set<String>> namesByReason = new LinkedHashMap<>();
    for (RegisteredDrone peer : peers.values()) {
      if (peer.refusal() != null) {
        namesByReason.computeIfAbsent(peer.refusal(), _ -> new TreeSet<>()).add(peer.name);
      }
    }
    return namesByReason.entrySet().stream()
        .limit(MAX_NAMED)
        .map(
            each ->
                "; %s refused: %s"
                    .formatted(Obstacles.listed(List.copyOf(each.getValue())), each.getKey()))
        .collect(joining());
  }

  private static String names(List<RegisteredDrone> drones) {
    return Obstacles.listed(drones.stream().map(peer -> peer.name).toList());
  }
}
