package io.orcastrike.cli.terminal;

import io.orcastrike.core.internal.text.ForeignText;
import io.orcastrike.report.internal.text.TerminalText;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Line-based output to standard error. While a live block is shown, lines are redirected to appear
 * above it.
 *
 * <p>Safe for use by many threads.
 */
public final class Screen {
  private final PrintStream stream;
  private final Object lock = new Object();
  private @Nullable Consumer<String> above;
  private volatile Runnable cleanups = () -> {};
  private volatile boolean isQuiet;

  public Screen(PrintStream stream) {
    this.stream = stream;
  }

  /** Prints a line, or several. Text from a server in it cannot pose as a CI command. */
  public void line(String text) {
    verbatim(ForeignText.inert(text));
  }

  /** Says what takes time, such as {@code compiling Shop.java}, unless the screen is quiet. */
  public void progress(String text) {
    if (!isQuiet) {
      line("orca: " + TerminalText.harmless(text));
    }
  }

  /** Sets whether {@link #progress} is left out. */
  public void quiet(boolean quiet) {
    isQuiet = quiet;
  }

  /** Prints a line as it is, such as a CI command of Orca's own. */
  public void verbatim(String text) {
    synchronized (lock) {
      if (above == null) {
        stream.println(text);
      } else {
        text.lines().forEach(above);
      }
    }
  }

  /** Redirects lines to a consumer. */
  void divert(Consumer<String> lines) {
    synchronized (lock) {
      above = lines;
    }
  }

  /** Ends the redirection. */
  void restore() {
    synchronized (lock) {
      above = null;
    }
  }

  /** Sets the cleanup to run if the process halts without shutdown hooks. */
  void onExit(Runnable undo) {
    cleanups = undo;
  }

  /** Runs the cleanup before a halt. */
  public void leaving() {
    cleanups.run();
  }

  /** Returns a stream whose lines come here. */
  public PrintStream printed() {
    return new PrintStream(new Lines(), true, stream.charset());
  }

  private final class Lines extends OutputStream {
    private final ByteArrayOutputStream begun = new ByteArrayOutputStream();

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      synchronized (lock) {
        if (above == null && begun.size() == 0) {
          stream.write(bytes, offset, length);
          return;
        }
        for (int i = offset; i < offset + length; i++) {
          if (bytes[i] == '\n') {
            verbatim(begun.toString(stream.charset()));
            begun.reset();
          } else if (bytes[i] != '\r') {
            begun.write(bytes[i]);
          }
        }
      }
    }
  }
}
