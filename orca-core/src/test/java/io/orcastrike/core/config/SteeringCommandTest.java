package io.orcastrike.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class SteeringCommandTest {
  @Test
  void roundTripsCommands() {
    List<SteeringCommand> all =
        List.of(
            new SteeringCommand.Rate(1.5), new SteeringCommand.Stop(), new SteeringCommand.Abort());
    for (SteeringCommand command : all) {
      assertThat(SteeringCommand.parse(command.text())).isEqualTo(command);
    }
    assertThat(SteeringCommand.parse("  rate x0.5 ")).isEqualTo(new SteeringCommand.Rate(0.5));
  }

  @Test
  void explainsSyntaxOfInvalidCommand() {
    for (String wrong : List.of("", "faster", "pause", "resume", "stop now", "rate", "rate 1 2")) {
      assertThatThrownBy(() -> SteeringCommand.parse(wrong))
          .hasMessageContaining(
              "unknown command \"%s\"; expected rate FACTOR, stop or abort".formatted(wrong));
    }
    assertThatThrownBy(() -> SteeringCommand.parse("rate much"))
        .hasMessageContaining("a number such as 1.5, was \"much\"");
    for (String wrong : List.of("0", "0.001", "-1", "101", "NaN", "Infinity")) {
      assertThatThrownBy(() -> SteeringCommand.parse("rate " + wrong))
          .hasMessageContaining("between 0.01 and 100, was ");
    }
  }
}
