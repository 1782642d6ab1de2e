package io.orcastrike.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.config.LossPolicy;
import java.time.Duration;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class FlagsTest {
  @Test
  void writesOptionsAsTyped() {
    assertRepeats(
        new TeamOptions(),
        TeamOptions::flags,
        "--quorum 3 --max-drones 5 --quorum-within 90s --prepare-within 90s --on-loss carry-on:0.3"
            + " --sign-with a.key");
    assertRepeats(
        new SinkOptions(),
        SinkOptions::flags,
        "--sink es://a --sink es://b --sink-required --es-certificates ca.pem");
    assertRepeats(
        new BaselineOptions(),
        BaselineOptions::flags,
        "--baseline runs --baseline-ignore port --min-change 30%");
    assertRepeats(new SearchOptions(), SearchOptions::flags, "--precision 10% --hold 7s");
    assertRepeats(new SwarmOptions(), SwarmOptions::flags, "--on redis://a:7 --namespace shop");
    assertRepeats(new ProbeOptions(), ProbeOptions::flags, "--jvm shop:9010 --jvm-no-sampling");
  }

  @Test
  void omitsDefaultsAndLabels() {
    LoadOptions load = parse(new LoadOptions(), "--scale", "1", "--param", "q=a b", "--note", "x");

    assertThat(load.flags()).isEqualTo(" --param 'q=a b'");
    assertThat(load.words()).containsExactly("--param", "q=a b", "--note", "x");
  }

  @Test
  void writesEachPackageOfAList() {
    assertThat(parse(new ProbeOptions(), "--jvm-packages", "com.acme,org.acme").flags())
        .isEqualTo(" --jvm-packages com.acme --jvm-packages org.acme");
  }

  @Test
  void namesTheValidLossPolicies() {
    assertThatThrownBy(() -> parse(new TeamOptions(), "--on-loss", "respread"))
        .hasMessage(
            "Invalid value for option '--on-loss': must be stop or carry-on, optionally with the"
                + " maximum share of lost drones as in carry-on:0.3, was \"respread\"");
  }

  private static <T> void assertRepeats(T options, Function<T, String> flags, String typed) {
    assertThat(flags.apply(parse(options, typed.split(" ")))).isEqualTo(" " + typed);
  }

  private static <T> T parse(T options, String... arguments) {
    new CommandLine(options)
        .registerConverter(Duration.class, new DurationConverter())
        .registerConverter(LossPolicy.class, new LossPolicyConverter())
        .parseArgs(arguments);
    return options;
  }
}
