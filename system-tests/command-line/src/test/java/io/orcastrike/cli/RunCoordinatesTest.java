package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.maven.Artifact;
import io.orcastrike.maven.Machine;
import io.orcastrike.maven.RepositoryFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of Maven repositories on the command line, in this process. */
@ExtendWith(OutputOnFailure.class)
class RunCoordinatesTest {
  private static final String TEST = "com.acme:shop:1";
  private static final String PASSWORD = "right-horse-battery";

  @TempDir Path folder;
  private TestConsole console;
  private RepositoryFolder repository;
  private Machine machine;

  @BeforeEach
  void deploy() throws Exception {
    console = new TestConsole().in(folder).toleratingLag();
    machine = Machine.in(folder.resolve("machine"));
    repository =
        new RepositoryFolder(folder.resolve("repository"))
            .deploy(Artifact.of("org.lib:words:1"))
            .deploy(Artifact.test(TEST, "com.acme.ShopTest").needing("org.lib:words:1"))
            .deploy(
                Artifact.test("com.acme:shop:2-SNAPSHOT", "com.acme.ShopTest"),
                "20261122.101112",
                1);
  }

  @Test
  void runsPublishedTestAndLocksItsFiles() throws Exception {
    assertThat(console.run(there("run", TEST, "--out", "out", "-v"))).as(console.err()).isZero();
    assertThat(console.out())
        .contains("\nPASSED  shop 1 ")
        .contains("orca run com.acme:shop:1 --repository acme=" + repository.url());
    JsonNode result = new ObjectMapper().readTree(folder.resolve("out/result.json").toFile());
    assertThat(result.at("/info/test").asText()).isEqualTo(TEST);
    assertThat(result.at("/info/lock").findValuesAsText("name"))
        .containsExactly(TEST, "org.lib:words:1");
  }

  @Test
  @Tag("slow")
  void resolvesDependenciesOfSourceFile() throws Exception {
    repository.deploy(PublishedCalls.words("hello"));
    repository.deploy(Artifact.of("org.lib:speech:1").needing("org.lib:words:1"));
    String source = Sources.once("Speech").replace("\"small\"", "org.lib.Words.FIRST");
    Files.writeString(folder.resolve("Speech.java"), "//DEPS org.lib:speech:1\n" + source);
    assertThat(console.run(there("run", "Speech.java"))).as(console.err()).isZero();
    assertThat(console.out()).startsWith("PASSED  hello ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "//DEPS org.lib:speech:1\n//DEPS org.lib:marks:1",
        "//DEPS org.lib:marks:1\n//DEPS org.lib:speech:1",
        "//DEPS org.lib:marks:1, org.lib:speech:1 org.lib:words:1",
        "//DEPS org.lib:speech:1 org.lib:marks:1\n//FILES rows.csv"
      })
  @Tag("slow")
  void resolvesMultipleDependenciesOfSourceFile(String header) throws Exception {
    repository.deploy(PublishedCalls.words("hello"));
    repository.deploy(Artifact.of("org.lib:speech:1").needing("org.lib:words:1"));
    repository.deploy(
        Artifact.of("org.lib:marks:1")
            .withSource(
                "org/lib/Marks.java",
                "package org.lib; public class Marks { public static String last = \"!\"; }"));
    String source =
        Sources.once("Speech").replace("\"small\"", "org.lib.Words.FIRST + org.lib.Marks.last");
    Files.writeString(folder.resolve("Speech.java"), header + "\n" + source);
    Files.writeString(folder.resolve("rows.csv"), "id\n1\n");
    assertThat(console.run(there("run", "Speech.java"))).as(console.err()).isZero();
    assertThat(console.out()).startsWith("PASSED  hello! ");
  }

  @Test
  @Tag("slow")
  void checksPublishedTestWithoutRunningIt() {
    assertThat(console.run(there("check", TEST + ":com.acme.ShopTest"))).as(console.err()).isZero();
    assertThat(console.out()).contains("shop 1", "browse 100%");
    assertThat(folder.resolve("orca-out")).doesNotExist();
  }

  @Test
  @Tag("slow")
  void runsSnapshotWhenAllowed() throws Exception {
    refused("option: --snapshots", there("run", "com.acme:shop:2-SNAPSHOT"));
    console = console.again();
    assertThat(console.run(there("run", "com.acme:shop:2-SNAPSHOT", "--snapshots", "--json")))
        .as(console.err())
        .isZero();
    assertThat(SwarmResult.parse(console.out()).at("/info/test").asText())
        .isEqualTo("com.acme:shop:2-20261122.101112-1");
  }

  @Test
  void namesBuildInAnswer() throws Exception {
    assertThat(console.run(there("run", "com.acme:shop:2-SNAPSHOT#ShopTest", "--snapshots")))
        .isZero();

    assertThat(console.out()).containsPattern("with the test com.acme:shop:2-20261122.101112-1\\R");
  }

  @Test
  @Tag("slow")
  void listsSearchedRepositoriesForMissingArtifact() {
    refused("com.acme:shop:9 cannot be found", there("run", "com.acme:shop:9"));
    refused("acme (" + repository.url(), there("check", "com.acme:shop:9"));
    refused("option: --repository ID=URL", there("run", "com.acme:shop:9"));
  }

  @Test
  @Tag("slow")
  void rejectsInvalidCoordinates() {
    refused("version ranges are not supported: \"[1,2)\"", there("run", "com.acme:shop:[1,2)"));
    refused("LATEST is not a fixed version", there("check", "com.acme:shop:LATEST"));
    refused("the version is empty", there("run", "com.acme:shop:"));
  }

  @Test
  @Tag("slow")
  void rejectsInvalidRepository() {
    refused(
        "option '--repository' should be ID=URL but was acme", "run", TEST, "--repository", "acme");
    String url = "https://orca:%s@repo.acme.com/".formatted(PASSWORD);
    refused("must be under <server> in settings.xml", "run", TEST, "--repository", "acme=" + url);
    assertThat(console.err()).contains("https://repo.acme.com/").doesNotContain(PASSWORD);
    refused("must be http, https or file", "check", TEST, "--repository", "acme=ftp://acme.com/");
  }

  @Test
  @Tag("slow")
  void reportsMissingSettingsFile() {
    refused("settings file not found", "run", TEST, "--settings", "gone.xml");
  }

  private String[] there(String... command) {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--repository", "acme=" + repository.url()));
    all.addAll(List.of("--settings", machine.settings().toString()));
    all.addAll(List.of("--local-repository", machine.localRepository().root().toString()));
    return all.toArray(String[]::new);
  }

  private void refused(String because, String... arguments) {
    console = console.again();
    assertThat(console.run(arguments)).as(console.err() + console.out()).isEqualTo(2);
    assertThat(console.err()).contains(because).doesNotContain("internal error");
    assertThat(console.out()).isEmpty();
  }
}
