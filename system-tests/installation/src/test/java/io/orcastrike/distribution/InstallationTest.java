package io.orcastrike.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("machine")
class InstallationTest {
  /** With an environment that names nothing but the system's commands. */
  private static final List<String> ALONE = List.of("env", "-i", "PATH=/usr/bin:/bin");

  @TempDir Path folder;

  /** In a folder that POSIX, the locale of an empty environment, has no letters for. */
  @Test
  void runsTestFromStandaloneInstallation() throws Exception {
    Path place = Files.createDirectory(folder.resolve("Größe ٣"));
    Path test = Files.writeString(place.resolve("ShopTest.java"), HowTo.TEST);
    Result result = run(test);
    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output()).containsPattern("(?m)^PASSED\\b.*  shop ");
    assertThat(folder.resolve("out/result.json")).content().contains("\"exitCode\" : 0");
  }

  @Test
  void hasLicensesOfItsLibrariesAndJvm() throws Exception {
    LicensesTest.assertCovered(Installation.home());
    assertThat(Installation.home().resolve("jre/legal/java.base")).isNotEmptyDirectory();
  }

  @Test
  void readsTheClassesOfACommandFromItsArchive() throws Exception {
    Path test = Files.writeString(folder.resolve("ShopTest.java"), HowTo.TEST);
    Result result = run(List.of("ORCA_JAVA_OPTS=-Xlog:class+load"), test);
    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output()).contains("io.orcastrike.core.Orca source: shared objects file");
  }

  /** Otherwise the first user that needs a class outside the archive waits until they are open. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void opensAllJarsAtTheStart() throws Exception {
    Path source =
        Files.writeString(
            folder.resolve("Opened.java"),
            """
            import static io.orcastrike.api.LoadProfile.users;
            import static java.time.Duration.*;

            import io.orcastrike.api.*;
            import java.nio.file.Path;

            public class Opened implements LoadTest {
              public Plan plan(Parameters parameters) {
                Path file = Path.of(parameters.text("file"));
                return Plan.named("opened")
                    .load("one", users(1).pacing(ofMillis(500)).hold(ofSeconds(4)))
                    .scenario("look", it -> look(file))
                    .build();
              }

              private static void look(Path file) throws Exception {
                new ProcessBuilder("ls", "-l", "/proc/" + ProcessHandle.current().pid() + "/fd")
                    .redirectOutput(file.toFile())
                    .start()
                    .waitFor();
              }
            }
            """);
    Path open = folder.resolve("open");
    Result result = run(compile(source), "--param", "file=" + open);
    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(open).content().contains("orca-http", "elasticsearch-java", "orca-redis-transport");
  }

  @Test
  void aTestKeepsItsOwnPicocliAndManifest() throws Exception {
    Path source =
        Files.writeString(
            folder.resolve("Own.java"),
            """
            package picocli;

            import io.orcastrike.api.*;

            public class Own implements LoadTest {
              public Plan plan(Parameters parameters) {
                return Plan.named("own")
                    .load("one", LoadProfile.iterations(1).users(1))
                    .scenario("look", it -> look("/META-INF/MANIFEST.MF"))
                    .build();
              }

              private static void look(String name) throws Exception {
                try (var stream = Own.class.getResourceAsStream(name);
                    var url = Own.class.getResource(name).openStream()) {
                  System.out.println("class: " + CommandLine.owner());
                  System.out.println("stream: " + new String(stream.readAllBytes()));
                  System.out.println("URL: " + new String(url.readAllBytes()));
                }
              }
            }

            class CommandLine {
              static String owner() {
                return "test";
              }
            }
            """);
    Path classes = compile(source);
    Path manifest = Files.createDirectory(classes.resolve("META-INF")).resolve("MANIFEST.MF");
    Files.writeString(manifest, "Owner: test\n");
    assertThat(run(classes).output())
        .contains("class: test", "stream: Owner: test", "URL: Owner: test");
  }

  private Path compile(Path source) throws Exception {
    String api = Installation.library("orca-api").toString();
    Path classes = folder.resolve("classes");
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-cp", api, "-d", classes.toString(), source.toString());
    assertThat(exitCode).isZero();
    return classes;
  }

  private Result run(Path test, String... options) throws Exception {
    return run(List.of(), test, options);
  }

  private Result run(List<String> variables, Path test, String... options) throws Exception {
    List<String> command = new ArrayList<>(ALONE);
    command.addAll(variables);
    command.addAll(
        List.of(
            Installation.launcher(),
            "run",
            test.toString(),
            "--out",
            folder.resolve("out").toString()));
    command.addAll(List.of("--max-lag", "10s")); // as the machine may be busy
    command.addAll(List.of(options));
    return Programs.run(command);
  }

  @Test
  void rejectsExistingFolder() throws Exception {
    Result result =
        Programs.run(List.of(Checkout.root() + "/distribution/dist", folder.toString()));
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.output()).contains(folder + " already exists");
  }
}
