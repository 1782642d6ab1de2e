package io.orcastrike.cli.process;

import io.orcastrike.cli.terminal.Screen;
import io.orcastrike.core.Run;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends a run on a signal. The first stops it gracefully with a full result; the second aborts it.
 * SIGTERM and SIGHUP also {@linkplain Run#terminate limit the time} that is left.
 */
public final class SignalHandler implements AutoCloseable {

  /** Signals this close together are one: {@code timeout} signals a process and then its group. */
  private static final Duration SAME_SIGNAL = Duration.ofMillis(50);

  /** What is ended. */
  public interface Target {
    /** Stops gracefully, without waiting. */
    void stop(String reason);

    /** Stops in the little time that the process has left, without waiting. */
    void terminate(String reason);

    /** Interrupts what is already stopping, without waiting. */
    void abort(String reason);
  }

  private final Target target;
  private final Screen screen;
  private final AtomicInteger received = new AtomicInteger();
  private final AtomicBoolean isReceiving = new AtomicBoolean();
  private final Signals signals = new Signals();

  private SignalHandler(Target target, Screen screen) {
    this.target = target;
    this.screen = screen;
  }

  /** Ends a run on signals until closed. */
  public static SignalHandler end(Run run, Screen screen) {
    return end(
        new Target() {
          @Override
          public void stop(String reason) {
            run.stop(reason);
          }

          @Override
          public void abort(String reason) {
            run.abort(reason);
          }

          @Override
          public void terminate(String reason) {
            run.terminate(reason);
          }
        },
        screen);
  }

  /** Ends something else on signals until closed. */
  public static SignalHandler end(Target target, Screen screen) {
    SignalHandler handler = new SignalHandler(target, screen);
    handler.signals.listen(handler::received);
    return handler;
  }

  @Override
  public void close() {
    signals.close();
  }

  private void received(String name, Verdict verdict) {
    if (isReceiving.getAndSet(true)) {
      return;
    }
    LockSupport.parkNanos(SAME_SIGNAL.toNanos()); // each signal has its own thread
    isReceiving.set(false);
    switch (received.incrementAndGet()) {
      case 1 -> {
        screen.line(
            verdict == Verdict.TERMINATED
                ? "stopping: received SIG%s".formatted(name)
                : "stopping: waiting for running iterations; press Ctrl-C again to abort");
        stop(name, verdict);
      }
      case 2 -> {
        screen.line(
            "aborting: interrupting running iterations; press Ctrl-C again to exit without a"
                + " result");
        stop(name, verdict);
        target.abort("aborted by SIG" + name);
      }
      default -> {
        screen.leaving();
        Runtime.getRuntime().halt(verdict.exitCode());
      }
    }
  }

  private void stop(String name, Verdict verdict) {
    String reason = "stopped by SIG" + name;
    if (verdict == Verdict.TERMINATED) {
      target.terminate(reason);
    } else {
      target.stop(reason);
    }
  }
}
