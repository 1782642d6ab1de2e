package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.bundle.TestCodeRunner;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.core.internal.net.TimeLimit.Outcome;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.AnswerWording;
import io.orcastrike.result.internal.wording.Symptoms;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.OutcomeSink;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Calls one sink on its own thread, so that a slow or broken sink delays nothing else. A slow sink
 * misses progress updates, but never the start or the end.
 */
final class SinkRunner {
  private static final Logger LOG = LoggerFactory.getLogger(SinkRunner.class);
  private static final int MAX_WAITING = 2;
  private static final Duration MAX_CLOSING = Duration.ofSeconds(5);

  private final ResultSink sink;
  private final PeriodicTask between;
  private final LinkedBlockingQueue<Call> calls = new LinkedBlockingQueue<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Set<String> failedCalls = new HashSet<>();
  private final Thread thread;
  private boolean begun;
  private long endingSince;
  private volatile boolean ended;
  private volatile boolean missed;
  private volatile boolean givenUp;

  /** A queued call to the sink. The last call ends the thread. */
  private record Call(String what, boolean last, TestCodeRunner.Action action) {}

  /** A task that runs repeatedly on the sink's thread between start and end. */
  interface PeriodicTask extends AutoCloseable {
    /** Does nothing. */
    PeriodicTask NOTHING =
        new PeriodicTask() {
          @Override
          public Duration every() {
            return Duration.ofDays(1);
          }

          @Override
          public void run() {}

          @Override
          public void close() {}
        };

    /** Returns the maximum wait between executions. */
    Duration every();

    /** Runs the task once. */
    void run() throws Exception;
  }

  /** Starts the sink's thread. */
  SinkRunner(ResultSink sink, PeriodicTask between) {
    this.sink = sink;
    this.between = between;
    this.thread = Thread.ofPlatform().name("orca-sink-" + sink.name()).daemon().start(this::feed);
  }

  /** Calls the sink on this thread, so that no other sink can end first. */
  void joined(List<ResultSink> sinks) {
    try {
      sink.joined(sinks);
    } catch (Exception | Error e) {
      warnings.add("sink %s failed on join: %s".formatted(sink.name(), e));
    }
  }

  void refused(String runId, String drone, String reason) {
    calls.add(new Call("refusal", false, () -> sink.refused(runId, drone, reason)));
  }

  void waiting(String runId, String reason) {
    if (calls.size() < MAX_WAITING) {
      calls.add(new Call("wait for drones", false, () -> sink.waiting(runId, reason)));
    }
  }

  void started(RunInfo info) {
    calls.add(
        new Call(
            "start",
            false,
            () -> {
              begun = true;
              sink.started(info);
            }));
  }

  void progressed(Progress progress) {
    if (calls.size() < MAX_WAITING) {
      calls.add(new Call("progress", false, () -> sink.progressed(progress)));
    }
  }

  /** Queues the early call of an {@link OutcomeSink}. */
  void ending(RunReport report, Deliveries soFar) {
    if (sink instanceof OutcomeSink outcome) {
      calls.add(new Call("end", false, () -> outcome.ending(report, soFar)));
    }
  }

  /** Queues the report. Only an {@link OutcomeSink} receives the deliveries. */
  void ended(RunReport report, Deliveries deliveries) {
    endingSince = Clock.system().nanos();
    calls.add(
        new Call(
            "end",
            false,
            () -> {
              if (sink instanceof OutcomeSink outcome) {
                outcome.ended(report, deliveries);
              } else {
                sink.ended(report);
              }
              ended = true;
            }));
  }

  void close() {
    calls.add(new Call("close", true, () -> {}));
  }

  /**
   * Waits for the sink to close. The time counts from {@link #ended}, so the waits for several
   * sinks do not add up.
   */
  Outcome await(Duration max, BooleanSupplier stopped) throws InterruptedException {
    return TimeLimit.await(
        thread::join, max.minusNanos(Clock.system().nanos() - endingSince), stopped);
  }

  /** Like {@link #await}, but interrupts the sink if it has not closed. */
  void join(Duration max, BooleanSupplier stopped) throws InterruptedException {
    if (givenUp) {
      return;
    }
    Outcome outcome = await(max, stopped);
    if (outcome != Outcome.DONE) {
      givenUp = true;
      thread.interrupt();
      warnings.add(
          outcome == Outcome.STOPPED
              ? "sink %s had not finished when the run was stopped".formatted(sink.name())
              : "sink %s did not finish within %s s".formatted(sink.name(), max.toSeconds()));
      TimeLimit.await(thread::join, MAX_CLOSING, stopped);
    }
  }

  /** Tells whether the sink still has time to finish. */
  boolean isWorking() {
    return !givenUp && thread.isAlive();
  }

  /** Returns the sink's outcome. If it cannot tell, that counts as a failed delivery. */
  Optional<RunOutcome> outcome(RunReport report, Deliveries deliveries) {
    try {
      return Objects.requireNonNull(sink.outcome(report, deliveries), "it returned null");
    } catch (Exception | Error e) {
      String failure = "sink %s failed on outcome: %s".formatted(sink.name(), e.getMessage());
      LOG.warn(failure, e);
      List<String> failures = new ArrayList<>(deliveries.failures());
      failures.add(failure);
      Deliveries failed = new Deliveries(deliveries.sinks(), failures, deliveries.warnings());
      return Optional.of(new AnswerWording(Symptoms.of(report), failed).outcome());
    }
  }

  boolean isResultUnsaved() {
    try {
      return sink instanceof OutcomeSink outcome && outcome.isResultUnsaved();
    } catch (RuntimeException e) {
      LOG.warn("sink {} cannot tell whether it saved the result", sink.name(), e);
      return true;
    }
  }

  /** Tells whether the sink received all intervals and the final report in time. */
  boolean hasTakenAll() {
    return ended && !missed && !givenUp;
  }

  /** Tells whether the sink was abandoned, even if it ignores the interrupt. */
  boolean isGivenUp() {
    return givenUp;
  }

  /** Returns what went wrong up to now. */
  List<String> warnings() {
    return warnings;
  }

  private void feed() {
    try {
      boolean last = false;
      while (!last && !givenUp) {
        Call call = calls.poll(between.every().toMillis(), TimeUnit.MILLISECONDS);
        if (begun) {
          missed = !call(new Call("record", false, between::run)) || missed;
        }
        if (call != null && !givenUp) {
          call(call);
          last = call.last;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      close(between);
      close(sink);
    }
  }

  private void close(AutoCloseable closed) {
    try {
      call(new Call("close", true, closed::close));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs a call and returns whether it succeeded. */
  private boolean call(Call call) throws InterruptedException {
    try {
      call.action.run();
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception | Error e) {
      // Catch Errors too: a sink must not kill this thread before the run ends.
      String warning = "sink %s failed on %s: %s".formatted(sink.name(), call.what, e.getMessage());
      // A sink that is down for a night fails every second, with a new message each time.
      boolean isFirst = failedCalls.add(call.what);
      // A stack trace helps with a bug in the sink, but not with a server that is down.
      LOG.atLevel(isFirst ? Level.WARN : Level.DEBUG)
          .setCause(e instanceof IOException && !LOG.isDebugEnabled() ? null : e)
          .log(warning);
      if (isFirst) {
        warnings.add(warning);
      }
      return false;
    }
  }
}
