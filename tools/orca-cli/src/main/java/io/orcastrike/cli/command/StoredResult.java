package io.orcastrike.cli.command;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.report.ResultFolder;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A stored result, named on the command line by its file or its run's folder.
 *
 * @param file the path to show the user
 * @param conclusion what it holds
 */
record StoredResult(Path file, Conclusion conclusion) {

  private static final int MAX_RUNS = 100;

  RunReport report() {
    return conclusion.report();
  }

  static StoredResult read(Console console, Path given) throws CliException {
    boolean isFolder = Files.isDirectory(console.directory().resolve(given));
    Path file = isFolder ? given.resolve(ResultJson.NAME) : given;
    try {
      return new StoredResult(file, ResultJson.readConclusion(console.directory().resolve(file)));
    } catch (NoSuchFileException _) {
      if (isPending(console.directory().resolve(given))) {
        throw CliException.of(
            "the run has no result yet",
            given,
            "it is still running, or its leader died",
            "orca report " + Commands.quote(given.toString()));
      }
      Path previous = given.resolve(ResultFolder.PREVIOUS);
      if (isPending(console.directory().resolve(previous))) {
        throw CliException.of(
            "result not found",
            file,
            "the last run did not start; the unfinished run before it was set aside",
            "orca report " + Commands.quote(previous.toString()));
      }
      throw CliException.of(
          "result not found", file, "a wrong path, or the run wrote no result", "ls orca-out");
    } catch (IOException e) {
      throw new CliException(
          e.getCause() instanceof OutOfMemoryError
              ? String.valueOf(e.getMessage())
              : "%s%n  try: a run's output folder, orca-out/RUN".formatted(e.getMessage()));
    }
  }

  /** Reads one run, or all that a folder has in subfolders or as JSON files. */
  static List<StoredResult> readAll(Console console, Path given) throws CliException {
    Path folder = console.directory().resolve(given);
    List<Path> runs = List.of();
    if (Files.isDirectory(folder)
        && !Files.exists(folder.resolve(ResultJson.NAME))
        && !isPending(folder)) {
      try (Stream<Path> entries = Files.list(folder)) {
        runs =
            entries
                .filter(each -> Files.isDirectory(each) || each.toString().endsWith(".json"))
                .filter(each -> !each.endsWith(ResultFolder.PREVIOUS))
                .map(each -> given.resolve(each.getFileName()))
                .limit(MAX_RUNS + 1)
                .sorted()
                .toList();
      } catch (IOException e) {
        throw CliException.of(
            "cannot list the runs: " + e, given, "no read permission", "ls -ld " + given);
      }
    }
    if (runs.size() > MAX_RUNS) {
      throw CliException.of(
          "more than %s runs".formatted(MAX_RUNS),
          given,
          "a folder with the runs of many builds",
          "a folder for each build");
    }
    List<StoredResult> results = new ArrayList<>();
    for (Path run : runs.isEmpty() ? List.of(given) : runs) {
      results.add(read(console, run));
    }
    return results;
  }

  /** Tells whether a folder belongs to a run that has not written its result yet. */
  static boolean isPending(Path folder) {
    return Files.isDirectory(PrivateFolder.in(folder))
        && !Files.exists(folder.resolve(ResultJson.NAME));
  }

  /** Writes a report page to the given file. */
  static void write(Console console, ReportPage page, Path file) throws CliException {
    try {
      page.writeTo(console.directory().resolve(file));
    } catch (IOException e) {
      throw CliException.of(
          "cannot write the report: " + e,
          file,
          "a file that Orca must not replace, no write permission, or a full disk",
          "--out another.html");
    }
  }
}
