package io.orcastrike.report;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.internal.folder.ForeignFileException;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.report.file.ResultJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Consumer;

/**
 * A folder that is reserved for one run, and holds no files of an earlier run.
 *
 * <pre>{@code
 * try (ResultFolder claimed = ResultFolder.claim(out);
 *     Run run = Orca.test(ShopTest::new).results(ResultFiles.in(out)).start()) {
 *   run.await();
 * }
 * }</pre>
 *
 * <p>The previous run is kept in the subfolder {@value #PREVIOUS}, with {@code .old} after the
 * names of its result files. The run before that is deleted. Files that Orca did not write are
 * neither moved nor deleted.
 *
 * <p>A run that left only its journal is recovered first. Its result and report are kept in that
 * subfolder as {@code unfinished-RUN.json} and {@code .html}, for the last five such runs. If the
 * journal exceeds 100 MiB or cannot be recovered without the test, the journal is kept there
 * instead, until another such journal replaces it.
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class ResultFolder implements AutoCloseable {
  /** The name of the subfolder that holds the previous run. */
  public static final String PREVIOUS = PrivateFolder.PREVIOUS;

  private static final String OLD = ".old";

  private final Path folder;
  private final Path previous;
  private final FolderLock lock;

  private ResultFolder(Path folder) throws IOException {
    this.folder = folder;
    this.previous = folder.resolve(PREVIOUS);
    this.lock = FolderLock.acquire(folder);
  }

  /**
   * Reserves a folder, creating it if needed, and sets an earlier run in it aside. If that run did
   * not finish, logs a warning that says where its figures are.
   *
   * @throws UncheckedIOException if the folder cannot be written; or if another run uses it or
   *     another file is in the way, in which case nothing has changed
   */
  public static ResultFolder claim(Path folder) {
    return claim(folder, ResultFolder::log);
  }

  private static void log(String warning) {
    System.getLogger(ResultFolder.class.getName()).log(System.Logger.Level.WARNING, warning);
  }

  private static ResultFolder claim(Path folder, Consumer<String> warnings) {
    try {
      Files.createDirectories(folder);
      ResultFolder claimed = new ResultFolder(folder.toAbsolutePath());
      try {
        claimed.setAside(warnings);
        return claimed;
      } catch (IOException | RuntimeException e) {
        claimed.lock.close();
        throw e;
      }
    } catch (ClosedByInterruptException _) {
      // The interrupt is meant for the run, which then ends with a report.
      Thread.interrupted();
      try {
        return claim(folder, warnings);
      } finally {
        Thread.currentThread().interrupt();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /**
   * Like {@link #claim}, but neither reserves nor creates the folder. Call it before preparations
   * that may fail, so that nobody takes the earlier result for the new one.
   */
  public static void clear(Path folder) {
    clear(folder, ResultFolder::log);
  }

  /** Like {@link #clear(Path)}, but hands warnings to the caller instead of logging them. */
  public static void clear(Path folder, Consumer<String> warnings) {
    if (Files.exists(folder)) {
      claim(folder, warnings).close();
    }
  }

  private void setAside(Consumer<String> warnings) throws IOException {
    FolderContents current = new FolderContents(folder, "");
    if (!current.foreign.isEmpty()) {
      throw new ForeignFileException(current.foreign.getFirst());
    }
    requireFolders(previous);
    // While this exists, the subfolder holds the first part of the same run, not an older run.
    Path unfinished = previous.resolve(".orca-moving");
    if (!current.own.isEmpty()) {
      FolderContents older = new FolderContents(previous, OLD);
      FolderContents recovered = new FolderContents(previous, "");
      for (Path file : current.own) {
        Path target = target(file);
        requireFolders(parent(target));
        if (Files.exists(target, NOFOLLOW_LINKS) && !older.own.contains(target)) {
          throw new ForeignFileException(target);
        }
      }
      for (Path file : current.own) {
        if (file.endsWith(JournalFile.NAME)) {
          UnfinishedRuns.save(parent(parent(file)), previous, parent(parent(target(file))))
              .ifPresent(warnings);
        }
      }
      if (current.hasRun() && !Files.exists(unfinished, NOFOLLOW_LINKS)) {
        for (Path file : recovered.own) {
          if (file.endsWith(ResultJson.NAME)) {
            UnfinishedRuns.keep(file, previous);
          }
        }
        delete(recovered.own.stream().filter(file -> !isPrivate(file)).toList());
        delete(older.own.stream().filter(file -> !isPrivate(file)).toList());
        delete(older.folders);
        Files.createDirectories(unfinished);
      }
      // Read again, since a recovery deletes the journal and writes the intervals.
      for (Path file : new FolderContents(folder, "").own) {
        move(file, target(file));
      }
      delete(current.folders);
    }
    delete(List.of(unfinished));
  }

  /** Checks that no file or link is on the way to a subfolder. */
  private void requireFolders(Path subfolder) throws IOException {
    for (Path each = subfolder; each.startsWith(previous); each = parent(each)) {
      if (Files.exists(each, NOFOLLOW_LINKS) && !Files.isDirectory(each, NOFOLLOW_LINKS)) {
        throw new ForeignFileException(each);
      }
    }
  }

  /** Private files keep their names, so that the run can still be recovered. */
  private Path target(Path file) {
    return previous.resolve(folder.relativize(file) + (isPrivate(file) ? "" : OLD));
  }

  private static boolean isPrivate(Path file) {
    return file.endsWith(JournalFile.NAME) || file.endsWith(PrivateFolder.TEST);
  }

  private static Path parent(Path file) {
    return file.resolveSibling("");
  }

  private static void move(Path file, Path target) throws IOException {
    if (isPrivate(file)) {
      PrivateFolder.makeIn(parent(parent(target)));
    } else {
      Files.createDirectories(parent(target));
    }
    Files.move(file, target, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Deletes files, and folders that are empty. */
  private static void delete(List<Path> paths) throws IOException {
    for (Path path : paths) {
      try {
        Files.deleteIfExists(path);
      } catch (DirectoryNotEmptyException _) {
        // What is left in it is meant to stay.
      }
    }
  }

  /** Releases the folder. A failure is only logged. */
  @Override
  public void close() {
    if (!lock.isHeld()) {
      return;
    }
    try {
      lock.close();
    } catch (IOException e) {
      log("cannot release %s: %s".formatted(folder, e));
    }
  }
}
