package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.CHANNELS;
import static io.orcastrike.core.internal.protocol.Times.LEADER;
import static io.orcastrike.core.internal.protocol.Times.PLAN;
import static io.orcastrike.core.internal.protocol.Times.RUN;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.leader.DroneMessageReader;
import io.orcastrike.core.internal.leader.RunResults;
import io.orcastrike.core.internal.ledger.LedgerReading;
import io.orcastrike.core.internal.ledger.WriteHistory;
import io.orcastrike.core.internal.ledger.WriteIds;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.ledger.Writes;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.metrics.RunAggregator;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.protocol.LeaderStateMachine.State;
import io.orcastrike.core.internal.protocol.Message.Order;
import io.orcastrike.result.LedgerResult;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A run with honest drones and a hostile one, in virtual time; the seed determines everything.
 * Whatever the hostile one sends, the others' numbers stay exact, and the leader's work and memory
 * within bounds.
 */
final class HostileRun {
  static final int HONEST = 2;
  private static final int SECONDS = 4;
  private static final long STEP_MILLIS = 250;
  private static final long SECOND = 1_000_000_000L;

  /** An aborted run whose drone does not end takes a minute, its release half a one. */
  private static final int MAX_SECONDS = 240;

  /** That is 64 MB where tests have a gigabyte. */
  private static final long MAX_MEMORY = Runtime.getRuntime().maxMemory() / 16;

  private static final Plan TEST =
      Plan.named("shop")
          .load(
              "shoppers",
              LoadProfile.arrivalRate(Rate.perSecond(5)).hold(Duration.ofSeconds(SECONDS)))
          .scenario("pay", _ -> {})
          .verify(Ledger.named("orders"), Duration.ZERO, (_, _) -> {})
          .build();

  private static final WriteIds IDS = WriteIds.of(RUN, TEST);

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final Times times = new Times();
  private final DroneMessageReader intake = new DroneMessageReader(TEST);
  private final SplittableRandom random;
  private final boolean asBytes;
  private final HostileDrone hostile;
  private final List<Honest> honest = new ArrayList<>();
  private final LeaderStateMachine leader;
  private final LeaderSettings settings;
  private @Nullable RunAggregator aggregation;
  private @Nullable WriteHistory history;
  private final List<String> stored = new ArrayList<>();
  private final List<String> duplicated = new ArrayList<>();
  private List<TeamMember> team = List.of();
  private long starts;
  private long t0;
  private int settled;
  private long allocated;
  private boolean overdue;

  /** A drone that tells the truth. */
  private final class Honest {
    private final Identity identity;
    private final DroneStateMachine machine;
    private final List<MetricsSnapshot> snapshots = new ArrayList<>();
    private WriteRecorder writes = WriteRecorder.NONE;
    private long begunAt;
    private boolean loads;

    Honest(int number) {
      identity = new Identity("honest-" + number);
      machine =
          new DroneStateMachine(
              identity.process(), "h" + number, "", Times.SWARM, CHANNELS, times.now());
    }

    void perform(List<Effect> effects) {
      for (Effect effect : effects) {
        switch (effect) {
          case Effect.Send send -> say(send.envelope());
          case Effect.Prepare _ -> perform(machine.prepared(Times.PREPARED, times.now()));
          case Effect.Begin begin -> {
            begunAt = begin.t0();
            writes = new WriteRecorder(IDS, begin.number());
            loads = true;
          }
          case Effect.Abort abort -> assertThat(snapshots).as(abort.failure()).hasSize(SECONDS);
          default -> {}
        }
      }
    }

    /** As bytes in some runs only: that takes most of the time. */
    private void say(Envelope envelope) {
      if (asBytes) {
        receive(Codec.encode(envelope.from(identity)));
      } else {
        HostileRun.this.perform(leader.receive(envelope, times.now()));
      }
    }

    void tick() {
      long second = Math.floorDiv(times.now().nanos() - begunAt, SECOND);
      if (loads && second > snapshots.size()) {
        MetricsSnapshot next = snapshot(snapshots.size());
        snapshots.add(next);
        loads = snapshots.size() < SECONDS;
        perform(
            loads
                ? machine.recorded(next, times.now())
                : machine.ended(
                    next,
                    Slices.last(Slices.sums(snapshots.toArray(MetricsSnapshot[]::new))),
                    times.now()));
      }
      perform(machine.tick(times.now()));
    }

    private MetricsSnapshot snapshot(int second) {
      MetricsSnapshot snapshot = Slices.of(second, second + 1, 5, 7_000);
      String name = identity.secret() + " " + second;
      SeriesStats step = new SeriesStats(Slices.key(name), Slices.micros(9));
      List<SeriesStats> series = new ArrayList<>(snapshot.series());
      series.add(step);
      return MetricsSnapshotBuilder.builder(snapshot)
          .from(second)
          .to(second + 1)
          .series(series)
          .writes(write(second))
          .build();
    }

    /** Makes three writes, which are stored never, once and twice. */
    private List<Writes> write(int second) {
      WriteRecorder.Log log = writes.log("orders");
      for (int copies = 0; copies < 3; copies++) {
        long counter = log.attempt(second);
        log.end(counter, true, false);
        stored.addAll(Collections.nCopies(copies, log.id(counter)));
      }
      duplicated.add(stored.getLast());
      return writes.cut(false);
    }
  }

  HostileRun(long seed) {
    random = new SplittableRandom(seed);
    asBytes = random.nextInt(16) == 0;
    hostile = new HostileDrone(random.split());
    for (int i = 0; i < HONEST; i++) {
      honest.add(new Honest(i));
    }
    Message.Invitation invitation = Times.invitation(HONEST + 1, HONEST + 1);
    LossPolicy losses = LossPolicy.carryOn(0.5);
    settings =
        LeaderSettingsBuilder.builder()
            .run(RUN)
            .process(LEADER)
            .invitation(invitation)
            .canonical(PLAN)
            .losses(losses)
            .timing(Times.SWARM)
            .channels(CHANNELS)
            .build();
    leader = new LeaderStateMachine(settings, times.now());
  }

  /** Runs to completion, and returns whether the hostile drone was in the team. */
  boolean run() {
    perform(leader.prepare(settings, times.now()));
    for (long millis = 0; leader.state() != State.OVER; millis += STEP_MILLIS) {
      assertThat(millis / 1_000).as("seconds to the end").isLessThan(MAX_SECONDS);
      times.advance(STEP_MILLIS);
      perform(leader.tick(times.now()));
      honest.forEach(Honest::tick);
      // Afterwards, when it only keeps the run from its end, more seldom.
      if (random.nextInt(overdue ? 16 : 2) == 0) {
        beHostile();
      }
      endOverdue();
      if (leader.state() == State.HOLDING) {
        perform(leader.release(times.now()));
      }
    }
    boolean went = !team.isEmpty();
    if (went) {
      check();
    }
    return went;
  }

  private void beHostile() {
    if (team.isEmpty()) {
      receive(hostile.status());
    }
    List<String> others = honest.stream().map(drone -> drone.identity.process()).toList();
    byte[] bytes = hostile.next(others, starts, team.isEmpty() ? -1 : (int) (elapsed() / SECOND));
    long before = threads.getCurrentThreadAllocatedBytes();
    receive(bytes);
    allocated += threads.getCurrentThreadAllocatedBytes() - before;
  }

  private long elapsed() {
    return team.isEmpty() ? 0 : Math.max(0, times.now().wall() - t0);
  }

  /** As the leader does with a run that does not end, only sooner. */
  private void endOverdue() {
    if (!overdue && elapsed() > 2 * SECONDS * SECOND) {
      overdue = true;
      perform(leader.order(Order.ABORT, "the run did not end in time", times.now()));
    }
  }

  private void receive(byte[] bytes) {
    try {
      perform(leader.receive(intake.read(bytes, elapsed()), times.now()));
    } catch (CodecException e) {
      e.from().ifPresent(from -> perform(leader.evict(from, "" + e.getMessage(), times.now())));
    }
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Go go -> {
          team = go.team();
          t0 = go.t0();
          RunPlan plan =
              RunPlan.of(
                  TEST, new PlanOverrides(0, 1, Optional.empty()), getClass().getClassLoader());
          List<String> names = team.stream().map(TeamMember::name).toList();
          RunResults results = new RunResults(() -> plan, names, Duration.ZERO, _ -> settled++);
          aggregation = results.aggregation();
          history = results.writes();
        }
        case Effect.Merge merge -> merge(merge.drone(), merge.batch());
        case Effect.Lost lost -> {
          assertThat(honest)
              .as(lost.reason())
              .extracting(drone -> drone.identity.process())
              .doesNotContain(team.get(lost.loss().drone()).process());
          aggregation.finish(lost.loss().drone());
        }
        default -> {}
      }
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send send) {
        deliver(send);
      }
    }
  }

  private void merge(int drone, Message.Batch batch) {
    if (batch.snapshot() != null) {
      aggregation.add(drone, batch.snapshot(), batch.closes());
      history.add(drone, batch.snapshot().writes());
    }
    if (batch.last() != null) {
      aggregation.finish(drone);
    }
  }

  private void deliver(Effect.Send send) {
    if (send.envelope().message() instanceof Message.Start start) {
      starts = start.t0();
    }
    if (send.envelope().message() instanceof Message.LeaderHeartbeat) {
      perform(leader.receive(send.envelope(), times.now()));
    }
    for (Honest drone : honest) {
      String own = CHANNELS.drone(drone.identity.process());
      if (!send.channel().contains(":drone:") || send.channel().equals(own)) {
        drone.perform(drone.machine.receive(send.envelope(), times.now()));
      }
    }
  }

  private void check() {
    for (Honest drone : honest) {
      int place = team.stream().map(TeamMember::process).toList().indexOf(drone.identity.process());
      assertThat(leader.isContiguous(place)).isTrue();
      assertThat(
              aggregation
                  .drones()
                  .get(place)
                  .agrees(Slices.sums(drone.snapshots.toArray(MetricsSnapshot[]::new))))
          .isTrue();
      assertThat(aggregation.series())
          .filteredOn(series -> series.key().step().startsWith(drone.identity.secret()))
          .hasSize(SECONDS)
          .allMatch(series -> series.count() == 1);
    }
    checkLedger();
    assertThat(settled).isLessThan(MAX_SECONDS);
    // Nobody holds more than was allocated; what is garbage does not count.
    if (allocated > MAX_MEMORY) {
      long held = used();
      aggregation = null;
      history = null;
      assertThat(held - used()).isLessThan(MAX_MEMORY);
    }
  }

  /** Nothing of the hostile drone is stored, so whatever it has acknowledged is lost. */
  private void checkLedger() {
    LedgerReading reading = history.reading("orders", IDS, leader::isContiguous, id -> id);
    stored.forEach(reading);
    LedgerResult result = reading.result(1);
    assertThat(
            List.of(
                result.found().orElseThrow(),
                result.acknowledged() - result.lost().orElseThrow().count()))
        .containsOnly(2L * HONEST * SECONDS);
    assertThat(result.lost().orElseThrow().count()).isGreaterThanOrEqualTo(HONEST * SECONDS);
    assertThat(result.duplicated().orElseThrow().ids())
        .containsExactlyInAnyOrderElementsOf(duplicated);
    assertThat(
            List.of(
                result.unexpected().orElseThrow().count(),
                result.recovered().orElseThrow().count()))
        .containsOnly(0L);
  }

  private static long used() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
