package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Swarms of three, in which the third drone may see another service than the others do. */
@Tag("slow")
class OneDroneTest extends Cases {
  private static final Threshold FAST = p95().eachRequest().below(ofMillis(200));
  private static final Fault.Place PAGE = new Fault.Place("visit", "page", false);

  @Test
  void namesADroneThatIsFirewalled() throws Exception {
    plan.load("visits", open(21, 10)).scenario("visit", it -> call(it, "page", 5, isThird(it)));

    assertThat(assertVerdict(3, Verdict.FAILED).faults(Fault.DroneApart.class))
        .containsExactly(new Fault.DroneFailedAlone("drone-3", PAGE, 70, 70, 0, 140));
  }

  @Test
  void pointsToADroneWhoseRequestsTimeOut() throws Exception {
    plan.load("visits", open(21, 10))
        .scenario(
            "visit",
            it -> {
              if (isThird(it)) {
                timeOut(it, "page", 2_000);
              }
              call(it, "page", 5);
            });

    assertThat(assertVerdict(3, Verdict.FAILED).loadAnswer().toString())
        .contains("Check how drone drone-3 reaches")
        .doesNotContain("service's log", "not known", "watch its threads");
  }

  @Test
  void pointsToADroneWhoseErrorsDoNotFailTheRun() throws Exception {
    plan.load("visits", open(21, 10))
        .scenario(
            "visit",
            it -> {
              for (int i = 0; i < 9; i++) {
                call(it, "style", 5);
              }
              try {
                call(it, "page", 5, isThird(it) && now() > 7.5);
              } catch (IOException _) {
                call(it, "error page", 5);
              }
            });

    assertThat(assertVerdict(3, Verdict.PASSED).loadAnswer().next().getFirst().text())
        .startsWith("Check how drone drone-3 reaches");
  }

  @ParameterizedTest
  @CsvSource({
    "far away, 30, 150, FAILED, true",
    "far away within the limit, 5, 100, PASSED, false",
    "slow for all, 300, 0, FAILED, false",
    "far away from a slow service, 300, 150, FAILED, false"
  })
  void namesADistantDroneOnlyIfItBrokeTheLimit(
      String what, int service, int distance, Verdict verdict, boolean isNamed) throws Exception {
    plan.load("visits", open(21, 10))
        .scenario(
            "visit",
            it -> {
              call(it, "report", 190); // overlaps the page's times on the distant drone
              call(it, "page", service + random(it).nextInt(50) + (isThird(it) ? distance : 0));
            })
        .threshold(FAST);

    assertThat(assertVerdict(3, verdict).faults(Fault.DroneApart.class))
        .as(what)
        .hasSize(isNamed ? 1 : 0)
        .allMatch(it -> it.drone().equals("drone-3") && it.place().equals(PAGE));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 0.3, 0.6, 1})
  void namesNoDroneIfTroubleStrikesAtRandom(double share) throws Exception {
    plan.load("visits", open(6, 10))
        .scenario(
            "visit",
            it -> {
              SplittableRandom random = random(it);
              call(it, "page", random.nextDouble() < share ? 400 : 5);
              call(it, "pay", 5, random.nextDouble() < share);
            })
        .threshold(FAST);

    assertThat(assertVerdict(3, Verdict.FAILED).faults(Fault.DroneApart.class)).isEmpty();
  }

  @Test
  void namesNoDroneThatAloneRunsAScenario() throws Exception {
    plan.load("visits", open(21, 10))
        .scenario("visit", it -> call(it, "page", 5))
        .load("admins", users(1).hold(ofSeconds(30)))
        .scenario(
            "export",
            it -> {
              call(it, "page", 400);
              refuse(it, "save", 5);
            })
        .threshold(FAST);

    RunReport report = assertVerdict(3, Verdict.FAILED);

    assertThat(report.drones()).filteredOn(it -> it.failedRequests() >= 10).hasSize(1);
    assertThat(report.faults(Fault.DroneApart.class)).isEmpty();
  }

  private static boolean isThird(Iteration it) {
    return it.number() % 3 == 2;
  }

  private static SplittableRandom random(Iteration it) {
    return new SplittableRandom(it.number());
  }
}
