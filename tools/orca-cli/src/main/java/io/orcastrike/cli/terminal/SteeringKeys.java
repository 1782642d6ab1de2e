package io.orcastrike.cli.terminal;

import io.orcastrike.core.Run;
import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import java.util.Locale;

/**
 * What keys do while a run is shown.
 *
 * <p>Used by one thread at a time.
 */
final class SteeringKeys {
  /** The key legend shown to the user. */
  static final String HINT = "+ - rate   s stop   a abort";

  private static final String BY = "terminal";
  private static final double STEP = 0.1;

  private final Run run;
  private final Screen screen;
  private double factor = 1;
  private double shown = 1;
  private boolean sure;

  SteeringKeys(Run run, Screen screen) {
    this.run = run;
    this.screen = screen;
  }

  /** Handles a key. Any key but "a" cancels a pending abort. */
  void press(char key, double rateFactor) throws InterruptedException {
    boolean again = sure;
    sure = false;
    follow(rateFactor);
    switch (key) { // no capitals: the escape sequences of arrow and function keys end in them
      case '+', '=' -> rate(factor + STEP);
      case '-' -> rate(factor - STEP);
      case 's' -> steer(new SteeringCommand.Stop());
      case 'a' -> abort(again);
      default -> {}
    }
  }

  /** Adopts the reported rate only when it changes, since our own request may still be pending. */
  private void follow(double rateFactor) {
    if (rateFactor != shown) {
      shown = rateFactor;
      factor = shown;
    }
  }

  private void rate(double wanted) throws InterruptedException {
    double rounded = Math.max(STEP, Math.round(wanted / STEP) * STEP);
    SteeringCommand.Rate command =
        new SteeringCommand.Rate(
            Double.parseDouble(
                String.format(Locale.ROOT, "%.1f", Math.min(SteeringCommand.MAX_FACTOR, rounded))));
    if (steer(command)) {
      factor = command.factor();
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
