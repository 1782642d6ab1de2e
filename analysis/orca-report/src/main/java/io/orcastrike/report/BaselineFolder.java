package io.orcastrike.report;

import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.internal.history.HistoryFolder;
import io.orcastrike.report.internal.history.RunLoad;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SteeringEvent;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Earlier good runs of a plan, stored in a folder.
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

  private final Path folder;
  private final Set<String> ignored;
  private final List<String> warnings = new ArrayList<>();
  private final Set<String> accepted = new HashSet<>();

  BaselineFolder(Path folder, Set<String> ignored) {
    this.folder = folder;
    this.ignored = ignored;
  }

  /** Returns the stored runs with the same plan and load, the oldest first. */
  List<RunReport> history(RunReport report) {
    List<StoredRun> kept = kept(report);
    kept.stream()
        .filter(run -> name(run.file).endsWith(ACCEPTED))
        .forEach(run -> accepted.add(run.report.info().runId()));
    return kept.stream()
        .map(StoredRun::report)
        .filter(run -> !run.info().runId().equals(report.info().runId()))
        .toList()
        .reversed();
  }

  /** Returns the ids of the accepted runs that {@link #history} has found. */
  Set<String> accepted() {
    return accepted;
  }

  /** Tells whether a run can be a baseline: passed, complete and not steered. */
  static boolean isGood(RunReport report) {
    return report.verdict() == Verdict.PASSED
        && report.complete()
        && report.steering().stream().noneMatch(SteeringEvent::accepted);
  }

  /** Stores a run, and prunes the oldest runs with the same plan and load. */
  void keep(RunReport report, boolean isAccepted) throws IOException {
    String name = prefix(report.info()) + HistoryFolder.safe(report.info().runId());
    ResultJson.write(folder.resolve(name + (isAccepted ? ACCEPTED : ".json")), report);
    Files.deleteIfExists(folder.resolve(name + (isAccepted ? ".json" : ACCEPTED))); // checked twice
    List<StoredRun> kept = kept(report);
    for (StoredRun tooMany : kept.subList(Math.min(MAX_RUNS, kept.size()), kept.size())) {
      Files.deleteIfExists(tooMany.file);
    }
  }

  /** Returns what could not be read, in plain words. */
  List<String> warnings() {
    return warnings.stream().distinct().toList();
  }

  /** Returns the runs of the same plan and load, the latest first. */
  private List<StoredRun> kept(RunReport like) {
    RunLoad load = RunLoad.of(like, ignored);
    return ofPlan(like)
        .filter(run -> RunLoad.of(run.report, ignored).equals(load))
        .sorted(Comparator.comparing(StoredRun::report, LATEST_FIRST))
        .toList();
  }

  /** Returns the stored run of the same plan whose load differs least, among those that differ. */
  Optional<RunReport> closest(RunReport report) {
    return ofPlan(report)
        .map(StoredRun::report)
        .filter(run -> !changes(run, report).isEmpty())
        .min(
            Comparator.comparingInt((RunReport run) -> changes(run, report).size())
                .thenComparing(LATEST_FIRST));
  }

  /** Describes how the load changed between two runs. */
  List<String> changes(RunReport before, RunReport after) {
    return RunLoad.of(after, ignored).changesFrom(RunLoad.of(before, ignored));
  }

  /** Reads the runs one at a time, since all of them may not fit in memory. */
  private Stream<StoredRun> ofPlan(RunReport like) {
    return files(like.info()).stream()
        .flatMap(file -> read(file).map(run -> new StoredRun(file, run)).stream())
        .filter(run -> isGood(run.report) && run.report.info().plan().equals(like.info().plan()));
  }

  private List<Path> files(RunInfo info) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> name(file).startsWith(prefix(info)) && name(file).endsWith(".json"))
          .sorted(Comparator.comparing(BaselineFolder::name).reversed())
          .limit(MAX_FILES)
          .toList();
    } catch (IOException e) {
      warnings.add("cannot list the baseline runs in %s: %s".formatted(folder, e));
      return List.of();
    }
  }

  private Optional<RunReport> read(Path file) {
    try {
      return Optional.of(ResultJson.read(file));
    } catch (NoSuchFileException e) {
      return Optional.empty(); // another job has removed it
    } catch (IOException e) {
      warnings.add("skipping a baseline run: " + e.getMessage());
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
