package io.orcastrike.cli.command;

import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.OldBuild;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A run's {@link ResultFiles}, by default in {@code orca-out/<run>}, and GitHub's job summary. */
final class RunFiles {
  private final Console console;
  private final Optional<Path> given;
  private final ResultFiles files;

  /**
   * @param given the folder, where one was asked for
   */
  RunFiles(Console console, Optional<Path> given) {
    this(console, given, Optional.empty(), Optional.empty());
  }

  RunFiles(
      Console console,
      Optional<Path> given,
      Optional<Baseline> baseline,
      Optional<OldBuild> oldBuild) {
    this.console = console;
    this.given = given;
    ResultFiles plain =
        given
            .map(folder -> ResultFiles.in(console.directory().resolve(folder)))
            .orElseGet(() -> ResultFiles.under(console.directory().resolve("orca-out")));
    ResultFiles compared = baseline.map(plain::against).orElse(plain);
    this.files = oldBuild.map(compared::against).orElse(compared);
  }

  /** Returns the folder of a run, where its journal is kept too. */
  Path folder(String runId) {
    return files.folder(runId);
  }

  /** Tells whether the run has left a journal to recover its result from. */
  boolean hasJournal(String runId) {
    return PrivateFolder.in(folder(runId)).resolve(JournalFile.NAME).toFile().length() > 0;
  }

  /** Tells whether the run has left its intervals, which a replay needs. */
  boolean hasIntervals(String runId) {
    return IntervalReader.isIn(folder(runId));
  }

  /** Returns the path to show the user. */
  Path named(String runId) {
    return given.orElseGet(() -> Path.of("orca-out", runId));
  }

  ResultFiles store() {
    return files;
  }

  /** Adds the run to the job summary, and returns any warnings. */
  List<String> appendToJob(Conclusion run) {
    List<String> warnings = new ArrayList<>();
    SummaryMarkdown.appendToJob(
        console.environment(), () -> SummaryMarkdown.text(run), warnings::add);
    return warnings;
  }

  /** Returns the written files, as paths to show the user. */
  List<Path> written(String runId) {
    return files.written().stream().map(file -> named(runId).resolve(file.getFileName())).toList();
  }
}
