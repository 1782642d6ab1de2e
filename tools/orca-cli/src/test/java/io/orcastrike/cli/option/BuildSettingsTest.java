package io.orcastrike.cli.option;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;

@DisabledOnOs(OS.WINDOWS) // which quotes differently
class BuildSettingsTest {
  private static final String HANDLED = "orca.test\norca.args\norca.jvmArgs\norca.only";

  private final TestConsole console = new TestConsole().with("ORCA_LAUNCH_HANDLED", HANDLED);

  @Test
  void appliesAnyOptionInAnySpelling() {
    assertThat(
            options(
                "orca.baseline=kept",
                "orca.baselineReadOnly=true",
                "orca.maxDuration=1s",
                "orca.max-lag=7s",
                "orca.note=a=b & ${c}",
                "orca.tag.build=7"))
        .contains(
            "baseline|kept|flag",
            "baseline-read-only|true|flag",
            "max-duration|1s|flag",
            "max-lag|7s|flag",
            "note|a=b & ${c}|flag",
            "tag build|7|flag");
    assertThat(console.err()).isEmpty();
  }

  @Test
  void selectsTheOldBuildOfAPair() {
    console.with("ORCA_AGAINST_URL", "http://other").with("ORCA_AGAINST_DB", "old");

    assertThat(options("orca.against.url=http://localhost:8080/?a=b"))
        .contains("against url|http://localhost:8080/?a=b|flag", "against DB|old|ORCA_AGAINST_DB")
        .noneMatch(row -> row.contains("http://other"));
    assertThat(console.err()).isEmpty();
  }

  @Test
  void overridesVariablesUnlessEmpty() {
    console.with("ORCA_BASELINE_ACCEPT", "true").with("ORCA_BASELINE_READ_ONLY", "true");
    console.with("ORCA_SCALE", "0.5");

    assertThat(options("orca.baselineAccept=false", "orca.baselineReadOnly=true", "orca.scale="))
        .contains(
            "baseline-accept|false|flag", "baseline-read-only|true|flag", "scale|0.5|ORCA_SCALE");
  }

  @Test
  void readsTheConfigurationFile(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("load.yaml"), "drones: 7");
    console.in(folder);

    assertThat(options("orca.config=load.yaml")).contains("drones|7|load.yaml");
  }

  @Test
  void warnsByNameOfWhatItDoesNotApply() {
    options("orca.smoke=true", "orca.on=redis://:s3cret@redis", "orca.baselineAccept=");

    assertThat(console.err().lines())
        .containsExactly(
            "warning: orca.on does not apply to orca run",
            "warning: orca.smoke does not apply to orca run",
            "warning: ignoring orca.baselineAccept: it is empty; set it to true or false");
  }

  @Test
  void leavesTheSettingsOfOthersAlone() {
    assertThat(options("orca.version=1", "orca.max-runs=2", "orca.only=a,b", "orca.param.c=d"))
        .contains("json|false|default")
        .noneMatch(line -> line.endsWith("|flag"));
    assertThat(console.err()).isEmpty();
  }

  @Test
  void appliesThePomWithoutWarningOfItsOtherProperties() {
    console.with(
        "ORCA_LAUNCH_DEFAULTS", encode("orca.maxLag=7s", "orca.note=pom", "orca.smoke=true"));

    assertThat(options("orca.NOTE=given")).contains("max-lag|7s|flag", "note|given|flag");
    assertThat(console.err()).isEmpty();
  }

  @Test
  void variablesOverrideThePom() {
    console.with("ORCA_LAUNCH_DEFAULTS", encode("orca.maxLag=7s", "orca.tag.build=1"));
    console.with("ORCA_MAX_LAG", "5s").with("ORCA_TAG_build", "2");

    assertThat(options()).contains("max-lag|5s|ORCA_MAX_LAG", "tag build|2|ORCA_TAG_build");
  }

  @Test
  void argumentsOverrideThePom() {
    console.with("ORCA_LAUNCH_DEFAULTS", encode("orca.maxLag=7s"));

    assertThat(console.run("run", "x.jar", "--max-lag", "5s", "--show-config")).isZero();
    assertThat(console.out()).containsPattern("max-lag +5s +flag");
  }

  @Test
  void addsAnEntryOfThePomToThoseOfTheArguments() {
    console.with("ORCA_LAUNCH_DEFAULTS", encode("orca.tag=team=shop"));

    assertThat(console.run("run", "x.jar", "--tag", "build=7", "--show-config")).isZero();
    assertThat(console.out()).containsPattern("tag team +shop").containsPattern("tag build +7");
  }

  @Test
  void readsABareReadOnlySwitchAsTrue() {
    assertThat(options("orca.baseline=kept", "orca.baselineReadOnly="))
        .contains("baseline-read-only|true|flag");
    assertThat(console.err()).isEmpty();
  }

  @Test
  void appliesOptionsThatTakeANameAndAValue() {
    assertThat(options("orca.tag=build=7", "orca.repository=acme=https://repo.example"))
        .contains("tag build|7|flag");
    assertThat(console.err()).isEmpty();
  }

  @Test
  void repeatsWhatTheUserGave() {
    assertThat(arguments("orca.param.q=a b", "orca.maxLag=2s", "orca.test=Shop"))
        .contains(
            "--launch-run=run -Dorca.maxLag=2s '-Dorca.param.q=a b' -Dorca.test=Shop",
            "--launch-check=check '-Dorca.param.q=a b' -Dorca.test=Shop");
  }

  @Test
  void masksAParameterThatIsASecret() {
    assertThat(arguments("orca.param.pin=it's 7", "orca.param.maxToken=9"))
        .contains("--launch-run=run -Dorca.param.maxToken=9 '-Dorca.param.pin=***'");
  }

  @Test
  void leavesOutWhatAnAnswerAppends() {
    assertThat(arguments("orca.scale=2", "orca.seed=7", "orca.on=redis://redis:6379"))
        .contains("--launch-run=run -Dorca.on=redis://redis:6379");
  }

  @Test
  void doesNotAcceptAWorseRunAgain() {
    assertThat(arguments("orca.baseline=kept", "orca.baseline-accept=true"))
        .contains("--launch-run=run -Dorca.baseline=kept");
  }

  @Test
  void leavesOutEveryPropertyOfTheBaseline() {
    assertThat(arguments("orca.baseline=a b", "orca.baselineReadOnly=true", "orca.maxLag=2s"))
        .contains("--launch-run-without-baseline=run -Dorca.maxLag=2s");
  }

  @Test
  void doesNotRepeatWhatItDoesNotKnow() {
    assertThat(arguments("orca.token=s3cret", "orca.redis-password=s3cret"))
        .contains("--launch-run=run")
        .noneMatch(argument -> argument.contains("s3cret"));
  }

  @ParameterizedTest
  @CsvSource({
    "orca.sink, chat:https://hooks.example/s3cret",
    "orca.args, --metrics http://shop/m?t=s3cret",
    "orca.jvmArgs, -Ddb.pwd=s3cret",
    "orca.on, jms:https://broker.example/s3cret",
    "orca.on, redis://:s3cret@redis",
    "orca.metrics, http://shop/m?t=s3cret",
    "orca.database, jdbc:postgresql://db/shop?password=s3cret"
  })
  void masksAnOptionThatCouldHoldASecret(String name, String value) {
    assertThat(arguments(name + "=" + value)).contains("--launch-run=run '-D" + name + "=***'");
  }

  private List<String> options(String... settings) {
    console.with("ORCA_LAUNCH_SETTINGS", encode(settings));
    assertThat(console.run("run", "x.jar", "--show-config")).as(console::err).isZero();
    return console.out().lines().map(line -> line.strip().replaceAll(" {2,}", "|")).toList();
  }

  private static List<String> arguments(String... settings) {
    CommandSpec lead = CommandSpec.create();
    Stream.of(
            new LaunchOptions(),
            new LoadOptions(),
            new BaselineOptions(),
            new ProbeOptions(),
            new SinkOptions(),
            new SwarmOptions())
        .forEach(it -> lead.addMixin(it.getClass().getName(), CommandSpec.forAnnotatedObject(it)));
    Map<String, String> environment =
        Map.of(
            "ORCA_LAUNCH_HANDLED",
            HANDLED,
            "ORCA_LAUNCH_SETTINGS",
            encode(settings),
            "ORCA_LAUNCH_RUN",
            "run",
            "ORCA_LAUNCH_CHECK",
            "check");
    return new BuildSettings(environment, lead).arguments(List.of());
  }

  private static String encode(String... settings) {
    return Stream.of(settings)
        .map(setting -> URLEncoder.encode(setting, UTF_8).replaceFirst("%3D", "="))
        .collect(joining("\n"));
  }
}
