package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadTest;
import io.orcastrike.cli.Sources;
import io.orcastrike.cli.TestConsole;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses a script in place of Gradle's wrapper, since a current Gradle is not available everywhere.
 */
class GradleProjectTest {
  private static final String LOCAL = "maven.repo.local";

  @TempDir Path folder;
  private TestConsole console;

  @BeforeEach
  void make() throws Exception {
    Files.createDirectories(folder.resolve("shop/load"));
    Files.writeString(folder.resolve("shop/load/build.gradle.kts"), "");
    System.setProperty(LOCAL, folder.resolve("local").toString()); // else the user's own gets Orca
    console = new TestConsole().in(folder);
  }

  @AfterEach
  void restore() {
    System.clearProperty(LOCAL);
  }

  @Test
  void usesClassPathFromGradle() throws Exception {
    Path classes = compile(Sources.once("Shop"));
    wrapper(
        """
        case "$*" in *" orcaClassPath") ;; *) exit 1 ;; esac
        grep -q "tasks.create('orcaClassPath')" "$3" || exit 1
        echo "A note of a plugin"
        echo "orca-class-path=%s:$PWD/build/resources/main"
        """
            .formatted(classes));
    assertThat(console.run("check", "shop/load")).as(console.err()).isZero();
    assertThat(console.err()).contains("compiling load with Gradle");
  }

  @Test
  void reportsGradleErrors() throws Exception {
    wrapper(
        """
        echo "/load/src/main/java/Shop.java:3: error: ';' expected"
        echo "FAILURE: Build failed with an exception."
        echo "* What went wrong:"
        echo "Execution failed for task ':compileJava'."
        echo "* Try:"
        echo "> Run with --scan to get full insights."
        exit 1
        """);
    assertThat(console.run("check", "shop/load")).isEqualTo(2);
    assertThat(console.err())
        .contains("Gradle failed", "Shop.java:3: error", "task ':compileJava'")
        .doesNotContain("--scan", "FAILURE");
  }

  private Path compile(String source) throws Exception {
    Path file = Files.writeString(folder.resolve("Shop.java"), source);
    String api = ClassLocation.of(LoadTest.class).toString();
    String[] arguments = {"-cp", api, "-d", folder.resolve("classes").toString(), file.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    return folder.resolve("classes");
  }

  /** Writes the wrapper into the root folder of the build, above the project. */
  private void wrapper(String script) throws Exception {
    Path wrapper = Files.writeString(folder.resolve("shop/gradlew"), "#!/bin/sh\n" + script);
    assertThat(wrapper.toFile().setExecutable(true)).isTrue();
  }
}
