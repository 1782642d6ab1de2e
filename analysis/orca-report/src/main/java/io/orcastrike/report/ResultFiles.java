package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.internal.bundle.Disk;
import io.orcastrike.core.internal.bundle.PrivateFolder;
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
import io.orcastrike.spi.OutcomeSink;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A sink that writes all result files of a run: {@code result.json}, {@code report.html}, {@code
 * junit.xml} and {@code summary.md}, and collapsed stacks if it has a profile.
 *
 * <pre>{@code
 * Orca.test(ShopTest::new).sink(ResultFiles.in(Path.of("target/shop"))).start();
 * }</pre>
 *
 * <p>It replaces an earlier run's files, but not those of other tools. To set the earlier run aside
 * before the new one starts, {@linkplain ResultFolder#claim claim} the folder.
 *
 * <p>A run fails if its {@code result.json} cannot be written, so this sink needs no {@link
 * io.orcastrike.spi.IntervalSink#required required}. That wrapper would hide the other sinks'
 * failures and baselines from it.
 *
 * <p>Serves one run. Safe for use by many threads.
 */
public final class ResultFiles implements OutcomeSink {
  private final Function<String, Path> folders;
  private final Set<Path> written = new CopyOnWriteArraySet<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Optional<Baseline> baseline;
  private volatile Optional<BaselineResult> compared = Optional.empty();
  private volatile Optional<String> deletion = Optional.empty();
  private volatile boolean isDelivered;

  /** The run's other result files, which must show the same outcome. */
  private final List<ResultFiles> peers = new CopyOnWriteArrayList<>();

  /** The result of this sink's own baseline. Guarded by this. */
  private Optional<Conclusion> checked = Optional.empty();

  /** Unlimited until the run has ended, since other sinks may still read the intervals. */
  private volatile Disk disk = () -> Long.MAX_VALUE;

  private ResultFiles(Function<String, Path> folders, Optional<Baseline> baseline) {
    this.baseline = baseline;
    this.folders = folders;
  }

  /** Returns a sink that writes into a folder, creating it if needed. */
  public static ResultFiles in(Path folder) {
    return new ResultFiles(runId -> folder, Optional.empty());
  }

  /** Returns a sink that writes into a subfolder named after the run's id. */
  public static ResultFiles under(Path parent) {
    return new ResultFiles(parent::resolve, Optional.empty());
  }

  /**
   * Returns a new sink that {@linkplain Baseline#check(RunReport, Deliveries) checks} the run
   * against a baseline before it writes the files. It also writes {@code history.html} and, if
   * anything was compared, {@code comparison.json}. The run's other {@code ResultFiles} show the
   * result too; of several baselines, all show the worst, but each baseline decides alone whether
   * to store the run.
   */
  @Experimental
  public ResultFiles against(Baseline stored) {
    return new ResultFiles(folders, Optional.of(stored));
  }

  /** Returns the folder of a run. */
  @Experimental
  public Path folder(String runId) {
    return folders.apply(runId);
  }

  @Override
  public String name() {
    return "files";
  }

  @Override
  public boolean keepsRunState() {
    return true;
  }

  @Override
  @Experimental
  public void joined(List<ResultSink> sinks) {
    for (ResultSink sink : sinks) {
      if (sink instanceof ResultFiles other && !other.equals(this)) {
        other.peers.add(this);
      }
    }
  }

  @Override
  public void close() {
    peers.clear();
  }

  /**
   * Writes the files. One that cannot be written does not prevent the others. Without {@code
   * result.json}, they show the run as not completed.
   *
   * @throws IOException if any could not be written
   */
  @Override
  public void ended(RunReport report, Deliveries deliveries) throws IOException {
    ended(report, deliveries, Disk.of(folder(report.info().runId()).resolve(ResultJson.NAME)));
  }

  void ended(RunReport report, Deliveries deliveries, Disk disk) throws IOException {
    this.disk = disk;
    isDelivered = deliveries.sinks().stream().allMatch(Delivery::complete);
    written.clear(); // an early save is no result: it may lack the comparison
    compared = worst(files -> files.check(report, deliveries));
    try {
      writeAll(report, deliveries);
    } catch (IOException e) {
      if (isResultUnsaved()) {
        List<String> why =
            Stream.concat(deliveries.warnings().stream(), warnings.stream()).toList();
        Deliveries failed = new Deliveries(deliveries.sinks(), deliveries.failures(), why);
        peers.forEach(peer -> peer.rewrite(report, failed.withResultUnsaved(), e));
      }
      throw e;
    }
  }

  /** Corrects files that were written before another sink's failure. */
  private void rewrite(RunReport report, Deliveries deliveries, IOException failure) {
    try {
      if (!isResultUnsaved()) {
        writeAll(report, deliveries);
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  /** Returns the worst result among the run's baselines; in a tie, this sink's own. */
  private Optional<BaselineResult> worst(Function<ResultFiles, Optional<Conclusion>> result) {
    return Stream.concat(Stream.of(this), peers.stream())
        .flatMap(files -> result.apply(files).stream())
        .reduce((first, next) -> next.exitCode() > first.exitCode() ? next : first)
        .flatMap(Conclusion::baseline);
  }

  /**
   * Checks a run only once, for whichever sink ends first, since a check may store it. It is stored
   * only if all sinks can save the result.
   */
  private synchronized Optional<Conclusion> check(RunReport report, Deliveries deliveries) {
    if (checked.filter(run -> run.report().info().equals(report.info())).isEmpty()) {
      Path folder = folder(report.info().runId());
      checked =
          baseline.map(
              it -> it.writeHistory(it.check(report, deliveries, this::saveDrafts), folder));
    }
    return checked;
  }

  /**
   * Writes a file, and deletes the intervals if it fits only without them. A run that still has its
   * journal keeps them, since it can be recovered on another disk. If a sink still needs them, they
   * give way only to {@code result.json}, from which the other files can be made.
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
        deletion =
            Optional.of("deleted %s to make room for %s".formatted(intervals, file.getFileName()));
      }
    }
    AtomicFile.write(file, text);
  }

  private boolean saveDrafts(Conclusion run) {
    return saveDraft(run)
        && peers.stream()
            .filter(ResultFiles::isResultUnsaved)
            .allMatch(peer -> peer.saveDraft(run));
  }

  /** Tries {@code result.json}, since a run that fails for lack of it must not be stored. */
  private boolean saveDraft(Conclusion run) {
    try {
      save(folder(run.report().info().runId()).resolve(ResultJson.NAME), ResultJson.text(run));
      return true;
    } catch (IOException e) {
      return false; // writeAll tries again, and warns
    }
  }

  /** Writes the files, but stores nothing in the baseline, since a sink may yet fail. */
  @Override
  @Experimental
  public void ending(RunReport report, Deliveries soFar) throws IOException {
    compared = worst(files -> files.baseline.map(it -> it.compare(report, soFar)));
    writeAll(report, soFar);
  }

  /**
   * Returns how this sink's run ended, as in {@code files.conclusion(run.await(),
   * run.deliveries())}.
   *
   * @param deliveries the run's, which also tell whether this sink finished
   */
  @Experimental
  public Conclusion conclusion(RunReport report, Deliveries deliveries) {
    return new Conclusion(
        report, isResultUnsaved() ? deliveries.withResultUnsaved() : deliveries, compared);
  }

  @Override
  @Experimental
  public Optional<RunOutcome> outcome(RunReport report, Deliveries deliveries) {
    if (baseline.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new ConclusionAnswer(conclusion(report, deliveries)).outcome());
  }

  private void writeAll(RunReport report, Deliveries deliveries) throws IOException {
    warnings.clear();
    Path folder = folder(report.info().runId());
    write(
        folder.resolve(ResultJson.NAME),
        ResultJson.text(new Conclusion(report, deliveries, compared)));
    Conclusion run = conclusion(report, deliveries);
    write(folder.resolve(ReportPage.NAME), ReportPage.of(run).html());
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
    if (!warnings.isEmpty()) {
      throw new IOException(String.join("; ", warnings));
    }
  }

  /** Tells whether {@code result.json} is missing. The other files can be made from it. */
  @Override
  @Experimental
  public boolean isResultUnsaved() {
    return written.stream().noneMatch(file -> file.endsWith(ResultJson.NAME));
  }

  private void write(Path file, String text) {
    try {
      save(file, text);
      written.add(file);
    } catch (IOException e) {
      warnings.add("cannot write %s: %s".formatted(file, e));
    }
  }

  /** Returns the files that were written. */
  @Experimental
  public List<Path> written() {
    return List.copyOf(written);
  }

  /**
   * Returns a message for each file that the last call of {@link #ended} could not write, or
   * deleted.
   */
  @Experimental
  public List<String> warnings() {
    return Stream.concat(deletion.stream(), warnings.stream()).toList();
  }
}
