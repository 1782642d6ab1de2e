package io.orcastrike.cli.terminal;

import io.orcastrike.core.Run;
import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What keys do while a run is shown.
 *
 * <p>Used by one thread at a time.
 */
final class SteeringKeys {
  /** The key legend shown to the user. */
  static final String HINT = "keys      + - change the rate   s stop   a abort";

  private static final String BY = "terminal";
  private static final double STEP = 0.1;
  private static final int ESCAPE = 27;

  private final Run run;
  private final Screen screen;

  /** The accepted rates that are not yet in effect, in order. */
  private final List<Double> pending = new ArrayList<>();

  private double shown = 1;
  private boolean sure;
  private int previous;

  SteeringKeys(Run run, Screen screen) {
    this.run = run;
    this.screen = screen;
  }

  /**
   * Handles a key. Any key but "a" cancels a pending abort.
   *
   * @param key negative if none was pressed for a while
   */
  void press(int key, double rateFactor) throws InterruptedException {
    boolean isWithAlt = previous == ESCAPE;
    previous = key;
    if (key < 0 || isWithAlt) {
      return;
    }
    boolean again = sure;
    sure = false;
    follow(rateFactor);
    double factor = pending.isEmpty() ? shown : pending.getLast();
    switch (key) { // no capitals: the escape sequences of arrow and function keys end in them
      case '+', '=' -> rate(factor + STEP);
      case '-' -> rate(factor - STEP);
      case 's' -> steer(new SteeringCommand.Stop());
      case 'a' -> abort(again);
      default -> {}
    }
  }

  /** Forgets the rates up to the one in effect, or all if someone else has set it. */
  private void follow(double rateFactor) {
    if (rateFactor != shown) {
      shown = rateFactor;
      int reached = pending.indexOf(shown);
      pending.subList(0, reached < 0 ? pending.size() : reached + 1).clear();
    }
  }

  private void rate(double wanted) throws InterruptedException {
    double rounded = Math.max(STEP, Math.round(wanted / STEP) * STEP);
    SteeringCommand.Rate command =
        new SteeringCommand.Rate(
            Double.parseDouble(
                String.format(Locale.ROOT, "%.1f", Math.min(SteeringCommand.MAX_FACTOR, rounded))));
    if (steer(command)) {
      pending.add(command.factor());
    }
  }

  private void abort(boolean again) throws InterruptedException {
    if (again) {
      steer(new SteeringCommand.Abort());
    } else {
      sure = true;
      screen.line("press a again to abort and interrupt running iterations");
    }
  }

  private boolean steer(SteeringCommand command) throws InterruptedException {
    SteeringResponse answer = run.steer(command, BY);
    screen.line(
        answer.accepted()
            ? "the run is " + answer.text()
            : "%s refused: %s".formatted(command.text(), answer.text()));
    return answer.accepted();
  }
}
