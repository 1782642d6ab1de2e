package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.load.Grace;
import io.orcastrike.core.internal.recorder.OpenStep;
import io.orcastrike.core.internal.recorder.StepRecorder;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a {@link Grace} to an iteration that is still running after its load has ended.
 *
 * @param now in nanoseconds of the clock
 * @param sinceLoad nanoseconds since the end of the load
 */
record GraceCheck(Grace grace, long now, long sinceLoad) {

  /**
   * What becomes of an iteration.
   *
   * @param step the step that it waits for, if any
   */
  record Result(Grace.Decision decision, @Nullable OpenStep step) {}

  Result of(IterationState iteration, IterationSteps steps) {
    StepRecorder stepRecorder = steps.stepRecorder();
    Result result =
        stepRecorder.waiting().stream()
            .findFirst()
            .map(step -> ofStep(step, step.waitingSince()))
            .orElseGet(() -> new Result(outsideOfSteps(iteration, steps), null));
    DeferredRequests.Part part = steps.deferred().lastPart();
    if (part != null && result.decision != Grace.Decision.STUCK) {
      result = ofAnswer(part, result);
    }
    return result.decision == Grace.Decision.STUCK
        ? result
        : stepRecorder.overduePoll(now).map(poll -> ofStep(poll, poll.begin())).orElse(result);
  }

  /**
   * Returns a step that is stuck, and the parallel ones that are stuck too. Calls that began
   * together are judged as if they had waited equally long.
   */
  List<OpenStep> stuckWith(OpenStep first, IterationSteps steps) {
    Predicate<OpenStep> isStuck =
        step -> {
          long since = step.waitingSince();
          boolean isTogether = since - first.waitingSince() < Grace.MOMENT;
          return ofStep(step, isTogether ? first.waitingSince() : since).decision
                  == Grace.Decision.STUCK
              || Grace.looksLost(now - since, step.step().longestSuccess());
        };
    return Stream.concat(Stream.of(first), steps.stepRecorder().waiting().stream().filter(isStuck))
        .distinct()
        .toList();
  }

  /**
   * An answer that the scenario is reading is under way from its beginning, like any response, and
   * also in the moments between two reads.
   */
  private Result ofAnswer(DeferredRequests.Part part, Result otherwise) {
    OpenStep answer = part.request();
    boolean isAwaited = answer.equals(otherwise.step);
    if (!isAwaited && now - part.read() >= Grace.MOMENT) {
      return otherwise;
    }
    Grace.Decision decision =
        grace.decideArriving(
            sinceLoad,
            now - answer.begin(),
            (isAwaited ? now : part.arrived()) - answer.begin(),
            answer.timeout(),
            answer.step().longestSuccess());
    return decision == Grace.Decision.INTERRUPT ? otherwise : new Result(decision, answer);
  }

  private Result ofStep(OpenStep step, long waitingSince) {
    return new Result(
        grace.decide(sinceLoad, now - waitingSince, step.timeout(), step.step().longestSuccess()),
        step);
  }

  /** In a scenario without steps, the iteration itself is the request. */
  private Grace.Decision outsideOfSteps(IterationState iteration, IterationSteps steps) {
    OptionalLong since = iteration.timer().busySince(iteration.start());
    if (since.isEmpty()) {
      return grace.decide(sinceLoad);
    }
    OptionalLong failedAt = steps.failedAt();
    if (failedAt.isPresent() && grace.awaitsFailure(sinceLoad, now - failedAt.getAsLong())) {
      return Grace.Decision.WAIT;
    }
    return steps
        .recorder()
        .withoutSteps()
        .map(whole -> grace.decide(sinceLoad, now - since.getAsLong(), 0, whole.longestSuccess()))
        .orElseGet(() -> grace.decide(sinceLoad));
  }
}
