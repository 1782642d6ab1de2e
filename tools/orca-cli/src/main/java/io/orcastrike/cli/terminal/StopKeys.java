package io.orcastrike.cli.terminal;

import io.orcastrike.core.Run;

/**
 * The keys that stop or abort a run while it is shown.
 *
 * <p>Used by one thread at a time.
 */
final class StopKeys {
  /** The key legend shown to the user. */
  static final String HINT = "keys      s stop   a abort";

  private static final int ESCAPE = 27;

  private final Run run;
  private final Screen screen;
  private boolean sure;
  private int previous;

  StopKeys(Run run, Screen screen) {
    this.run = run;
    this.screen = screen;
  }

  /**
   * Handles a key. Any key but "a" cancels a pending abort.
   *
   * @param key negative if none was pressed for a while
   */
  void press(int key) {
    boolean isWithAlt = previous == ESCAPE;
    previous = key;
    if (key < 0 || isWithAlt) {
      return;
    }
    boolean again = sure;
    sure = false;
    switch (key) { // no capitals: the escape sequences of arrow and function keys end in them
      case 's' -> stop();
      case 'a' -> abort(again);
      default -> {}
    }
  }

  private void stop() {
    screen.line("stopping: waiting for running iterations");
    run.stop("stopped from the terminal");
  }

  private void abort(boolean again) {
    if (again) {
      screen.line("aborting: interrupting running iterations");
      run.abort("aborted from the terminal");
    } else {
      sure = true;
      screen.line("press a again to abort and interrupt running iterations");
    }
  }
}
