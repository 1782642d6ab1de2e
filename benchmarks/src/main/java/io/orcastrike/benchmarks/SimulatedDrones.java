package io.orcastrike.benchmarks;

import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.load.PlanLine;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.CountAggregator;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.DroneStateMachine;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.FinalReportBuilder;
import io.orcastrike.core.internal.protocol.Identity;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.PreparedTest;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Many drones in one process that speak the protocol and make no load: each second each of them
 * sends what its series recorded, 100 values each. For {@link SwarmSize}, in a process of its own.
 */
final class SimulatedDrones {
  private static final long SECOND = 1_000_000_000L;
  private static final Duration TICK = Duration.ofMillis(10);

  private final Transport transport;
  private final Channels channels;
  private final Clock clock = Clock.system();
  private final List<PlanLine> canonical;
  private final int seconds;
  private final RecordedSeconds recorded;
  private final List<Drone> drones = new ArrayList<>();
  private final Transport.Subscription broadcast;
  private boolean over;

  private final class Drone {
    private final Identity identity;
    private final String process;
    private final DroneStateMachine machine;
    private final Transport.Subscription own;
    private final CountAggregator sums = new CountAggregator();
    private final int number;
    private long t0;
    private int cut;
    private boolean admitted;
    private boolean loading;
    private boolean stopping;

    Drone(int number) throws IOException {
      identity = new Identity("process-%s-%s".formatted(ProcessHandle.current().pid(), number));
      process = identity.process();
      this.number = number;
      machine =
          new DroneStateMachine(
              process, "drone-" + number, "", ProtocolTiming.SWARM, channels, now());
      own = transport.subscribe(channels.drone(process));
    }

    void perform(List<Effect> effects) {
      for (Effect effect : effects) {
        switch (effect) {
          case Effect.Send send -> send(send);
          case Effect.Prepare prepare -> prepare(prepare.run());
          case Effect.Begin begin -> {
            t0 = begin.t0();
            loading = true;
          }
          case Effect.Stop _, Effect.Abort _ -> stopping = true;
          case Effect.Release _ -> {
            loading = false;
            over |= admitted;
          }
          default -> {}
        }
      }
    }

    private void send(Effect.Send send) {
      try {
        transport.publish(send.channel(), Codec.encode(send.envelope().from(identity)));
      } catch (IOException _) {
        // it will be resent
      }
    }

    private void prepare(String run) {
      admitted = true;
      try {
        broadcast.add(channels.heartbeat(run));
        Duration length = Duration.ofSeconds(seconds);
        perform(machine.prepared(new PreparedTest(canonical, length, length, List.of()), now()));
      } catch (IOException e) {
        perform(machine.withdraw(e.toString(), now()));
      }
    }

    void step() throws InterruptedException, CodecException {
      Optional<byte[]> bytes = own.next(Duration.ZERO);
      while (bytes.isPresent()) {
        perform(machine.receive(Codec.decode(bytes.get()), now()));
        bytes = own.next(Duration.ZERO);
      }
      int second = (int) Math.floorDiv(clock.nanos() - t0, SECOND);
      if (loading && (stopping || second >= seconds)) {
        loading = false;
        MetricsSnapshot last = snapshot(Math.max(cut + 1, second));
        perform(machine.ended(last, last(), now()));
      } else if (loading && second > cut && machine.hasRoom()) {
        perform(machine.recorded(snapshot(second), now()));
      }
      perform(machine.tick(now()));
    }

    private MetricsSnapshot snapshot(int to) {
      MetricsSnapshot snapshot = recorded.snapshot(number, cut, to);
      cut = to;
      sums.add(snapshot);
      return snapshot;
    }

    private Message.FinalReport last() {
      return FinalReportBuilder.builder()
          .failure("")
          .sums(sums.build())
          .loadMicros(cut * 1_000_000L)
          .build();
    }
  }

  private SimulatedDrones(Transport transport, String namespace, Plan plan, int count, int series)
      throws IOException {
    this.transport = transport;
    this.channels = new Channels(namespace);
    this.canonical =
        RunPlan.of(plan, new PlanOverrides(1, 1, Optional.empty()), getClass().getClassLoader())
            .canonical();
    this.seconds = (int) plan.duration().toSeconds();
    this.recorded = new RecordedSeconds(series);
    this.broadcast = transport.subscribe(channels.announce());
    for (int i = 0; i < count; i++) {
      drones.add(new Drone(i));
    }
  }

  /**
   * Runs them until their run is over; the arguments are address, namespace, seconds, count, and
   * how many series each has.
   */
  public static void main(String... arguments) throws Exception {
    try (RedisTransport transport = RedisTransport.connect(RedisAddress.of(arguments[0]))) {
      Plan plan = SwarmSize.plan(Integer.parseInt(arguments[2]));
      SimulatedDrones drones =
          new SimulatedDrones(
              transport,
              arguments[1],
              plan,
              Integer.parseInt(arguments[3]),
              Integer.parseInt(arguments[4]));
      System.out.println("ready");
      drones.serve();
    }
  }

  /** What is said to all is decoded once for all. */
  private void serve() throws InterruptedException, CodecException {
    long end = clock.nanos() + 180 * SECOND;
    while (!over && clock.nanos() < end) {
      for (Optional<byte[]> bytes = broadcast.next(TICK);
          bytes.isPresent();
          bytes = broadcast.next(Duration.ZERO)) {
        Envelope envelope = Codec.decode(bytes.get());
        for (Drone drone : drones) {
          drone.perform(drone.machine.receive(envelope, now()));
        }
      }
      for (Drone drone : drones) {
        drone.step();
      }
    }
    clock.sleepUntil(clock.nanos() + SECOND / 5); // for messages in flight
  }

  private ClockReading now() {
    return new ClockReading(clock.nanos(), clock.wallNanos());
  }
}
