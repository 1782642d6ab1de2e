package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class PauseScaleTest {
  private static Orca.Builder run(LoadProfile profile, Scenario body) {
    LoadTest test = _ -> Plan.named("pauses").load("load", profile).scenario("think", body).build();
    return Orca.test(() -> test).maxLag(ofHours(1));
  }

  @Test
  void scalesPausesOnEveryDroneAndKeepsBaselinesApart(@TempDir Path folder) throws Exception {
    Orca.Builder run =
        run(iterations(4).users(2), it -> it.pause(ofHours(1), ofHours(2))).drones(2);

    RunReport shortened = run.pauseScale(0.000_001).start().await();
    RunReport skipped = run.pauseScale(0).start().await();

    assertThat(shortened.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(shortened.info().pauseScale()).isEqualTo(0.000_001);
    assertThat(SummaryMarkdown.text(skipped)).contains("with all pauses multiplied by 0");
    assertThat(skipped.warnings()).noneMatch(text -> text.contains("pauses"));
    assertThat(Baseline.in(folder).check(shortened).baseline().orElseThrow().storage())
        .isEqualTo(BaselineResult.Storage.STORED);
    assertThat(Baseline.in(folder).check(skipped).baseline().orElseThrow().reference()).isEmpty();
  }

  @Test
  void loopsOfSkippedPausesShareProcessorsAndEnd() throws Exception {
    int users = 2 * Runtime.getRuntime().availableProcessors();
    CountDownLatch began = new CountDownLatch(users);
    CountDownLatch ended = new CountDownLatch(users);
    Scenario loop =
        it -> {
          began.countDown();
          try {
            while (true) {
              it.pause(ofHours(1));
            }
          } finally {
            ended.countDown();
          }
        };
    Run run = run(users(users).hold(ofHours(1)), loop).pauseScale(0).start();

    began.await();
    run.abort("all users have begun");

    ended.await();
    run.await();
  }

  @ParameterizedTest
  @ValueSource(doubles = {-0.1, 101, Double.NaN})
  void rejectsFactor(double factor) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> run(iterations(1), _ -> {}).pauseScale(factor))
        .withMessage("pause scale must be between 0 and 100, was " + factor);
  }
}
