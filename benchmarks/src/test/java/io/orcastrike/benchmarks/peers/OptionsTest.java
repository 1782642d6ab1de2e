package io.orcastrike.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class OptionsTest {

  @Test
  void selectsAllByDefault() {
    assertThat(Options.of().chosen())
        .extracting(Case::name)
        .containsExactly(
            "highest",
            "constant-1000",
            "constant-5000",
            "stall",
            "start",
            "size",
            "websocket-busy",
            "websocket-open",
            "users-random",
            "users-fixed",
            "users-tls",
            "cost-plain",
            "cost-tls",
            "cost-large",
            "cost-json",
            "cost-handshake",
            "cost-h2c",
            "cost-h2-tls");
  }

  @Test
  void selectsByNamePrefix() {
    Options options = Options.of("--rounds", "2", "constant", "--peers", "wrk,orca", "size");

    assertThat(options.chosen())
        .extracting(Case::name)
        .containsExactly("constant-1000", "constant-5000", "size");
    assertThat(options.rounds()).hasValue(2);
    assertThat(options.peers()).isEqualTo(List.of("wrk", "orca"));
  }

  @Test
  void rejectsUnknownOptions() {
    refuses("unknown option: --fast", "--fast");
    refuses("--rounds needs a value", "--rounds");
    refuses("--rounds must be 1 to 20, was 0", "--rounds", "0");
    refuses("--seconds must be 4 to 300, was many", "--seconds", "many");
    refuses("unknown case: [slow]", "slow");
  }

  private static void refuses(String why, String... arguments) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Options.of(arguments).chosen())
        .withMessage(why + "\n\n" + Options.USAGE);
  }
}
