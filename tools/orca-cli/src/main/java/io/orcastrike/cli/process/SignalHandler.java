package io.orcastrike.cli.process;

import io.orcastrike.cli.terminal.Screen;
import io.orcastrike.core.Run;
import io.orcastrike.result.Verdict;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends a run on a signal. The first stops it gracefully with a full result; the second aborts it.
 * SIGTERM and SIGHUP also {@linkplain Run#stop limit the time} that is left.
 *
 * <p>Uses the JDK's signal class by reflection, to avoid a compiler warning that cannot be
 * suppressed. If the class is missing, signals end the process as usual.
 */
public final class SignalHandler implements AutoCloseable {
  private static final Map<String, Verdict> MEANING =
      Map.of("INT", Verdict.INTERRUPTED, "TERM", Verdict.TERMINATED, "HUP", Verdict.TERMINATED);

  /** Signals this close together are one: {@code timeout} signals a process and then its group. */
  private static final Duration SAME_SIGNAL = Duration.ofMillis(50);

  /** What is ended. */
  public interface Target {
    /** Stops gracefully, without waiting. */
    void stop(Verdict verdict, String reason);

    /** Ends it at once, and does not wait. */
    void abort(Verdict verdict, String reason);
  }

  private final Target target;
  private final Screen screen;
  private final AtomicInteger received = new AtomicInteger();
  private final AtomicBoolean isReceiving = new AtomicBoolean();
  private final Map<String, Object> before = new HashMap<>();

  private SignalHandler(Target target, Screen screen) {
    this.target = target;
    this.screen = screen;
  }

  /** Ends a run on signals until closed. */
  public static SignalHandler end(Run run, Screen screen) {
    return end(
        new Target() {
          @Override
          public void stop(Verdict verdict, String reason) {
            run.stop(verdict, reason);
          }

          @Override
          public void abort(Verdict verdict, String reason) {
            run.abort(verdict, reason);
          }
        },
        screen);
  }

  /** Ends something else on signals until closed. */
  public static SignalHandler end(Target target, Screen screen) {
    SignalHandler signals = new SignalHandler(target, screen);
    MEANING.forEach(
        (name, verdict) ->
            handle(name, handler(() -> signals.received(name, verdict)))
                .ifPresent(old -> signals.before.put(name, old)));
    return signals;
  }

  @Override
  public void close() {
    before.forEach(SignalHandler::handle);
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
                ? "stopping: received SIG%s; writing the result within 8 s".formatted(name)
                : "stopping: waiting for running iterations; press Ctrl-C again to abort");
        target.stop(verdict, "stopped by SIG" + name);
      }
      case 2 -> {
        screen.line(
            "aborting: interrupting running iterations; press Ctrl-C again to exit without a"
                + " result");
        target.abort(verdict, "aborted by SIG" + name);
      }
      default -> {
        screen.leaving();
        Runtime.getRuntime().halt(verdict.exitCode());
      }
    }
  }

  /** Sets a handler and returns the previous one; empty if the signal is unavailable. */
  private static Optional<Object> handle(String name, Object handler) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      return Optional.of(
          signal
              .getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
              .invoke(null, signal.getConstructor(String.class).newInstance(name), handler));
    } catch (ReflectiveOperationException | RuntimeException e) {
      return Optional.empty(); // no such signal on this system, or the JVM was started with -Xrs
    }
  }

  private static Object handler(Runnable action) {
    try {
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      return Proxy.newProxyInstance(
          handler.getClassLoader(),
          new Class<?>[] {handler},
          (self, method, arguments) -> {
            if (method.getName().equals("handle")) {
              action.run();
            }
            return null;
          });
    } catch (ReflectiveOperationException e) {
      return action; // handle() will reject it
    }
  }
}
