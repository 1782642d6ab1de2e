package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.core.internal.verdict.model.Design.Journey;
import io.orcastrike.core.internal.verdict.model.Design.Load;
import io.orcastrike.core.internal.verdict.model.Design.Step;
import java.util.List;
import java.util.stream.Stream;

/** The events of a simulation. Times are in seconds. */
record History(List<Call> calls, List<Drop> drops, List<Pause> pauses) {
  enum Type {
    REQUEST,
    /** The request that a failure without a failed request counts as. */
    UNTIMED,
    GROUP,
    ITERATION
  }

  enum Result {
    SUCCEEDED,
    REFUSED,
    ERROR,
    TIMEOUT,
    STUCK,
    CUT_OFF;

    boolean failed() {
      return this != SUCCEEDED && this != CUT_OFF;
    }
  }

  /** What a fault did to a call, besides failing it. */
  enum Harm {
    NONE,
    /** It took longer. */
    DELAYED,
    /** It took at least 2 s and four times as long as usual. */
    SLOW,
    /** It got a wrong answer, or its job was lost. */
    WRONG
  }

  /**
   * An iteration that began.
   *
   * @param user the number of its user or arrival
   */
  record Trip(Load load, Journey journey, int user, int drone, double due, double start) {}

  /**
   * A request, group or iteration that ended or was cut off.
   *
   * @param step for an iteration, the one that it had reached
   * @param took without pauses
   * @param lap when its iteration last asked whether the load goes on, or else started
   */
  record Call(
      Trip trip,
      Type type,
      Step step,
      double begin,
      double end,
      double took,
      double lap,
      Result result,
      Harm harm) {
    String name() {
      return switch (type) {
        case REQUEST -> step.name();
        case GROUP -> step.group();
        case UNTIMED, ITERATION -> "";
      };
    }

    boolean isWarmUp() {
      return (type == Type.ITERATION ? end : begin) < trip.load.warmUpEnd();
    }

    boolean isRequest() {
      return type == Type.REQUEST || type == Type.UNTIMED;
    }

    boolean succeeded() {
      return result == Result.SUCCEEDED;
    }

    boolean failed() {
      return result.failed();
    }

    /** Tells whether its answer was checked, and the check counts. */
    boolean isChecked() {
      return type == Type.REQUEST
          && step.kind() == Design.Kind.CHECKED
          && succeeded()
          && end >= trip.load.warmUpEnd();
    }
  }

  /** An arrival that did not start, because of the plan's limit or else its drone's delay. */
  record Drop(Load load, int drone, double due, double time, boolean isAtLimit) {}

  /** Think time, or a user's wait for its next turn, which was to end at some time. */
  record Pause(Trip trip, double from, double to, double late, boolean isAfterFailure) {}

  /** Returns the requests that were sent. */
  Stream<Call> requests() {
    return calls.stream().filter(call -> call.type == Type.REQUEST);
  }
}
