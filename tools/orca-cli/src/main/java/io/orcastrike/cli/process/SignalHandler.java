package io.orcastrike.cli.process;

import io.orcastrike.cli.terminal.Screen;
import io.orcastrike.core.Run;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Ends a run on a signal. The first stops it gracefully with a full result; the second aborts it.
 * SIGTERM and SIGHUP also {@linkplain Run#terminate limit the time} that is left.
 */
public final class SignalHandler implements AutoCloseable {

  /** Signals this close together are one: {@code timeout} signals a process and then its group. */
  private static final Duration SAME_SIGNAL = Duration.ofMillis(50);

  /**
   * What is ended. Each action takes the reason, and does not wait.
   *
   * @param stop stops gracefully
   * @param terminate stops in the little time that the process has left
   * @param abort interrupts what is already stopping
   */
  public record Target(Consumer<String> stop, Consumer<String> terminate, Consumer<String> abort) {}

  private final Target target;
  private final Screen screen;
  private final AtomicInteger received = new AtomicInteger();
  private final AtomicBoolean isReceiving = new AtomicBoolean();
  private final Signals signals = new Signals();

  private SignalHandler(Target target, Screen screen) {
    this.target = target;
    this.screen = screen;
  }

  /** Ends the target on signals until closed. */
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
        target.abort().accept("aborted by SIG" + name);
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
      target.terminate().accept(reason);
    } else {
      target.stop().accept(reason);
    }
  }
}
