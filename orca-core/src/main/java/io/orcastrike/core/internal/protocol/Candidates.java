package io.orcastrike.core.internal.protocol;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.DroneInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The drones that answer a leader's roll calls and have not refused its run, whether idle or busy.
 * Silence is counted in roll calls, so that a leader that was paused forgets nobody.
 *
 * <p>The run has one place for each drone that it can use, and only a drone with a place prepares
 * the test. A free place goes to the first drone that asks, until the preparation has failed twice.
 *
 * <p>Used by one thread at a time.
 */
final class Candidates {
  private static final int MAX_NAMED_RUNS = 5;

  /** The first failure may be the drone's fault. After the second, the test is the likely cause. */
  private static final int MAX_FAILURES = 2;

  /**
   * For how many roll calls a refusal also holds for a new process with the same name, and for how
   * many a run waits if only drones answer whose limits it exceeds.
   */
  private static final int REFUSAL_ROLL_CALLS = 30;

  private final String run;
  private final int quorum;
  private final int maxPlaces;
  private final int maxMissed;
  private final Map<String, Candidate> all = new LinkedHashMap<>();

  /** The processes whose last status no invitation has answered yet. */
  private final Set<String> uninvited = new LinkedHashSet<>();

  /** By process, the number of the message with which a drone took its place, or last joined. */
  private final Map<String, Long> places = new HashMap<>();

  /** By name, the roll call in which a drone refused. A drone that restarts forgets that it did. */
  private final SequencedMap<String, Long> refusals = new LinkedHashMap<>();

  /** The names of the drones whose limits the plan exceeds. They are never invited again. */
  private final Set<String> overLimits = new HashSet<>();

  /** The names of the drones that fell silent while they prepared the test. */
  private final List<String> vanished = new ArrayList<>();

  private int failedPreparations;
  private long rollCalls;

  /**
   * The roll calls that the drones in {@link #overLimits} have answered since any other drone last
   * did.
   */
  private int overLimitsAnswers;

  private boolean hasOverLimitsAnswer;

  private record Candidate(Message.Status status, long firstRollCall, long lastRollCall) {
    boolean wasPresentAt(long rollCall) {
      return firstRollCall <= rollCall && rollCall <= lastRollCall;
    }
  }

  Candidates(LeaderSettings role) {
    this.run = role.run();
    this.quorum = role.invitation().min();
    this.maxPlaces = role.invitation().max();
    this.maxMissed = role.timing().lostAfterHeartbeats();
  }

  /** Notes a drone's answer. A drone that has left the run loses its place. */
  void add(Header from, Message.Status status) {
    String process = from.sender();
    Candidate known = all.get(process);
    if (known == null && overLimits.contains(status.name())) {
      hasOverLimitsAnswer = true;
      return;
    }
    overLimitsAnswers = 0;
    if (known == null && (all.size() >= DroneRegistry.MAX_DRONES || hasJustRefused(status))) {
      return;
    }
    if (from.number() < places.getOrDefault(process, 0L)) {
      return; // sent before the drone took its place
    }
    all.put(
        process,
        new Candidate(status, known == null ? rollCalls : known.firstRollCall(), rollCalls));
    if (!isOurs(status)) {
      places.remove(process);
      uninvited.add(process);
    }
  }

  private boolean hasJustRefused(Message.Status status) {
    Long refusal = refusals.get(status.name());
    return refusal != null && rollCalls - refusal <= REFUSAL_ROLL_CALLS;
  }

  /** Notes that a drone has refused, or repeats its refusal. Call before {@link #refused}. */
  void heardRefusal(String process, boolean isForLimits) {
    Candidate known = all.get(process);
    if (!isForLimits) {
      overLimitsAnswers = 0;
      return;
    }
    hasOverLimitsAnswer = true;
    if (known != null
        && places.containsKey(process)
        && overLimits.size() < DroneRegistry.MAX_DRONES) {
      overLimits.add(known.status().name());
    }
  }

  /** Tells whether only drones whose limits the plan exceeds have answered for a long time. */
  boolean exceedsAllLimits() {
    return !overLimits.isEmpty() && overLimitsAnswers > REFUSAL_ROLL_CALLS;
  }

  /** Tells whether enough drones have a place, and some of them are still preparing the test. */
  boolean isOnlyPreparing() {
    return places.size() >= quorum && statuses().anyMatch(this::isPreparing);
  }

  /** Gives a drone a place if it has one already or one is free, and tells whether it did. */
  boolean admit(Header from) {
    return places.containsKey(from.sender())
        || (hasFreePlace() && place(from, DroneInfo.State.PREPARING));
  }

  /** Notes that a drone has prepared the test, before its next status says so. */
  void joined(Header from) {
    place(from, DroneInfo.State.READY);
  }

  private boolean place(Header from, DroneInfo.State state) {
    Candidate known = all.get(from.sender());
    if (known == null) {
      return false;
    }
    Message.Status status =
        StatusBuilder.builder(known.status()).run(run).state(state).elapsedNanos(0).build();
    all.put(from.sender(), new Candidate(status, known.firstRollCall(), rollCalls));
    places.put(from.sender(), from.number());
    return true;
  }

  private boolean hasFreePlace() {
    return places.size() < maxPlaces && !hasFailedTooOften();
  }

  private boolean hasFailedTooOften() {
    return failedPreparations >= MAX_FAILURES;
  }

  /** Tells whether failed preparations have left too few drones, and no others will be tried. */
  boolean isExhausted() {
    return hasFailedTooOften() && places.size() < quorum;
  }

  /** Removes a drone that will not take part. An idle drone is due an invitation in its stead. */
  void refused(String process, boolean prepareFailed) {
    Candidate known = all.remove(process);
    uninvited.remove(process);
    if (known == null || places.remove(process) == null) {
      return;
    }
    refusals.remove(known.status().name());
    refusals.put(known.status().name(), rollCalls);
    if (refusals.size() > DroneRegistry.MAX_DRONES) {
      refusals.pollFirstEntry();
    }
    if (prepareFailed) {
      failedPreparations++;
    }
    all.entrySet().stream()
        .filter(each -> each.getValue().status().state() == DroneInfo.State.IDLE)
        .findFirst()
        .ifPresent(each -> uninvited.add(each.getKey()));
  }

  /** Counts a roll call, forgets the silent drones, and returns how many calls there have been. */
  long countRollCall() {
    boolean transportWorks = all.values().stream().anyMatch(each -> each.wasPresentAt(rollCalls));
    rollCalls++;
    overLimitsAnswers += hasOverLimitsAnswer ? 1 : 0;
    hasOverLimitsAnswer = false;
    all.forEach(
        (process, each) -> {
          // A test that crashes its JVM must not go on to crash every drone.
          if (transportWorks
              && isSilent(each)
              && places.containsKey(process)
              && isPreparing(each.status())) {
            failedPreparations++;
            vanished.add(each.status().name());
          }
        });
    all.values().removeIf(this::isSilent);
    uninvited.retainAll(all.keySet());
    places.keySet().retainAll(all.keySet());

    return rollCalls;
  }

  private boolean isSilent(Candidate candidate) {
    return rollCalls - candidate.lastRollCall() > maxMissed;
  }

  /** Tells whether drones have had time to answer, and none has. */
  boolean nobodyAnswers() {
    return rollCalls > 1 && all.isEmpty();
  }

  /** Tells whether there are enough drones for a quorum, counting those that are busy. */
  boolean reachQuorum() {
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

  /**
   * Passes on the process and the nonce of each drone that is due an invitation. An invitation
   * makes a drone abandon the preparation of a younger run, so such a drone gets one only if it is
   * needed.
   */
  void invite(BiConsumer<String, Long> invite) {
    if (uninvited.isEmpty() || !hasFreePlace() || !reachQuorum()) {
      return;
    }
    long missing = rollCalls > 1 ? Math.max(0, quorum - countFree()) : 0; // once all have answered
    Set<String> needed =
        all.entrySet().stream()
            .filter(
                each ->
                    isStartingYoungerRun(each.getValue().status())
                        && mayAsk(each.getValue().status()))
            .limit(missing)
            .map(Map.Entry::getKey)
            .collect(toSet());
    for (String process : uninvited) {
      Message.Status status = Objects.requireNonNull(all.get(process)).status();

      if (!isOurs(status)
          && !status.draining()
          && mayAsk(status)
          && (!isStartingYoungerRun(status) || needed.contains(process))) {
        invite.accept(process, status.nonce());
      }
    }
    uninvited.clear();
  }

  /** A drone that has refused this run will probably do so again, so it is asked only when idle. */
  private boolean mayAsk(Message.Status status) {
    return status.state() == DroneInfo.State.IDLE || !refusals.containsKey(status.name());
  }

  private boolean isStartingYoungerRun(Message.Status status) {
    return (status.state() == DroneInfo.State.PREPARING || status.state() == DroneInfo.State.READY)
        && !status.draining()
        && status.run().compareTo(run) > 0;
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

  /** Names the drones that have been preparing this run for at least so long, if any. */
  Optional<String> preparing(Duration min) {
    List<String> names = names(each -> isPreparing(each) && each.elapsedNanos() >= min.toNanos());
    return names.isEmpty() ? Optional.empty() : Optional.of(listed(names));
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

  private static String listed(List<String> names) {
    return names.stream().limit(DroneRegistry.MAX_NAMED).collect(joining(", "));
  }

  private Stream<Message.Status> statuses() {
    return all.values().stream().map(Candidate::status);
  }
}
