package io.orcastrike.report;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.orcastrike.core.Orca;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.internal.file.FileKind;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.Commands;
import io.orcastrike.spi.TestNotFoundException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Saves the figures of runs that left only a journal in a folder that is used again. A result is
 * kept instead of the journal, which is large, may contain secrets, and is left out of artifacts.
 */
final class UnfinishedRuns {
  /** How many of the latest are kept. */
  private static final int MAX_RUNS = 5;

  /** A larger journal would delay the next run by more than some seconds. */
  private static final long MAX_JOURNAL_BYTES = 100 << 20;

  private static final String PREFIX = "unfinished-";

  private UnfinishedRuns() {}

  /**
   * Saves the result of a run and deletes its journal. If that is not possible, the journal stays.
   *
   * @param run the folder that has the journal
   * @param previous the folder for the result
   * @param setAside the folder to which the caller moves a journal that stays
   * @return a sentence that says how to read the figures; empty if there were none to save
   */
  static Optional<String> save(Path run, Path previous, Path setAside) throws IOException {
    Path journal = PrivateFolder.in(run).resolve(JournalFile.NAME);
    String kept =
        "an earlier run in this folder did not finish; to recover its result: orca report "
            + Commands.quote(setAside.toString());
    if (Files.size(journal) > MAX_JOURNAL_BYTES) {
      return Optional.of(kept);
    }
    Optional<Path> page = Optional.empty();
    try {
      Optional<RunReport> report = recover(run);
      if (report.isPresent()) {
        page = Optional.of(write(report.get(), previous));
      }
    } catch (IOException | TestNotFoundException | RuntimeException | OutOfMemoryError _) {
      return Optional.of(kept); // orca report says what is wrong
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.of(kept);
    }
    Files.deleteIfExists(journal.resolveSibling(PrivateFolder.TEST));
    Files.delete(journal);
    return page.map(it -> "an earlier run in this folder did not finish; its report is " + it);
  }

  /** Keeps a result that the user has recovered from a journal that was set aside. */
  static void keep(Path result, Path previous) throws IOException {
    RunReport report;
    try {
      report = ResultJson.read(result).report();
    } catch (IOException _) {
      // It is damaged or from a later release, and must not block every further run.
      Files.copy(result, previous.resolve(PREFIX + "unreadable.json"), REPLACE_EXISTING);
      return;
    }
    write(report, previous);
  }

  /** Returns empty if the run died before its load, or after it had saved its result. */
  private static Optional<RunReport> recover(Path run)
      throws IOException, TestNotFoundException, InterruptedException {
    try {
      return Optional.of(Orca.recover(run).report());
    } catch (EOFException | FileAlreadyExistsException _) {
      return Optional.empty();
    }
  }

  private static Path write(RunReport report, Path previous) throws IOException {
    String name = PREFIX + report.info().runId().replaceAll("[^\\w-]", "_");
    Path page = previous.resolve(name + ".html");
    ResultJson.write(previous.resolve(name + ".json"), report);
    ReportPage.of(report).writeTo(page);
    prune(previous, ".json", FileKind.JSON, name);
    prune(previous, ".html", FileKind.PAGE, name);
    return page;
  }

  /** Deletes the oldest files of a kind, except those of the given run. Run ids sort by time. */
  private static void prune(Path folder, String extension, FileKind kind, String newest)
      throws IOException {
    List<String> names;
    try (Stream<Path> files = Files.list(folder)) {
      names =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.startsWith(PREFIX) && name.endsWith(extension))
              .filter(name -> !name.equals(newest + extension))
              .sorted(Comparator.reverseOrder())
              .skip(MAX_RUNS - 1)
              .toList();
    }
    for (String name : names) {
      if (kind.matches(folder.resolve(name))) {
        Files.delete(folder.resolve(name));
      }
    }
  }
}
