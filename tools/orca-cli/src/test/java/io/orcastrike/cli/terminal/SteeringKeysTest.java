package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.SteeredRun;
import io.orcastrike.cli.TestConsole;
import org.junit.jupiter.api.Test;

class SteeringKeysTest {
  private final TestConsole console = new TestConsole();
  private final SteeredRun run = new SteeredRun();
  private final SteeringKeys keys = new SteeringKeys(run, console.console().screen());

  private void press(String all) throws InterruptedException {
    press(all, 1);
  }

  private void press(String all, double now) throws InterruptedException {
    for (char key : all.toCharArray()) {
      keys.press(key, now);
    }
  }

  @Test
  void stopsAndShowsTheResponse() throws Exception {
    press("s?\n");
    assertThat(run.asked()).containsExactly("stop by terminal");
    assertThat(console.err()).contains("the run is doing so at 00:47");
  }

  @Test
  void showsWhyACommandWasRefused() throws Exception {
    press("+", 2.9);
    assertThat(console.err()).contains("rate 3.0 refused: too fast for a drone");
  }

  @Test
  void stepsFromTheLastOfSeveralPendingRates() throws Exception {
    press("+++");
    press("+", 1.1);
    assertThat(run.asked()).last().isEqualTo("rate 1.4 by terminal");
  }

  @Test
  void ignoresArrowAndFunctionKeys() throws Exception {
    press("\033[A\033OS");
    assertThat(run.asked()).isEmpty();
    assertThat(console.err()).isEmpty();
  }

  @Test
  void ignoresKeysWithAltButNotALaterKeyAfterEscape() throws Exception {
    press("\033s\033+\033");
    assertThat(run.asked()).isEmpty();
    keys.press(-2, 1);
    press("s");
    assertThat(run.asked()).containsExactly("stop by terminal");
  }

  @Test
  void changesRateInTenPercentSteps() throws Exception {
    press("++-");
    assertThat(run.asked())
        .containsExactly("rate 1.1 by terminal", "rate 1.2 by terminal", "rate 1.1 by terminal");
  }

  @Test
  void clampsRateAtTenPercent() throws Exception {
    press("-".repeat(12));
    assertThat(run.asked()).endsWith("rate 0.1 by terminal", "rate 0.1 by terminal");
  }

  @Test
  void continuesFromExternallySetRate() throws Exception {
    press("+");
    press("+", 3);
    assertThat(run.asked()).containsExactly("rate 1.1 by terminal", "rate 3.1 by terminal");
  }

  @Test
  void abortsOnlyOnSecondPress() throws Exception {
    press("axa");
    assertThat(run.asked()).isEmpty();
    assertThat(console.err()).contains("press a again to abort");
    press("a");
    assertThat(run.asked()).containsExactly("abort by terminal");
  }
}
