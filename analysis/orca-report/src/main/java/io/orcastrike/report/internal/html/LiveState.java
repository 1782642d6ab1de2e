package io.orcastrike.report.internal.html;

import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.internal.chart.Lanes;
import io.orcastrike.report.internal.chart.PackedTimeSeries;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a run. The sink updates it, and pages wait for changes. It is rendered only
 * on request, so an unwatched run pays no rendering cost.
 *
 * <p>Safe for use by many threads.
 */
public final class LiveState {
  private static final int MAX_MOMENTS = 600;

  /** The CPU budget for rendering. The same process may be generating the load. */
  public static final double SHARE_OF_A_PROCESSOR = 0.05;

  /** Limits the rest after a rendering, which seems costly if the JVM paused during it. */
  private static final Duration MAX_REST = Duration.ofSeconds(10);

  private final LiveHistory history = new LiveHistory(MAX_MOMENTS);
  private final LiveTargetHistory target = new LiveTargetHistory();
  private final double share;
  private long notBefore = System.nanoTime();
  private long version;
  private @Nullable RunInfo info;
  private @Nullable Progress progress;
  private @Nullable RunOutcome outcome;
  private Optional<BaselineResult> baseline = Optional.empty();
  private List<Path> pages = List.of();
  private @Nullable LiveMessage written;
  private volatile boolean isClosed;

  /**
   * Creates the state.
   *
   * @param share of a processor that may be spent on rendering
   */
  public LiveState(double share) {
    this.share = share;
  }

  public void started(RunInfo begun) {
    change(() -> info = begun);
  }

  public void progressed(Progress now) {
    change(
        () -> {
          progress = now;
          history.add(now.recent());
          target.add(now.targetSeries());
        });
  }

  /**
   * Turns the page into the report.
   *
   * @param compared how the run fared against its baseline or old build, if it has one
   * @param files the run's files, of which it names the pages, and any history beside them
   */
  public void ended(RunOutcome whole, Optional<BaselineResult> compared, List<Path> files) {
    List<Path> saved =
        files.stream()
            .filter(file -> file.toString().endsWith(".html"))
            .flatMap(
                page -> Stream.concat(Stream.of(page), ReportPage.historyBeside(page).stream()))
            .toList();
    change(
        () -> {
          outcome = whole;
          baseline = compared;
          pages = saved;
        });
  }

  /** Wakes all waiting threads. */
  void close() {
    change(() -> isClosed = true);
  }

  private synchronized void change(Runnable how) {
    how.run();
    version++;
    notifyAll();
  }

  boolean isClosed() {
    return isClosed;
  }

  /**
   * Waits for a newer message.
   *
   * @param seen the version last seen; negative if none
   * @return the newest message; empty on timeout or if no more will come
   */
  synchronized Optional<LiveMessage> next(long seen, Duration atMost) throws InterruptedException {
    long deadline = System.nanoTime() + atMost.toNanos();
    while (version <= seen && !isClosed && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    rest();
    boolean isNew = version > seen && !(isClosed && seen >= 0 && outcome == null);
    return isNew ? Optional.of(newest()) : Optional.empty();
  }

  /** Waits until the CPU budget allows rendering again. The final report is not delayed. */
  private void rest() throws InterruptedException {
    while (outcome == null && !isClosed && !isWritten() && notBefore - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, notBefore - System.nanoTime());
    }
  }

  private boolean isWritten() {
    return written != null && written.version() == version;
  }

  private LiveMessage newest() {
    LiveMessage message = written;
    if (message == null || message.version() != version) {
      long began = System.nanoTime();
      message = write();
      written = message;
      long took = System.nanoTime() - began;
      notBefore = began + Math.min((long) (took / share), took + MAX_REST.toNanos());
    }
    return message;
  }

  private LiveMessage write() {
    HtmlWriter main = new HtmlWriter();
    if (outcome != null) {
      ReportPage page = ReportPage.of(outcome, baseline).below(LiveSections.saved(pages));
      page.writeSections(main);
      page.writeEarlier(main);
      return LiveMessage.of(version, LiveMessage.Kind.ENDED, main, PageData.of(outcome.report()));
    }
    if (info == null || progress == null) {
      LiveSections.writeWaiting(main);
      return LiveMessage.of(version, LiveMessage.Kind.WAITING, main, "");
    }
    List<StepRow> rows = StepRow.of(progress.measured());
    LiveSections.write(main, info, progress, rows);
    String data =
        PageData.write(
            rows,
            PackedTimeSeries.whole(rows, progress.elapsed()),
            history.moments(),
            ChartMarks.of(progress),
            Lanes.of(target.series(), List.of(), progress.thresholds()),
            List.of());
    boolean isVerifying = progress.state() == Progress.State.VERIFYING;
    LiveMessage.Kind kind = isVerifying ? LiveMessage.Kind.VERIFYING : LiveMessage.Kind.RUNNING;
    return LiveMessage.of(version, kind, main, data);
  }
}
