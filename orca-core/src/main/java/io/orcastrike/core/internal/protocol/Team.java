package io.orcastrike.core.internal.protocol;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The drones chosen for a run, in order.
 *
 * <p>Used by one thread at a time.
 */
final class Team {
  /** The maximum team size. */
  static final int MAX_DRONES = 1_000;

  /** The empty team. */
  static final Team NONE = new Team(List.of());

  private final List<RegisteredDrone> peers;

  Team(List<RegisteredDrone> peers) {
    this.peers = List.copyOf(peers);
  }

  RegisteredDrone at(int place) {
    return peers.get(place);
  }

  int size() {
    return peers.size();
  }

  List<TeamMember> members() {
    return peers.stream().map(RegisteredDrone::member).toList();
  }

  boolean contains(RegisteredDrone peer) {
    return peers.contains(peer);
  }

  int placeOf(RegisteredDrone peer) {
    return peers.indexOf(peer);
  }

  /** Returns the members that have not confirmed a start. */
  List<RegisteredDrone> unconfirmed(long t0) {
    return peers.stream().filter(peer -> !peer.hasConfirmed(t0)).toList();
  }

  /** Returns the members that are neither finished nor lost. */
  List<RegisteredDrone> undone() {
    return peers.stream().filter(peer -> !peer.isDone()).toList();
  }

  /** Tells whether all members are finished or lost. */
  boolean isDone() {
    return peers.stream().allMatch(RegisteredDrone::isDone);
  }

  /** Returns the workloads that have finished on all members that still run. */
  List<String> finishedWorkloads() {
    List<RegisteredDrone> running = undone();
    return running.stream()
        .limit(1)
        .flatMap(first -> first.finishedWorkloads().stream())
        .filter(name -> running.stream().allMatch(peer -> peer.finishedWorkloads().contains(name)))
        .toList();
  }

  /** Tells whether all members are released or lost. */
  boolean isReleased() {
    return peers.stream().allMatch(peer -> peer.hasLeft() || peer.isLost());
  }

  /**
   * Returns how long the run has lasted. It also uses the drones' clocks, since the leader's
   * machine may have been suspended.
   */
  long elapsed(long byLeader, ClockReading now) {
    long elapsed = byLeader;
    for (RegisteredDrone peer : peers) {
      if (peer.elapsedNanos() > 0) {
        elapsed = Math.max(elapsed, peer.elapsedNanos() + peer.silentNanos(now));
      }
    }
    return elapsed;
  }

  /** Accepts each member's batches once each, in order. */
  Optional<Effect.Merge> take(@Nullable RegisteredDrone peer, Message.Batch batch) {
    int place = peer == null ? -1 : placeOf(peer);
    return place >= 0 && at(place).take(batch)
        ? Optional.of(new Effect.Merge(place, batch))
        : Optional.empty();
  }
}
