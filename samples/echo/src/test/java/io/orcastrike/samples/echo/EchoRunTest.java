package io.orcastrike.samples.echo;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;

import io.orcastrike.core.Orca;
import io.orcastrike.junit.LoadTestRunner;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The whole run, on three drones. */
@Timeout(60)
class EchoRunTest {
  /** A machine that builds is busy: what is asked here is not whether it is fit to measure on. */
  private static final Duration BUSY = Duration.ofSeconds(1);

  @Test
  void receivesEveryEcho() throws Exception {
    RunReport report =
        LoadTestRunner.run(
            Orca.test(EchoTest::new)
                .drones(3)
                .parameter("rate", "60")
                .parameter("duration", "2s")
                .maxLag(BUSY));

    assertThat(report).isComplete().isBalanced().hasNoErrors();
    assertThat(report).succeededIterations().isEqualTo(120);
    assertThat(report).checkRate("the same words").isEqualTo(1);
    assertThat(report).scenario("echo").step("say").count().isEqualTo(120);
  }
}
