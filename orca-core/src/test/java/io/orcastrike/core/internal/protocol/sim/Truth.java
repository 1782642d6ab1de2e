package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Loss;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.TeamMember;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The true state of a run, which no participant can see. Throws when an invariant is violated. */
final class Truth {
  final SimLedger ledger;
  private final World world;
  private final Spec spec;
  private final Map<String, Part> parts = new HashMap<>();
  private final Map<Long, String> starters = new HashMap<>();
  private List<TeamMember> team = List.of();
  private final Set<Loss> losses = new HashSet<>();
  private long t0;

  Truth(World world, Spec spec) {
    this.world = world;
    this.spec = spec;
    this.ledger = new SimLedger(world, this, spec.run());
  }

  void check(boolean holds, String invariant, String details, Object... arguments) {
    if (!holds) {
      throw new Violation(
          invariant,
          String.format(Locale.ROOT, "run %s at %.3f s: ", spec.run(), world.now() / 1e9)
              + String.format(Locale.ROOT, details, arguments));
    }
  }

  Part part(String process) {
    return parts.computeIfAbsent(process, key -> new Part(this, key));
  }

  /** Returns who has a place in the team that went; empty before it did. */
  String process(int place) {
    return place < team.size() ? team.get(place).process() : "";
  }

  List<TeamMember> team() {
    return team;
  }

  /** A drone heard of GO for this run: before T0, nothing may keep it from beginning. */
  void heardGo(String process, Header from, Message.LeaderHeartbeat heartbeat) {
    boolean early =
        heartbeat.go() != null && world.leaderClock(spec.run()).wallNanos() < heartbeat.go();
    boolean sound = world.isLongAfter(world.troubledUntil);
    if (from.run().equals(spec.run()) && early && sound) {
      part(process).heardGo(from, heartbeat, world.now());
    }
  }

  void started(String identity, String process, long number, boolean inWarmUp) {
    part(process).started(number, inWarmUp, world.now());
    String other = starters.put(number, identity);
    check(
        other == null,
        "no number is started twice",
        "%d by %s and %s",
        number,
        String.valueOf(other),
        identity);
    String owner = process((int) (number % Math.max(1, team.size())));
    check(
        process.equals(owner), "a drone starts only its own numbers", "%d by %s", number, process);
  }

  int started() {
    return starters.size();
  }

  void went(List<TeamMember> members, long at) {
    check(
        team.isEmpty() || (team.equals(members) && t0 == at),
        "a decision survives the leader",
        "team %s, then %s",
        team,
        members);
    team = members;
    t0 = at;
  }

  /** Records a loss that the leader has announced, and that its journal must therefore hold. */
  void said(Loss loss) {
    losses.add(loss);
  }

  /** Returns nanoseconds from T0 by the clock of whoever tells the wall time. */
  long elapsed(long wall) {
    return wall - t0;
  }

  /** The journal of a leader that died was read. */
  void recovered(boolean knowsGo, List<Loss> known) {
    check(knowsGo || team.isEmpty(), "a decision survives the leader", "the team went");
    check(
        known.containsAll(losses),
        "a decision survives the leader",
        "losses %s, then %s",
        losses,
        known);
  }
}
