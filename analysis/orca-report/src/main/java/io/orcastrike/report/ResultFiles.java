package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.internal.folder.Disk;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.load.PairRefusedException;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.file.CollapsedStacks;
import io.orcastrike.report.internal.file.ComparisonJson;
import io.orcastrike.report.internal.file.JUnitXml;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;

/**
 * Writes all result files of a run: {@code result.json}, {@code report.html}, {@code junit.xml} and
 * {@code summary.md}, and collapsed stacks if it has a profile.
 *
 * <pre>{@code
 * Orca.test(ShopTest::new).results(ResultFiles.in(Path.of("target/shop"))).start();
 * }</pre>
 *
 * <p>It replaces an earlier run's files, but not those of other tools. The journal of a run that
 * did not finish is moved to the subfolder {@value ResultFolder#PREVIOUS}. To set the earlier run
 * aside before the new one starts, {@linkplain ResultFolder#claim claim} the folder.
 *
 * <p>A run is not completed if its {@code result.json} cannot be written. Any other file that
 * cannot be written causes a warning.
 *
 * <p>Serves one run at a time. Safe for use by many threads.
 */
public final class ResultFiles implements ResultStore {

  private final Function<String, Path> folders;
  private final Optional<Baseline> baseline;
  private final Optional<OldBuild> oldBuild;
  private final Set<Path> written = new CopyOnWriteArraySet<>();
  private volatile Optional<Conclusion> lastRun = Optional.empty();
  private volatile Optional<RunReport> oldRun = Optional.empty();

  // Guarded by this.
  private final List<String> warnings = new ArrayList<>();
  private boolean isDelivered;
  private Disk disk = () -> Long.MAX_VALUE;

  private ResultFiles(
      Function<String, Path> folders, Optional<Baseline> baseline, Optional<OldBuild> oldBuild) {
    this.folders = folders;
    this.oldBuild = oldBuild;
    this.baseline = baseline;
  }

  /** Returns a store that writes into a folder, creating it if needed. */
  public static ResultFiles in(Path folder) {
    return new ResultFiles(_ -> folder, Optional.empty(), Optional.empty());
  }

  /** Returns a store that writes into a subfolder named after the run's id. */
  public static ResultFiles under(Path parent) {
    return new ResultFiles(parent::resolve, Optional.empty(), Optional.empty());
  }

  /**
   * Returns a new store that {@linkplain Baseline#check(RunReport, Deliveries) checks} the run
   * against a baseline before it writes the files. It also writes {@code history.html} and, if
   * anything was compared, {@code comparison.json}.
   *
   * @throws IllegalStateException if this store already has a baseline
   * @throws IllegalArgumentException if it has an old build
   */
  @Experimental
  public ResultFiles against(Baseline stored) {
    if (baseline.isPresent()) {
      throw new IllegalStateException(
          "a run can have only one baseline; remove either the one in the code or the one in the"
              + " settings");
    }
    return of(Optional.of(stored), oldBuild);
  }

  /**
   * Returns a new store that makes its run a pair: the test also runs against the old build. The
   * store compares the two runs, and writes {@code comparison.json} too.
   *
   * @throws IllegalArgumentException if this store has a baseline
   * @throws IllegalStateException if it already has an old build
   */
  @Experimental
  public ResultFiles against(OldBuild old) {
    if (oldBuild.isPresent()) {
      throw new IllegalStateException(
          "a run can have only one old build; remove either the one in the code or the one in the"
              + " settings");
    }
    return of(baseline, Optional.of(old));
  }

  private ResultFiles of(Optional<Baseline> stored, Optional<OldBuild> old) {
    if (stored.isPresent() && old.isPresent()) {
      throw new PairRefusedException(
          "a baseline: with two builds under load, its times would not be those of a single run");
    }
    return new ResultFiles(folders, stored, old);
  }

  @Override
  @Experimental
  public Optional<Pairing> pairing() {
    return oldBuild.map(it -> new Pairing(it.parameters(), old -> oldRun = Optional.of(old)));
  }

  /** Returns the conclusion of a run that has no baseline. */
  private Conclusion withoutBaseline(RunReport report, Deliveries deliveries) {
    if (oldBuild.isEmpty()) {
      return Conclusion.of(report, deliveries);
    }
    RunReport old = oldRun.orElseThrow(() -> new IllegalStateException("the old build never ran"));
    return oldBuild.get().compare(old, report, deliveries);
  }

  @Override
  public Path folder(String runId) {
    return folders.apply(runId);
  }

  /** Writes the files, but stores nothing in the baseline, since a sink may still fail. */
  @Override
  @Experimental
  public synchronized void saveDraft(RunReport report, Deliveries soFar) {
    disk = () -> Long.MAX_VALUE; // deletes nothing, since the sinks still read the intervals
    writeAll(
        baseline
            .map(it -> it.compare(report, soFar))
            .orElseGet(() -> withoutBaseline(report, soFar)));
  }

  /** Checks the baseline, and writes the files. If one cannot be written, the others still are. */
  @Override
  @Experimental
  public RunOutcome conclude(RunReport report, Deliveries deliveries) {
    return conclude(report, deliveries, Disk.of(resultFile(report)));
  }

  synchronized RunOutcome conclude(RunReport report, Deliveries deliveries, Disk disk) {
    this.disk = disk;
    isDelivered = deliveries.sinks().stream().allMatch(Delivery::complete);
    warnings.clear();
    written.clear(); // a draft is no result: it may lack the comparison
    Path folder = folder(report.info().runId());
    Conclusion run =
        baseline
            .map(it -> it.check(report, deliveries, this::writeResult, folder))
            .orElseGet(() -> withoutBaseline(report, deliveries));
    lastRun = Optional.of(run);
    Deliveries saved = writeAll(run).deliveries().withWarnings(warnings);
    return new ConclusionAnswer(new Conclusion(report, saved, run.baseline())).outcome();
  }

  /**
   * Returns how this store's last run ended, as in {@code files.conclusion(run.await(),
   * run.deliveries())}. A run that the store failed to conclude has no baseline result.
   *
   * @throws IllegalArgumentException if this is not the last run that this store concluded, unless
   *     the deliveries say that its result is unsaved
   */
  @Experimental
  public Conclusion conclusion(RunReport report, Deliveries deliveries) {
    String runId = report.info().runId();
    Optional<Conclusion> known = conclusionOf(report);
    if (known.isEmpty() && !deliveries.isResultUnsaved()) {
      throw new IllegalArgumentException(runId + " is not this store's last run");
    }
    return new Conclusion(report, deliveries, known.flatMap(Conclusion::baseline));
  }

  /** Returns how a run ended, if it is the last one that this store concluded. */
  Optional<Conclusion> conclusionOf(RunReport report) {
    return lastRun.filter(it -> it.report().info().runId().equals(report.info().runId()));
  }

  /** Returns the files that were written. */
  @Experimental
  public List<Path> written() {
    return List.copyOf(written);
  }

  /**
   * Writes the files and returns their conclusion, which is "not completed" if {@code result.json}
   * cannot be written.
   */
  private Conclusion writeAll(Conclusion asked) {
    RunReport report = asked.report();
    Conclusion run =
        writeResult(asked)
            ? asked
            : new Conclusion(report, asked.deliveries().withResultUnsaved(), asked.baseline());
    Path folder = folder(report.info().runId());
    Path page = folder.resolve(ReportPage.NAME);
    write(page, ReportPage.of(run).html(page));
    write(folder.resolve("junit.xml"), JUnitXml.text(run));
    write(folder.resolve("summary.md"), SummaryMarkdown.text(run));
    if (run.comparison().isPresent()) {
      RunReport before = run.baseline().flatMap(BaselineResult::reference).orElseThrow();
      write(
          folder.resolve(ComparisonJson.NAME),
          ComparisonJson.text(before, report, run.comparison().get()));
    }
    try {
      written.addAll(CollapsedStacks.write(folder, report));
    } catch (IOException e) {
      warnings.add("cannot write collapsed stacks to %s: %s".formatted(folder, e));
    }
    return run;
  }

  private boolean writeResult(Conclusion run) {
    return write(resultFile(run.report()), ResultJson.text(run));
  }

  private Path resultFile(RunReport report) {
    return folder(report.info().runId()).resolve(ResultJson.NAME);
  }

  private boolean write(Path file, String text) {
    try {
      save(file, text);
      written.add(file);
      return true;
    } catch (IOException e) {
      warnings.add("cannot write %s: %s".formatted(file, e));
      return false;
    }
  }

  /**
   * Writes a file. If the disk is too full, deletes the intervals to make room, unless the run
   * still has its journal and can be recovered on another disk. While a sink still needs the
   * intervals, they are deleted only for {@code result.json}, from which the other files can be
   * generated.
   */
  private void save(Path file, String text) throws IOException {
    Path intervals = file.resolveSibling(IntervalReader.NAME);
    Path journal = PrivateFolder.in(file.resolveSibling("")).resolve(JournalFile.NAME);
    long free = disk.freeBytes();
    if (free < Disk.RESERVE
        && (isDelivered || file.endsWith(ResultJson.NAME))
        && Files.isRegularFile(intervals, LinkOption.NOFOLLOW_LINKS)
        && AtomicFile.isVacant(journal)) {
      long lacking = text.getBytes(StandardCharsets.UTF_8).length - free;
      if (lacking > 0 && lacking <= Files.size(intervals)) {
        Files.write(intervals, new byte[0]); // frees the space, although the leader has it open
        Files.delete(intervals);
        warnings.add("deleted %s to make room for %s".formatted(intervals, file.getFileName()));
      }
    }
    AtomicFile.write(file, text);
  }
}
