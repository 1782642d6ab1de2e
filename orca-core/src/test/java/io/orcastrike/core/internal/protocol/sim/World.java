package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.load.PlanLine;
import io.orcastrike.core.internal.metrics.MetricsChecksum;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.Identity;
import io.orcastrike.core.internal.protocol.Message.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Leaders, drones and a bus in virtual time; the seed determines everything. */
final class World {
  static final List<PlanLine> PLAN =
      List.of(
          PlanLine.of("plan shop", "shop"),
          PlanLine.of("load shoppers at 5/s", 5),
          PlanLine.of("due 0 at 0", 0));

  private static final long SECOND = 1_000_000_000L;

  /** By then every run has ended and every drone is free, from the last fault on. */
  private static final long MAX_AFTER_FAULTS = 11 * 60 * SECOND;

  final Channels channels = new Channels("sim");
  final long seed;
  final Mistake mistake;
  final Tally counts;
  final Bus bus;
  final boolean calm;

  /** Whether a dozen runs wait for the drones, and some of them can never start. */
  final boolean crowded;

  /** Null unless leaders read through their real inbox, and are paused while they do. */
  final Pauses pauses;

  /** Null unless runs compete for drones that refuse them and restart. */
  final Pool pool;

  final SplittableRandom random;
  final Situations situations;
  final List<Participant> participants = new ArrayList<>();
  final List<SimLeader> leaders = new ArrayList<>();
  long troubledUntil;
  private final Map<String, Truth> truths = new HashMap<>();
  private final Map<String, Spec> specs = new HashMap<>();
  private final Map<String, Trait> traits = new HashMap<>();
  private final Map<String, Long> loadEnds = new HashMap<>();
  private final Map<String, SimDrone> drones = new HashMap<>();
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final Faults faults;
  private int joined;
  private long order;
  private long now;
  private long lastChange;
  private boolean ended;

  /** What is wrong with a run of a crowded world. */
  enum Trait {
    SOUND,
    ASKS_FOR_TOO_MANY,
    HANGS,
    HANGS_AND_IS_KILLED,
    IGNORES_INTERRUPTS;

    boolean hangs() {
      return this != SOUND && this != ASKS_FOR_TOO_MANY;
    }
  }

  private record Event(long at, long order, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(at, other.at);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  World(long seed, Mistake mistake, boolean isPool, Tally counts) {
    this.seed = seed;
    this.mistake = mistake;
    this.counts = counts;
    this.random = new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 1);
    this.calm = Math.floorMod(seed, 4) == 0;
    this.crowded = !isPool && mistake == Mistake.NONE && Math.floorMod(seed, 32) == 12;
    boolean readsForReal =
        !isPool && (mistake == Mistake.NONE || mistake == Mistake.ONE_CLOCK_READING_PER_ROUND);
    this.pauses = readsForReal && Math.floorMod(seed, 16) == 8 ? new Pauses(this, seed) : null;
    this.bus = new Bus(this, random.split(), Math.floorMod(seed, 64) == 1, calm || isPool);
    this.faults = new Faults(this, random.split());
    this.situations = new Situations(this, isPool ? 0 : seed);
    int team = 1 + random.nextInt(5);
    for (int i = 0; i < team; i++) {
      SkewedClock clock = clock();
      long at = random.nextInt(4) == 0 ? random.nextLong(20 * SECOND) : random.nextLong(SECOND);
      String name = situations.name(i);
      at(at, () -> join(name, clock));
    }
    List<String> names = IntStream.range(0, team).mapToObj(situations::name).toList();
    this.pool = isPool ? new Pool(this, random.split(), names) : null;
    if (isPool) {
      compete();
      return;
    }
    if (crowded) {
      crowd(team);
      return;
    }
    int runs = random.nextInt(4) == 0 ? 2 : 1;
    boolean older = random.nextBoolean();
    for (int i = 0; i < runs; i++) {
      Spec spec = spec(runs == 2 && older ? 2 - i : 1 + i, team);
      specs.put(spec.run(), spec);
      at(random.nextLong(1 + i * 20 * SECOND) + 1, () -> lead(spec));
    }
    if (!calm) {
      faults.schedule();
    }
  }

  private void crowd(int team) {
    for (int i = 0; i < 12; i++) {
      String run = String.format(Locale.ROOT, "run-%03d", i);
      Trait trait = Trait.values()[i % 3 == 0 ? 1 + (int) ((i / 3 + seed / 32) % 4) : 0];
      int min = trait == Trait.ASKS_FOR_TOO_MANY ? team + 1 : 1 + random.nextInt(team);
      int seconds = i == 1 ? 400 : 3 + random.nextInt(18);
      Spec spec = new Spec(run, min, min, 0, 1, seconds, LossPolicy.STOP);
      specs.put(run, spec);
      traits.put(run, trait);
      at(i * SECOND + 1, () -> lead(spec));
    }
    changed(quorumWithin("").toNanos());
  }

  private void compete() {
    if (!calm && random.nextBoolean()) {
      bus.delaySome(0.03); // long enough for a restarted drone to overtake its own refusal
    }
    long at = 1;
    for (Spec spec : pool.specs()) {
      specs.put(spec.run(), spec);
      at(at, () -> lead(spec));
      changed(at + quorumWithin(spec.run()).toNanos());
      at += random.nextLong(10 * SECOND);
    }
  }

  /** Ends the runs of a pool that could only wait for their timeout. */
  void cancelWaitingRuns() {
    leaders.forEach(leader -> leader.order(Order.ABORT));
    lastChange = now;
  }

  Duration quorumWithin(String run) {
    return pool != null ? pool.run(run).quorumWithin() : Duration.ofMinutes(crowded ? 25 : 1);
  }

  Trait trait(String run) {
    return traits.getOrDefault(run, Trait.SOUND);
  }

  private SkewedClock clock() {
    long far = random.nextInt(5) == 0 ? 200 * SECOND : SECOND / 3;
    return new SkewedClock(
        this,
        random.nextLong(-2_000 * SECOND, 2_000 * SECOND),
        random.nextLong(-far, far),
        random.nextDouble(-1e-4, 1e-4));
  }

  private Spec spec(int number, int team) {
    int min = random.nextInt(3) == 0 ? 1 + random.nextInt(team) : team;
    int seconds = random.nextInt(10) < 3 ? 3 + random.nextInt(18) : 40 + random.nextInt(130);
    double rate = 4 + random.nextInt(17);
    LossPolicy losses =
        random.nextInt(4) == 0 ? LossPolicy.STOP : LossPolicy.carryOn(random.nextDouble(0.2, 0.9));
    String run = String.format(Locale.ROOT, "run-%03d", number);
    int everyone = random.nextInt(3) == 0 ? team : 0;
    return new Spec(run, min, min + random.nextInt(3), everyone, rate, seconds, losses);
  }

  private void lead(Spec spec) {
    SimLeader leader = new SimLeader(this, clock(), spec, random.split());
    leaders.add(leader);
    participants.add(leader);
    counts.runs++;
    leader.live();
    if (trait(spec.run()) == Trait.HANGS_AND_IS_KILLED) {
      at(now + random.nextLong(90 * SECOND), () -> leader.crashSoon(0));
    }
  }

  /** A new process on a drone's machine. */
  void join(String name, SkewedClock clock) {
    String identity = name + "-" + joined++;
    String process = mistake == Mistake.NAME_AS_KEY ? name : identity;
    if (pauses != null) {
      process = new Identity(identity).process();
    }
    SimDrone drone = new SimDrone(this, clock, identity, process, name, random.split());
    drones.put(process, drone);
    participants.removeIf(other -> !other.alive && !(other instanceof SimLeader));
    participants.add(drone);
    drone.live();
  }

  long now() {
    return now;
  }

  void at(long time, Runnable action) {
    events.add(new Event(Math.max(time, now), order++, action));
  }

  Spec spec(String run) {
    return specs.get(run);
  }

  Truth truth(String run) {
    Truth truth = truths.get(run);
    if (truth == null) {
      truth = new Truth(this, specs.get(run));
      truths.put(run, truth);
    }
    return truth;
  }

  SimDrone drone(String process) {
    return drones.get(process);
  }

  List<SimDrone> living() {
    return participants.stream()
        .filter(SimDrone.class::isInstance)
        .map(SimDrone.class::cast)
        .filter(drone -> drone.alive)
        .toList();
  }

  /** Tells whether no process is ever paused or cut off. */
  boolean isFaultless() {
    return calm && pauses == null;
  }

  SkewedClock leaderClock(String run) {
    return leader(run).clock;
  }

  SimLeader leader(String run) {
    return leaders.stream()
        .filter(leader -> leader.spec.run().equals(run))
        .findFirst()
        .orElseThrow();
  }

  /** Tells whether there was no trouble, or all of it is forgotten. */
  boolean isLongAfter(long trouble) {
    return trouble == 0 || trouble + 60 * SECOND < now;
  }

  /** Notes a fault or a manual action. The world need not settle until after this time. */
  void changed(long until) {
    lastChange = Math.max(lastChange, until);
  }

  /** Called when a team has been formed. */
  void formed() {
    situations.formed();
  }

  void went(SimLeader leader) {
    Spec spec = leader.spec;
    if (loadEnds.putIfAbsent(spec.run(), now + (3 + spec.seconds()) * SECOND) == null) {
      counts.went++;
      changed(loadEnds.get(spec.run()));
      faults.went();
      situations.went(leader);
      if (pool != null) {
        pool.run(spec.run()).went();
      }
    }
  }

  long loadEnd(Spec spec) {
    return loadEnds.getOrDefault(spec.run(), 0L);
  }

  void lost(SimLeader leader) {
    counts.losing++;
    faults.lost(leader);
  }

  void ended(SimLeader leader, boolean complete, String failure, boolean ordered) {
    Truth truth = truth(leader.spec.run());
    boolean went = !truth.team().isEmpty();
    truth.check(
        !crowded || went == (trait(leader.spec.run()) == Trait.SOUND),
        "every sound run gets its drones",
        "%s",
        failure);
    if (pool != null) {
      pool.run(leader.spec.run()).ended(went, failure);
    }
    counts.complete += complete ? 1 : 0;
    counts.noQuorum += went ? 0 : 1;
    boolean losing = leader.losses() > 0;
    counts.carriedOn += losing && failure.isEmpty() ? 1 : 0;
    if (calm && went && !ordered && (pauses == null || !pauses.delayedGo)) {
      truth.check(
          complete && !losing && failure.isEmpty(),
          "a run without faults succeeds",
          "complete %s, losing %s, %s",
          complete,
          losing,
          failure);
      long total = Math.round(leader.spec.rate() * leader.spec.seconds());
      truth.check(
          truth.started() == total || (pauses != null && pauses.frozeDrones),
          "a run without faults starts all",
          "%d of %d",
          truth.started(),
          total);
    }
  }

  static long started(MetricsChecksum sums) {
    long started = 0;
    for (MetricsSnapshot.WorkloadCounts load : sums.loads()) {
      started += load.started();
    }
    return started;
  }

  /** Lets everything happen until all is at rest. */
  void run() {
    watch();
    while (!ended && !events.isEmpty()) {
      step();
    }
  }

  /** Lets everything else happen while the caller is paused in the middle of an event. */
  void runUntil(long time) {
    while (!events.isEmpty() && events.peek().at <= time) {
      step();
    }
    now = time;
  }

  private void step() {
    Event event = events.poll();
    now = event.at;
    event.action.run();
  }

  private void watch() {
    boolean free =
        leaders.stream().allMatch(SimLeader::isDone)
            && living().stream().allMatch(SimDrone::isFree);
    if (free && now > 5 * SECOND && now > lastChange && isSilent()) {
      ended = true;
      return;
    }
    long since = now - Math.max(lastChange, 65 * SECOND);
    if (since > (free ? 2 : 1) * MAX_AFTER_FAULTS) {
      throw new Violation(
          "every run ends, every drone is free",
          "leaders %s, drones %s"
              .formatted(
                  leaders.stream().filter(leader -> !leader.isDone()).map(l -> l.spec).toList(),
                  living().stream().filter(drone -> !drone.isFree()).map(d -> d.process).toList()));
    }
    at(now + SECOND, this::watch);
  }

  /** Tells whether no drone has data of a past run any more. */
  private boolean isSilent() {
    return living().stream().allMatch(drone -> drone.dataSentAt() < now - 5 * SECOND);
  }
}
