package io.orcastrike.cli.command;

import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.bundle.PrivateFolder;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.OutcomeSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A run's {@link ResultFiles}, by default in {@code orca-out/<run>}, and GitHub's job summary. */
final class RunFiles implements OutcomeSink {
  private final Console console;
  private final Optional<Path> given;
  private final ResultFiles files;
  private final List<String> jobWarnings = new ArrayList<>();

  /**
   * @param given the folder, where one was asked for
   */
  RunFiles(Console console, Optional<Path> given) {
    this(console, given, Optional.empty());
  }

  RunFiles(Console console, Optional<Path> given, Optional<Baseline> baseline) {
    this.console = console;
    this.given = given;
    ResultFiles plain =
        given
            .map(folder -> ResultFiles.in(console.directory().resolve(folder)))
            .orElseGet(() -> ResultFiles.under(console.directory().resolve("orca-out")));
    this.files = baseline.map(plain::against).orElse(plain);
  }

  @Override
  public String name() {
    return files.name();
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

  @Override
  public void ended(RunReport report, Deliveries deliveries) {
    try {
      files.ended(report, deliveries);
    } catch (IOException e) {
      // The summary shows the warnings instead of the log.
    }
  }

  @Override
  public void ending(RunReport report, Deliveries soFar) {
    try {
      files.ending(report, soFar);
    } catch (IOException e) {
      // The files are written again at the end.
    }
  }

  @Override
  public Optional<RunOutcome> outcome(RunReport report, Deliveries deliveries) {
    return files.outcome(report, deliveries);
  }

  Conclusion conclusion(RunReport report, Deliveries deliveries) {
    return files.conclusion(report, deliveries);
  }

  /** Adds the run to the job summary. That is no sink, because it cannot be replaced. */
  void appendToJob(Conclusion run) {
    SummaryMarkdown.appendToJob(
        console.environment(), () -> SummaryMarkdown.text(run), jobWarnings::add);
  }

  @Override
  public boolean isResultUnsaved() {
    return files.isResultUnsaved();
  }

  /** Returns the written files, as paths to show the user. */
  List<Path> written(String runId) {
    return files.written().stream().map(file -> named(runId).resolve(file.getFileName())).toList();
  }

  List<String> warnings() {
    return Stream.concat(files.warnings().stream(), jobWarnings.stream()).toList();
  }
}
