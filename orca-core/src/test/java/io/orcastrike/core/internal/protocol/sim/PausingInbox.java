package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.leader.LeaderInbox;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The leader's real inbox, which may be paused at each reading of a clock or a message. */
final class PausingInbox implements Transport {
  private static final Plan PLAN =
      Plan.named("shop")
          .load("load", LoadProfile.iterations(1))
          .scenario("pay", _ -> {})
          .verify(Ledger.named(SimLedger.NAME), Duration.ZERO, (_, _) -> {})
          .build();

  private final SimLeader leader;
  private final World world;
  private final Map<String, Deque<byte[]>> queues = new HashMap<>();
  private final LeaderInbox inbox;
  private long elapsedBeforeRound;

  PausingInbox(SimLeader leader) {
    this.leader = leader;
    this.world = leader.world;
    try {
      this.inbox =
          new LeaderInbox(
              this,
              world.channels,
              leader.spec.run(),
              PLAN,
              () -> leader.pausing(leader.clock::now),
              () ->
                  world.mistake == Mistake.ONE_CLOCK_READING_PER_ROUND
                      ? elapsedBeforeRound
                      : leader.pausing(leader::elapsed));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void add(Bus.Arrival arrival) {
    Envelope sent = arrival.envelope();
    if (arrival.channel().equals(world.channels.leader(leader.spec.run()))) {
      sent = sent.from(world.drone(sent.header().sender()).secret());
    }
    publish(arrival.channel(), Codec.encode(sent));
  }

  /** Reads one round of messages. */
  List<Effect> next(LeaderStateMachine machine) {
    elapsedBeforeRound = leader.elapsed();
    try {
      List<Effect> effects = new ArrayList<>();
      inbox.read(machine, Duration.ZERO, effects::addAll, () -> {});
      return effects;
    } catch (InterruptedException e) {
      throw new IllegalStateException("nothing waits here", e);
    }
  }

  @Override
  public void publish(String channel, byte[] message) {
    queues.get(channel).add(message);
  }

  @Override
  public Subscription subscribe(String... channels) {
    Deque<byte[]> queue = new ArrayDeque<>();
    List.of(channels).forEach(channel -> queues.put(channel, queue));
    return new Subscription() {
      @Override
      public Optional<byte[]> next(Duration timeout) {
        return Optional.ofNullable(leader.pausing(queue::poll));
      }

      @Override
      public void add(String channel) {
        queues.put(channel, queue);
      }

      @Override
      public void remove(String channel) {
        queues.remove(channel);
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void close() {}
}
