package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.core.internal.recorder.WorkloadRecorder;
import io.orcastrike.result.IterationOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Everything that happened in a modelled run. Times are in seconds.
 *
 * @param stopped by workload, when no more iterations could start
 * @param end when the last iteration ended or was cut off
 */
record History(List<Trip> trips, List<Drop> drops, Map<String, Double> stopped, double end) {
  /**
   * A call of a step, or a whole poll. One that was never answered ends when it was given up or cut
   * off.
   */
  record Call(
      Design.Step step,
      double begin,
      double end,
      IterationOutcome outcome,
      boolean isRight,
      boolean struck,
      boolean answered) {
    boolean succeeded() {
      return outcome == IterationOutcome.SUCCEEDED;
    }

    boolean failed() {
      return outcome == IterationOutcome.FAILED;
    }

    Call unanswered(double time, IterationOutcome cut) {
      return new Call(step, begin, time, cut, isRight, struck, false);
    }

    double seconds() {
      return end - begin;
    }
  }

  /** An iteration that was due and not started. */
  record Drop(
      Design.Load load, long number, double due, double time, WorkloadRecorder.Cause cause) {
    boolean isWarmUp() {
      return History.isWarmUp(load, due);
    }
  }

  /** An iteration. */
  static final class Trip {
    final Design.Load load;
    final Design.Visit visit;
    final long number;

    /** Its iteration or user number, which assigns it to a drone. */
    final long owner;

    final double due;
    final double start;
    final List<Call> calls = new ArrayList<>();
    final List<Call> polls = new ArrayList<>();

    /** Whether the generator gave up on it after the load. */
    boolean isStuck;

    /** By how much the generator started it late. */
    double lag;

    double paused;
    double end;
    IterationOutcome outcome = IterationOutcome.INTERRUPTED;

    Trip(Design.Load load, Design.Visit visit, long number, long owner, double due, double start) {
      this.load = load;
      this.visit = visit;
      this.number = number;
      this.owner = owner;
      this.due = due;
      this.start = start;
    }

    boolean isWarmUp() {
      return History.isWarmUp(load, due);
    }

    double response() {
      return end - due - paused;
    }

    /** Returns the calls that began after the warm-up. */
    Stream<Call> measuredCalls() {
      return calls.stream().filter(call -> !History.isWarmUp(load, call.begin));
    }

    boolean wasStruck() {
      return calls.stream().anyMatch(Call::struck);
    }
  }

  static boolean isWarmUp(Design.Load load, double due) {
    return due < load.profile().bounds().warmUp().toSeconds();
  }

  /** Returns the iterations after the warm-up. */
  Stream<Trip> measured() {
    return trips.stream().filter(trip -> !trip.isWarmUp());
  }

  /** Returns the calls after the warm-up. */
  Stream<Call> calls() {
    return trips.stream().flatMap(Trip::measuredCalls);
  }

  /** Tells whether a time is between the end of a workload's warm-up and the end of its load. */
  boolean isDuringLoad(Design.Load load, double time) {
    return !isWarmUp(load, time) && time <= stopped.get(load.name());
  }

  /** Returns how long a workload's load lasted after the warm-up. */
  double seconds(Design.Load load) {
    return stopped.get(load.name()) - load.profile().bounds().warmUp().toSeconds();
  }
}
