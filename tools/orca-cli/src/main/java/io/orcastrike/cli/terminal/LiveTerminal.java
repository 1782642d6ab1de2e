package io.orcastrike.cli.terminal;

import io.orcastrike.core.Run;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalLine;
import io.orcastrike.report.internal.text.TextStyle;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Shows a run on a terminal: a block at the end that is redrawn at most five times a second, and
 * above it whatever lines are printed meanwhile.
 *
 * <p>Safe for use by many threads: one thread of its own draws.
 */
public final class LiveTerminal implements ResultSink {
  private static final long BETWEEN_DRAWINGS_MILLIS = 200;
  private static final int MAX_LINES_KEPT = 1_000;

  private final Screen screen;
  private final TerminalCapabilities capabilities;
  private final Deque<String> above = new ArrayDeque<>();
  private final Thread drawing =
      Thread.ofPlatform().daemon().name("orca-terminal").unstarted(this::draw);
  private volatile @Nullable RunInfo info;
  private @Nullable Progress latest;

  private @Nullable StopKeys keys;
  private boolean dirty;
  private volatile boolean ending;
  private long linesLost;

  private LiveTerminal(Screen screen, TerminalCapabilities capabilities) {
    this.screen = screen;
    this.capabilities = capabilities;
  }

  /** Opens the terminal now, on another thread, so that opening does not compete with the load. */
  public static LiveTerminal open(Screen screen, TerminalCapabilities capabilities) {
    LiveTerminal terminal = new LiveTerminal(screen, capabilities);
    terminal.drawing.start();
    return terminal;
  }

  /** Lets keys stop or abort a run, if there is a keyboard. */
  public void attach(Run run) {
    if (Terminals.hasKeys()) {
      change(() -> keys = new StopKeys(run, screen));
    }
  }

  @Override
  public String name() {
    return "terminal";
  }

  @Override
  public void started(RunInfo started) {
    info = started;
    screen.divert(this::print);
  }

  @Override
  public void progressed(Progress progress) {
    change(() -> latest = progress);
  }

  @Override
  public void ended(RunReport report) throws InterruptedException {
    close();
  }

  /** Takes the block away. */
  @Override
  public void close() throws InterruptedException {
    change(() -> ending = true);
    drawing.join(TimeUnit.SECONDS.toMillis(2));
  }

  private void print(String line) {
    change(
        () -> {
          if (above.size() == MAX_LINES_KEPT) {
            above.removeFirst();
            linesLost++;
          }
          above.add(line);
        });
  }

  /** Changes what is shown, and wakes the thread that draws. */
  private synchronized void change(Runnable how) {
    how.run();
    dirty = true;
    notifyAll();
  }

  private void draw() {
    try (TerminalDisplay canvas = TerminalDisplay.open(capabilities)) {
      boolean listening = false;
      for (boolean more = true; more; ) {
        Frame next = next();
        canvas.print(next.above());
        more = next.more();
        if (more) {
          RunInfo run = next.info();
          Progress progress = next.progress();
          if (run != null && progress != null) {
            if (next.keys() != null && !listening) {
              listening = true;
              listen(canvas, next.keys());
            }
            canvas.show(lines(run, progress, canvas.width(), listening));
          }
          TimeUnit.MILLISECONDS.sleep(BETWEEN_DRAWINGS_MILLIS);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      screen.restore();
      take().above().forEach(screen::line);
    }
  }

  private List<String> lines(RunInfo run, Progress progress, int width, boolean listening) {
    List<String> lines = new ArrayList<>(LiveBlock.lines(run, progress, capabilities, width));
    boolean showsKeys = listening && progress.state() != Progress.State.VERIFYING;
    if (showsKeys && lines.size() < TerminalDisplay.MAX_LINES) {
      lines.add(new TerminalLine(capabilities, width).add(StopKeys.HINT, TextStyle.DIM).toString());
    }
    return lines;
  }

  /** Handles keys until the block is removed. */
  private void listen(TerminalDisplay canvas, StopKeys pressed) {
    screen.onExit(canvas::restoreKeys);
    canvas.takeKeys();
    Thread.ofPlatform()
        .daemon()
        .name("orca-keys")
        .start(
            () -> {
              while (!ending) {
                pressed.press(canvas.key(BETWEEN_DRAWINGS_MILLIS));
              }
            });
  }

  private synchronized Frame next() throws InterruptedException {
    while (!dirty && !ending) {
      wait();
    }
    return take();
  }

  private synchronized Frame take() {
    List<String> lines = new ArrayList<>(above);
    if (linesLost > 0) {
      lines.add(
          0, String.format(Locale.ROOT, "... %,d lines skipped (output too fast)", linesLost));
      linesLost = 0;
    }
    above.clear();
    dirty = false;
    return new Frame(lines, info, latest, keys, !ending);
  }

  private record Frame(
      List<String> above,
      @Nullable RunInfo info,
      @Nullable Progress progress,
      @Nullable StopKeys keys,
      boolean more) {}
}
