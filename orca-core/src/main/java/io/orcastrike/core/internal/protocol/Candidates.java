package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.internal.protocol.Candidate.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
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
 * <p>A drone is forgotten when it refuses, or is silent for too many roll calls.
 *
 * <p>Used by one thread at a time.
 */
final class Candidates {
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

  /** The names of the drones that fell silent while they prepared the test. */
  private final List<String> vanished = new ArrayList<>();

  /** The names of the first drones that left or fell silent after the run was committed. */
  private final Set<String> lost = new TreeSet<>();

  /** The names of the first drones that gave up a place by refusing the test. */
  private final Set<String> unwilling = new TreeSet<>();

  private boolean committed;
  private int shortRollCalls;
  private int failedPreparations;
  private long rollCalls;

  Candidates(LeaderSettings settings) {
    this.run = settings.run();
    this.quorum = settings.invitation().min();
    this.maxPlaces = settings.invitation().max();
    this.maxMissed = settings.timing().lostAfterHeartbeats();
    this.refusals = new Refusals(settings);
  }

  /** Notes a drone's answer. A drone that has left the run loses its place. */
  void add(Header from, Message.Status status) {
    Candidate known = all.get(from.sender());
    refusals.answered(status.name(), rollCalls);
    if (known == null ? all.size() >= DroneRegistry.MAX_DRONES : !known.isCurrent(from)) {
      return;
    }
    Candidate drone =
        all.computeIfAbsent(
            from.sender(), process -> new Candidate(process, run, status, rollCalls));
    if (!status.run().equals(run)) {
      noteDeparture(drone, lost);
    }
    drone.answered(from, status, rollCalls);
    if (!drone.isOurs() && !refusals.mayAsk(status, rollCalls)) {
      all.remove(from.sender());
    }
  }

  private void noteDeparture(Candidate drone, Set<String> names) {
    if (committed && drone.is(State.PLACED) && names.size() < DroneRegistry.MAX_NAMED) {
      names.add(drone.name());
    }
  }

  /** Passes on the process of each drone that is due an invitation. */
  void invite(Consumer<String> invite) {
    List<Candidate> due = in(State.UNINVITED).toList();
    if (due.isEmpty() || !hasFreePlace() || !areWanted()) {
      return;
    }
    for (Candidate drone : due) {
      drone.moveTo(State.INVITED);
      if (!drone.isOurs() && drone.couldJoin()) {
        invite.accept(drone.process());
      }
    }
  }

  /**
   * Gives, confirms or takes back a reservation, and tells whether the drone has one. A denial is
   * final until the drone has left, since it may act on that answer at any time.
   */
  boolean reserve(Header from, boolean asksToLeave) {
    Candidate drone = get(from.sender());
    boolean mayStay = !asksToLeave && !drone.is(State.DISMISSED) && areWanted();
    if (drone.is(State.PLACED) ? committed || mayStay : mayStay && hasFreePlace()) {
      return drone.place(from, DroneInfo.State.RESERVED, rollCalls);
    }
    drone.moveTo(State.DISMISSED);
    return false;
  }

  /** Keeps the drones that have a place, whichever run wants them. */
  void commit() {
    committed = true;
  }

  /** Gives a drone a place if it has one already or one is free, and tells whether it did. */
  boolean admit(Header from) {
    Candidate drone = all.get(from.sender());
    if (drone == null || !(drone.is(State.PLACED) || hasFreePlace())) {
      return false;
    }
    boolean hasBegun = drone.is(State.PLACED) && !drone.isOurs(DroneInfo.State.RESERVED);
    return hasBegun || drone.place(from, DroneInfo.State.PREPARING, rollCalls);
  }

  /** Notes that a drone has prepared the test, before its next status says so. */
  void joined(Header from) {
    Candidate drone = all.get(from.sender());
    if (drone != null && drone.place(from, DroneInfo.State.READY, rollCalls)) {
      refusals.joined(drone.name());
    }
  }

  /**
   * Notes that a drone will not take part, each time that it says so. Only a drone with a place has
   * seen the test, so only its refusal, or that of an offer, outlasts its process.
   */
  void refused(TeamMember member, RefusalKind kind) {
    String name = Message.Status.printable(member.name());
    Candidate drone = all.remove(member.process());
    if (drone != null && (drone.is(State.PLACED) || kind == RefusalKind.OVER_LIMITS)) {
      noteDeparture(drone, unwilling);
      refusals.add(name, kind, rollCalls);
      failedPreparations += kind == RefusalKind.PREPARE_FAILED ? 1 : 0;
      replace(name);
    }
    refusals.answered(name, rollCalls);
  }

  /** Forgets the restarts of the drone that refused, and makes one idle drone due an invitation. */
  private void replace(String name) {
    all.values().removeIf(each -> each.name().equals(name) && !each.isOurs());
    stream()
        .filter(each -> each.isIdle() && !each.is(State.DISMISSED))
        .findFirst()
        .ifPresent(each -> each.moveTo(State.UNINVITED));
  }

  /** Counts a roll call, forgets the silent drones, and returns how many calls there have been. */
  long countRollCall() {
    boolean transportWorks = stream().anyMatch(each -> each.wasPresentAt(rollCalls));
    rollCalls++;
    for (Candidate silent : stream().filter(each -> each.missed(rollCalls) > maxMissed).toList()) {
      all.remove(silent.process());
      noteDeparture(silent, lost);
      // A test that crashes its JVM must not go on to crash every drone.
      if (transportWorks && silent.is(State.PLACED) && silent.isOurs(DroneInfo.State.PREPARING)) {
        failedPreparations++;
        vanished.add(silent.name());
      }
    }
    return rollCalls;
  }

  /**
   * Counts a roll call if the run lacks more drones than other runs are sure to release. One that
   * has refused before is no replacement yet.
   */
  void countShortage() {
    long willing = in(State.PLACED).filter(each -> !refusals.contains(each.name())).count();
    // Another run can be waiting for this one only before its load, and if this one holds a drone.
    long expected =
        stream().filter(each -> each.isBusy() && (willing == 0 || each.hasStarted())).count();
    shortRollCalls += willing + expected < quorum && !hasFailedTooOften() ? 1 : 0;
  }

  boolean hasQuorum() {
    return places() >= quorum;
  }

  private long places() {
    return in(State.PLACED).count();
  }

  private boolean hasFreePlace() {
    return places() < maxPlaces && shortRollCalls <= MAX_SHORT_ROLL_CALLS && !hasFailedTooOften();
  }

  private boolean hasFailedTooOften() {
    return failedPreparations
        >= maxFailures(stream().filter(each -> each.isOurs(DroneInfo.State.READY)).count());
  }

  private static long maxFailures(long prepared) {
    return MAX_FAILURES + prepared / PREPARED_PER_FAILURE;
  }

  /** Tells whether the run is to hold drones. One that asks for more than there are holds none. */
  private boolean areWanted() {
    return committed
        || (all.size() >= quorum
            && usableAtRecentRollCalls().anyMatch(drones -> drones.size() >= quorum));
  }

  /**
   * Returns the drones that could join, for each recent roll call. A drone that restarts between
   * runs thus still counts while it is away, and does not count twice when it is back.
   */
  Stream<List<Candidate>> usableAtRecentRollCalls() {
    return LongStream.rangeClosed(0, Math.min(rollCalls, maxMissed))
        .mapToObj(
            age ->
                stream()
                    .filter(each -> each.wasPresentAt(rollCalls - age) && each.couldJoin())
                    .toList());
  }

  /** Tells whether enough drones have a place, and some of them are still preparing the test. */
  boolean isOnlyPreparing() {
    return (hasQuorum() || hasFailedTooOften())
        && stream().anyMatch(each -> each.isOurs(DroneInfo.State.PREPARING));
  }

  /**
   * Tells whether failed preparations have left too few drones, and no others will be tried even if
   * all remaining preparations succeed.
   */
  boolean isExhausted() {
    return failedPreparations >= maxFailures(places()) && !hasQuorum();
  }

  /** Tells whether the run lacks drones, and the time for replacing them is over. */
  boolean lacksReplacements() {
    return shortRollCalls > MAX_SHORT_ROLL_CALLS && !hasQuorum();
  }

  /** Tells whether only drones whose limits the plan exceeds have answered for a long time. */
  boolean exceedsAllLimits() {
    return refusals.exceedsAllLimits();
  }

  /** Tells whether drones have had time to answer, and none has. */
  boolean nobodyAnswers() {
    return rollCalls > 1 && all.isEmpty();
  }

  /** Tells whether a message is of a known drone, and no later one has overtaken it. */
  boolean isCurrent(Header from) {
    return all.containsKey(from.sender()) && get(from.sender()).isCurrent(from);
  }

  boolean hasPlace(String process) {
    return all.containsKey(process) && get(process).is(State.PLACED);
  }

  /** Returns the drones that have a place, and have not begun to prepare the test. */
  Stream<Candidate> reserved() {
    return in(State.PLACED).filter(each -> each.isOurs(DroneInfo.State.RESERVED));
  }

  /** Returns the names of the drones that fell silent while they prepared the test. */
  List<String> vanished() {
    return vanished;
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

  /** Returns a known drone. */
  Candidate get(String process) {
    return Objects.requireNonNull(all.get(process));
  }

  Stream<Candidate> stream() {
    return all.values().stream();
  }

  private Stream<Candidate> in(State state) {
    return stream().filter(each -> each.is(state));
  }
}
