package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.leader.Termination.Stage;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.result.internal.wording.FaultWording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Collects requests to end a run from any thread, and turns them into orders on the leader's
 * thread.
 */
final class RunControl {
  private final ReportAssembler reports;
  private final Termination termination;
  private final ConcurrentLinkedQueue<StopReason> endings = new ConcurrentLinkedQueue<>();

  private final AtomicInteger aborts = new AtomicInteger();

  /** Whether somebody wants the run to end at once. */
  private volatile boolean skipsVerification;

  /** Whether to give up on the drones. Empty until a termination has aborted the load. */
  private Optional<BooleanSupplier> dronesOverdue = Optional.empty();

  RunControl(ReportAssembler reports, Termination termination) {
    this.reports = reports;
    this.termination = termination;
  }

  /** Ends the run at somebody's request. Thread-safe. */
  void end(StopReason ending) {
    if (ending.interrupts() || ending.isTermination()) {
      skipsVerification = true;
    }
    aborts.addAndGet(ending.interrupts() ? 1 : 0);
    endings.add(ending);
    termination.asked(ending);
  }

  /** Begins a wait, and returns what tells whether a termination or a new abort ends it. */
  BooleanSupplier beginWait(Stage stage) {
    int earlier = aborts.get();
    BooleanSupplier overdue = termination.begin(stage);
    return () -> aborts.get() > earlier || overdue.getAsBoolean();
  }

  /** Ends the load by the leader's own decision. The load is still verified. */
  void endLoad(StopReason ending) {
    endings.add(ending);
  }

  /** Tells whether an ending waits to be applied. Thread-safe. */
  boolean hasEnding() {
    return !endings.isEmpty();
  }

  /** Tells whether somebody wants the run to end without verification. Thread-safe. */
  boolean skipsVerification() {
    return skipsVerification;
  }

  /** Reports the waiting endings, when there are no drones to give orders to. */
  void reportEndings() {
    endings.forEach(reports::ending);
  }

  /** Applies the waiting endings, and returns the state machine's effects. */
  List<Effect> apply(LeaderStateMachine machine, ClockReading now) {
    List<Effect> effects = new ArrayList<>();
    for (StopReason ending = endings.poll(); ending != null; ending = endings.poll()) {
      effects.addAll(order(machine, ending, now));
    }
    return effects;
  }

  /** Aborts the load of a terminated run, and later gives up on its drones. */
  List<Effect> enforceTermination(LeaderStateMachine machine, ClockReading now) {
    if (dronesOverdue.isEmpty() && termination.isOverdue(Stage.ITERATIONS) && !hasEnding()) {
      dronesOverdue = Optional.of(termination.begin(Stage.DRONES));
      return machine.order(Message.Order.ABORT, "the run was terminated", now);
    }
    return dronesOverdue.filter(BooleanSupplier::getAsBoolean).isPresent()
        ? machine.giveUp(
            "it had not reported the end of its load and cleanup when the run was stopped", now)
        : List.of();
  }

  private List<Effect> order(LeaderStateMachine machine, StopReason ending, ClockReading now) {
    if (machine.hasEnded()) {
      return List.of();
    }
    reports.ending(ending);
    Message.Order order = ending.interrupts() ? Message.Order.ABORT : Message.Order.STOP;
    return machine.order(order, FaultWording.ALONE.sentence(ending.fault()).text(), now);
  }
}
