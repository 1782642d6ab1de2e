package io.orcastrike.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Load tests in a JUnit whose process has an environment for them. */
@Tag("machine")
@Timeout(300)
class EnvironmentTest {
  @TempDir Path folder;

  /** Runs the example as the process of a build would, and prints what failed. */
  static final class Build {
    private Build() {}

    public static void main(String[] arguments) {
      EngineTestKit.engine("junit-jupiter")
          .configurationParameter("orca.out", arguments[0])
          .configurationParameter("orca.maxLag", "1h")
          .selectors(selectClass(Examples.Outside.class))
          .execute()
          .testEvents()
          .finished()
          .map(event -> event.getRequiredPayload(TestExecutionResult.class))
          .forEach(System.out::println);
    }
  }

  private String build(Map<String, String> environment) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder build =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            Build.class.getName(),
            folder.resolve("reports").toString());
    build.environment().putAll(environment);
    Process process = build.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(4, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return Files.readString(output);
  }

  @Test
  void readsVariablesLikeCommandLine() throws Exception {
    Path job = folder.resolve("job.md");
    Map<String, String> variables =
        Map.of(
            "ORCA_SECRET_BACKEND",
            "s3cret",
            "ORCA_PARAM_VISITS",
            "7",
            "ORCA_BASELINE",
            folder.resolve("kept").toString(),
            "ORCA_BASELINE_READ_ONLY",
            "true",
            "GITHUB_STEP_SUMMARY",
            job.toString());

    assertThat(build(variables)).contains("SUCCESSFUL").doesNotContain("FAILED");
    assertThat(Files.readString(job)).contains("nothing was compared", "read-only");
  }

  @Test
  void namesVariableForMissingSecret() throws Exception {
    assertThat(build(Map.of()))
        .containsOnlyOnce("FAILED")
        .containsIgnoringWhitespaces("set ORCA_SECRET_BACKEND,");
  }
}
