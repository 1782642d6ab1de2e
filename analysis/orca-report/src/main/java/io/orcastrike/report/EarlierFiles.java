package io.orcastrike.report;

import io.orcastrike.core.internal.bundle.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that an earlier run or search left in a reused output folder. */
final class EarlierFiles {
  private static final String TRIAL = "trial-\\d+";

  /** Orca's own files. All others stay in place. */
  private static final Pattern OURS =
      Pattern.compile(
          "private|journal-intervals|(result|comparison|capacity)\\.json|(report|history)\\.html"
              + "|junit\\.xml|summary\\.md"
              + "|profile-(slow|fast)\\.collapsed|elasticsearch-refused\\.ndjson|"
              + TRIAL);

  private EarlierFiles() {}

  /**
   * Moves the files to a sibling folder with the suffix {@code .1}, or the next free number. If the
   * folder is a volume, or its parent is read-only, they go to its subfolder {@code earlier.1}.
   *
   * @throws UncheckedIOException if a run still writes there, or it cannot be moved
   */
  static void moveAway(Path folder) {
    try {
      move(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private static void move(Path folder) throws IOException {
    List<Path> left = in(folder, OURS);
    if (left.isEmpty()) {
      return;
    }
    JournalFile.requireUnused(PrivateFolder.in(folder));
    for (Path trial : in(folder, Pattern.compile(TRIAL))) {
      JournalFile.requireUnused(PrivateFolder.in(trial));
    }
    Path place = folder.toAbsolutePath().normalize();
    if (!canMoveBeside(place)) {
      place = place.resolve("earlier");
    }
    int number = 1;
    while (Files.exists(Path.of(place + "." + number))) {
      number++;
    }
    Path target = Files.createDirectory(Path.of(place + "." + number));
    for (Path file : left) {
      Files.move(file, target.resolve(file.getFileName()));
    }
  }

  /** Files that leave a volume would be lost with the container. */
  private static boolean canMoveBeside(Path folder) throws IOException {
    Path parent = folder.getParent();
    return parent != null
        && Files.isWritable(parent)
        && Files.getFileStore(parent).equals(Files.getFileStore(folder));
  }

  private static List<Path> in(Path folder, Pattern names) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> names.matcher(file.getFileName().toString()).matches()).toList();
    }
  }
}
