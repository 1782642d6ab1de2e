package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.DronesOption;
import io.orcastrike.cli.option.LaunchOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.option.ProbeOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.result.Launch;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import io.orcastrike.result.internal.wording.NextSteps;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The commands that an answer offers, as the parser reads them when they are pasted. */
@DisabledOnOs(OS.WINDOWS)
class OfferedCommandsTest {
  private static final String RUN =
      "orca run 'my tests/Shop.java' --drones 2 --scale 0.5 --seed 7 --max-duration 90s --only"
          + " buyers --pause-scale 0 --param 'q=a b' --jvm shop:9010 --baseline kept"
          + " --baseline-accept --plugins lib --offline --out 'my out' --note x";

  private final TestConsole console = new TestConsole();

  @Test
  void repeatsTheRunWithOneScaleAndOneSeed() throws CliException {
    CommandSpec again = parse(steps(launch(RUN)).repeatCommand().orElseThrow());

    assertThat(again.positionalParameters().getFirst().<String>getValue())
        .isEqualTo("my tests/Shop.java");
    assertThat(given(again))
        .containsExactlyInAnyOrder(
            "--drones",
            "--scale",
            "--seed",
            "--max-duration",
            "--only",
            "--pause-scale",
            "--param",
            "--jvm",
            "--baseline",
            "--plugins",
            "--offline");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "orca run A --baseline 'Al'\\''s runs' --baseline-read-only --only b | orca run A --only b",
        "orca run A --baseline 'a b' --baseline-ignore c | orca run A",
        "orca run 'A --baseline b' | orca run 'A --baseline b'"
      })
  void leavesOutEveryOptionOfTheBaseline(String given, String expected) throws CliException {
    assertThat(launch(given).runWithoutBaseline()).isEqualTo(expected);
  }

  @Test
  void searchesWithoutTheOptionsThatFindRejects() throws CliException {
    assertThat(given(parse(launch(RUN).search())))
        .containsExactlyInAnyOrder(
            "--drones", "--only", "--pause-scale", "--param", "--jvm", "--plugins", "--offline");
  }

  @Test
  void repeatsAnIterationFromTheOutputFolder() throws CliException {
    CommandSpec check = parse(steps(launch(RUN)).iterationCommand("eu: buyers:3").orElseThrow());

    assertThat(given(check))
        .containsExactlyInAnyOrder("--only", "--param", "--offline", "--from", "--iteration");
    assertThat(check.findOption("--from").<Object>getValue()).hasToString("my out");
    assertThat(check.findOption("--iteration").<String>getValue()).isEqualTo("eu: buyers:3");
  }

  @Test
  void namesParametersFromVariablesUnlessTheyHoldAPassword() throws CliException {
    console.with("ORCA_PARAM_rate", "20").with("ORCA_PARAM_db", "https://ann:s3cret@db");

    assertThat(launch("orca run Shop.java --param mail=smtp://bob:s3cret@mail").check())
        .isEqualTo("orca check Shop.java --param 'mail=smtp://***@mail' --param rate=20");
  }

  @Test
  void offersTheCommandsOfTheProgramThatStartedIt() throws CliException {
    Launch outside =
        new Launch(
            Launch.Tool.COMMAND_LINE, "orca kubernetes run Shop.java --drones 2", "", "", "out");

    assertThat(
            launch(
                "orca run /test/Shop.java '"
                    + String.join("' '", LaunchOptions.words(outside))
                    + "'"))
        .isEqualTo(outside);
  }

  @Test
  void takesABuildToolsCommandsFromVariables() throws CliException {
    console.with("ORCA_LAUNCH_TOOL", "MAVEN").with("ORCA_LAUNCH_RUN", "mvn -Dorca.baseline=b");
    console.with("ORCA_LAUNCH_RUN_WITHOUT_BASELINE", "mvn");

    Launch launch = launch("orca run orca.classpath");

    assertThat(steps(launch).repeatCommand())
        .contains("mvn -Dorca.baseline=b -Dorca.scale=0.5 -Dorca.seed=7");
    assertThat(launch.runWithoutBaseline()).isEqualTo("mvn");
  }

  @Test
  void acceptsEveryCommandOfTheGallery() throws IOException {
    Set<String> commands = new TreeSet<>();
    try (DirectoryStream<Path> screens =
        Files.newDirectoryStream(
            Path.of("../../analysis/orca-report/src/test/resources/gallery"))) {
      for (Path screen : screens) {
        commands.addAll(OfferedCommands.in(Files.readString(screen)));
      }
    }

    assertThat(commands).map(command -> parse(command).name()).contains("run", "find", "check");
  }

  @Test
  void noticesAWrongOptionOnAContinuedLine() {
    String screen = "  Repeat   orca run Shop.java \\\n             --trials 3\n";

    assertThatThrownBy(() -> OfferedCommands.in(screen).forEach(this::parse))
        .hasMessageEndingWith("orca run Shop.java --trials 3");
  }

  private static NextSteps steps(Launch launch) {
    return new NextSteps(
        RunInfoData.toBuilder(Examples.INFO)
            .settings(SettingValues.USUAL.with(Setting.SCALE, 0.5).given())
            .seed(7)
            .launch(launch)
            .build());
  }

  private Launch launch(String command) throws CliException {
    CommandSpec run = parse(command);
    LoadOptions load = mixin(run, LoadOptions.class);
    load.addFrom(Configuration.of(console.console(), List.of()));
    return mixin(run, LaunchOptions.class)
        .of(
            "run",
            run.positionalParameters().getFirst().getValue(),
            mixin(run, DronesOption.class).flags(),
            mixin(run, MavenOptions.class),
            load,
            mixin(run, ProbeOptions.class),
            mixin(run, BaselineOptions.class),
            mixin(run, OutputOptions.class));
  }

  private static <T> T mixin(CommandSpec command, Class<T> type) {
    return command.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst()
        .orElseThrow();
  }

  private static List<String> given(CommandSpec command) {
    return command.commandLine().getParseResult().matchedOptions().stream()
        .map(OptionSpec::longestName)
        .toList();
  }

  private CommandSpec parse(String command) {
    return OfferedCommands.parse(command, console.console());
  }
}
