package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.IntervalSink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Passes recorded intervals from the run's interval file to a sink, at the sink's own pace. */
final class IntervalSinkRunner implements SinkRunner.PeriodicTask {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration MAX_CHECKING = Duration.ofSeconds(15);

  private final IntervalSink sink;
  private final SinkRunner calls;
  private final FutureTask<Optional<String>> check;
  private long checkDeadline;
  private @Nullable IntervalReader record;
  private @Nullable IOException missing;

  IntervalSinkRunner(IntervalSink sink, Optional<Path> file) {
    this.sink = sink;
    try {
      this.record = file.isPresent() ? IntervalReader.openFile(file.get()) : null;
    } catch (IOException e) {
      this.missing = e;
    }
    this.check =
        new FutureTask<>(
            () -> {
              sink.check();
              return Optional.empty();
            });
    this.calls = new SinkRunner(sink, this);
  }

  /** Returns the runner for the sink's other calls. */
  SinkRunner calls() {
    return calls;
  }

  void missIntervals(IOException cause) {
    missing = cause;
  }

  boolean isRequired() {
    return sink.isRequired();
  }

  /** Returns the delivery status. It is never complete if the sink missed anything. */
  Delivery delivery() {
    boolean isWorking = calls.isWorking();
    Delivery reported;
    try {
      reported = sink.delivery();
    } catch (RuntimeException e) {
      return new Delivery(sink.name(), false, "failed to report delivery status: " + e);
    }
    if (missing != null) {
      String text = "%s; intervals were lost (%s)".formatted(reported.text(), missing.getMessage());
      return new Delivery(reported.sink(), false, text);
    }
    if (isWorking) {
      String text = reported.text() + "; delivery was still in progress";
      return new Delivery(reported.sink(), false, text);
    }
    return reported.complete() && !calls.hasTakenAll()
        ? new Delivery(
            reported.sink(), false, reported.text() + "; some results were not delivered")
        : reported;
  }

  /** Begins to check whether the sink can be reached. */
  void beginCheck() {
    checkDeadline = Clock.system().nanos() + MAX_CHECKING.toNanos();
    Thread.ofPlatform().daemon().name("orca-check-" + sink.name()).start(check);
  }

  /** Returns why the sink cannot be reached, if so; waits for a bounded time, or until stopped. */
  Optional<String> awaitCheck(BooleanSupplier stopped) throws InterruptedException {
    try {
      Duration left = Duration.ofNanos(checkDeadline - Clock.system().nanos());
      return switch (TimeLimit.await(TimeLimit.endOf(check), left, stopped)) {
        case DONE -> check.get();
        case TIMED_OUT ->
            Optional.of(
                "%s did not respond within %s s".formatted(sink.name(), MAX_CHECKING.toSeconds()));
        case STOPPED -> Optional.empty();
      };
    } catch (ExecutionException _) {
      return Optional.of("%s: %s".formatted(sink.name(), check.exceptionNow().getMessage()));
    } finally {
      check.cancel(true);
    }
  }

  @Override
  public Duration every() {
    return POLL_INTERVAL;
  }

  /** Passes on the intervals recorded since the last call. Does not retry failures. */
  @Override
  public void run() throws Exception {
    if (record == null) {
      return;
    }
    Exception failure = null;
    for (RecordedInterval next = record.next(); next != null; next = record.next()) {
      try {
        sink.recorded(next);
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        failure = e;
      }
      if (calls.isGivenUp()) {
        break;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public void close() throws IOException {
    if (record != null) {
      record.close();
    }
  }
}
