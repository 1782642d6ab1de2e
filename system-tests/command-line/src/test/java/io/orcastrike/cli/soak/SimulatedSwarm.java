package io.orcastrike.cli.soak;

import com.example.SoakPlan;
import io.orcastrike.core.config.DroneInfo.State;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Identity;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.fixtures.ManualClock;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A transport with simulated drones behind it. Whenever the leader would wait for them, the clock
 * jumps to the end of their next second. It stands still while the leader sets up or tears down,
 * and another thread answers the drones.
 */
final class SimulatedSwarm implements Transport {
  private static final long SECOND = 1_000_000_000L;

  /** The system under test, and an observer of the simulation. */
  interface World {
    boolean isStalled(int second);

    /** Simulates a second, of which the drones' part is given. */
    void simulate(int second, long t0, Thread leader, Runnable drones);
  }

  private final Queue<byte[]> toLeader = new ArrayDeque<>();
  private final Queue<byte[]> echoes = new ArrayDeque<>();
  private final ManualClock clock;
  private final List<String> digest;
  private final int seconds;
  private final int steps;
  private final World world;
  private List<SimulatedDrone> drones = List.of();

  /** Who reads the leader's messages. A long wait is made for it by a thread of the inbox. */
  private Thread reader = Thread.currentThread();

  private Header leader;
  private Long t0;
  private long sent;
  private int second;

  SimulatedSwarm(ManualClock clock, List<String> digest, int seconds, int steps, World world) {
    this.clock = clock;
    this.digest = digest;
    this.seconds = seconds;
    this.steps = steps;
    this.world = world;
  }

  @Override
  public synchronized void publish(String channel, byte[] bytes) throws IOException {
    Envelope received = decode(bytes);
    leader = received.header();
    switch (received.message()) {
      case Message.RollCall _ when drones.isEmpty() -> appear();
      case Message.Offer _ -> send(droneOf(channel), new Message.Reserve(false));
      case Message.Invitation _ -> {
        int drone = droneOf(channel);
        send(drone, new Message.Join("drone-" + drone, "1.2", digest, List.of()));
      }
      case Message.Start start -> {
        if (start.place() == 0) {
          allSend(_ -> new Message.Confirm(start.t0()));
        }
      }
      case Message.LeaderHeartbeat heartbeat -> {
        echoes.add(bytes);
        t0 = heartbeat.go();
        boolean isReleased = heartbeat.order() == Message.Order.RELEASE;
        Message.Phase phase = isReleased ? Message.Phase.RELEASED : Message.Phase.RUNNING;
        allSend(_ -> new Message.DroneHeartbeat(phase, 0, 0, 0, List.of()));
      }
      default -> {} // nothing is lost, so acknowledgements do not matter
    }
  }

  private Envelope decode(byte[] bytes) throws IOException {
    try {
      return Codec.decode(bytes);
    } catch (CodecException e) {
      throw new IOException(e);
    }
  }

  private static int droneOf(String channel) {
    return IntStream.range(0, SoakPlan.DRONES)
        .filter(drone -> channel.endsWith(new Identity("d" + drone).process()))
        .findFirst()
        .orElseThrow();
  }

  private void appear() {
    drones =
        IntStream.range(0, SoakPlan.DRONES)
            .mapToObj(index -> new SimulatedDrone(leader.run(), index, steps))
            .toList();
    allSend(drone -> new Message.Status("drone-" + drone, "", State.IDLE, "", "", 0, 0, false, 0));
  }

  private void allSend(IntFunction<Message> messages) {
    for (int i = 0; i < drones.size(); i++) {
      send(i, messages.apply(i));
    }
  }

  private void send(int drone, Message message) {
    Header header =
        new Header(
            Header.VERSION, leader.run(), leader.leader(), "d" + drone, ++sent, clock.wallNanos());
    toLeader.add(Codec.encode(new Envelope(header, message)));
  }

  private void pass(Duration timeout) {
    if (t0 == null || second == seconds) {
      clock.advance(timeout);
      return;
    }
    int now = second++;
    clock.advance(Duration.ofNanos(t0 + second * SECOND - clock.wallNanos()));
    world.simulate(
        now,
        t0,
        reader,
        () ->
            allSend(drone -> drones.get(drone).run(now, world.isStalled(now), second == seconds)));
  }

  @Override
  public Subscription subscribe(String... channels) {
    Queue<byte[]> queue = Channels.isOfDrones(channels[0]) ? toLeader : echoes;
    Thread leaderThread = Thread.currentThread();
    return new Subscription() {
      @Override
      public Optional<byte[]> next(Duration timeout) {
        synchronized (SimulatedSwarm.this) {
          if (!Thread.currentThread().getName().equals("orca-inbox")) {
            reader = Thread.currentThread();
          }
          if (queue.isEmpty() && timeout.isPositive() && reader.equals(leaderThread)) {
            pass(timeout);
          }
          if (!queue.isEmpty() || reader.equals(leaderThread)) {
            return Optional.ofNullable(queue.poll());
          }
        }
        LockSupport.parkNanos(timeout.toNanos());
        return Optional.empty();
      }

      @Override
      public void add(String channel) {}

      @Override
      public void remove(String channel) {}

      @Override
      public void close() {}
    };
  }

  @Override
  public void close() {}
}
