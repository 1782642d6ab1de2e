package io.orcastrike.cli.terminal;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells which streams of this process are terminals. */
final class Terminals {
  private Terminals() {}

  /**
   * @param stream 1 for standard output, 2 for standard error
   */
  @SuppressWarnings("SystemConsoleNull") // isTerminal is asked too
  static boolean isTerminal(int stream) {
    Path descriptor = Path.of("/proc/self/fd/" + stream);
    try {
      if (Files.isSymbolicLink(descriptor)) {
        String target = Files.readSymbolicLink(descriptor).toString();
        return target.startsWith("/dev/pts/")
            || target.startsWith("/dev/tty")
            || target.equals("/dev/console");
      }
    } catch (IOException _) {
      return false;
    }
    // The fallback without /proc. The JDK's check is slow and covers both streams together.
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** Tells whether this process gets keyboard input. A background job does not. */
  static boolean hasKeys() {
    return isTerminal(0) && isForeground();
  }

  /** Reading, or changing the terminal's mode, would stop a job in the background. */
  private static boolean isForeground() {
    try {
      String stat = Files.readString(Path.of("/proc/self/stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return fields[2].equals(fields[5]); // its process group is the terminal's
    } catch (IOException _) {
      return true; // no /proc here
    }
  }
}
