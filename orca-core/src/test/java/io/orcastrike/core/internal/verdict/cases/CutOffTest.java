package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how iterations are reported that are still running at the end of their grace period. */
class CutOffTest extends Cases {
  @Case
  void doesNotWarnOfArrivalsThatZeroGraceCutsOff(int drones) throws Exception {
    plan.load("l", open(5, 60).grace(Duration.ZERO)).scenario("s", this::visit);

    RunReport report = assertPasses(drones);

    assertThat(report.iterationTotals().interrupted()).isPositive();
    assertThat(report.info().load()).singleElement().asString().endsWith("without a grace period");
  }

  @Case
  void warnsOfLostJobsDespiteZeroGrace(int drones) throws Exception {
    plan.load("l", open(5, 60).grace(Duration.ZERO))
        .scenario(
            "s",
            it -> {
              call(it, "order export", 30);
              do {
                it.pause(ofSeconds(1));
              } while (it.number() % 5 == 0);
              call(it, "download", 30);
            });

    assertThat(reasons(assertPasses(drones, Part.WARNING))).contains("were cut off");
  }

  @Test
  void failsAServiceThatLosesEveryJob() throws Exception {
    plan.load("l", open(1, 5))
        .scenario(
            "s",
            it -> {
              call(it, "order export", 30);
              for (int i = 0; i < 1_000; i++) {
                it.pause(ofSeconds(30));
              }
            });

    assertFails(1, Kind.INTERRUPTED);
  }

  @Case
  void doesNotWarnOfArrivalsThatALimitAllowsToBeCutOff(int drones) throws Exception {
    plan.load("l", open(5, 60).grace(ofSeconds(1)))
        .scenario("s", this::visit)
        .threshold(Metric.interrupted().below(0.2));

    assertThat(assertPasses(drones).iterationTotals().interrupted()).isPositive();
  }

  @Case
  void doesNotCallAStepUntestedThatUsersReached(int drones) throws Exception {
    plan.load("l", users(10).hold(ofSeconds(10)))
        .scenario(
            "s",
            it -> {
              for (String page : List.of("home", "search", "item", "cart", "pay")) {
                call(it, page, 10);
                it.pause(ofSeconds(9));
              }
            });

    RunReport report = assertBlamesTest(drones, Kind.INTERRUPTED);

    assertThat(report.measured().scenario("s").step("pay").succeeded()).isEqualTo(10);
    assertThat(reasons(report)).contains("cut off before they finished").doesNotContain("tested");
  }

  private void visit(Iteration it) throws Exception {
    call(it, "home", 100);
    it.pause(ofSeconds(4));
    call(it, "pay", 100);
  }
}
