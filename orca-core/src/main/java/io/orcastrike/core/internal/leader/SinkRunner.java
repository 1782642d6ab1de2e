package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.core.internal.net.TimeLimit.Outcome;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
  private final CountDownLatch reported = new CountDownLatch(1);
  private final Thread thread;
  private boolean begun;
  private TimeLimit.Wait expected = _ -> true;
  private long expectedSince;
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

  /** Queues the report. From now on, {@link #await} waits until the sink has handled it. */
  void ended(RunReport report) {
    calls.add(
        new Call(
            "end",
            false,
            () -> {
              begun = false;
              sink.ended(report);
              ended = true;
            }));
    calls.add(new Call("end", false, reported::countDown));
    expect(max -> reported.await(max.toNanos(), TimeUnit.NANOSECONDS));
  }

  /** Queues the outcome. From now on, {@link #await} waits until the sink is closed. */
  void concluded(RunOutcome outcome) {
    calls.add(new Call("outcome", true, () -> sink.concluded(outcome)));
    expect(thread::join);
  }

  private void expect(TimeLimit.Wait wait) {
    expected = wait;
    expectedSince = Clock.system().nanos();
  }

  /**
   * Waits for the sink. The time counts from the last queued call, so the waits for several sinks
   * do not add up.
   */
  Outcome await(Duration max, BooleanSupplier stopped) throws InterruptedException {
    return TimeLimit.await(
        expected, max.minusNanos(Clock.system().nanos() - expectedSince), stopped);
  }

  /** Like {@link #await}, but interrupts the sink if it has not finished. */
  void join(Duration max, BooleanSupplier stopped) throws InterruptedException {
    if (givenUp) {
      return;
    }
    Outcome outcome = await(max, stopped);
    if (outcome != Outcome.DONE) {
      givenUp = true;
      boolean isTooLateForResult = reported.getCount() == 0;
      thread.interrupt();
      String warning =
          outcome == Outcome.STOPPED
              ? "sink %s had not finished when the run was stopped".formatted(sink.name())
              : "sink %s did not finish within %s s".formatted(sink.name(), max.toSeconds());
      warnings.add(warning);
      log(isTooLateForResult, warning, null);
      TimeLimit.await(thread::join, MAX_CLOSING, stopped);
    }
  }

  /** Tells whether the sink still has time to handle the report. */
  boolean isWorking() {
    return !givenUp && reported.getCount() > 0;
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
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      close(between);
      close(sink);
      reported.countDown();
    }
  }

  private void close(AutoCloseable closed) {
    try {
      call(new Call("close", true, closed::close));
    } catch (InterruptedException _) {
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
      log(isFirst, warning, e instanceof IOException && !LOG.isDebugEnabled() ? null : e);
      if (isFirst) {
        warnings.add(warning);
      }
      return false;
    }
  }

  /** Does without {@code atLevel}, which an application's SLF4J 1.7 lacks. */
  private static void log(boolean isWarning, String text, @Nullable Throwable cause) {
    if (isWarning) {
      LOG.warn(text, cause);
    } else {
      LOG.debug(text, cause);
    }
  }
}
