package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.metrics.CountAggregator;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.EncodedOverrides;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.InvitationBuilder;
import io.orcastrike.core.internal.protocol.LeaderSettings;
import io.orcastrike.core.internal.protocol.LeaderSettingsBuilder;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.Message.Order;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.internal.protocol.ProtocolTimingBuilder;
import io.orcastrike.core.internal.protocol.TeamMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** A simulated leader: the real state machine, with a journal and results. */
final class SimLeader extends Participant {
  private static final long SECOND = 1_000_000_000L;

  final Spec spec;
  private final SplittableRandom random;
  private final Truth truth;
  private final String heartbeats;
  private final String toLeader;
  private final SimJournal journal = new SimJournal();
  private final Map<Integer, CountAggregator> merged = new HashMap<>();
  private final Map<String, Long> nextBatch = new HashMap<>();
  private final Map<Integer, Message.FinalReport> lasts = new HashMap<>();
  private final Map<String, Long> fairAtSign = new HashMap<>();
  private final Map<String, Long> newest = new HashMap<>();
  private LeaderStateMachine machine;
  private final LeaderSettings role;
  private final PausingInbox reader;
  private long t0;
  private long controls;
  private int performsToLive = -1;
  private long fairNanos;
  private long tickedAt;
  private long syncedAt;
  private boolean ordered;
  private boolean overdue;
  private boolean wentSeen;

  /** When {@code setUp} or {@code tearDown} returns; 0 until it is called. */
  private long setUpUntil;

  private long tearDownUntil;
  private String outcome = "";
  private final Set<String> placed = new HashSet<>();
  boolean gone;
  boolean over;

  SimLeader(World world, SkewedClock clock, Spec spec, SplittableRandom random) {
    super(world, clock);
    this.spec = spec;
    this.random = random;
    this.truth = world.truth(spec.run());
    this.heartbeats = world.channels.heartbeat(spec.run());
    this.toLeader = world.channels.leader(spec.run());
    this.role = role();
    this.machine = new LeaderStateMachine(role, clock.now());
    this.reader = world.pauses == null ? null : new PausingInbox(this);
  }

  private LeaderSettings role() {
    Message.Invitation invitation =
        InvitationBuilder.builder()
            .rowsDigest("")
            .test("test")
            .overrides(EncodedOverrides.of(new PlanOverrides(1, 1, Optional.empty())))
            .min(spec.min())
            .max(spec.max())
            .build();
    return LeaderSettingsBuilder.builder()
        .run(spec.run())
        .process("leader-" + spec.run())
        .invitation(invitation)
        .canonical(World.PLAN)
        .everyone(spec.everyone())
        .losses(spec.losses())
        .timing(
            ProtocolTimingBuilder.builder(ProtocolTiming.SWARM)
                .quorumWithin(world.quorumWithin(spec.run()))
                .build())
        .channels(world.channels)
        .build();
  }

  @Override
  boolean hears(String channel) {
    return channel.equals(toLeader) || channel.equals(heartbeats);
  }

  @Override
  long tickNanos() {
    return Math.max(50_000_000L, machine.nextTick(clock.now()) - clock.nanos());
  }

  int losses() {
    return machine.losses().size();
  }

  boolean isDone() {
    return over || gone;
  }

  boolean isRunning() {
    return alive && machine.state() == LeaderStateMachine.State.RUNNING;
  }

  /** Tells whether a team is chosen and T0 is still ahead. */
  boolean isStarting() {
    return machine.state().compareTo(LeaderStateMachine.State.ANNOUNCING) > 0 && elapsed() <= 0;
  }

  /** Returns the nanoseconds since T0; 0 until the team goes. */
  long elapsed() {
    return wentSeen ? clock.wallNanos() - t0 : 0;
  }

  /** Reads a clock or a message; the process may be paused just before and just after. */
  <T> T pausing(Supplier<T> reading) {
    if (world.pauses == null) {
      return reading.get();
    }
    world.pauses.maybePause(this);
    T read = reading.get();
    world.pauses.maybePause(this);
    return read;
  }

  @Override
  void receive(Bus.Arrival arrival) {
    Envelope heard = arrival.envelope();
    noteSign(heard);
    if (world.pool != null) {
      world.pool.run(spec.run()).heard(heard);
    }
    if (reader != null) {
      reader.add(arrival);
      return;
    }
    if (world.mistake == Mistake.CONTROL_WITHOUT_ORDER) {
      heard = SimDrone.numbered(heard, ++controls, heard.header().sentAt());
    }
    if (world.mistake == Mistake.ADDS_DOUBLES && heard.message() instanceof Message.Batch batch) {
      int place = place(heard.header().sender());
      if (place >= 0) {
        merge(place, batch);
      }
    }
    perform(machine.receive(heard, clock.now()));
  }

  /** A heartbeat counts only if it is newer than the drone's earlier messages. */
  private void noteSign(Envelope heard) {
    Header from = heard.header();
    if (heard.message() instanceof Message.Batch) {
      return;
    }
    boolean news = from.number() > newest.getOrDefault(from.sender(), 0L);
    newest.merge(from.sender(), from.number(), Math::max);
    if (news && heard.message() instanceof Message.DroneHeartbeat) {
      fairAtSign.put(from.sender(), fairNanos);
    }
  }

  private int place(String process) {
    for (int i = 0; i < truth.team().size(); i++) {
      if (truth.team().get(i).process().equals(process)) {
        return i;
      }
    }
    return -1;
  }

  @Override
  void tick() {
    boolean fair = !world.bus.isWiped() && world.now() >= Math.max(muteUntil, deafUntil);
    fairNanos += fair ? Math.min(world.now() - tickedAt, SECOND) : 0;
    tickedAt = world.now();
    List<Effect> effects = new ArrayList<>(reader == null ? List.of() : reader.next(machine));
    effects.addAll(machine.tick(pausing(clock::now)));
    long overdueAt = world.loadEnd(spec) + ProtocolTiming.MAX_CLEANUP.plusMinutes(1).toNanos();
    if (!truth.team().isEmpty() && world.now() > overdueAt && !overdue) {
      overdue = true;
      effects.addAll(machine.order(Order.ABORT, "the run did not end in time", clock.now()));
    }
    perform(effects);
    if (alive) {
      callTest();
    }
  }

  /** Sets up and tears down, which takes time. */
  private void callTest() {
    if (machine.state() == LeaderStateMachine.State.SETTING_UP) {
      if (setUpUntil == 0) {
        long held = world.living().stream().filter(drone -> drone.isIn(spec.run())).count();
        truth.check(
            !world.isFaultless() || held >= spec.min(),
            "only a run that has its drones is set up",
            "%d of %d",
            held,
            spec.min());
        setUpUntil = world.now() + world.situations.leaderDelay();
        world.changed(setUpUntil);
      }
      if (world.now() >= setUpUntil) {
        perform(machine.prepare(role, clock.now()));
      }
    } else if (machine.state() == LeaderStateMachine.State.HOLDING) {
      if (tearDownUntil == 0) {
        tearDownUntil = world.now() + (setUpUntil == 0 ? 0 : world.situations.leaderDelay());
        world.changed(tearDownUntil);
        outcome = outcome();
      }
      if (world.now() >= tearDownUntil) {
        truth.check(outcome.equals(outcome()), "a hold changes no outcome", "%s", outcome);
        perform(machine.release(clock.now()));
      }
    }
  }

  private String outcome() {
    return "%s %s %s".formatted(machine.failure(), machine.losses(), nextBatch);
  }

  void left(String process) {
    placed.remove(process);
  }

  boolean isSetUp() {
    return setUpUntil != 0 && world.now() >= setUpUntil;
  }

  /**
   * Tells whether the run is between its {@code setUp} and the end of its {@code tearDown}, and
   * needs a drone.
   */
  boolean needs(String process) {
    return alive
        && setUpUntil != 0
        && (tearDownUntil == 0 || world.now() < tearDownUntil)
        && (wentSeen ? place(process) >= 0 : placed.contains(process));
  }

  void order(Order order) {
    if (alive && !machine.hasEnded()) {
      ordered = true;
      world.counts.ordered++;
      perform(machine.order(order, "by hand", clock.now()));
    }
  }

  /** Dies while it does what it wants to do for the so-manieth time. */
  void crashSoon(int performs) {
    performsToLive = performs;
  }

  private void perform(List<Effect> effects) {
    if (!alive) {
      return;
    }
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Log log -> {
          if (log.envelope().message() instanceof Message.TeamFormed) {
            world.formed();
          }
          boolean decision = log.envelope().message() instanceof Message.Lost;
          if (!decision || world.mistake != Mistake.DECISIONS_NOT_JOURNALLED) {
            journal.write(log.envelope());
          }
        }
        case Effect.Merge merge -> {
          if (world.mistake != Mistake.ADDS_DOUBLES) {
            merge(merge.drone(), merge.batch());
          }
        }
        case Effect.Lost lost -> lost(lost);
        case Effect.Over _ -> over = true;
        default -> {}
      }
    }
    if (!over && !effects.isEmpty() && performsToLive >= 0 && performsToLive-- == 0) {
      die(effects);
      return;
    }
    sync();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send send) {
        send(send);
      } else if (effect instanceof Effect.Go go) {
        went(go);
      }
    }
    if (over) {
      alive = false;
      checkResults();
    }
  }

  private void went(Effect.Go go) {
    wentSeen = true;
    t0 = go.t0();
    truth.went(go.team(), go.t0());
    go.team().forEach(member -> fairAtSign.put(member.process(), fairNanos));
    world.went(this);
  }

  private void sync() {
    if (world.mistake != Mistake.ACKNOWLEDGES_BEFORE_SYNC || world.now() > syncedAt + SECOND) {
      syncedAt = world.now();
      journal.sync();
    }
  }

  /** What was written and not synced may be there, in part; what was to be sent may be sent. */
  private void die(List<Effect> effects) {
    if (random.nextBoolean()) {
      sync();
      for (Effect effect : effects) {
        if (effect instanceof Effect.Send send && random.nextBoolean()) {
          send(send);
        } else if (effect instanceof Effect.Go go) {
          went(go);
        }
      }
    } else if (world.mistake != Mistake.ACKNOWLEDGES_BEFORE_SYNC) {
      journal.syncInPart(random);
    }
    journal.tear();
    alive = false;
    gone = true;
    inbox.clear();
    world.changed(world.now());
    recover();
  }

  /** Recovers the report from the journal, which must hold all that drones may have discarded. */
  private void recover() {
    merged.clear();
    nextBatch.clear();
    lasts.clear();
    truth.ledger.forget();
    boolean went = !truth.team().isEmpty();
    wentSeen = false;
    machine = new LeaderStateMachine(role, clock.now());
    for (Envelope entry : journal.safe()) {
      for (Effect effect : machine.restore(entry, clock.now())) {
        if (effect instanceof Effect.Merge merge) {
          merge(merge.drone(), merge.batch());
        } else if (effect instanceof Effect.Go) {
          wentSeen = true;
        }
      }
    }
    truth.recovered(wentSeen, machine.losses());
    for (TeamMember member : truth.team()) {
      long next = nextBatch.getOrDefault(member.process(), 1L);
      truth.check(
          !went || next >= truth.part(member.process()).acknowledged(),
          "acknowledged data survives the leader",
          "%s may forget all before %d, the journal has all before %d",
          member.process(),
          truth.part(member.process()).acknowledged(),
          next);
    }
    if (went) {
      truth.ledger.verify(machine::isContiguous);
      world.counts.recovered++;
    }
  }

  private void send(Effect.Send send) {
    Envelope envelope = send.envelope();
    if (world.pool != null) {
      world.pool.run(spec.run()).sent(send.channel(), envelope.message());
    }
    if (envelope.message() instanceof Message.Acknowledgement answer) {
      String process = send.channel().substring(send.channel().lastIndexOf(':') + 1);
      truth.part(process).acknowledged(answer.nextBatch());
      if (answer.view() == Message.Membership.WELCOME
          || answer.view() == Message.Membership.RESERVED) {
        placed.add(process);
      } else if (machine.state() == LeaderStateMachine.State.RESERVING) {
        placed.remove(process);
      }
    } else if (envelope.message() instanceof Message.Lost lost) {
      truth.said(lost.loss());
    } else if (envelope.message() instanceof Message.LeaderHeartbeat) {
      if (world.mistake == Mistake.LOSS_IN_SECONDS) {
        Envelope own = envelope;
        world.at(world.now() + 1, () -> hearOwn(own));
      }
    }
    publish(send.channel(), envelope);
  }

  private void hearOwn(Envelope own) {
    if (alive && !isPaused()) {
      perform(machine.receive(own, clock.now()));
    }
  }

  private void merge(int drone, Message.Batch batch) {
    String process = truth.process(drone);
    long next = nextBatch.getOrDefault(process, 1L);
    truth.check(
        batch.number() >= next,
        "a batch is added at most once",
        "%d of %s after %d",
        batch.number(),
        process,
        next - 1);
    nextBatch.put(process, batch.number() + 1);
    CountAggregator sums = merged.computeIfAbsent(drone, _ -> new CountAggregator());
    if (batch.snapshot() != null) {
      sums.add(batch.snapshot());
    }
    if (batch.last() != null) {
      lasts.put(drone, batch.last());
    }
    long started = started(drone);
    long recorded = World.started(truth.part(process).total());
    truth.check(
        started <= recorded, "merged ≤ recorded", "%d of %d of %s", started, recorded, process);
    truth.part(process).merged(sums.build(), false);
    if (batch.snapshot() != null) {
      truth.ledger.merge(drone, batch.snapshot());
    }
  }

  private long started(int drone) {
    CountAggregator sums = merged.get(drone);
    return sums == null ? 0 : World.started(sums.build());
  }

  private void lost(Effect.Lost lost) {
    String process = truth.process(lost.loss().drone());
    world.lost(this);
    truth.check(
        !lost.reason().contains(" must "), "no honest drone is expelled", "%s", lost.reason());
    truth.check(
        !lost.reason().startsWith("it missed the start") || !truth.part(process).hasBegun(),
        "a drone that has begun never misses the start",
        "%s",
        process);
    if (!lost.reason().startsWith("no heartbeat")) {
      return;
    }
    long fair = fairNanos - fairAtSign.getOrDefault(process, 0L);
    truth.check(
        fair >= 10 * SECOND,
        "nobody is lost while the bus is away",
        "%s, after %.1f s of bus",
        process,
        fair / 1e9);
    SimDrone drone = world.drone(process);
    long sound = Math.max(Math.max(troubledUntil, world.troubledUntil), drone.troubledUntil);
    truth.check(
        !drone.alive
            || !drone.isLoading()
            || !world.bus.isFair()
            || sound > world.now() - 20 * SECOND,
        "nobody is lost who can be heard",
        "%s",
        process);
  }

  private void checkResults() {
    boolean complete = !truth.team().isEmpty();
    truth.check(wentSeen || !complete, "only who went is complete", "the team went");
    truth.check(
        machine.losses().isEmpty()
            || machine.failure().isPresent()
            || machine.losses().size() <= spec.losses().tolerated() * truth.team().size(),
        "a loss that is not tolerated fails the run",
        "%s",
        machine.losses());
    for (int i = 0; i < truth.team().size(); i++) {
      if (!machine.isContiguous(i)) {
        complete = false;
        truth.check(
            machine.failure().isPresent() || machine.losses().size() > 0,
            "incomplete, and says why",
            "%s",
            truth.process(i));
        continue;
      }
      Part part = truth.part(truth.process(i));
      CountAggregator sums = merged.getOrDefault(i, new CountAggregator());
      truth.check(
          sums.build().equals(part.total()) && lasts.get(i).sums().equals(part.total()),
          "complete means equal",
          "%s: merged %s, recorded %s",
          truth.process(i),
          sums.build().loads(),
          part.total().loads());
      part.merged(sums.build(), true);
    }
    if (!truth.team().isEmpty()) {
      new Accounts(truth, spec, machine, merged, lasts).check(world.mistake, complete);
      truth.ledger.verify(machine::isContiguous);
    }
    world.ended(this, complete, machine.failure().orElse(""), ordered);
  }
}
