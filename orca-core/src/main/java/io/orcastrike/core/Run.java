package io.orcastrike.core;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.config.RunState;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.Optional;

/**
 * A run in progress. It does not keep the JVM alive, so it ends when the program exits. Swarm
 * drones then detect that their leader is gone.
 *
 * <p>Closing a run stops it and waits for its end, so that no load outlives a {@code try} block. A
 * run that has ended keeps its report and last status, but none of the test's classes.
 *
 * <p>Safe for use by many threads. Only Orca implements it, and later versions may add methods.
 */
public interface Run extends AutoCloseable {

  /** Returns the run's id, which sorts by time. */
  String id();

  /** Returns the state of the run, at most about a second old. */
  RunState state();

  /**
   * Returns why the run is {@linkplain RunState#WAITING_FOR_DRONES waiting for drones}, or for them
   * to prepare the test, such as "0 of 1 drones joined; 1 drone is busy with run X, for about 4
   * more minutes". It is empty once enough drones have joined, and while {@code setUp} runs. The
   * text is meant for people and quotes the drones, so escape it in HTML.
   */
  Optional<String> waitingReason();

  /**
   * Returns the run's status, at most about a second old. It is empty until the load is about to
   * start. After the run, it is the last status; see the report for the result. In a run without
   * sinks, the first call may wait for up to a second.
   */
  Optional<Progress> progress();

  /**
   * Returns the report without waiting. It is empty until the run has ended and all sinks are
   * closed.
   */
  Optional<RunReport> report();

  /**
   * Returns the delivery status of the sinks, without waiting.
   *
   * @throws IllegalStateException if the run has no {@link #report} yet
   */
  Deliveries deliveries();

  /**
   * Stops the load gracefully, without waiting. No new iterations start, and running ones get 5
   * seconds to finish, or up to 30 seconds for an open request. Does nothing if the run has ended.
   *
   * <p>The verdict is {@link Verdict#INTERRUPTED}. If a run is asked to end more than once, the
   * first request gives it its verdict and reason.
   *
   * @param reason in plain words, for the report
   */
  void stop(String reason);

  /**
   * Like {@link #stop}, but interrupts running iterations, and the verdict is {@link
   * Verdict#NOT_COMPLETED}. A request that has hung for seconds, and far longer than its step has
   * ever needed, counts as failed.
   *
   * <p>It interrupts a {@code tearDown} that is running, but does not skip one that is yet to
   * begin.
   *
   * <p>Call it alone when something went wrong. To cancel a healthy run at once, call {@code stop}
   * first, so that the verdict is {@link Verdict#INTERRUPTED}.
   */
  void abort(String reason);

  /**
   * Like {@link #stop}, for a process that is about to be killed: the result is saved within 8
   * seconds, and the verdict is {@link Verdict#TERMINATED}. Running iterations get one second.
   * Drones, probes, {@code tearDown} and sinks that do not finish in time are abandoned, and the
   * report or the {@link #deliveries} name them. Only the run's store is waited for as usual.
   */
  @Experimental
  void terminate(String reason);

  /**
   * Waits as {@link #await()} does, and returns how the run ended as a whole. A run whose load
   * passed still fails if a required sink lost data, its result could not be saved, or its baseline
   * rejects it.
   *
   * @throws InterruptedException if the calling thread is interrupted; the run continues
   * @throws IllegalStateException if the leader failed and could not make a report
   */
  RunOutcome outcome() throws InterruptedException;

  /**
   * Waits until the run has ended and all sinks are closed. To learn whether it passed, call {@link
   * #outcome}.
   *
   * @return the report, even if the load never started
   * @throws InterruptedException if the calling thread is interrupted; the run continues
   * @throws IllegalStateException if the leader failed and could not make a report
   */
  RunReport await() throws InterruptedException;

  /**
   * Like {@link #await()}, but with a timeout.
   *
   * @return empty if the run had not ended by then
   */
  Optional<RunReport> await(Duration max) throws InterruptedException;

  /**
   * Stops the run as {@link Verdict#INTERRUPTED}, and waits until it has ended and all sinks are
   * closed. Does nothing if the run has ended. If the calling thread is interrupted, the run is
   * aborted; this method still waits for the end, and then restores the interrupt status.
   *
   * @throws IllegalStateException if the leader failed and could not make a report
   */
  @Override
  default void close() {
    boolean interrupted = false;
    try {
      while (report().isEmpty()) {
        try {
          if (interrupted) {
            abort("the run was closed");
          } else {
            stop("the run was closed");
          }
          await();
          return;
        } catch (InterruptedException _) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
