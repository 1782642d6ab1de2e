package io.orcastrike.cli.command;

import io.orcastrike.cli.terminal.Console;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.file.SummaryMarkdown;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A run's {@link ResultFiles}, by default in {@code orca-out/<run>}, and GitHub's job summary. */
final class RunFiles implements ResultSink {
  private final Console console;
  private final Optional<Path> given;
  private final ResultFiles files;
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private volatile @Nullable RunReport saved;

  /**
   * @param given the folder, where one was asked for
   */
  RunFiles(Console console, Optional<Path> given) {
    this.console = console;
    this.given = given;
    this.files =
        given
            .map(folder -> ResultFiles.in(console.directory().resolve(folder)))
            .orElseGet(() -> ResultFiles.under(console.directory().resolve("orca-out")));
  }

  @Override
  public String name() {
    return files.name();
  }

  /** Returns a new run's folder, after moving an earlier run's files away. */
  Path begin(String runId) {
    return files.prepare(runId);
  }

  /** Returns the folder of a run, where its journal is kept too. */
  Path folder(String runId) {
    return files.folder(runId);
  }

  /** Returns the path to show the user. */
  Path named(String runId) {
    return given.orElseGet(() -> Path.of("orca-out", runId));
  }

  @Override
  public void ended(RunReport report) {
    try {
      files.ended(report);
      saved = report;
    } catch (IOException e) {
      warnings.addAll(files.warnings()); // shown in the summary instead of the log
    }
  }

  /** Returns the sink for the job summary. It is separate so that it learns if this one fails. */
  ResultSink jobSummary() {
    return new ResultSink() {
      @Override
      public String name() {
        return "job summary";
      }

      @Override
      public void ended(RunReport report) {
        SummaryMarkdown.appendToJob(
            console.environment(), () -> SummaryMarkdown.text(report), warnings::add);
      }
    };
  }

  @Override
  public boolean isResultUnsaved() {
    return files.isResultUnsaved();
  }

  /** Writes the files again if the final report differs. */
  void amend(RunReport report) {
    if (saved == null || saved.equals(report)) {
      return;
    }
    try {
      files.ended(report);
    } catch (IOException e) {
      warnings.add("the result files lack the final status of the sinks: " + e.getMessage());
    }
  }

  /** Returns the written files, as paths to show the user. */
  List<Path> written(String runId) {
    return files.written().stream().map(file -> named(runId).resolve(file.getFileName())).toList();
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }
}
