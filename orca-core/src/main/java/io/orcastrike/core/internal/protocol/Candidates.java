package io.orcastrike.core.internal.protocol;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.DroneInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The drones that answer a leader's roll calls and that it may ask, whether idle or busy. Silence
 * is counted in roll calls, so that a leader that was paused forgets nobody.
 *
 * <p>The run has one place for each drone that it can use, and only a drone with a place prepares
 * the test. A free place goes to the first drone that asks, until preparations have failed too
 * often. Once the run is committed, which it is from its {@code setUp} on, it keeps its drones. It
 * then waits long only for drones that are sure to become free, so that two runs never wait for
 * each other.
 *
 * <pre>
 * from             on                                                  to
 * unknown          Status, unless it has refused                       candidate
 * candidate        Reserve, granted or denied                          has a place, or dismissed
 * no place         Preparing, while a place is free; Join              has a place
 * has a place      before the commitment: it asks to leave, or         dismissed
 *                  the swarm has become too small
 * any but unknown  a Status that no longer names this run              candidate
 * any              Refuse; silence for too many roll calls             unknown
 * </pre>
 *
 * <p>Used by one thread at a time.
 */
final class Candidates {
  private static final int MAX_NAMED_RUNS = 5;

  /** The first failure may be the drone's fault. After the second, the test is the likely cause. */
  private static final int MAX_FAILURES = 2;

  /** One more failure is allowed for every so many drones that have prepared the test. */
  private static final int PREPARED_PER_FAILURE = 10;

  /** For how many roll calls, in all, a run that is set up may lack drones: one minute. */
  private static final int MAX_SHORT_ROLL_CALLS = 60;

  private final String run;
  private final int quorum;
  private final int maxPlaces;
  private final int maxMissed;
  private final Refusals refusals;
  private final Map<String, Candidate> all = new LinkedHashMap<>();

  /** The processes whose last status no invitation has answered yet. */
  private final Set<String> uninvited = new LinkedHashSet<>();

  /** The processes that have a place. */
  private final Set<String> places = new HashSet<>();

  /** The names of the drones that fell silent while they prepared the test. */
  private final List<String> vanished = new ArrayList<>();

  /** The processes that were denied a reservation, and have not been seen to leave yet. */
  private final Set<String> dismissed = new HashSet<>();

  /** The names of the first drones that left or fell silent after the run was committed. */
  private final Set<String> lost = new TreeSet<>();

  /** The names of the first drones that gave up a place by refusing the test. */
  private final Set<String> unwilling = new TreeSet<>();

  private boolean committed;
  private int shortRollCalls;
  private int failedPreparations;
  private long rollCalls;

  /** What is known of a drone, as of its message with this number. */
  private record Candidate(
      Message.Status status, long number, long firstRollCall, long lastRollCall) {
    boolean wasPresentAt(long rollCall) {
      return firstRollCall <= rollCall && rollCall <= lastRollCall;
    }
  }

  Candidates(LeaderSettings settings) {
    this.run = settings.run();
    this.quorum = settings.invitation().min();
    this.maxPlaces = settings.invitation().max();
    this.maxMissed = settings.timing().lostAfterHeartbeats();
    this.refusals = new Refusals(settings);
  }

  /** Notes a drone's answer. A drone that has left the run loses its place. */
  void add(Header from, Message.Status status) {
    String process = from.sender();
    Candidate known = all.get(process);
    refusals.answered(status.name(), rollCalls);
    if (known == null && all.size() >= DroneRegistry.MAX_DRONES) {
      return;
    }
    if (known != null && from.number() < known.number()) {
      return; // overtaken by a later message
    }
    if (!isOurs(status)) {
      noteDeparture(process, lost);
    }
    if (!isOurs(status) && !refusals.mayAsk(status, rollCalls)) {
      remove(process);
      return;
    }
    all.put(
        process,
        new Candidate(
            status, from.number(), known == null ? rollCalls : known.firstRollCall(), rollCalls));
    if (!isOurs(status)) {
      places.remove(process);
      dismissed.remove(process);
      uninvited.add(process);
    }
  }

  private void noteDeparture(String process, Set<String> names) {
    if (committed && hasPlace(process) && names.size() < DroneRegistry.MAX_NAMED) {
      names.add(nameOf(process));
    }
  }

  /** Returns the names of the drones that the committed run has not held throughout. */
  List<String> departed() {
    return Stream.concat(lost.stream(), unwilling.stream()).distinct().sorted().toList();
  }

  /** Returns those of them that have not refused, and that {@link #vanished} does not name. */
  List<String> lost() {
    return lost.stream()
        .filter(name -> !vanished.contains(name) && !refusals.contains(name))
        .toList();
  }

  /** Tells whether a drone that could join is busy with another run. */
  boolean isAnyBusy() {
    return statuses().anyMatch(each -> isBusy(each) && couldJoin(each));
  }

  private void remove(String process) {
    all.remove(process);
    uninvited.remove(process);
    places.remove(process);
  }

  /** Tells whether only drones whose limits the plan exceeds have answered for a long time. */
  boolean exceedsAllLimits() {
    return refusals.exceedsAllLimits();
  }

  /** Tells whether enough drones have a place, and some of them are still preparing the test. */
  boolean isOnlyPreparing() {
    return (hasQuorum() || hasFailedTooOften()) && statuses().anyMatch(this::isPreparing);
  }

  /** Gives a drone a place if it has one already or one is free, and tells whether it did. */
  boolean admit(Header from) {
    Candidate known = all.get(from.sender());
    if (known != null && hasPlace(from.sender())) {
      return known.status().state() != DroneInfo.State.RESERVED
          || place(from, DroneInfo.State.PREPARING);
    }
    return hasFreePlace() && place(from, DroneInfo.State.PREPARING);
  }

  /** Tells whether a message is of a known drone, and no later one has overtaken it. */
  boolean isCurrent(Header from) {
    Candidate known = all.get(from.sender());
    return known != null && from.number() >= known.number();
  }

  /**
   * Gives, confirms or takes back a reservation, and tells whether the drone has one. A denial is
   * final until the drone has left, since it may act on that answer at any time.
   */
  boolean reserve(Header from, boolean asksToLeave) {
    String process = from.sender();
    boolean mayStay = !asksToLeave && !dismissed.contains(process) && areWanted();
    if (hasPlace(process) ? committed || mayStay : mayStay && hasFreePlace()) {
      return place(from, DroneInfo.State.RESERVED);
    }
    places.remove(process);
    dismissed.add(process);
    return false;
  }

  /** Keeps the drones that have a place, whichever run wants them. */
  void commit() {
    committed = true;
  }

  boolean hasQuorum() {
    return places.size() >= quorum;
  }

  /** Returns the processes that have a place, and have not begun to prepare the test. */
  List<String> reserved() {
    return all.entrySet().stream()
        .filter(
            each ->
                hasPlace(each.getKey())
                    && each.getValue().status().state() == DroneInfo.State.RESERVED)
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Counts a roll call if the run lacks more drones than other runs are sure to release. One that
   * has refused before is no replacement yet.
   */
  void countShortage() {
    long willing = places.stream().filter(each -> !refusals.contains(nameOf(each))).count();
    // Another run can be waiting for this one only before its load, and if this one holds a drone.
    long expected =
        statuses()
            .filter(each -> isBusy(each) && couldJoin(each) && (willing == 0 || hasStarted(each)))
            .count();
    shortRollCalls += willing + expected < quorum && !hasFailedTooOften() ? 1 : 0;
  }

  private static boolean hasStarted(Message.Status status) {
    return status.state() == DroneInfo.State.RUNNING || status.state() == DroneInfo.State.FINISHING;
  }

  /** Tells whether the run lacks drones, and the time for replacing them is over. */
  boolean lacksReplacements() {
    return shortRollCalls > MAX_SHORT_ROLL_CALLS && !hasQuorum();
  }

  /** Returns the name of a drone that has a place. */
  String nameOf(String process) {
    return Objects.requireNonNull(all.get(process)).status().name();
  }

  /** Returns the latest nonce of a known drone. */
  long nonceOf(String process) {
    return Objects.requireNonNull(all.get(process)).status().nonce();
  }

  boolean hasPlace(String process) {
    return places.contains(process);
  }

  /** Notes that a drone has prepared the test, before its next status says so. */
  void joined(Header from) {
    if (place(from, DroneInfo.State.READY)) {
      refusals.joined(Objects.requireNonNull(all.get(from.sender())).status().name());
    }
  }

  private boolean place(Header from, DroneInfo.State state) {
    Candidate known = all.get(from.sender());
    if (known == null || (from.number() < known.number() && !isOurs(known.status()))) {
      return false; // unknown, or it has left since
    }
    Message.Status status =
        StatusBuilder.builder(known.status()).run(run).state(state).elapsedNanos(0).build();
    all.put(
        from.sender(),
        new Candidate(
            status, Math.max(from.number(), known.number()), known.firstRollCall(), rollCalls));
    places.add(from.sender());
    return true;
  }

  private boolean hasFreePlace() {
    return places.size() < maxPlaces
        && shortRollCalls <= MAX_SHORT_ROLL_CALLS
        && !hasFailedTooOften();
  }

  private boolean hasFailedTooOften() {
    return failedPreparations >= MAX_FAILURES
        && failedPreparations
            >= maxFailures(
                statuses()
                    .filter(each -> isOurs(each) && each.state() == DroneInfo.State.READY)
                    .count());
  }

  private static long maxFailures(long prepared) {
    return MAX_FAILURES + prepared / PREPARED_PER_FAILURE;
  }

  /**
   * Tells whether failed preparations have left too few drones, and no others will be tried even if
   * all remaining preparations succeed.
   */
  boolean isExhausted() {
    return failedPreparations >= maxFailures(places.size()) && !hasQuorum();
  }

  /**
   * Notes that a drone will not take part, each time that it says so. Only a drone with a place has
   * seen the test, so only its refusal, or that of an offer, outlasts its process.
   */
  void refused(TeamMember drone, RefusalKind kind) {
    String name = Message.Status.printable(drone.name());
    boolean hadPlace = places.contains(drone.process());
    boolean refusesOffer = kind == RefusalKind.OVER_LIMITS && all.containsKey(drone.process());
    noteDeparture(drone.process(), unwilling);
    remove(drone.process());
    if (hadPlace || refusesOffer) {
      refusals.add(name, kind, rollCalls);
      failedPreparations += kind == RefusalKind.PREPARE_FAILED ? 1 : 0;
      replace(name);
    }
    refusals.answered(name, rollCalls);
  }

  /** Forgets the restarts of the drone that refused, and makes one idle drone due an invitation. */
  private void replace(String name) {
    all.values().removeIf(each -> each.status().name().equals(name) && !isOurs(each.status()));
    uninvited.retainAll(all.keySet());
    all.entrySet().stream()
        .filter(each -> each.getValue().status().state() == DroneInfo.State.IDLE)
        .findFirst()
        .ifPresent(each -> uninvited.add(each.getKey()));
  }

  /** Counts a roll call, forgets the silent drones, and returns how many calls there have been. */
  long countRollCall() {
    boolean transportWorks = all.values().stream().anyMatch(each -> each.wasPresentAt(rollCalls));
    rollCalls++;
    all.forEach(
        (process, each) -> {
          if (isSilent(each)) {
            noteDeparture(process, lost);
          }
          // A test that crashes its JVM must not go on to crash every drone.
          if (transportWorks
              && isSilent(each)
              && places.contains(process)
              && isPreparing(each.status())) {
            failedPreparations++;
            vanished.add(each.status().name());
          }
        });
    all.values().removeIf(this::isSilent);
    uninvited.retainAll(all.keySet());
    places.retainAll(all.keySet());
    dismissed.retainAll(all.keySet());

    return rollCalls;
  }

  private boolean isSilent(Candidate candidate) {
    return rollCalls - candidate.lastRollCall() > maxMissed;
  }

  /** Tells whether drones have had time to answer, and none has. */
  boolean nobodyAnswers() {
    return rollCalls > 1 && all.isEmpty();
  }

  /** Tells whether the run is to hold drones. One that asks for more than there are holds none. */
  private boolean areWanted() {
    return committed || reachQuorum();
  }

  /** Tells whether there are enough drones for a quorum, counting those that are busy. */
  private boolean reachQuorum() {
    return all.size() >= quorum
        && usableAtRecentRollCalls().anyMatch(drones -> drones.size() >= quorum);
  }

  /**
   * Returns the drones that could join, for each recent roll call. A drone that restarts between
   * runs thus still counts while it is away, and does not count twice when it is back.
   */
  private Stream<List<Message.Status>> usableAtRecentRollCalls() {
    return LongStream.rangeClosed(0, Math.min(rollCalls, maxMissed))
        .mapToObj(
            age ->
                all.values().stream()
                    .filter(each -> each.wasPresentAt(rollCalls - age))
                    .map(Candidate::status)
                    .filter(this::couldJoin)
                    .toList());
  }

  /** Passes on the process of each drone that is due an invitation. */
  void invite(Consumer<String> invite) {
    if (uninvited.isEmpty() || !hasFreePlace() || !areWanted()) {
      return;
    }
    for (String process : uninvited) {
      Message.Status status = Objects.requireNonNull(all.get(process)).status();

      if (!isOurs(status) && !status.draining()) {
        invite.accept(process);
      }
    }
    uninvited.clear();
  }

  private long countFree() {
    return statuses()
        .filter(each -> couldJoin(each) && (isOurs(each) || each.state() == DroneInfo.State.IDLE))
        .count();
  }

  /** Names the drones that fell silent while they prepared the test, if any. */
  Optional<String> vanished() {
    return vanished.isEmpty() ? Optional.empty() : Optional.of(listed(vanished));
  }

  /**
   * Names the drones that have been preparing this run for at least so long, if any, and the code
   * that most of them are in.
   */
  Optional<String> preparing(Duration min) {
    Predicate<Message.Status> slow =
        each -> isPreparing(each) && each.elapsedNanos() >= min.toNanos();
    List<String> names = names(slow);
    return names.isEmpty() ? Optional.empty() : Optional.of(listed(names) + location(slow));
  }

  private String location(Predicate<Message.Status> selected) {
    return statuses()
        .filter(selected.and(each -> !each.location().isEmpty()))
        .collect(groupingBy(Message.Status::location, TreeMap::new, counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(most -> ", last seen in " + most.getKey())
        .orElse("");
  }

  /** Says why these drones cannot make a quorum now; empty if nothing is in the way. */
  List<String> obstacles() {
    List<Message.Status> swarm =
        usableAtRecentRollCalls().max(Comparator.comparingInt(List::size)).orElseThrow();
    if (swarm.size() < quorum) {
      List<String> usable = swarm.stream().map(Message.Status::name).sorted().toList();
      List<String> exiting = names(each -> !couldJoin(each));
      List<String> obstacles = new ArrayList<>();
      if (!usable.isEmpty()) {
        obstacles.add(
            "the swarm has only %s for this run (%s)"
                .formatted(Formats.plural(usable.size(), "drone"), listed(usable)));
      }
      if (!exiting.isEmpty()) {
        obstacles.add("about to exit: " + listed(exiting));
      }
      return List.copyOf(obstacles);
    }
    if (countFree() >= quorum) {
      return List.of();
    }
    return swarm.stream()
        .filter(this::isBusy)
        .collect(groupingBy(Message.Status::run, TreeMap::new, toList()))
        .values()
        .stream()
        .limit(MAX_NAMED_RUNS)
        .map(Candidates::busy)
        .toList();
  }

  private static String busy(List<Message.Status> drones) {
    long remaining = drones.stream().mapToLong(Message.Status::remainingNanos).max().orElse(0);
    long minutes = Math.round(remaining / 60e9);
    String time =
        minutes == 0 ? "less than a minute" : "about " + Formats.plural(minutes, "more minute");
    return "%s %s busy with run %s%s"
        .formatted(
            Formats.plural(drones.size(), "drone"),
            drones.size() == 1 ? "is" : "are",
            drones.getFirst().run(),
            remaining == 0 ? "" : ", for " + time);
  }

  private boolean isOurs(Message.Status status) {
    return status.run().equals(run);
  }

  private boolean isPreparing(Message.Status status) {
    return isOurs(status) && status.state() == DroneInfo.State.PREPARING;
  }

  private boolean isBusy(Message.Status status) {
    return !status.run().isEmpty() && !isOurs(status);
  }

  private boolean couldJoin(Message.Status status) {
    return !status.draining() || isOurs(status);
  }

  private List<String> names(Predicate<Message.Status> selected) {
    return statuses().filter(selected).map(Message.Status::name).sorted().toList();
  }

  static String listed(List<String> names) {
    return names.stream().limit(DroneRegistry.MAX_NAMED).collect(joining(", "));
  }

  private Stream<Message.Status> statuses() {
    return all.values().stream().map(Candidate::status);
  }
}
