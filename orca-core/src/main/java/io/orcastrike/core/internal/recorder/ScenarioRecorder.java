package io.orcastrike.core.internal.recorder;

import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.internal.SlowIterationDataBuilder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what happens in iterations of a scenario. Times are nanoseconds of the run's clock.
 *
 * <p>Safe for use by many threads.
 */
public final class ScenarioRecorder {
  private static final Logger EXCHANGES = LoggerFactory.getLogger("io.orcastrike.exchanges");
  private static final int LOGGED_ITERATIONS = 10;

  private final MetricsRecorder recorder;
  private final String workload;
  private final String scenario;
  private final SlowIterationRecorder slowest;
  private final LongAccumulator longestMicros;
  private final Cells iterations;
  private final Map<String, Cells> steps = new ConcurrentHashMap<>();

  /** The recorders of one name, by outcome and warm-up, created lazily. */
  private final class Cells {
    private final String step;
    private final SeriesRecorder[] cells = new SeriesRecorder[6];

    Cells(String step) {
      this.step = step;
    }

    SeriesRecorder of(IterationOutcome outcome, boolean warm) {
      int index =
          switch (outcome) {
            case SUCCEEDED -> warm ? 1 : 0;
            case FAILED -> warm ? 3 : 2;
            case INTERRUPTED -> warm ? 5 : 4;
          };
      SeriesRecorder cell = cells[index];
      if (cell == null) {
        // A benign race: both threads get the same cell from the recorder.
        cell = recorder.cell(new SeriesKey(workload, scenario, step, outcome, warm));
        cells[index] = cell;
      }
      return cell;
    }
  }

  ScenarioRecorder(
      MetricsRecorder recorder,
      String workload,
      String scenario,
      SlowIterationRecorder slowest,
      LongAccumulator longestMicros) {
    this.recorder = recorder;
    this.workload = workload;
    this.scenario = scenario;
    this.slowest = slowest;
    this.longestMicros = longestMicros;
    this.iterations = new Cells("");
  }

  /** Records an iteration that ended. */
  public void ended(
      IterationOutcome outcome,
      boolean warm,
      long endNanos,
      long responseNanos,
      long serviceNanos,
      long pausedNanos) {
    iterations
        .of(outcome, warm)
        .record(
            recorder.second(endNanos),
            responseNanos / 1_000,
            serviceNanos / 1_000,
            pausedNanos / 1_000);
    if (outcome == IterationOutcome.SUCCEEDED) {
      longestMicros.accumulate((serviceNanos + pausedNanos) / 1_000);
    }
  }

  /**
   * Records an iteration that was cut off at the end of the grace period.
   *
   * @param ageNanos how long it has run, with all pauses but one that is still running
   * @param step the step that ran for the whole grace period, or an empty string
   * @param stepNanos how long that step has run
   */
  public void unfinished(
      long number,
      long user,
      boolean warm,
      long responseNanos,
      long serviceNanos,
      long pausedNanos,
      long ageNanos,
      String step,
      long stepNanos) {
    String name = recorder.admitStep(step);
    recorder
        .unfinished()
        .add(
            new SeriesKey(workload, scenario, name, IterationOutcome.INTERRUPTED, warm),
            new ErrorGroup.Example(workload, number, user),
            responseNanos / 1_000,
            serviceNanos / 1_000,
            pausedNanos / 1_000,
            ageNanos / 1_000,
            stepNanos / 1_000);
  }

  /** Records how long an iteration waited for the in-flight limit. */
  public void waited(boolean warm, long endNanos, long waitedNanos) {
    record(SeriesKey.WAITING, IterationOutcome.SUCCEEDED, warm, endNanos, waitedNanos);
  }

  /** Records a step that ended. */
  public void step(
      String name, IterationOutcome outcome, boolean warm, long endNanos, long serviceNanos) {
    record(recorder.name(name), outcome, warm, endNanos, serviceNanos);
  }

  private void record(
      String name, IterationOutcome outcome, boolean warm, long endNanos, long serviceNanos) {
    Cells cells = steps.get(name);
    if (cells == null) {
      cells = steps.computeIfAbsent(recorder.stepNames().admit(name), Cells::new);
    }
    cells.of(outcome, warm).record(recorder.second(endNanos), 0, serviceNanos / 1_000, 0);
  }

  /** Counts a check, except during warm-up. */
  public void check(String name, boolean passed, boolean warm) {
    if (!warm) {
      recorder.check(scenario, name, passed);
    }
  }

  /** Counts what happened to a socket or stream. */
  public void connection(IterationEvent.Connection event) {
    recorder.connection(scenario, event);
  }

  /** Tells whether an iteration is among the slowest; those of a warm-up are not. */
  public boolean isSlow(boolean warm, long responseNanos) {
    return !warm && slowest.admits(responseNanos / 1_000);
  }

  /** Keeps what a slow iteration did. */
  public void slow(
      long number,
      long user,
      IterationOutcome outcome,
      long startNanos,
      long endNanos,
      long responseNanos,
      long serviceNanos,
      StepRecorder trail) {
    StepRecorder.RecordedSteps recorded =
        trail.recorded(outcome, startNanos, endNanos, recorder::name);
    slowest.add( // the leader knows the drone's index
        SlowIterationDataBuilder.builder()
            .workload(workload)
            .scenario(scenario)
            .number(number)
            .user(user)
            .beganMicros(recorder.micros(startNanos))
            .responseMicros(responseNanos / 1_000)
            .serviceMicros(Math.max(0, serviceNanos / 1_000))
            .outcome(outcome)
            .trace(recorded.trace())
            .steps(recorded.steps())
            .moreSteps(recorded.more())
            .build());
  }

  /** Logs what one of the first iterations sent and received, if trace logging is on. */
  public void exchange(long number, Supplier<String> text) {
    if (number < LOGGED_ITERATIONS && EXCHANGES.isTraceEnabled()) {
      String masked = recorder.withoutSecrets(text.get());
      EXCHANGES.trace("{} / {}, iteration {}\n{}", workload, scenario, number, masked);
    }
  }

  /**
   * Records an error of a step, or of the iteration if the step name is empty.
   *
   * @param trace the trace id, or an empty string
   * @param number of the iteration
   * @param user that ran it
   */
  public void error(String step, Throwable error, String trace, long number, long user) {
    recorder.error(scenario, step, error, trace, new ErrorGroup.Example(workload, number, user));
  }
}
