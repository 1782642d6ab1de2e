package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.internal.load.SimulatedLoad;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.DroneStateMachine;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.FinalReportBuilder;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Identity;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.PreparedTest;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.internal.protocol.RefusalKind;
import io.orcastrike.core.internal.recorder.ErrorReader;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.result.internal.DroneHealthData;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** A simulated drone: the real state machine, with iterations that take no time. */
final class SimDrone extends Participant {
  private static final long SECOND = 1_000_000_000L;

  private final String identity;
  final String process;
  final String name;
  private final SplittableRandom random;
  private final DroneStateMachine machine;
  private final boolean refuses;
  private final boolean restarts;
  private final long tickNanos;
  private final Set<String> channels = new HashSet<>();
  private final Set<String> sentBefore = new HashSet<>();
  private String run = "";
  private boolean engaged;

  /** The run that it has asked for a place, until it leaves. */
  private String holder = "";

  /** Whether it has heard that it has a place there. Even a calm bus can lose every such answer. */
  private boolean knowsItsPlace;

  private long cutAllAt;
  private boolean hasCutAll;

  /** By its own clock, when the drone must have left its run, or be rid of the test's threads. */
  private long freeBy = Long.MAX_VALUE;

  private boolean hasStuckThread;
  private boolean needsNewJvm;
  private long preparedAt = Long.MAX_VALUE;
  private SimulatedLoad load;
  private Spec spec;
  private long t0;
  private long overAt;
  private int cut;
  private MetricsRecorder recorder;
  private SimLedger.Writer writer;
  private String failure = "";
  private long controls;
  private long dataSentAt = Long.MIN_VALUE;

  /**
   * Makes a drone.
   *
   * @param identity which it truly is
   * @param process which it says it is
   */
  SimDrone(
      World world,
      SkewedClock clock,
      String identity,
      String process,
      String name,
      SplittableRandom random) {
    super(world, clock);
    this.identity = identity;
    this.process = process;
    this.name = name;
    this.random = random;
    this.refuses = random.nextInt(25) == 0 && !world.crowded;
    this.restarts = world.pool != null && world.pool.restarts(name);
    this.tickNanos = (20 + random.nextInt(180)) * 1_000_000L;
    this.machine =
        new DroneStateMachine(process, name, "", ProtocolTiming.SWARM, world.channels, clock.now());
    if (restarts) {
      machine.awaitInvitations(clock.now());
    }
    subscribe();
  }

  @Override
  boolean hears(String channel) {
    return channels.contains(channel);
  }

  @Override
  long tickNanos() {
    return Math.max(
        tickNanos, machine.isInRun() ? machine.nextTick(clock.now()) - clock.nanos() : SECOND);
  }

  Identity secret() {
    return new Identity(identity);
  }

  boolean isFree() {
    return !machine.isInRun() && !hasStuckThread;
  }

  boolean isIn(String id) {
    return holder.equals(id);
  }

  boolean isLoading() {
    return load != null;
  }

  String run() {
    return run;
  }

  /** Returns when it last sent results, or said that it has some. */
  long dataSentAt() {
    return dataSentAt;
  }

  @Override
  void receive(Bus.Arrival arrival) {
    Envelope heard = arrival.envelope();
    if (load != null && random.nextBoolean()) {
      advance(); // its starters are other threads, and may be the first
    }
    world.truth(heard.header().run()).part(process).heard(arrival);
    if (heard.message() instanceof Message.Acknowledgement answer && isIn(heard.header().run())) {
      knowsItsPlace |= answer.view() == Membership.RESERVED || answer.view() == Membership.WELCOME;
    }
    if (world.mistake == Mistake.NONE) {
      perform(machine.receive(heard, clock.now()));
    } else {
      mistake(heard).forEach(envelope -> perform(machine.receive(envelope, clock.now())));
    }
    boolean sound = world.bus.isQuick() && world.isLongAfter(troubledUntil);
    if (heard.message() instanceof Message.LeaderHeartbeat heartbeat && sound && engaged) {
      world.truth(run).heardGo(process, heard.header(), heartbeat);
    }
  }

  private List<Envelope> mistake(Envelope heard) {
    Header header = heard.header();
    return switch (world.mistake) {
      case LEASE_FROM_RECEIPT ->
          heard.message() instanceof Message.Acknowledgement
              ? List.of(
                  numbered(heard, header.number(), world.leaderClock(header.run()).wallNanos()))
              : List.of(heard);
      case LEASE_BY_BROADCAST ->
          heard.message() instanceof Message.LeaderHeartbeat
              ? List.of(
                  heard,
                  new Envelope(
                      header,
                      new Message.Acknowledgement(
                          Membership.WELCOME, "", 0, Long.MAX_VALUE / 2, 1)))
              : List.of(heard);
      case STARTS_IN_ONE_PHASE -> {
        Envelope doubled = numbered(heard, 2 * header.number(), header.sentAt());
        if (!(heard.message() instanceof Message.Start start)) {
          yield List.of(doubled);
        }
        Message go = new Message.LeaderHeartbeat(Message.Order.RUN, "", start.t0(), Map.of());
        Envelope odd = numbered(heard, 2 * header.number() + 1, header.sentAt());
        yield List.of(doubled, new Envelope(odd.header(), go));
      }
      case CONTROL_WITHOUT_ORDER, FOLLOWS_OLD_STARTS ->
          List.of(numbered(heard, ++controls, header.sentAt()));
      default -> List.of(heard);
    };
  }

  static Envelope numbered(Envelope envelope, long number, long sentAt) {
    Header from = envelope.header();
    return new Envelope(
        new Header(from.version(), from.run(), from.leader(), from.sender(), number, sentAt),
        envelope.message());
  }

  @Override
  void tick() {
    if (needsNewJvm && !machine.owesResults(clock.now())) {
      perform(machine.exit(clock.now()));
      world.counts.restarts++;
      restart(world.pool.restartNanos(name));
      return;
    }
    if (isFree() && !needsNewJvm) {
      machine.cleanedUp();
    }
    if (world.now() >= preparedAt) {
      preparedAt = Long.MAX_VALUE;
      perform(world.pool != null ? answer() : refuses ? refuse() : prepared());
    }
    if (load != null) {
      tickLoad();
    }
    perform(machine.tick(clock.now()));
    if (alive && clock.nanos() >= freeBy) {
      throw new Violation("a drone is free in time", "%s is held by %s".formatted(process, run));
    }
  }

  private void restart(long nanos) {
    alive = false;
    world.at(world.now() + nanos, () -> world.join(name, clock));
  }

  private void tickLoad() {
    advance();
    if (load.hasLapsed()) {
      perform(machine.lapsed("its lease had run out when a number was due", clock.now()));
    }
    if (load == null) {
      return;
    }
    if (load.isOver() && overAt == 0) {
      overAt = world.now() + random.nextLong(SECOND) + world.situations.cleanupDelay();
      cutAllAt = world.now() + SECOND / 5;
    }
    int second = (int) Math.max(0, (clock.nanos() - t0) / SECOND);
    if (overAt != 0 && world.now() >= overAt) {
      MetricsSnapshot snapshot = cutRest(second);
      Message.FinalReport last = last();
      load = null;
      perform(machine.ended(snapshot, last, clock.now()));
    } else if (overAt != 0 && !hasCutAll && world.now() >= cutAllAt && machine.hasRoom()) {
      // The last seconds, and then a snapshot after the load, do not wait for a slow cleanup.
      List.of(cutRest(second), cutRest(second))
          .forEach(snapshot -> perform(machine.recorded(snapshot, clock.now())));
    } else if (overAt == 0 && second > cut && machine.hasRoom()) {
      perform(machine.recorded(snapshot(second), clock.now()));
    }
  }

  private MetricsSnapshot cutRest(int second) {
    int to = hasCutAll ? cut : Math.max(cut + 1, second);
    hasCutAll = true;
    return snapshot(to);
  }

  private void leave(String reason) {
    SimLeader leader = world.leader(holder);
    boolean isAtLimit = reason.endsWith("after its latest end");
    world.counts.heldTooLong += isAtLimit && load == null ? 1 : 0;
    world
        .truth(holder)
        .check(
            !world.isFaultless()
                || !leader.needs(process)
                || !knowsItsPlace
                || isAtLimit
                || reason.equals("the drone refused it"),
            "a run keeps its drones from setUp to tearDown",
            "%s left: %s",
            process,
            reason);
    leader.left(process);
    holder = "";
    knowsItsPlace = false;
  }

  private void advance() {
    load.advance(
        (number, warm) -> {
          world.truth(run).started(identity, process, number, warm);
          writer.write(recorder.second(clock.nanos()));
        });
  }

  private MetricsSnapshot snapshot(int to) {
    if (to > cut) { // no write ends after the load
      writer.beforeCut();
    }
    MetricsSnapshot snapshot =
        overAt == 0
            ? recorder.cut(to, DroneHealthData.UNKNOWN, 0, 0, 0)
            : recorder.cutAll(to, DroneHealthData.UNKNOWN);
    if (cut < spec.warmUp() && spec.warmUp() < to) {
      world.counts.joinedSlices++;
      snapshot = world.mistake == Mistake.JOINS_ACROSS_WARM_UP ? Sides.joined(snapshot) : snapshot;
    }
    cut = to;
    world.truth(run).part(process).recorded(snapshot);
    return snapshot;
  }

  private Message.FinalReport last() {
    return FinalReportBuilder.builder()
        .failure(failure)
        .sums(world.truth(run).part(process).total())
        .notReached(Map.of("load", load.notReached()))
        .build();
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Send send -> send(send);
        case Effect.Prepare prepare -> prepare(prepare);
        case Effect.Begin begin -> begin(begin);
        case Effect.Stop stop -> stop("");
        case Effect.Abort abort -> stop(abort.failure());
        case Effect.Lease lease -> {
          if (load != null) {
            load.renew(lease.until());
          }
        }
        case Effect.Release release -> {
          leave(release.reason());
          needsNewJvm |= restarts && engaged;
          hasStuckThread = engaged && world.trait(run) == World.Trait.IGNORES_INTERRUPTS;
          engaged = false;
          freeBy = hasStuckThread ? clock.nanos() + 120 * SECOND : Long.MAX_VALUE;
          load = null;
          preparedAt = Long.MAX_VALUE;
        }
        case Effect.Unfit _ -> {
          world.counts.unfit++;
          restart(2 * SECOND);
        }
        case Effect.Downloaded _ -> throw new AssertionError("no simulated run has rows");
        case Effect.Follow _ -> throw new AssertionError("no simulated workload waits");
        case Effect.Discarded _ -> world.counts.discarded++;
        case Effect.OfLeader _ -> {}
      }
    }
  }

  private void send(Effect.Send send) {
    Envelope envelope = send.envelope();
    if (holder.isEmpty()
        && (envelope.message() instanceof Message.Reserve
            || envelope.message() instanceof Message.Preparing)) {
      holder = envelope.header().run();
      freeBy = clock.nanos() + 7_200 * SECOND;
    }
    if (envelope.message() instanceof Message.DroneHeartbeat heartbeat) {
      if (heartbeat.phase() != Message.Phase.RELEASED) {
        dataSentAt = world.now();
        if (world.mistake == Mistake.BATCHES_AS_ONLY_SIGN) {
          return;
        }
      }
    } else if (envelope.message() instanceof Message.Batch batch) {
      String key = envelope.header().run() + batch.number();
      if (world.mistake == Mistake.DOES_NOT_REPEAT && !sentBefore.add(key)) {
        return;
      }
    }
    world.truth(envelope.header().run()).part(process).said(envelope);
    publish(send.channel(), envelope);
  }

  private void prepare(Effect.Prepare prepare) {
    world.truth(prepare.run()).check(!engaged, "a drone is in one team at a time", "%s", process);
    run = prepare.run();
    world.truth(run).check(world.leader(run).isSetUp(), "prepare follows setUp", "%s", process);
    spec = world.spec(run);
    engaged = true;
    preparedAt = world.now() + random.nextLong(random.nextBoolean() ? SECOND / 10 : 2 * SECOND);
    if (world.trait(run).hangs()) {
      preparedAt = Long.MAX_VALUE;
    } else if (world.pool != null) {
      preparedAt += world.pool.run(run).prepareNanos();
    }
    freeBy = clock.nanos() + 3_630 * SECOND;
    subscribe();
  }

  private void subscribe() {
    channels.clear();
    channels.add(world.channels.announce());
    channels.add(world.channels.drone(process));
    machine.heard().forEach(heard -> channels.add(world.channels.heartbeat(heard)));
  }

  private void begin(Effect.Begin begin) {
    Truth truth = world.truth(run);
    truth.part(process).began(identity);
    long late = clock.nanos() - begin.t0();
    truth.check(late <= 2 * SECOND, "begins at most 2 s late", "%s by %d ns", process, late);
    trouble(world.now());
    freeBy = clock.nanos() + (spec.seconds() + 300) * SECOND;
    t0 = begin.t0();
    overAt = 0;
    cut = 0;
    hasCutAll = false;
    writer = truth.ledger.new Writer(begin.number());
    recorder =
        new MetricsRecorder(
            t0, Set.of(), new ErrorReader("", UnaryOperator.identity()), writer.recorder);
    failure = "";
    load =
        new SimulatedLoad(
            begin.number(),
            begin.of(),
            spec.rate(),
            spec.seconds(),
            spec.warmUp(),
            clock,
            begin.t0(),
            begin.leaseUntil(),
            recorder);
  }

  private void stop(String why) {
    if (load == null) {
      return;
    }
    if (!why.isEmpty() && failure.isEmpty() && overAt == 0) {
      failure = why;
      world.counts.lapsed++;
      trouble(Long.MAX_VALUE);
    }
    load.stop();
    world.truth(run).part(process).bar("its load was stopped");
  }

  private List<Effect> prepared() {
    Duration length = Duration.ofSeconds(spec.seconds());
    return machine.prepared(new PreparedTest(World.PLAN, length, length, List.of()), clock.now());
  }

  private List<Effect> answer() {
    return switch (world.pool.run(run).answer(name)) {
      case JOINS -> prepared();
      case OVER_LIMITS -> machine.refused(Pool.TOO_FAST, RefusalKind.OVER_LIMITS, clock.now());
      case REFUSES, REFUSES_ONCE ->
          machine.refused("test not found", RefusalKind.OTHER, clock.now());
    };
  }

  private List<Effect> refuse() {
    return machine.refused("policy", RefusalKind.values()[random.nextInt(3)], clock.now());
  }
}
