package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.CHANNELS;
import static io.orcastrike.core.internal.protocol.Times.LEADER;
import static io.orcastrike.core.internal.protocol.Times.RUN;
import static io.orcastrike.core.internal.protocol.Times.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.Message.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A drone and the leader whose messages it receives. */
public abstract class DroneFixture {
  static final String DRONE = "drone-process";

  final Times times = new Times();
  DroneStateMachine drone =
      new DroneStateMachine(DRONE, "north", "1.2", Times.SWARM, CHANNELS, times.now());
  String run = RUN;
  String leader = LEADER;
  long number;

  /** The number of the drone's last message at a tick, which the leader's answers echo. */
  private long lastSent = 1;

  public List<Effect> receive(Message message) {
    return receive(++number, message);
  }

  List<Effect> receive(long numbered, Message message) {
    return receive(numbered, times.now().wall(), message);
  }

  List<Effect> receive(long numbered, long sentAt, Message message) {
    Header header = new Header(Header.VERSION, run, leader, leader, numbered, sentAt);
    return drone.receive(new Envelope(header, message), times.now());
  }

  /**
   * Invites the drone, whose last test has no threads left. Returns what it did besides waiting.
   */
  List<Effect> invited() {
    List<Effect> effects = new ArrayList<>(receive(invitation(times.now().nanos())));
    for (int i = 0; i < 2; i++) {
      drone.cleanedUp();
      tickAndAdmit().stream()
          .filter(effect -> !(effect instanceof Effect.Send))
          .forEach(effects::add);
    }
    return effects;
  }

  /** Gives the drone a place if it asks this run for one. The answer says nothing about clocks. */
  List<Effect> tickAndAdmit() {
    List<Effect> effects = new ArrayList<>(tick());
    if (!Times.sent(effects, Message.Preparing.class).isEmpty()) {
      effects.addAll(
          receive(new Message.Acknowledgement(Membership.WELCOME, "", 1, Long.MAX_VALUE, 1)));
    }
    return effects;
  }

  static Message.Invitation invitation(long nonce) {
    return InvitationBuilder.builder(Times.invitation(1, 1)).nonce(nonce).build();
  }

  Message.Status status() {
    return Times.sent(callRoll(), Message.Status.class).getFirst();
  }

  List<Effect> callRoll() {
    return receive(new Message.RollCall("1.2", new RunSummary(run, "shop", "", 1, 0)));
  }

  List<Effect> answered(long nextBatch) {
    return answered(Membership.WELCOME, nextBatch);
  }

  List<Effect> answered(Membership view, long nextBatch) {
    return receive(new Message.Acknowledgement(view, "", lastSent, times.now().wall(), nextBatch));
  }

  List<Effect> tick() {
    List<Effect> effects = drone.tick(times.now());
    only(effects, Effect.Send.class).forEach(send -> lastSent = send.envelope().header().number());
    return effects;
  }

  /** Lets time pass, second by second; the leader answers. */
  public List<Effect> advance(int seconds) {
    List<Effect> effects = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      times.advance(1_000);
      effects.addAll(answered(1));
      effects.addAll(tick());
    }
    return effects;
  }

  /** Lets time pass, second by second, and nobody answers. */
  List<Effect> advanceAlone(int seconds) {
    List<Effect> effects = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      times.advance(1_000);
      effects.addAll(tick());
    }
    return effects;
  }

  void joined() {
    invited();
    drone.prepared(Times.PREPARED, times.now());
    answered(1);
  }

  public long armed() {
    joined();
    long t0 = times.in(3_000);
    receive(start(t0));
    return t0;
  }

  static Message.Start start(long t0) {
    return new Message.Start(1, 2, t0);
  }

  long running() {
    long t0 = armed();
    assertThat(only(go(t0), Effect.Begin.class)).hasSize(1);
    return t0;
  }

  public List<Effect> go(long t0) {
    return receive(new Message.LeaderHeartbeat(Order.RUN, "", t0, Map.of()));
  }

  List<Effect> order(Order order, long t0) {
    return receive(new Message.LeaderHeartbeat(order, "because", t0, Map.of()));
  }

  static List<String> aborts(List<Effect> effects) {
    return only(effects, Effect.Abort.class).stream().map(Effect.Abort::failure).toList();
  }

  /** Numbers snapshots. */
  static final class Seconds {
    private int second;

    io.orcastrike.core.internal.metrics.MetricsSnapshot next() {
      second++;
      return Slices.of(second - 1, second, 5);
    }
  }
}
