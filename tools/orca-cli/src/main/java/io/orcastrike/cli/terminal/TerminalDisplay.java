package io.orcastrike.cli.terminal;

import io.orcastrike.report.internal.text.TerminalCapabilities;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.TerminalBuilder.SystemOutput;
import org.jline.utils.AttributedString;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;
import org.jline.utils.NonBlockingReader;
import org.jspecify.annotations.Nullable;

/**
 * The redrawable block at the bottom of a terminal. Only this class uses JLine's terminal. That is
 * slow to load, so the drawing thread loads it while the run starts.
 *
 * <p>Used by one thread at a time; keys may be read by another.
 */
final class TerminalDisplay implements AutoCloseable {
  /** The block's maximum height. */
  static final int MAX_LINES = 14;

  private final Terminal terminal;
  private Display display;
  private List<AttributedString> shown = List.of();
  private Size size;
  private volatile @Nullable Attributes before;

  private TerminalDisplay(Terminal terminal) {
    this.terminal = terminal;
    this.size = terminal.getSize();
    this.display = display(terminal, size);
  }

  static TerminalDisplay open(TerminalCapabilities capabilities) {
    try {
      return new TerminalDisplay(
          TerminalBuilder.builder()
              .systemOutput(SystemOutput.SysErr)
              .nativeSignals(false) // the command handles them
              .color(capabilities.color())
              .build());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot use the terminal", e);
    }
  }

  /** Turns off line buffering and echo until closed. Ctrl-C remains a signal. */
  void takeKeys() {
    Attributes attributes = terminal.getAttributes();
    before = new Attributes(attributes);
    attributes.setLocalFlag(LocalFlag.ICANON, false);
    attributes.setLocalFlag(LocalFlag.ECHO, false);
    attributes.setControlChar(ControlChar.VMIN, 0);
    attributes.setControlChar(ControlChar.VTIME, 1);
    terminal.setAttributes(attributes); // JLine's raw mode disables signals
  }

  /** Returns the next key; negative on timeout. */
  int key(long millis) {
    try {
      return terminal.reader().read(millis);
    } catch (IOException _) {
      return NonBlockingReader.READ_EXPIRED;
    }
  }

  /** Restores the input mode. */
  void restoreKeys() {
    Attributes attributes = before;
    if (attributes != null) {
      terminal.setAttributes(attributes);
    }
  }

  int width() {
    followSize();
    return size.getColumns() > 20 ? size.getColumns() - 1 : 80;
  }

  /** Replaces the block. */
  void show(List<String> lines) {
    int max = Math.max(1, Math.min(MAX_LINES, size.getRows() - 1));
    shown = lines.stream().limit(max).map(AttributedString::fromAnsi).map(this::cut).toList();
    redraw();
  }

  /** Prints lines above the block. */
  void print(List<String> lines) {
    if (lines.isEmpty()) {
      return;
    }
    followSize();
    display.update(List.of(), 0);
    lines.forEach(terminal.writer()::println);
    terminal.flush();
    display.reset();
    redraw();
  }

  /** Takes the block away. */
  @Override
  public void close() {
    followSize();
    display.update(List.of(), 0);
    terminal.flush();
    restoreKeys();
    try {
      terminal.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the terminal", e);
    }
  }

  private void redraw() {
    int last = Math.max(0, shown.size() - 1);
    int column = shown.isEmpty() ? 0 : shown.get(last).columnLength();
    display.update(shown, size.cursorPos(last, column));
  }

  private AttributedString cut(AttributedString line) {
    return line.columnSubSequence(0, Math.max(1, size.getColumns() - 1));
  }

  /** After a resize, erases the rewrapped block and resets the display. */
  private void followSize() {
    Size now = terminal.getSize();
    if (now.equals(size)) {
      return;
    }
    int columns = Math.max(1, now.getColumns());
    int rows = shown.stream().mapToInt(line -> rows(line.columnLength(), columns)).sum();
    terminal.puts(Capability.carriage_return);
    if (rows > 1) {
      terminal.puts(Capability.parm_up_cursor, rows - 1);
    }
    terminal.puts(Capability.clr_eos);
    terminal.flush();
    size = now;
    display = display(terminal, size); // the old one has a stale cursor position
  }

  private static Display display(Terminal terminal, Size size) {
    Display display = new Display(terminal, false);
    display.resize(size);
    return display;
  }

  private static int rows(int length, int columns) {
    return Math.max(1, (length + columns - 1) / columns);
  }
}
