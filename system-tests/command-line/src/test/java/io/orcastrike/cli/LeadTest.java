package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.redis.RedisServer;
import io.orcastrike.report.file.ResultJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code lead} and {@code drone} in this process, connected through a Redis. */
@Timeout(180)
@ExtendWith(OutputOnFailure.class)
class LeadTest {
  /** The end of a test that looks at the files which it has on the drone. */
  private static final String CHECK_FILES =
      """
        public void prepare(DroneContext drone) {
          if (getClass().getResource(drone.parameters().text("unsent")) != null) {
            throw new IllegalStateException("the drone has a file that the test does not read");
          }
        }
      }
      """;

  @TempDir Path folder;
  @TempDir Path elsewhere;

  @Test
  void sendsDroneOnlyTheFileThatTheTestReads() throws Exception {
    Files.writeString(folder.resolve("names.csv"), "name\nann\n");
    Files.writeString(folder.resolve("admin.env"), "PASSWORD=made-up\n");
    Files.writeString(
        folder.resolve("Small.java"),
        "// The login is in \"admin.env\".\n"
            + Sources.feeding("Small", "names.csv").replaceFirst("\\}\\s*$", CHECK_FILES));
    TestConsole leader = new TestConsole().in(folder).toleratingLag();
    TestConsole drone = new TestConsole().in(elsewhere);

    try (RedisServer redis = RedisServer.start()) {
      String on = "--on=redis://" + redis.hostAndPort();
      FutureTask<Integer> serving =
          new FutureTask<>(
              () -> drone.run("drone", on, "--accept-inline", "--runs=1", "--run-within=2m"));
      Thread.ofPlatform().daemon().start(serving);

      int exitCode = leader.run("lead", "Small.java", on, "--out=out", "--param=unsent=admin.env");

      assertThat(exitCode).as(leader.err() + leader.out() + drone.err()).isZero();
      assertThat(serving.get()).as(drone.err()).isZero();
    }
    assertThat(leader.err().lines()).contains("files that travel with the test: names.csv");
    assertThat(leader.out()).startsWith("PASSED").contains("orca lead Small.java --on redis://");
    assertThat(ResultJson.read(folder.resolve("out/result.json")).report().measured().succeeded())
        .isEqualTo(6);
    assertThat(folder.resolve("out/private")).doesNotExist();
  }
}
