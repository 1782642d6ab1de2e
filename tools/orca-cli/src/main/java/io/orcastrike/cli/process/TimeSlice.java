package io.orcastrike.cli.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Asks Linux to schedule waking threads sooner. By default a thread may wait some milliseconds for
 * another's time slice to end, which would be measured as the target's latency. See {@code
 * sched_runtime} in sched_setattr(2); it applies to ordinary threads since Linux 6.12.
 */
public final class TimeSlice {
  /** The shortest that the kernel grants. */
  private static final long MIN_NANOS = 100_000;

  private static final Path THREADS = Path.of("/proc/self/task");

  /** The size of {@code struct sched_attr} in its first version. Offsets follow. */
  private static final int SIZE = 48;

  private static final int POLICY = 4;
  private static final int RUNTIME = 24;
  private static final int SCHED_OTHER = 0;

  /** The system call numbers, which depend on the architecture. */
  private record Numbers(long get, long set) {

    static @Nullable Numbers ofThisMachine() {
      return switch (System.getProperty("os.arch", "")) {
        case "amd64" -> new Numbers(315, 314);
        case "aarch64" -> new Numbers(275, 274);
        default -> null;
      };
    }
  }

  private TimeSlice() {}

  /**
   * Shortens the time slices of all threads except the JIT compilers, if possible (Linux only).
   * Threads that they start later inherit the setting. Linking the system call costs a tenth of a
   * second of CPU in a fresh JVM.
   */
  public static void shorten() {
    Numbers numbers = Numbers.ofThisMachine();
    if (numbers == null || !Files.isDirectory(THREADS)) {
      return;
    }
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
      Syscall syscall = new Syscall();
      for (Path thread : threads) {
        shorten(thread, numbers, syscall);
      }
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      // The call is not available here, so the time slices stay as they are. Do not log: the log
      // level may not be set yet.
    }
  }

  private static void shorten(Path thread, Numbers numbers, Syscall syscall)
      throws ReflectiveOperationException {
    int id = Integer.parseInt(thread.getFileName().toString());
    ByteBuffer attributes = ByteBuffer.allocateDirect(SIZE).order(ByteOrder.nativeOrder());
    boolean isKnown =
        !isCompiler(thread) && syscall.call(numbers.get(), id, attributes, SIZE, 0) == 0;
    if (isKnown && attributes.getInt(POLICY) == SCHED_OTHER) {
      attributes.putLong(RUNTIME, MIN_NANOS);
      syscall.call(numbers.set(), id, attributes, 0, 0);
    }
  }

  /** Also true if the thread has exited. */
  private static boolean isCompiler(Path thread) {
    try {
      return Files.readString(thread.resolve("comm")).contains("CompilerThre");
    } catch (IOException e) {
      return true;
    }
  }
}
