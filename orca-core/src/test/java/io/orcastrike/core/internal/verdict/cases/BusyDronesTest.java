package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.result.Verdict.INVALID;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests drones that are repeatedly delayed, as on a laptop where the service uses all processors.
 */
class BusyDronesTest extends Cases {
  private void holdUp(long frozenMillis, long runningMillis) {
    run.throttle(ofMillis(frozenMillis), ofMillis(runningMillis), ofSeconds(60));
  }

  private void serveIn(long millis) {
    plan.load("l", open(10, 10))
        .scenario("s", it -> call(it, "home", millis))
        .threshold(p95().below(ofSeconds(1)));
  }

  @Case
  void passesAHealthyServiceWithRoughFigures(int drones) throws Exception {
    holdUp(280, 720);
    serveIn(20);

    RunReport report = assertPasses(drones);

    assertThat(report.faults(Fault.DroneFrozen.class)).hasSize(1);
    assertThat(report.loadAnswer().trust()).isEqualTo(Answer.Trust.ROUGH);
    assertThat(report.loadAnswer().trustText()).startsWith("Orca was up to 280 ms late");
  }

  @ParameterizedTest
  @CsvSource({"280, 720, false", "1500, 1500, true"})
  void failsAServiceThatIsTooSlowEvenInTheBestCase(long frozen, long running, boolean drops)
      throws Exception {
    holdUp(frozen, running);
    serveIn(9_000);

    RunReport report = assertFails(1, Kind.LATENCY);

    assertThat(report.faults(Fault.DronesLate.class)).hasSize(drops ? 1 : 0);
    assertThat(report.loadAnswer().headline()).contains("too slow").doesNotContain("busy");
    assertThat(report.loadAnswer().next().toString()).contains("JVM probe");
  }

  @Test
  void staysInvalidIfADroneHardlyRan() throws Exception {
    holdUp(1_900, 20);
    serveIn(9_000);

    assertThat(assertVerdict(1, INVALID).faults(Fault.DronesTooBusy.class)).hasSize(1);
  }

  @Test
  void staysInvalidIfADroneWasSuspended() throws Exception {
    run.throttle(ofSeconds(4), ofSeconds(3), ofSeconds(6));
    serveIn(19_000);

    assertThat(assertVerdict(1, INVALID).faults(Fault.DroneSuspended.class)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"280, 429, INVALID", "1500, 429, INVALID", "280, 503, FAILED", "1500, 503, FAILED"})
  void staysInvalidIfOnlyARateLimiterFailedTheRun(long frozen, int status, Verdict expected)
      throws Exception {
    holdUp(frozen, 720);
    plan.load("l", open(10, 10))
        .scenario(
            "s",
            it -> {
              it.step(
                  "home",
                  () -> {
                    run.sleep(10);
                    if (it.number() % 3 == 0) { // half of the failures are always rejections
                      int answer = it.number() % 2 == 0 ? status : 429;
                      throw new IOException("status " + answer);
                    }
                  });
            })
        .threshold(FEW_ERRORS);

    assertVerdict(1, expected);
  }
}
