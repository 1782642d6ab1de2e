package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelpCommandTest {
  private final TestConsole console = new TestConsole();

  @ParameterizedTest
  @CsvSource({
    "help, --help",
    "help help, --help",
    "help run, run --help",
    "help kubernetes, kubernetes --help",
    "help kubernetes run, kubernetes run --help",
    "sink help replay, sink replay --help"
  })
  void printsTheSameAsTheOption(String command, String option) {
    TestConsole expected = console.again();
    expected.run(option.split(" "));

    assertThat(console.run(command.split(" "))).isZero();
    assertThat(console.out()).isNotEmpty().isEqualTo(expected.out());
  }

  @Test
  void rejectsUnknownCommand() {
    assertThat(console.run("help", "rnu")).isEqualTo(2);
    assertThat(console.err()).contains("unknown command \"rnu\"");
  }
}
