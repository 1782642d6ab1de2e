package io.orcastrike.cli.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.system.FullHeap;
import io.orcastrike.result.Verdict;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends a command once one of its threads has died for lack of memory, since it may have been a
 * thread that the measurement needs. Prints the reason, and gives the run time for its result until
 * the {@link ExitDeadline}. A {@link DroneGuard} takes over for a drone.
 */
public final class HeapGuard implements Thread.UncaughtExceptionHandler {
  private static final int EXIT_CODE = Verdict.NOT_COMPLETED.exitCode();
  private static final String FULL_HEAP = "Java heap space";

  // These are made in advance, so that the reason can be written without memory.
  private final FileOutputStream err = new FileOutputStream(FileDescriptor.err);
  private final String reason = FullHeap.reason();
  private final byte[] notice = "orca: %s%n".formatted(reason).getBytes(US_ASCII);

  private volatile @Nullable Consumer<String> abort;
  private boolean isFull;

  private HeapGuard() {}

  /** Guards the process from now on. */
  public static HeapGuard install() {
    var _ = Shortage.values(); // a class cannot be initialized once the heap is full
    HeapGuard guard = new HeapGuard();
    Thread.setDefaultUncaughtExceptionHandler(guard);
    return guard;
  }

  /** Sets how the current run is aborted, if the process is guarded. */
  public static void abortWith(Consumer<String> abort) {
    if (Thread.getDefaultUncaughtExceptionHandler() instanceof HeapGuard guard) {
      guard.abort = abort;
    }
  }

  /** Returns the exit code of a command that has returned the given one. */
  public synchronized int exitCode(int ofCommand) {
    return isFull ? EXIT_CODE : ofCommand;
  }

  @Override
  public void uncaughtException(Thread thread, Throwable thrown) {
    if (Shortage.isOfMemory(thrown)) {
      outOfMemory();
    }
    // The trace of a full heap shows only which thread came last. Other errors have more to say.
    if (!String.valueOf(thrown.getMessage()).startsWith(FULL_HEAP)) {
      System.err.print("Exception in thread \"" + thread.getName() + "\" ");
      thrown.printStackTrace(); // as the JVM would
    }
  }

  /** Reports the lack of memory, and begins to end the process. */
  public synchronized void outOfMemory() {
    try {
      if (!isFull) {
        isFull = true;
        ExitDeadline.set(EXIT_CODE);
        err.write(notice);
      }
      Consumer<String> action = abort;
      if (action != null) {
        action.accept(reason);
      }
    } catch (IOException | OutOfMemoryError _) {
      // The deadline ends the process.
    }
  }
}
