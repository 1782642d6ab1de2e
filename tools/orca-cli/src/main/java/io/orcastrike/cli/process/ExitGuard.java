package io.orcastrike.cli.process;

import io.orcastrike.cli.terminal.Screen;
import io.orcastrike.core.Run;
import io.orcastrike.result.Verdict;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Aborts the run when a test exits the JVM, so that the run still has a result and never looks like
 * a pass.
 */
public final class ExitGuard implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 30;
  static final String EXIT = "the test called System.exit";

  private final Screen screen;
  private final CountDownLatch reported = new CountDownLatch(1);
  private final Thread hook = new Thread(this::exiting, "orca-exit");
  private volatile @Nullable Run run;

  private ExitGuard(Screen screen) {
    this.screen = screen;
  }

  /** Installs the guard. Call it before any test code, even if there is no run yet. */
  public static ExitGuard begin(Screen screen) {
    ExitGuard guard = new ExitGuard(screen);
    Runtime.getRuntime().addShutdownHook(guard.hook);
    return guard;
  }

  /** Sets the run to abort. */
  public void guard(Run begun) {
    run = begun;
    HeapGuard.abortWith(begun::abort);
  }

  /** Lets the process exit once the result is printed. */
  @Override
  public void close() {
    reported.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // the process is ending already, and the hook waits for this
    }
  }

  private void exiting() {
    Run begun = run;
    if (begun == null) {
      exitingWithoutRun();
      return;
    }
    begun.abort(EXIT);
    try {
      reported.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    screen.leaving();
    Runtime.getRuntime().halt(Verdict.NOT_COMPLETED.exitCode());
  }

  /** Reports a test's call of exit. Signals end the process as usual. */
  private void exitingWithoutRun() {
    Thread.getAllStackTraces().values().stream()
        .filter(ExitGuard::callsExit)
        .findFirst()
        .ifPresent(
            frames -> {
              Optional<StackTraceElement> place = TestErrorExplainer.place(frames);
              CliException problem =
                  CliException.of(
                      EXIT,
                      place.map(TestErrorExplainer::text).orElse("a thread of the test"),
                      "code written as a standalone program",
                      "throw an exception instead");
              screen.line("orca: " + problem.getMessage());
              screen.leaving();
              Runtime.getRuntime().halt(Verdict.NOT_COMPLETED.exitCode());
            });
  }

  private static boolean callsExit(StackTraceElement[] frames) {
    return Arrays.stream(frames)
        .anyMatch(
            frame ->
                frame.getClassName().equals("java.lang.Runtime")
                    && frame.getMethodName().equals("exit"));
  }
}
