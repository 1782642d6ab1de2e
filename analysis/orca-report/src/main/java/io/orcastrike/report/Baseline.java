package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.BaselineResult.Storage;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.report.internal.history.BaselinePath;
import io.orcastrike.report.internal.history.HistoryFolder;
import io.orcastrike.report.internal.history.RunRecord;
import io.orcastrike.report.internal.html.HistoryPage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares runs with earlier good runs of the same plan and load, which it stores in a folder.
 *
 * <pre>{@code
 * Conclusion result = Baseline.in(Path.of("baseline")).check(run.await(), run.deliveries());
 * assertTrue(result.passed());
 * }</pre>
 *
 * <p>To have the result in the run's files, use {@link ResultFiles#against} instead.
 *
 * <p>A run is judged against the levels and the spread of the last twenty stored runs; see {@link
 * RunComparer#history}. Several processes can share a folder. Immutable.
 */
@Experimental
public final class Baseline {
  private final BaselinePath folder;
  private final CompareSettings settings;
  private final Set<String> ignored;
  private final boolean stores;
  private final boolean accepts;

  private Baseline(
      BaselinePath folder,
      CompareSettings settings,
      Set<String> ignored,
      boolean stores,
      boolean accepts) {
    this.stores = stores;
    this.accepts = accepts;
    this.folder = folder;
    this.settings = settings;
    this.ignored = Set.copyOf(ignored);
  }

  /** Returns the baseline in a folder, which is created when the first run is stored. */
  public static Baseline in(Path folder) {
    return in(folder, CompareSettings.DEFAULT);
  }

  /** Like {@link #in(Path)}, with a different minimum size for significant changes. */
  public static Baseline in(Path folder, CompareSettings settings) {
    return new Baseline(BaselinePath.of(folder), settings, Set.of(), true, false);
  }

  /**
   * Returns the baseline of one module of a Maven or Gradle build. A relative folder is then
   * relative to the build's top folder, and the module's runs go into its subfolder {@code
   * modules/<module's path>}. So a CI server keeps one folder, and no two modules share their runs.
   *
   * <p>The folder is relative to the module, and is used without a subfolder, if the module is the
   * build's top folder, or if that folder already exists in the module. Nor is there a subfolder in
   * an absolute folder inside the module, or in one that already has runs but no such subfolder.
   *
   * @param directory the module's own folder
   */
  public Baseline ofModule(Path directory) {
    return new Baseline(folder.ofModule(directory), settings, ignored, stores, accepts);
  }

  /**
   * Returns a baseline that also compares runs which differ in these parameters, such as a build
   * number. By default, each combination of parameter values has its own stored runs, apart from
   * passwords and random ports.
   */
  public Baseline ignoring(String... parameters) {
    Set<String> all = new HashSet<>(ignored);
    Stream.of(parameters).map(String::strip).forEach(all::add);
    return new Baseline(folder, settings, all, stores, accepts);
  }

  /**
   * Returns a baseline that compares runs without storing them, for example in a pull request
   * build. A run is not comparable if its plan is stored only with another load.
   */
  public Baseline readOnly() {
    return new Baseline(folder, settings, ignored, false, accepts);
  }

  /**
   * Returns a baseline that accepts a run which passed, even if it is worse or not comparable. For
   * each figure that is worse, the run's value becomes the new level; the learned spread is kept. A
   * read-only baseline lets the run pass, and does not change.
   */
  public Baseline accepting() {
    return new Baseline(folder, settings, ignored, stores, true);
  }

  /** Like {@link #check(RunReport, Deliveries)}, without deliveries. */
  public Conclusion check(RunReport report) {
    return check(report, Deliveries.NONE);
  }

  /**
   * Compares a run with the baseline, and stores it if it passed and is either no worse or
   * accepted. A run on a {@linkplain RunComparer#wasMuchBusier much busier} machine is never
   * stored. A smoke run, and a run that is invalid or whose deliveries {@linkplain
   * Deliveries#failed failed}, is neither compared nor stored. A run does not pass if it cannot be
   * stored, or if the stored runs of its load are all unreadable or do not fit into the heap.
   */
  public Conclusion check(RunReport report, Deliveries deliveries) {
    return check(report, deliveries, new BaselineFolder(folder, ignored, report), _ -> true);
  }

  /**
   * Like {@link #check(RunReport, Deliveries)}, but stores a run only if {@code save} succeeds, and
   * writes {@code history.html} into the folder {@code files}.
   */
  Conclusion check(
      RunReport report, Deliveries deliveries, Predicate<Conclusion> save, Path files) {
    BaselineFolder runs = new BaselineFolder(folder, ignored, report);
    return writeHistory(check(report, deliveries, runs, save), runs, files);
  }

  private Conclusion check(
      RunReport report, Deliveries deliveries, BaselineFolder runs, Predicate<Conclusion> save) {
    Conclusion compared = compare(report, deliveries, runs);
    return stores && !report.info().isSmoke()
        ? addToHistory(store(compared, runs, save), runs.records())
        : compared;
  }

  /** Like {@link #check(RunReport, Deliveries)}, but writes nothing. */
  Conclusion compare(RunReport report, Deliveries deliveries) {
    return compare(report, deliveries, new BaselineFolder(folder, ignored, report));
  }

  private Conclusion compare(RunReport report, Deliveries deliveries, BaselineFolder runs) {
    boolean isCompared =
        report.verdict() != Verdict.INVALID && !deliveries.failed() && !report.info().isSmoke();
    boolean isGood = isCompared && BaselineFolder.isGood(report);
    List<RunReport> stored = isCompared ? runs.history() : List.of();
    Optional<RunReport> reference =
        stored.isEmpty() ? Optional.empty() : Optional.of(stored.getLast());
    Optional<Comparison> comparison =
        reference.map(_ -> RunComparer.history(stored, runs.accepted(), ignored, report, settings));
    boolean isUnreadable = runs.isUnreadable();
    Optional<RunReport> other =
        stored.isEmpty() && isGood && !isUnreadable ? runs.closest() : Optional.empty();
    List<String> changes = other.map(runs::changesFrom).orElse(List.of());
    if (!stores && other.isPresent()) {
      reference = other;
      comparison = Optional.of(RunComparer.notComparable(other.get(), report, changes));
    }
    Optional<Outcome> outcome =
        isUnreadable && isCompared
            ? Optional.of(Outcome.NOT_COMPARABLE)
            : comparison.map(Comparison::outcome);
    boolean accepted = accepts && isGood;
    BaselineResult result =
        new BaselineResult(
            outcome,
            accepted,
            reference,
            accepted ? comparison.map(RunComparer::accepted) : comparison,
            changes,
            Storage.INELIGIBLE,
            runs.warnings());
    if (isGood) {
      Storage ifWritable = result.rejects() ? Storage.REJECTED : Storage.PENDING;
      if (RunComparer.wasMuchBusier(report, stored)) {
        ifWritable = Storage.TOO_BUSY;
      }
      result = result.withStorage(stores ? ifWritable : Storage.READ_ONLY);
    }
    return new Conclusion(report, deliveries, Optional.of(result));
  }

  private Conclusion store(Conclusion compared, BaselineFolder runs, Predicate<Conclusion> save) {
    BaselineResult result = compared.baseline().orElseThrow();
    if (result.storage() != Storage.PENDING) {
      return compared;
    }
    if (!save.test(compared)) {
      return Conclusion.of(compared.report(), compared.deliveries().withResultUnsaved())
          .withBaseline(result.withStorage(Storage.WRITE_FAILED));
    }
    try {
      runs.keep(accepts);
    } catch (IOException e) {
      return warned(
          compared.withBaseline(result.withStorage(Storage.WRITE_FAILED)),
          List.of("cannot save the run to %s: %s".formatted(folder.path(), e)));
    }
    return warned(compared.withBaseline(result.withStorage(Storage.STORED)), runs.prune());
  }

  private static Conclusion addToHistory(Conclusion run, HistoryFolder history) {
    List<String> warnings = new ArrayList<>();
    String headline = new ConclusionAnswer(run).answer().headline();
    history.add(RunRecord.of(run, headline), warnings::add);
    return warned(run, warnings);
  }

  private static Conclusion writeHistory(Conclusion run, BaselineFolder runs, Path files) {
    List<RunReport> reports =
        Stream.concat(runs.history().stream(), Stream.of(run.report())).toList();
    List<String> warnings = new ArrayList<>();
    try {
      List<Path> unreadable =
          HistoryPage.write(
              files.resolve(HistoryPage.NAME), run.report().info().plan(), runs.records(), reports);
      if (!unreadable.isEmpty()) {
        warnings.add(
            "history.html leaves out %s (damaged, or from another Orca version and not comparable); delete %s%s"
                .formatted(
                    Formats.plural(unreadable.size(), "record"),
                    unreadable.getFirst(),
                    unreadable.size() > 1 ? " and the others that the page names" : ""));
      }
    } catch (IOException e) {
      warnings.add("cannot write history.html: " + e);
    }
    return warned(run, warnings);
  }

  private static Conclusion warned(Conclusion run, List<String> warnings) {
    return run.withBaseline(run.baseline().orElseThrow().withWarnings(warnings));
  }
}
