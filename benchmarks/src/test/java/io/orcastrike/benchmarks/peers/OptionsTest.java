package io.orcastrike.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import java.util.List;
import org.junit.jupiter.api.Test;

class OptionsTest {

  @Test
  void selectsAllByDefault() {
    assertThat(Options.of().chosen())
        .extracting(Question::name)
        .containsExactly(
            "highest",
            "constant-1000",
            "constant-5000",
            "stall",
            "start",
            "size",
            "websocket-open",
            "users-random",
            "users-fixed",
            "users-shop",
            "users-tls",
            "cost-plain",
            "cost-tls",
            "cost-handshake",
            "cost-h2c",
            "work",
            "ordinary");
  }

  @Test
  void selectsByNamePrefix() {
    Options options = Options.of("--rounds", "2", "constant", "--peers", "wrk,orca", "size");

    assertThat(options.chosen())
        .extracting(Question::name)
        .containsExactly("constant-1000", "constant-5000", "size");
    assertThat(options.rounds()).hasValue(2);
    assertThat(options.peers()).isEqualTo(List.of("wrk", "orca"));
  }

  @Test
  void selectsRowsByPattern() {
    assertThat(Options.of("work-post.*100k", "work-sse").chosen())
        .singleElement(type(KindsOfWork.class))
        .extracting(KindsOfWork::kinds)
        .isEqualTo(List.of("post-template-100k", "post-record-100k", "sse"));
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
