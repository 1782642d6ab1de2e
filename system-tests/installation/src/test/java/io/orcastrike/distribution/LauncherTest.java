package io.orcastrike.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the launcher builds a checkout, in which Maven and its wrapper are fakes. */
class LauncherTest {
  /** The time that a fake build claims: later than that of any file which the test writes. */
  private static final Instant BUILT = Instant.parse("2200-01-01T00:00:00Z");

  private static final String PROPERTIES = ".mvn/wrapper/maven-wrapper.properties";

  @TempDir Path root;

  @BeforeEach
  void makeCheckout() throws Exception {
    Files.copy(Checkout.file("orca"), root.resolve("orca"));
    for (String file :
        List.of("pom.xml", "docs/reference/cheat-sheet.md", "mvnw.cmd", PROPERTIES)) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.createFile(root.resolve(file));
    }
    writeMaven("mvnw", "3.10.3");
    String link =
        "for p in bash find mkdir tail tee touch; do ln -s \"$(command -v $p)\" \"$0\"; done";
    Path bin = Files.createDirectory(root.resolve("bin"));
    assertThat(Programs.run(List.of("sh", "-ec", link, bin.toString())).exitCode()).isZero();
  }

  /** JUnit warns of each link that it finds to a file outside its temporary folder. */
  @AfterEach
  void removeLinks() throws IOException {
    try (Stream<Path> programs = Files.list(root.resolve("bin"))) {
      for (Path program : programs.toList()) {
        Files.delete(program);
      }
    }
  }

  @Test
  void buildsWithWrapperIfMavenIsMissing() throws Exception {
    assertThat(build()).containsExactly("mvnw");
  }

  @ParameterizedTest
  @CsvSource({"3.9.16, mvnw", "3.10.0, bin/mvn", "4.0.0, bin/mvn"})
  void prefersInstalledMavenUnlessItIsTooOld(String version, String used) throws Exception {
    writeMaven("bin/mvn", version);
    assertThat(build()).containsExactly(used);
  }

  /** The command line's jar has a copy of the wrapper, for new projects. */
  @ParameterizedTest
  @ValueSource(strings = {"mvnw", "mvnw.cmd", PROPERTIES})
  void buildsAgainWhenWrapperChanges(String file) throws Exception {
    build();
    assertThat(build()).hasSize(1);

    Files.setLastModifiedTime(root.resolve(file), FileTime.from(BUILT.plusSeconds(60)));
    assertThat(build()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "check, ORCA_JAVA_OPTS=-Xmx1g, true",
    "import, ORCA_JAVA_OPTS=, true",
    "check, ORCA_JAVA_OPTS=-XX:+UseZGC, false",
    "check, ORCA_JAVA_OPTS=-XX:+AggressiveHeap, false",
    "check, JAVA_TOOL_OPTIONS=-XX:+UseG1GC, false",
    "check, JDK_JAVA_OPTIONS=@options, false",
    "run, ORCA_JAVA_OPTS=, false",
    "drone, ORCA_JAVA_OPTS=, false"
  })
  void savesOnTheJvmOnlyForAShortCommandWithoutAChosenCollector(
      String command, String options, boolean saves) throws Exception {
    Files.delete(root.resolve("pom.xml")); // an installation, whose JVM prints its arguments
    Path java = Files.createDirectories(root.resolve("jre/bin")).resolve("java");
    assertThat(Files.writeString(java, "#!/bin/sh\necho \"$@\"").toFile().setExecutable(true))
        .isTrue();

    Result result =
        Programs.run(
            List.of(
                "env",
                "ORCA_JAVA_OPTS=",
                options,
                "bash",
                root.resolve("orca").toString(),
                command));

    assertThat(result.output()).contains("-jar");
    assertThat(result.output().contains("-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"))
        .isEqualTo(saves);
  }

  private void writeMaven(String name, String version) throws IOException {
    String script =
        """
        #!/bin/sh
        if [ "$2" = -v ]; then echo 'Apache Maven %s'; exit; fi
        echo %s >>builds
        mkdir -p distribution/target/lib
        echo %s >distribution/target/lib/.built
        """
            .formatted(version, name, BUILT);
    assertThat(Files.writeString(root.resolve(name), script).toFile().setExecutable(true)).isTrue();
  }

  /** Starts the launcher, and returns the program of each build so far. */
  private List<String> build() throws Exception {
    Result result =
        Programs.run(
            List.of(
                "env",
                "PATH=" + root.resolve("bin"),
                "ORCA_JAVA_HOME=" + System.getProperty("java.home"),
                "bash",
                root.resolve("orca").toString(),
                "--build"));
    assertThat(result.exitCode()).as(result.output()).isZero();
    return Files.readAllLines(root.resolve("builds"));
  }
}
