package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.file.ComparisonJson;
import io.orcastrike.report.file.JUnitXml;
import io.orcastrike.report.file.SummaryMarkdown;
import io.orcastrike.report.html.HistoryPage;
import io.orcastrike.report.html.ReportPage;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.format.MarkdownFormatter;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares runs with earlier good runs of the same plan and load, which it stores in a folder.
 *
 * <pre>{@code
 * Baseline.Result result = Baseline.in(Path.of("baseline")).check(run.await(), run.deliveries());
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

  /** Like {@link #in(Path)}, with other limits for the changes that matter. */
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

  /** Whether a run became part of the baseline. */
  @Experimental
  public enum Storage {
    /** It was stored. */
    STORED,
    /** The baseline is read-only. */
    READ_ONLY,
    /** It did not pass, or its results were not delivered. */
    INELIGIBLE,
    /** It is worse than the baseline, or not comparable. */
    REJECTED,
    /** It could not be written; the warnings say why. */
    WRITE_FAILED
  }

  /**
   * The result of a check.
   *
   * @param verdict the run's own {@linkplain Deliveries#outcome outcome}
   * @param deliveries the run's
   * @param reference the stored run that stands for the baseline; empty if nothing was compared
   * @param comparison what changed; empty if nothing was compared
   * @param notCompared the warning to show beside the verdict if nothing was compared
   * @param storage whether the run was stored
   * @param warnings about files that could not be read or written
   */
  @Experimental
  public record Result(
      Verdict verdict,
      Deliveries deliveries,
      Optional<RunReport> reference,
      Optional<Comparison> comparison,
      Optional<String> notCompared,
      Storage storage,
      List<String> warnings) {
    private static final int MAX_WARNINGS = 3;
    private static final String ACCEPT_IN_CI =
        "the label `accept-baseline` from Orca's CI guide, or with `ORCA_BASELINE_ACCEPT=true`"
            + " for one build";

    /** Copies the warnings. */
    public Result {
      warnings = List.copyOf(warnings);
    }

    /** Tells whether the run passed, and is accepted or no worse than the baseline, if any. */
    public boolean passed() {
      return exitCode() == 0;
    }

    /** Returns the run's exit code, unless it passed and the comparison rejects it. */
    public int exitCode() {
      return verdict == Verdict.PASSED && comparison.isPresent() && !isAccepted()
          ? comparison.get().outcome().exitCode()
          : verdict.exitCode();
    }

    private boolean isAccepted() {
      return comparison.filter(Comparison::accepted).isPresent();
    }

    /**
     * Returns a comment for a pull request, in Markdown.
     *
     * @param report the run that was checked
     */
    public String summary(RunReport report) {
      String warningLines =
          Stream.concat(notCompared.stream(), warnings.stream())
              .limit(MAX_WARNINGS)
              .map(each -> "⚠️ " + MarkdownFormatter.plain(each) + "\n\n")
              .collect(Collectors.joining());
      String note = "**Baseline:** " + note(ACCEPT_IN_CI) + ".";
      return comparison.isPresent()
          ? SummaryMarkdown.text(
              reference.orElseThrow(), report, comparison.get(), deliveries, warningLines + note)
          : warningLines + note + "\n\n" + SummaryMarkdown.text(report, deliveries);
    }

    /**
     * Says what became of the run.
     *
     * @param accept the setting with which the reader accepts a run
     */
    public String note(String accept) {
      String advice = "run not stored. If the change is intended, accept it with " + accept;
      return switch (storage) {
        case STORED -> isAccepted() ? "run accepted, and stored as the new level" : "run stored";
        case REJECTED -> advice;
        case INELIGIBLE -> "run not stored: it did not pass, or its results were not delivered";
        case WRITE_FAILED -> "run not stored: it could not be written";
        case READ_ONLY -> {
          if (isAccepted()) {
            yield "run accepted, but not stored. The first run after the merge may need accepting"
                + " too";
          }
          yield passed() ? "run not stored: the baseline is read-only" : advice;
        }
      };
    }
  }

  /** Like {@link #check(RunReport, Deliveries)}, without deliveries. */
  public Result check(RunReport report) {
    return check(report, Deliveries.NONE);
  }

  /**
   * Compares a run with the baseline, and stores it if it passed and is no worse or accepted. A run
   * whose deliveries {@linkplain Deliveries#failed failed} is neither compared nor stored.
   */
  public Result check(RunReport report, Deliveries deliveries) {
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
    if (stores) {
      HistoryFolder.of(folder, report, ignored)
          .add(RunRecord.of(report, deliveries, comparison, accepted), warnings::add);
    }
    return new Result(
        outcome,
        deliveries,
        reference,
        accepted ? comparison.map(RunComparer::accepted) : comparison,
        comparison.isPresent()
            ? Optional.empty()
            : Optional.of(notCompared(report, deliveries, changes)),
        storage,
        warnings);
  }

  private static String notCompared(RunReport report, Deliveries deliveries, List<String> changes) {
    if (deliveries.failed()) {
      return "nothing was compared: the results were not delivered";
    }
    return "%snothing was compared: %s"
        .formatted(
            report.verdict() == Verdict.PASSED ? "PASSED, but " : "",
            changes.isEmpty()
                ? "the baseline has no run of this plan and load"
                : String.join(", ", changes));
  }

  /**
   * Like {@link #check(RunReport, Deliveries)}, and adds the result to the run's files. That
   * replaces {@code summary.md} and {@code report.html}. With a comparison, it also writes {@code
   * comparison.json} and replaces {@code junit.xml}. {@code history.html} charts the runs that were
   * checked, whatever their result, except by a read-only baseline. A file that cannot be written
   * becomes a warning.
   *
   * @param files the folder to write to, which is created if needed
   */
  public Result check(RunReport report, Deliveries deliveries, Path files) {
    Result result = check(report, deliveries);
    List<String> warnings = new ArrayList<>(result.warnings);
    try {
      AtomicFile.write(files.resolve("summary.md"), result.summary(report));
      if (result.reference.isPresent() && result.comparison.isPresent()) {
        ComparisonJson.write(files, result.reference.get(), report, result.comparison.get());
        ReportPage.of(report, deliveries)
            .against(result.reference.get(), result.comparison.get())
            .writeTo(files.resolve(ReportPage.NAME));
        JUnitXml.write(files, report, result.comparison.get());
      } else {
        ReportPage.of(report, deliveries)
            .warnings(result.notCompared.stream().toList())
            .writeTo(files.resolve(ReportPage.NAME));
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
    return new Result(
        result.verdict,
        deliveries,
        result.reference,
        result.comparison,
        result.notCompared,
        result.storage,
        warnings);
  }
}
