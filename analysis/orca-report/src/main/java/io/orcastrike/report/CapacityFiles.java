package io.orcastrike.report;

import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.capacity.DecidingRuns.TrialRun;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.file.CapacityJson;
import io.orcastrike.report.internal.file.CollapsedStacks;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The files of a search: a folder named after its first run, with a subfolder per trial.
 *
 * <p>Used by one thread at a time, but any thread may get a trial's folder or write its result.
 */
final class CapacityFiles implements ResultStore {
  private final @Nullable Path parent;
  private final List<Path> written = new ArrayList<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private volatile @Nullable Path base;
  private volatile int trial;

  /**
   * @param given the folder, where one was asked for
   * @param parent where to create a folder otherwise; without either, nothing is written
   */
  CapacityFiles(@Nullable Path given, @Nullable Path parent) {
    this.parent = parent;
    this.base = given;
  }

  /** Claims the folder that was asked for, if any. */
  @Nullable ResultFolder claim() {
    Path folder = base;
    return folder == null ? null : ResultFolder.claim(folder);
  }

  /** Tells whether files are written at all. */
  boolean isEnabled() {
    return base != null || parent != null;
  }

  /** Begins a trial. */
  void begin(int number) {
    trial = number;
  }

  /** Returns the folder of the trial that runs. */
  @Override
  public Path folder(String runId) {
    return base(runId).resolve(name(trial));
  }

  private synchronized Path base(String runId) {
    Path folder = base;
    if (folder == null) {
      if (parent == null) {
        throw new IllegalStateException("the search has no folder");
      }
      folder = parent.resolve("find-" + runId);
      base = folder;
    }
    return folder;
  }

  private static String name(int number) {
    return String.format(Locale.ROOT, "trial-%02d", number);
  }

  /** Writes the search result, unless no trial ran. */
  void write(CapacitySearchResult result, DecidingRuns runs) {
    Path folder = base;
    if (folder == null) {
      return;
    }
    write(folder.resolve(CapacityJson.NAME), CapacityJson.text(result));
    write(folder.resolve("summary.md"), SummaryMarkdown.text(result, runs));
    runs.best()
        .map(TrialRun::report)
        .ifPresent(
            report ->
                write(
                    folder.resolve(ReportPage.NAME),
                    ReportPage.of(report).capacity(result, runs).html()));
  }

  @Override
  public void saveDraft(RunReport report, Deliveries soFar) {
    save(report, soFar);
  }

  @Override
  public RunOutcome conclude(RunReport report, Deliveries deliveries) {
    return report.outcome(save(report, deliveries) ? deliveries : deliveries.withResultUnsaved());
  }

  /** Writes the files of the current trial, and tells whether its result is among them. */
  private boolean save(RunReport report, Deliveries deliveries) {
    Path folder = folder(report.info().runId());
    boolean isSaved = false;
    try {
      ResultJson.write(folder.resolve(ResultJson.NAME), Conclusion.of(report, deliveries));
      isSaved = true;
      CollapsedStacks.write(folder, report);
    } catch (IOException e) {
      warnings.add("cannot write %s: %s".formatted(folder, e));
    }
    return isSaved;
  }

  /** Renames the folder of a run that only showed how long a journey is, and is no trial. */
  void setTrialAside() {
    Path folder = base;
    if (folder != null) {
      try {
        Files.move(folder.resolve(name(trial)), folder.resolve(name(0)));
      } catch (IOException e) {
        warnings.add("cannot rename %s: %s".formatted(folder.resolve(name(trial)), e));
      }
    }
  }

  private void write(Path named, String text) {
    try {
      AtomicFile.write(named, text);
      written.add(named);
    } catch (IOException e) {
      warnings.add("cannot write %s: %s".formatted(named, e));
    }
  }

  /** Returns the written files. */
  List<Path> written() {
    return List.copyOf(written);
  }

  /** Adds the warnings of a trial's sinks. */
  void warn(List<String> ofSinks) {
    warnings.addAll(ofSinks);
  }

  List<String> warnings() {
    return warnings.stream().distinct().toList();
  }
}
