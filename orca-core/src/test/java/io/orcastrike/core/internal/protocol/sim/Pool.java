package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.RefusalKind;
import io.orcastrike.core.internal.protocol.TeamMember;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Runs that compete for drones, which refuse some of them and restart after each. Checks the rules
 * of a fair pool against what each leader receives and sends.
 */
final class Pool {
  static final String TOO_FAST = "too fast";

  private static final long SECOND = 1_000_000_000L;
  private static final int REFUSAL_ROLL_CALLS = 30;

  /** A drone that is silent for so many roll calls is forgotten, and loses its place. */
  private static final int SILENT_ROLL_CALLS = 15;

  /** What a drone does once it has loaded a run's test. */
  enum Answer {
    JOINS,
    OVER_LIMITS,
    REFUSES,
    REFUSES_ONCE
  }

  private final World world;
  private final SplittableRandom random;
  private final List<String> names;
  private final Map<String, Long> restartNanos = new HashMap<>();
  private final Map<String, Run> runs = new TreeMap<>();

  Pool(World world, SplittableRandom random, List<String> names) {
    this.world = world;
    this.random = random;
    this.names = names;
    for (String name : names) {
      if (random.nextInt(5) > 0) {
        restartNanos.put(name, random.nextLong(SECOND, 8 * SECOND));
      }
    }
    int broken = names.size() > 1 && random.nextInt(4) == 0 ? 1 : 0;
    int count = 2 + random.nextInt(5);
    for (int i = 0; i < count; i++) {
      String id = String.format(Locale.ROOT, "run-%03d", i);
      runs.put(id, new Run(id, i == count - 1, broken));
    }
  }

  /** Returns the runs, the oldest first. */
  List<Spec> specs() {
    return runs.values().stream().map(run -> run.spec).toList();
  }

  Run run(String id) {
    return runs.get(id);
  }

  /** Tells whether a drone exits after each run, as with {@code --runs 1}. */
  boolean restarts(String name) {
    return restartNanos.containsKey(name);
  }

  long restartNanos(String name) {
    return restartNanos.get(name);
  }

  /** A run, and what its leader has heard. */
  final class Run {
    private final Spec spec;
    private final long prepareNanos;
    private final Map<String, Answer> answers = new HashMap<>();
    private final boolean isSound;
    private final boolean exceedsLimits;

    /** The states that the drones have reported, by process and nonce. */
    private final Map<String, DroneInfo.State> states = new HashMap<>();

    /** By process, the roll call in which the leader last heard that a drone was preparing. */
    private final Map<String, Integer> preparing = new HashMap<>();

    private final Map<String, Long> newest = new HashMap<>();
    private final Set<String> overLimits = new HashSet<>();
    private final Map<String, Integer> refusedAt = new HashMap<>();

    /** The roll calls that were answered after every drone had refused for its limits. */
    private final Set<Integer> hopeless = new HashSet<>();

    /** The processes whose last message, a refusal or a farewell, has arrived. */
    private final Set<String> left = new HashSet<>();

    private int rollCalls;
    private int firstOverLimits;
    private boolean isOver;

    /**
     * Makes a run.
     *
     * @param isYoungest whether it is the easiest to starve; it is then sound, and slow to prepare
     * @param broken how many drones refuse every run
     */
    private Run(String id, boolean isYoungest, int broken) {
      int min = 1 + random.nextInt(names.size() - (isYoungest ? broken : 0));
      this.spec =
          new Spec(id, min, min + random.nextInt(2), 0, 1, 3 + random.nextInt(8), LossPolicy.STOP);
      int maxPrepare = isYoungest ? 100 : random.nextBoolean() ? 3 : 50;
      this.prepareNanos = random.nextLong(SECOND, maxPrepare * SECOND);
      boolean isMixed = random.nextBoolean();
      Answer usual = anyAnswer();
      for (String name : names) {
        Answer answer = isMixed && random.nextBoolean() ? Answer.JOINS : usual;
        answers.put(
            name, isYoungest ? Answer.JOINS : random.nextInt(8) == 0 ? anyAnswer() : answer);
      }
      names.subList(0, broken).forEach(name -> answers.put(name, Answer.REFUSES));
      this.isSound = count(Answer.JOINS) >= min;
      this.exceedsLimits = count(Answer.OVER_LIMITS) == names.size();
    }

    private Answer anyAnswer() {
      return Answer.values()[random.nextInt(Answer.values().length)];
    }

    private long count(Answer answer) {
      return answers.values().stream().filter(answer::equals).count();
    }

    /** Refused runs outlast the sound ones, so that a sound run cannot just wait for their end. */
    Duration quorumWithin() {
      return Duration.ofMinutes(isSound ? 20 : 40);
    }

    long prepareNanos() {
      return prepareNanos;
    }

    Answer answer(String name) {
      Answer answer = answers.get(name);
      answers.replace(name, Answer.REFUSES_ONCE, Answer.JOINS);
      return answer;
    }

    /** The leader is about to handle a drone's message. */
    void heard(Envelope envelope) {
      SimDrone drone = world.drone(envelope.header().sender());
      if (drone == null) {
        return; // its own heartbeat
      }
      long number = envelope.header().number();
      boolean isNewest = newest.merge(drone.process, number, Math::max) == number;
      boolean hasPlace = rollCalls - preparing.getOrDefault(drone.process, 0) <= SILENT_ROLL_CALLS;
      switch (envelope.message()) {
        case Message.Status status -> {
          states.put(drone.process + " " + status.nonce(), status.state());
          if (status.run().equals(spec.run()) && isNewest) {
            preparing.put(drone.process, rollCalls);
          } else if (status.state() == DroneInfo.State.FINISHING && status.run().isEmpty()) {
            left.add(drone.process);
          }
        }
        case Message.Preparing _ -> preparing.putIfAbsent(drone.process, rollCalls);
        case Message.Refuse refuse
            when refuse.kind() == RefusalKind.OVER_LIMITS
                && left.add(drone.process)
                && hasPlace -> {
          firstOverLimits = overLimits.isEmpty() ? rollCalls : firstOverLimits;
          overLimits.add(drone.name);
        }
        case Message.Refuse _ when left.add(drone.process) && hasPlace ->
            refusedAt.put(drone.name, rollCalls);
        case Message.Join _ -> refusedAt.remove(drone.name);
        default -> {}
      }
      if (overLimits.contains(drone.name) && overLimits.size() == names.size()) {
        hopeless.add(rollCalls);
      }
    }

    /** The leader sends a message. */
    void sent(String channel, Message message) {
      if (message instanceof Message.RollCall) {
        rollCalls++;
        // The roll calls in which the wait begins and ends are only partly in it.
        check(
            hopeless.size() <= REFUSAL_ROLL_CALLS + 2,
            "a run ends if it exceeds the limits of every drone",
            overLimits);
      } else if (message instanceof Message.Invitation invitation) {
        invited(world.drone(channel.substring(channel.lastIndexOf(':') + 1)), invitation);
      }
    }

    private void invited(SimDrone drone, Message.Invitation invitation) {
      check(
          !overLimits.contains(drone.name), "a refusal for limits holds for the name", drone.name);
      Integer refusal = refusedAt.get(drone.name);
      if (refusal != null) {
        world.counts.askedAgain++;
        check(rollCalls - refusal > REFUSAL_ROLL_CALLS, "a refusal holds for a while", drone.name);
        check(
            states.get(drone.process + " " + invitation.nonce()) == DroneInfo.State.IDLE,
            "a refused run gets the drone only when it is idle",
            drone.name);
      }
    }

    void went() {
      for (TeamMember member : world.truth(spec.run()).team()) {
        check(
            world.drone(member.process()).run().equals(spec.run()),
            "a drone is in one team at a time",
            member.name());
      }
    }

    void ended(boolean went, String failure) {
      isOver = true;
      if (!went && !hasMissedTwoExits(failure)) {
        // After its setUp, a run cannot wait long for others to replace the drones that refuse it.
        boolean wasNotReplaced =
            failure.contains(" refused: ") && failure.endsWith("only a minute for other drones");
        check(!isSound || wasNotReplaced, "every sound run gets its drones", failure);
        world.counts.notReplaced += isSound ? 1 : 0;
        check(
            !exceedsLimits
                || (failure.contains("refused: " + TOO_FAST)
                    && rollCalls - firstOverLimits >= REFUSAL_ROLL_CALLS),
            "a run over the limits ends with the drones' reason, and not too soon",
            failure);
        world.counts.overLimits += exceedsLimits ? 1 : 0;
      }
      if (runs.values().stream().allMatch(run -> run.isOver || !run.endsByItself())) {
        world.at(world.now(), world::cancelWaitingRuns);
      }
    }

    private boolean endsByItself() {
      return isSound || exceedsLimits;
    }

    /** A leader cannot tell an exit whose last message was lost from a crash in the test. */
    private boolean hasMissedTwoExits(String failure) {
      long missed =
          preparing.keySet().stream()
              .filter(process -> !world.drone(process).alive && !left.contains(process))
              .count();
      boolean hasMissed = missed >= 2 && failure.contains("stopped responding while preparing");
      world.counts.missedExits += hasMissed ? 1 : 0;
      return hasMissed;
    }

    private void check(boolean holds, String invariant, Object details) {
      world.truth(spec.run()).check(holds, invariant, "%s", details);
    }
  }
}
