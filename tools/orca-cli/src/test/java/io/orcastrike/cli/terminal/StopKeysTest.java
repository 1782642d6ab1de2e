package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import io.orcastrike.fixtures.FakeRun;
import org.junit.jupiter.api.Test;

class StopKeysTest {
  private final TestConsole console = new TestConsole();
  private final FakeRun run = new FakeRun();
  private final StopKeys keys = new StopKeys(run, console.console().screen());

  private void press(String all) {
    for (char key : all.toCharArray()) {
      keys.press(key);
    }
  }

  @Test
  void stopsAndSaysSo() {
    press("s?\n");
    assertThat(run.asked()).containsExactly("stop: stopped from the terminal");
    assertThat(console.err()).contains("stopping: waiting for running iterations");
  }

  @Test
  void ignoresArrowAndFunctionKeys() {
    press("\033[A\033OS");
    assertThat(run.asked()).isEmpty();
    assertThat(console.err()).isEmpty();
  }

  @Test
  void ignoresKeysWithAltButNotALaterKeyAfterEscape() {
    press("\033s\033a\033");
    assertThat(run.asked()).isEmpty();
    keys.press(-2);
    press("s");
    assertThat(run.asked()).containsExactly("stop: stopped from the terminal");
  }

  @Test
  void abortsOnlyOnSecondPress() {
    press("axa");
    assertThat(run.asked()).isEmpty();
    assertThat(console.err()).contains("press a again to abort");
    press("a");
    assertThat(run.asked()).containsExactly("abort: aborted from the terminal");
  }
}
