package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.CHANNELS;
import static io.orcastrike.core.internal.protocol.Times.logged;
import static io.orcastrike.core.internal.protocol.Times.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.config.LossPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the leader sends to a drone does not grow with the team. */
class LargeTeamTest extends LeaderFixture {

  @Test
  void sendsADroneOfTheLargestTeamAsLittleAsOneOfFour() {
    long ofFour = maxBytesForADrone(run(4));

    // Numbers have more digits.
    assertThat(maxBytesForADrone(run(Team.MAX_DRONES))).isLessThan(ofFour * 11 / 10);
  }

  @Test
  void journalsTheTeamAndEachLossOnce() {
    List<Effect> effects = run(100);

    assertThat(logged(effects, Message.class)).hasSize(52);
    assertThat(logged(effects, Message.Lost.class)).hasSize(50);
    List<TeamMember> team = logged(effects, Message.TeamFormed.class).getFirst().team();
    assertThat(team).hasSize(100);
    for (Effect.Send send : only(effects, Effect.Send.class)) {
      if (send.envelope().message() instanceof Message.Start start) {
        assertThat(send.channel()).isEqualTo(CHANNELS.drone(team.get(start.place()).process()));
        assertThat(start.teamSize()).isEqualTo(100);
      }
    }
  }

  /** Starts a team, and carries on after half of it is lost. */
  private List<Effect> run(int size) {
    losses = LossPolicy.carryOn(0.5);
    leader = leader(size, size);
    List<String> drones = IntStream.range(0, size).mapToObj(Integer::toString).toList();
    List<Effect> effects = new ArrayList<>(tick());
    drones.forEach(drone -> effects.addAll(join(drone)));
    long t0 = logged(effects, Message.TeamFormed.class).getFirst().t0();
    drones.forEach(drone -> effects.addAll(receive(drone, new Message.Confirm(t0))));
    effects.addAll(advance(25, drones.subList(0, size / 2).toArray(String[]::new)));
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.RUNNING);
    assertThat(leader.losses()).hasSize(size / 2);
    return effects;
  }

  private long maxBytesForADrone(List<Effect> effects) {
    Map<String, Long> toOne = new HashMap<>();
    long toAll = 0;
    for (Effect.Send send : only(effects, Effect.Send.class)) {
      long bytes = Codec.encode(send.envelope()).length;
      if (send.channel().startsWith(CHANNELS.drone(""))) {
        toOne.merge(send.channel(), bytes, Long::sum);
      } else {
        toAll += bytes;
      }
    }
    return toAll + toOne.values().stream().max(Long::compare).orElseThrow();
  }
}
