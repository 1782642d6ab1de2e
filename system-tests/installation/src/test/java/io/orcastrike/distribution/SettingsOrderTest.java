package io.orcastrike.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Gives the same settings to the command, to a Maven goal and to JUnit. */
@Tag("machine")
@Timeout(600)
class SettingsOrderTest {
  private static final String LOAD_TEST =
      """
      package gate;
      import io.orcastrike.api.*;
      public final class Gate implements LoadTest {
        public Plan plan(Parameters parameters) {
          return Plan.named(parameters.text("target", "none")).load("once", LoadProfile.iterations(4))
              .scenario("buy", it -> it.step("pay", () -> {})).build();
        }
      }
      """;

  /**
   * A setting with a different value in each source.
   *
   * @param field where result.json shows it; empty if the test looks elsewhere
   * @param ignoredBy the ways of starting that must name it as not applied
   */
  private record Setting(
      String option,
      String inFile,
      String inVariable,
      String inFlag,
      String field,
      List<Start> ignoredBy) {
    String variable() {
      return "ORCA_" + option.toUpperCase(Locale.ROOT).replaceAll("[-.]", "_");
    }
  }

  private static final List<Setting> SETTINGS =
      List.of(
          new Setting("out", "target/file", "target/variable", "target/flag", "", List.of()),
          new Setting("max-lag", "5s", "6s", "7s", "/info/maxLagSeconds", List.of()),
          new Setting("baseline", "target/kept", "target/kept", "target/kept", "", List.of()),
          new Setting("baseline-read-only", "false", "true", "false", "", List.of()),
          new Setting("scale", "2", "3", "4", "/info/scale", List.of(Start.JUNIT)),
          new Setting("seed", "2", "3", "4", "/info/seed", List.of(Start.JUNIT)),
          new Setting("smoke", "true", "false", "false", "", List.of(Start.COMMAND, Start.MAVEN)));

  enum Start {
    COMMAND,
    MAVEN,
    JUNIT
  }

  @TempDir static Path home;
  private static Path project;

  @BeforeAll
  static void createProject() throws Exception {
    run(home, List.of(), orca("new", "gate"));
    project = home.resolve("gate");
    Files.writeString(project.resolve("src/main/java/gate/Gate.java"), LOAD_TEST);
    Files.writeString(
        project.resolve("src/test/java/gate/GateTest.java"),
        "package gate; class GateTest { @io.orcastrike.junit.OrcaTest(Gate.class) void passes() {}"
            + " }");
    StringBuilder yaml = new StringBuilder();
    StringBuilder pom = new StringBuilder("<properties>");
    StringBuilder junit = new StringBuilder();
    for (Setting setting : SETTINGS) {
      String property =
          "orca."
              + Pattern.compile("-(.)")
                  .matcher(setting.option())
                  .replaceAll(it -> it.group(1).toUpperCase(Locale.ROOT));
      pom.append("<%s>%s</%s>".formatted(property, setting.inFile(), property));
      if (!setting.ignoredBy().contains(Start.COMMAND)) {
        yaml.append(setting.option() + ": " + setting.inFile() + "\n");
      }
      if (!setting.ignoredBy().contains(Start.JUNIT)) {
        junit.append(property + "=" + setting.inFile() + "\n");
      }
    }
    Path file = project.resolve("pom.xml");
    Files.writeString(file, Files.readString(file).replace("<properties>\n", pom));
    Files.writeString(project.resolve("orca.yaml"), yaml);
    Files.writeString(project.resolve("src/test/resources/junit-platform.properties"), junit);
    // Maven takes what this build has fetched, and keeps Orca's snapshots out of that folder.
    String fetched =
        "<id>fetched</id><url>%s</url><snapshots><enabled>false</enabled></snapshots>"
            .formatted(
                Path.of(
                        System.getProperty(
                            "localRepository", System.getProperty("user.home") + "/.m2/repository"))
                    .toUri());
    Files.writeString(
        home.resolve("settings.xml"),
        """
        <settings><profiles><profile>
          <id>fetched</id><activation><activeByDefault>true</activeByDefault></activation>
          <repositories><repository>%s</repository></repositories>
          <pluginRepositories><pluginRepository>%s</pluginRepository></pluginRepositories>
        </profile></profiles></settings>
        """
            .formatted(fetched, fetched));
  }

  @ParameterizedTest
  @EnumSource
  void appliesOrNamesEachSetting(Start start) throws Exception {
    List<String> variables =
        new ArrayList<>(
            List.of("ORCA_PARAM_TARGET=" + start, "ORCA_ALLOW=com.acme", "ORCA_ON=redis://unused"));
    SETTINGS.forEach(it -> variables.add(it.variable() + "=" + it.inVariable()));
    List<String> command =
        new ArrayList<>(
            switch (start) {
              case COMMAND -> orca("run", "src/main/java/gate/Gate.java", "--config=orca.yaml");
              case MAVEN -> maven("orca:run");
              case JUNIT -> maven("test");
            });

    String output = run(project, variables, command);

    JsonNode result = result("variable", start, Setting::inVariable);
    assertThat(result.at("/baseline/storage").asText()).isEqualTo("READ_ONLY");
    assertThat(
            Pattern.compile("(\\S+) does not apply")
                .matcher(output)
                .results()
                .map(it -> it.group(1)))
        .containsExactlyInAnyOrderElementsOf(
            SETTINGS.stream()
                .filter(it -> it.ignoredBy().contains(start))
                .map(Setting::variable)
                .toList());

    SETTINGS.stream()
        .filter(it -> !it.ignoredBy().contains(start))
        .forEach(
            it ->
                command.add(
                    (start == Start.COMMAND ? "--" : "-Dorca.") + it.option() + "=" + it.inFlag()));
    run(project, variables, command);

    assertThat(result("flag", start, Setting::inFlag).at("/baseline/storage").asText())
        .isEqualTo("STORED");
  }

  /** Returns the result in a folder, after checking that it shows the expected values. */
  private static JsonNode result(String folder, Start start, Function<Setting, String> expected)
      throws IOException {
    Path out = project.resolve("target").resolve(folder);
    JsonNode result =
        new ObjectMapper()
            .readTree(
                out.resolve(
                        start == Start.JUNIT ? "gate.GateTest/passes/result.json" : "result.json")
                    .toFile());
    assertThat(result.at("/info/plan").asText()).isEqualTo(start.name());
    for (Setting setting : SETTINGS) {
      if (!setting.field().isEmpty() && !setting.ignoredBy().contains(start)) {
        assertThat(result.at(setting.field()).asInt())
            .as(setting.option())
            .isEqualTo(Integer.parseInt(expected.apply(setting).replace("s", "")));
      }
    }
    return result;
  }

  private static List<String> orca(String... arguments) {
    String script = "exec \"$JAVA_HOME/bin/java\" -jar \"$0\"/orca-cli-*.jar \"$@\"";
    return Stream.concat(
            Stream.of("sh", "-c", script, Checkout.file("distribution/target/lib").toString()),
            Stream.of(arguments))
        .toList();
  }

  private static List<String> maven(String goal) {
    return List.of(
        "mvn",
        "-B",
        "-ntp",
        "-s",
        home.resolve("settings.xml").toString(),
        "-Dmaven.repo.local=" + home.resolve("repository"),
        goal);
  }

  /** Runs a command that must succeed, and returns its output. */
  private static String run(Path folder, List<String> variables, List<String> command)
      throws Exception {
    List<String> words =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                "cd \"$0\" && exec env \"$@\"",
                folder.toString(),
                "JAVA_HOME=" + System.getProperty("java.home")));
    words.addAll(variables);
    words.addAll(command);
    Result result = Programs.run(words);
    assertThat(result.exitCode()).as(result.output()).isZero();
    return result.output();
  }
}
