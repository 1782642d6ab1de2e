package io.orcastrike.cli.process;

import io.orcastrike.result.internal.wording.Commands;
import io.orcastrike.spi.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A timestamp file for health checks, which look at its age. It is rewritten regularly while the
 * service is alive, and deleted on close.
 *
 * <p>Safe for use by many threads.
 */
public final class HeartbeatFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HeartbeatFile.class);
  private static final Duration EVERY = Duration.ofSeconds(1);

  private final Path file;
  private final Path next;
  private final BooleanSupplier alive;
  private final Duration every;
  private final CountDownLatch ended = new CountDownLatch(1);
  private final Thread thread;

  private HeartbeatFile(Path file, BooleanSupplier alive, Duration every) {
    this.file = file;
    this.next = file.resolveSibling(file.getFileName() + ".next");
    this.alive = alive;
    this.every = every;
    this.thread = Thread.ofVirtual().name("orca-alive").unstarted(this::run);
  }

  /**
   * Begins to write a file once a second.
   *
   * @param file in an existing folder; null for none
   */
  public static @Nullable HeartbeatFile start(@Nullable Path file, BooleanSupplier alive)
      throws CliException {
    return file == null ? null : start(file, alive, EVERY);
  }

  static HeartbeatFile start(Path file, BooleanSupplier alive, Duration every) throws CliException {
    HeartbeatFile started = new HeartbeatFile(file.toAbsolutePath(), alive, every);
    try {
      Files.deleteIfExists(started.file); // from an earlier drone
      Files.writeString(started.next, ""); // fail early if it is not writable
      Files.delete(started.next);
    } catch (IOException e) {
      throw CliException.of(
          "--alive: cannot write the file: " + e,
          started.file,
          "the folder does not exist or is not writable",
          "mkdir -p " + Commands.quote(String.valueOf(started.file.getParent())));
    }
    started.thread.start();
    return started;
  }

  private void run() {
    boolean failed = false;
    try {
      do {
        if (alive.getAsBoolean()) {
          failed = !tryToWrite(/* logsFailure= */ !failed);
        }
      } while (!ended.await(every.toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean tryToWrite(boolean logsFailure) {
    try {
      write();
      return true;
    } catch (IOException e) {
      if (logsFailure) {
        LOG.warn("cannot write {}; health checks will fail: {}", file, e.toString());
      }
      return false;
    }
  }

  /** Writes the time atomically. */
  private void write() throws IOException {
    Instant now = Instant.EPOCH.plusNanos(Clock.system().wallNanos());
    Files.writeString(next, now.truncatedTo(ChronoUnit.MILLIS) + "\n");
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Removes the file. Idempotent. */
  @Override
  public void close() {
    ended.countDown();
    try {
      thread.join(every);
      Files.deleteIfExists(file);
      Files.deleteIfExists(next);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      LOG.warn("cannot delete {}: {}", file, e.toString());
    }
  }
}
