package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.FaultWording;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of the two runs of a pair, as its leader sees it. Both loads start at the same time, and
 * neither run verifies or tears down while the other still has load.
 *
 * <p>If the new build's leader ends its run early, the old build's ends too. The reverse does not
 * hold: a broken old build must not keep the new one from being judged by its thresholds.
 *
 * <p>Used by its leader's thread, unless a method says otherwise.
 */
public final class PairSide {
  private static final Logger LOG = LoggerFactory.getLogger(PairSide.class);

  /** Long enough for both teams to confirm the start on a busy machine. */
  private static final Duration START_LEAD = Duration.ofSeconds(1);

  /** The wait for the other load has the bounds of that load. This one is for a stuck leader. */
  private static final Duration MAX_WAIT = Duration.ofDays(1);

  private final State own;
  private final State other;

  /** The parameters in which the old build's run differs; empty on the new build's side. */
  private final Set<String> differing;

  private static final class State {
    final Leader leader;
    final CountDownLatch loadEnded = new CountDownLatch(1);
    volatile OptionalLong earliestStart = OptionalLong.empty();
    volatile boolean isEnding;

    State(Leader leader) {
      this.leader = leader;
    }
  }

  private PairSide(State own, State other, Set<String> differing) {
    this.own = own;
    this.other = other;
    this.differing = Set.copyOf(differing);
  }

  /**
   * Pairs two leaders, neither of which has begun to lead.
   *
   * @param differing the names of the parameters that select the old build; not empty
   */
  public static void join(Leader ofOld, Leader ofNew, Set<String> differing) {
    State old = new State(ofOld);
    State current = new State(ofNew);
    ofOld.pairAs(new PairSide(old, current, differing));
    ofNew.pairAs(new PairSide(current, old, Set.of()));
  }

  boolean isOld() {
    return !differing.isEmpty();
  }

  /**
   * Notes that the drones are ready. Returns the wall time at which the load starts, or empty while
   * the other run is not ready. Refuses the pair if the test has read nothing that tells the builds
   * apart.
   *
   * @param earliest the wall time from which this run could start
   * @param unread the given parameters that the test has not read
   */
  OptionalLong start(long earliest, Set<String> unread) {
    if (isOld() && unread.containsAll(differing)) {
      StopReason refusal =
          StopReason.wrongSettings(
              "both runs of the pair would call the same build, because the test has not read %s;"
                      .formatted(String.join(" or ", quoted(differing)))
                  + " check the name, and read it in plan, setUp or prepare");
      other.leader.end(refusal); // which forwards it to this run
      return OptionalLong.empty();
    }
    if (own.earliestStart.isEmpty()) {
      own.earliestStart = OptionalLong.of(earliest + START_LEAD.toNanos());
    }
    OptionalLong ofOther = other.earliestStart;
    if (ofOther.isPresent()) {
      return OptionalLong.of(Math.max(own.earliestStart.getAsLong(), ofOther.getAsLong()));
    }
    boolean isAlone = !isOld() && other.loadEnded.getCount() == 0;
    return isAlone ? own.earliestStart : OptionalLong.empty();
  }

  private static List<String> quoted(Set<String> names) {
    return names.stream().sorted().map("the parameter \"%s\""::formatted).toList();
  }

  /** Passes on somebody's request to end the run. Thread-safe. */
  void forward(StopReason request) {
    if (!isOld()) {
      other.isEnding = true;
      other.leader.end(request);
    }
  }

  /** Notes that this run ends early, or will have no load. */
  void ending(StopReason reason) {
    if (!isOld() && !other.isEnding) {
      Fault cause = new Fault.Stopped("the new build's run ended early");
      forward(new StopReason(Verdict.INTERRUPTED, cause, reason.interrupts()));
    } else if (isOld() && !own.isEnding) {
      own.isEnding = true;
      LOG.warn(
          "the old build's run has ended early: {}",
          FaultWording.ALONE.sentence(reason.fault()).text());
    }
  }

  /**
   * Notes that this run's load has ended, or will never start. Only the first call counts.
   *
   * @param early why it ended early, if it did
   */
  void loadEnded(Optional<StopReason> early) {
    if (own.loadEnded.getCount() > 0) {
      early.ifPresent(this::ending);
      own.loadEnded.countDown();
    }
  }

  /** Waits until the other run's load has ended too. */
  void awaitOtherLoad(BooleanSupplier stopped) throws InterruptedException {
    TimeLimit.await(
        time -> other.loadEnded.await(time.toNanos(), TimeUnit.NANOSECONDS), MAX_WAIT, stopped);
  }
}
