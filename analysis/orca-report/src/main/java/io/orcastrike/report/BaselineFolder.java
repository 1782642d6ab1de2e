package io.orcastrike.report;

import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.internal.history.BaselinePath;
import io.orcastrike.report.internal.history.HistoryFolder;
import io.orcastrike.report.internal.parameter.RunLoad;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The earlier good runs in a folder, read once for the check of one run.
 *
 * <p>Files are written atomically under unique names, so several jobs can share a folder.
 */
final class BaselineFolder {
  /** The number of runs kept per plan and load. */
  static final int MAX_RUNS = 20;

  /** How many files are looked at, the latest first. */
  private static final int MAX_FILES = 200;

  private static final String ACCEPTED = ".accepted.json";

  private static final Comparator<RunReport> LATEST_FIRST =
      Comparator.comparing((RunReport run) -> run.info().startedAt()).reversed();

  private record StoredRun(Path file, RunReport report) {}

  private final BaselinePath folder;
  private final HistoryFolder records;
  private final Set<String> ignored;
  private final List<String> warnings = new ArrayList<>();
  private final List<String> unreadableIds = new ArrayList<>();
  private final RunReport report;

  /** The other runs of the same plan and load, the latest first. */
  private final List<StoredRun> kept = new ArrayList<>();

  /** The files of still older runs of that load. */
  private final List<Path> surplus = new ArrayList<>();

  private Optional<RunReport> closest = Optional.empty();

  /** Whether a run did not fit into the heap. A worse build could pass against the others. */
  private boolean exceedsHeap;

  BaselineFolder(BaselinePath folder, Set<String> ignored, RunReport report) {
    this.folder = folder;
    this.ignored = ignored;
    this.report = report;
    this.records = new HistoryFolder(folder, report, ignored);
    for (Path file : files(report.info())) {
      read(file)
          .filter(run -> isGood(run) && run.info().plan().equals(report.info().plan()))
          .ifPresent(run -> add(file, run));
      if (exceedsHeap) {
        kept.clear();
        break;
      }
    }
  }

  /** Holds only the runs that count, since all of them may not fit in memory. */
  private void add(Path file, RunReport run) {
    records.note(run);
    if (!changesFrom(run).isEmpty()) {
      closest =
          Stream.concat(closest.stream(), Stream.of(run))
              .min(
                  Comparator.comparingInt((RunReport each) -> changesFrom(each).size())
                      .thenComparing(LATEST_FIRST));
    } else if (!run.info().runId().equals(report.info().runId())) {
      kept.add(new StoredRun(file, run));
      kept.sort(Comparator.comparing(StoredRun::report, LATEST_FIRST));
      if (kept.size() > MAX_RUNS) {
        surplus.add(kept.removeLast().file);
      }
    }
  }

  /** Returns the records of all runs with the same plan and load, good or not. */
  HistoryFolder records() {
    return records;
  }

  /** Returns the stored runs with the same plan and load, the oldest first. */
  List<RunReport> history() {
    return kept.reversed().stream().map(StoredRun::report).toList();
  }

  /** Returns the ids of the accepted runs in the {@link #history}. */
  Set<String> accepted() {
    return kept.stream()
        .filter(run -> name(run.file).endsWith(ACCEPTED))
        .map(run -> run.report.info().runId())
        .collect(Collectors.toSet());
  }

  /** Tells whether a run can be a baseline. */
  static boolean isGood(RunReport report) {
    return report.verdict() == Verdict.PASSED;
  }

  /** Stores the run. */
  void keep(boolean isAccepted) throws IOException {
    String name = prefix(report.info()) + HistoryFolder.safe(report.info().runId());
    ResultJson.write(folder.file(name + (isAccepted ? ACCEPTED : ".json")), report);
    Files.deleteIfExists(folder.file(name + (isAccepted ? ".json" : ACCEPTED))); // checked twice
  }

  /** Deletes the oldest runs with the same plan and load, and returns a warning if that fails. */
  List<String> prune() {
    try {
      for (Path file : surplus) {
        Files.deleteIfExists(file);
      }
      if (kept.size() == MAX_RUNS) { // the new run takes its place
        Files.deleteIfExists(kept.getLast().file);
      }
      return List.of();
    } catch (IOException e) {
      return List.of("cannot delete an old baseline run: " + e);
    }
  }

  /** Tells whether this plan and load may have stored runs, of which none can be used. */
  boolean isUnreadable() {
    return exceedsHeap
        || (!warnings.isEmpty() && kept.isEmpty() && (closest.isEmpty() || skippedThisLoad()));
  }

  /** Asks the history, since an unreadable file does not tell its load. */
  private boolean skippedThisLoad() {
    try {
      return records.hasAny(unreadableIds);
    } catch (IOException _) {
      return true; // it cannot be ruled out
    }
  }

  /** Returns what could not be read, in plain words. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns the stored run of the same plan whose load differs least, among those that differ. */
  Optional<RunReport> closest() {
    return closest;
  }

  /** Describes how the load has changed since an earlier run. */
  List<String> changesFrom(RunReport before) {
    return RunLoad.of(report, ignored).changesFrom(RunLoad.of(before, ignored));
  }

  private List<Path> files(RunInfo info) {
    try {
      return folder.list(".json").reversed().stream()
          .filter(file -> name(file).startsWith(prefix(info)))
          .limit(MAX_FILES)
          .toList();
    } catch (IOException e) {
      warnings.add("cannot list the baseline runs in %s: %s".formatted(folder.path(), e));
      return List.of();
    }
  }

  private Optional<RunReport> read(Path file) {
    try {
      if (BaselinePath.isIrregular(file)) {
        throw new IOException("not a regular file: " + file);
      }
      return Optional.of(ResultJson.readConclusion(file).report());
    } catch (NoSuchFileException _) {
      return Optional.empty(); // another job has removed it
    } catch (IOException e) {
      exceedsHeap = e.getCause() instanceof OutOfMemoryError;
      warnings.add("skipping a baseline run: " + e.getMessage());
      String name = name(file);
      unreadableIds.add(name.substring(prefix(report.info()).length(), name.indexOf('.')));
      return Optional.empty();
    }
  }

  private static String prefix(RunInfo info) {
    return HistoryFolder.safe(info.plan()) + "--";
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
