package io.orcastrike.cli.command;

import io.orcastrike.cli.process.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Keeps a container alive until its results are fetched, since they are lost when it exits. */
final class ResultsPickup {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

  /** A marker file, removed after fetching, e.g. by {@code distribution/image/results}. */
  private static final String MARK = ".unfetched";

  private ResultsPickup() {}

  /** Waits until somebody has fetched the files of a folder, or the time is over. */
  static void await(Path folder, Duration max) throws CliException, InterruptedException {
    Path mark = folder.resolve(MARK);
    try {
      Files.deleteIfExists(mark);
      Files.createFile(mark);
    } catch (IOException e) {
      throw new CliException("cannot wait for the results to be fetched: " + e);
    }
    long end = System.nanoTime() + max.toNanos();
    while (Files.exists(mark) && System.nanoTime() < end) {
      Thread.sleep(BETWEEN_LOOKS);
    }
  }
}
