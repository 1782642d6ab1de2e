package io.orcastrike.core.internal.leader;

import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import io.orcastrike.core.internal.leader.Termination.Stage;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.result.internal.wording.FaultWording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/**
 * Collects requests to end or steer a run from any thread, and turns them into orders on the
 * leader's thread.
 */
final class RunControl {
  private static final long SECOND = 1_000_000_000L;

  private final ReportAssembler reports;
  private final JournalWriter log;
  private final Termination termination;
  private final SteeringQueue requests = new SteeringQueue();
  private final ConcurrentLinkedQueue<StopReason> endings = new ConcurrentLinkedQueue<>();
  private final List<Runnable> answers = new ArrayList<>();

  /** Whether somebody wants the run to end at once. */
  private volatile boolean skipsVerification;

  /** Whether to give up on the drones. Empty until a termination has aborted the load. */
  private Optional<BooleanSupplier> dronesOverdue = Optional.empty();

  RunControl(ReportAssembler reports, JournalWriter log, Termination termination) {
    this.reports = reports;
    this.log = log;
    this.termination = termination;
  }

  /** Ends the run at somebody's request. Thread-safe. */
  void end(StopReason ending) {
    if (ending.interrupts() || ending.isTermination()) {
      skipsVerification = true;
    }
    endings.add(ending);
    termination.asked(ending);
  }

  /** Ends the load by the leader's own decision. The load is still verified. */
  void endLoad(StopReason ending) {
    endings.add(ending);
  }

  /** Submits a command and waits briefly for the response. Thread-safe. */
  SteeringResponse steer(SteeringCommand command, String by) throws InterruptedException {
    return requests.ask(command, by);
  }

  /** Tells whether an ending waits to be applied. Thread-safe. */
  boolean hasEnding() {
    return !endings.isEmpty();
  }

  /** Tells whether an ending, or a command to stop or abort, waits to be applied. Thread-safe. */
  boolean hasStop() {
    return hasEnding() || requests.hasStop();
  }

  /** Tells whether somebody wants the run to end without verification. Thread-safe. */
  boolean skipsVerification() {
    return skipsVerification;
  }

  /** Reports the waiting endings, when there are no drones to give orders to. */
  void reportEndings() {
    endings.forEach(reports::ending);
  }

  /** Applies the waiting endings and commands, and returns the state machine's effects. */
  List<Effect> apply(LeaderStateMachine machine, Optional<RunningLoad> load, ClockReading now) {
    List<Effect> effects = new ArrayList<>();
    for (StopReason ending = endings.poll(); ending != null; ending = endings.poll()) {
      effects.addAll(order(machine, ending, now));
    }
    answers.addAll(applyCommands(machine, load, now, effects));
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

  /** Takes the responses to the commands applied so far, to give after journaling and sending. */
  List<Runnable> takeAnswers() {
    List<Runnable> taken = List.copyOf(answers);
    answers.clear();
    return taken;
  }

  private List<Runnable> applyCommands(
      LeaderStateMachine machine,
      Optional<RunningLoad> load,
      ClockReading now,
      List<Effect> effects) {
    return requests.apply(
        load.map(running -> running.elapsed(now) / SECOND).orElse(0L),
        request ->
            switch (request.command()) {
              case SteeringCommand.Stop stop ->
                  reports.isEnding()
                      ? SteeringResponse.no("the run is already stopping")
                      : stop(machine, "stopped by " + request.by(), false, now, effects);
              case SteeringCommand.Abort abort ->
                  stop(machine, "aborted by " + request.by(), true, now, effects);
              case SteeringCommand.Rate rate ->
                  load.map(running -> running.steer(rate, now, effects))
                      .orElse(SteeringHandler.NO_LOAD);
            },
        command -> {
          reports.steered(command);
          log.append(new JournalEntry.Steered(command));
        });
  }

  /** Refuses all waiting and future commands. */
  void refuseCommands() {
    requests.close();
  }

  private SteeringResponse stop(
      LeaderStateMachine machine,
      String reason,
      boolean interrupts,
      ClockReading now,
      List<Effect> effects) {
    if (machine.state() == LeaderStateMachine.State.RELEASING) {
      return SteeringResponse.no("the run has ended");
    }
    if (interrupts) {
      skipsVerification = true;
    }
    effects.addAll(order(machine, StopReason.steered(reason, interrupts), now));
    return SteeringResponse.yes(
        interrupts
            ? "aborting: interrupting running iterations"
            : "stopping: waiting for running iterations to finish");
  }

  private List<Effect> order(LeaderStateMachine machine, StopReason ending, ClockReading now) {
    if (machine.state() == LeaderStateMachine.State.RELEASING) {
      return List.of(); // the run has ended
    }
    reports.ending(ending);
    Message.Order order = ending.interrupts() ? Message.Order.ABORT : Message.Order.STOP;
    return machine.order(order, FaultWording.ALONE.notice(ending.fault()).text(), now);
  }
}
