package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.BaselineResult.Storage;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.file.ComparisonJson;
import io.orcastrike.report.file.JUnitXml;
import io.orcastrike.report.file.SummaryMarkdown;
import io.orcastrike.report.html.HistoryPage;
import io.orcastrike.report.html.ReportPage;
import io.orcastrike.report.internal.answer.BaselineAnswer;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.history.HistoryFolder;
import io.orcastrike.report.internal.history.RunRecord;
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
import java.util.stream.Stream;

/**
 * Compares runs with earlier good runs of the same plan and load, which it stores in a folder.
 *
 * <pre>{@code
 * BaselineResult result = Baseline.in(Path.of("baseline")).check(run.await(), run.deliveries());
 * assertTrue(result.passed());
 * }</pre>
 *
 * <p>A run is judged against the levels and the spread of the last twenty stored runs; see {@link
 * RunComparer#history}. Several processes can share a folder. Immutable.
 */
@Experimental
public final class Baseline {
  private final Path folder;
  private final CompareSettings settings;
  private final Set<String> ignored;
  private final boolean stores;
  private final boolean accepts;

  private Baseline(
      Path folder, CompareSettings settings, Set<String> ignored, boolean stores, boolean accepts) {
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

  /** Like {@link #in(Path)}, with another minimum for the changes that matter. */
  public static Baseline in(Path folder, CompareSettings settings) {
    return new Baseline(folder, settings, Set.of(), true, false);
  }

  /**
   * Returns a baseline that also compares runs which differ in these parameters, such as a random
   * port. By default, each combination of parameter values has its own stored runs.
   */
  public Baseline ignoring(String... parameters) {
    Set<String> all = new HashSet<>(ignored);
    Stream.of(parameters).map(String::strip).forEach(all::add);
    return new Baseline(folder, settings, all, stores, accepts);
  }

  /**
   * Returns a baseline that compares runs without storing them, as a pull request needs. A run is
   * not comparable if its plan is stored only with another load.
   */
  public Baseline readOnly() {
    return new Baseline(folder, settings, ignored, false, accepts);
  }

  /**
   * Returns a baseline that accepts a run which passed, even if it is worse or not comparable. The
   * run becomes the level of each figure in which it is worse; the learned spread stays. A
   * read-only baseline lets the run pass, and does not change.
   */
  public Baseline accepting() {
    return new Baseline(folder, settings, ignored, stores, true);
  }

  /** Like {@link #check(RunReport, Deliveries)}, without deliveries. */
  public BaselineResult check(RunReport report) {
    return check(report, Deliveries.NONE);
  }

  /**
   * Compares a run with the baseline, and stores it if it passed and is no worse or accepted. A run
   * whose deliveries {@linkplain Deliveries#failed failed} is neither compared nor stored.
   */
  public BaselineResult check(RunReport report, Deliveries deliveries) {
    Verdict outcome = deliveries.outcome(report);
    boolean isGood = BaselineFolder.isGood(report) && !deliveries.failed();
    BaselineFolder runs = new BaselineFolder(folder, ignored, report);
    List<RunReport> stored = deliveries.failed() ? List.of() : runs.history();
    Optional<RunReport> reference =
        stored.isEmpty() ? Optional.empty() : Optional.of(stored.getLast());
    List<String> warnings = new ArrayList<>(runs.warnings());
    Optional<Comparison> comparison =
        reference.map(
            any -> RunComparer.history(stored, runs.accepted(), ignored, report, settings));
    Optional<RunReport> other =
        stored.isEmpty() && outcome == Verdict.PASSED ? runs.closest() : Optional.empty();
    List<String> changes = other.map(runs::changesFrom).orElse(List.of());
    if (!stores && other.isPresent()) {
      reference = other;
      comparison = Optional.of(RunComparer.notComparable(other.get(), report, changes));
    }
    Storage storage;
    if (!isGood) {
      storage = Storage.INELIGIBLE;
    } else if (!stores) {
      storage = Storage.READ_ONLY;
    } else if (!accepts && comparison.isPresent() && comparison.get().outcome().exitCode() != 0) {
      storage = Storage.REJECTED;
    } else {
      try {
        runs.keep(accepts);
        storage = Storage.STORED;
      } catch (IOException e) {
        warnings.add("cannot save the run to %s: %s".formatted(folder, e));
        storage = Storage.WRITE_FAILED;
      }
    }
    boolean accepted = accepts && isGood && storage != Storage.WRITE_FAILED;
    BaselineResult result =
        new BaselineResult(
            report,
            deliveries,
            reference,
            accepted ? comparison.map(RunComparer::accepted) : comparison,
            changes,
            storage,
            warnings);
    List<String> unrecorded = new ArrayList<>();
    if (stores) {
      String headline = new BaselineAnswer(result).answer().headline();
      HistoryFolder.of(folder, report, ignored)
          .add(RunRecord.of(report, deliveries, comparison, accepted, headline), unrecorded::add);
    }
    return result.withWarnings(unrecorded);
  }

  /**
   * Like {@link #check(RunReport, Deliveries)}, and adds the result to the run's files. That
   * replaces {@code summary.md}, {@code report.html} and {@code junit.xml}. With a comparison, it
   * also writes {@code comparison.json}. {@code history.html} charts the runs that were checked,
   * whatever their result, except by a read-only baseline. A file that cannot be written becomes a
   * warning.
   *
   * @param files the folder to write to, which is created if needed
   */
  public BaselineResult check(RunReport report, Deliveries deliveries, Path files) {
    BaselineResult result = check(report, deliveries);
    List<String> warnings = new ArrayList<>();
    try {
      AtomicFile.write(files.resolve("summary.md"), SummaryMarkdown.text(result));
      ReportPage.of(result).writeTo(files.resolve(ReportPage.NAME));
      JUnitXml.write(files, result);
      if (result.comparison().isPresent()) {
        ComparisonJson.write(
            files, result.reference().orElseThrow(), report, result.comparison().get());
      }
    } catch (IOException e) {
      warnings.add("cannot write the comparison: " + e);
    }
    try {
      List<Path> unreadable =
          HistoryPage.write(files.resolve(HistoryPage.NAME), folder, report, ignored);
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
    return result.withWarnings(warnings);
  }
}
