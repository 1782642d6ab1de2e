package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.recovery;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.RequirementException;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Which failed requests and checks fail a run, and which the first line of a pass names. */
class FailuresInAPassTest extends Cases {
  private String headline(Part... warnings) throws Exception {
    return assertPasses(1, warnings).loadAnswer().headline();
  }

  /** Continues after a failed request, and checks its response. */
  private void callAndCheck(Iteration it, boolean fails) throws Exception {
    try {
      call(it, "order", 10, fails);
    } catch (IOException _) {
      // as with continueOnFailure()
    }
    it.check("has an id", !fails);
  }

  @Test
  void failsIfAQuarterOfThePagesAreErrorPages() throws Exception {
    plan.load("l", open(10, 8))
        .scenario(
            "s",
            it -> {
              call(it, "home", 10);
              it.check("is a page", now() < 6);
            })
        .threshold(FEW_ERRORS);

    assertFails(1, Kind.CHECK_RATE);
  }

  @Test
  void namesTwoFailedOrdersOfFive() throws Exception {
    plan.load("l", iterations(5).users(1))
        .scenario("s", it -> call(it, "order", 10, it.number() % 2 == 1))
        .threshold(QUICK);

    assertThat(headline(Part.UNJUDGED))
        .isEqualTo("case stayed within its limits, but \"order\" failed 2 of 5 times");
  }

  @Test
  void namesThePeriodOfAnOutageThatThePlanAllows() throws Exception {
    plan.load("l", open(10, 35).warmUp(ofSeconds(3)))
        .scenario("s", it -> call(it, "item", 10, now() < 1 || (now() >= 11 && now() < 21)))
        .threshold(errorRate().atMost(1).until(ofSeconds(22)));

    assertThat(headline())
        .isEqualTo(
            "case stayed within its limits; 100 requests failed from 00:11 to 00:21, and then it"
                + " recovered");
  }

  @Test
  void claimsNoRecoveryFromFailuresThatLastToTheEnd() throws Exception {
    plan.load("l", open(10, 30))
        .scenario("s", it -> call(it, "item", 10, now() >= 20))
        .threshold(errorRate().step("item").atMost(1).from(ofSeconds(20)));

    assertThat(headline()).endsWith("; 100 requests failed from 00:20 to 00:30");
  }

  @Test
  void claimsNoRecoveryIfTheFailingWorkloadEnded() throws Exception {
    plan.load("lookers", open(10, 40))
        .scenario("look", it -> call(it, "home", 10))
        .load("buyers", open(10, 20))
        .scenario("buy", it -> call(it, "order", 10, now() >= 15))
        .threshold(errorRate().step("order").atMost(1).from(ofSeconds(15)));

    assertThat(headline()).endsWith("; 50 requests failed from 00:15 to 00:20");
  }

  @Test
  void namesASingleFailureOutsideThePeriodOfALimit() throws Exception {
    plan.load("l", open(10, 30))
        .scenario("s", it -> call(it, "item", 10, it.number() == 55))
        .threshold(errorRate().eachRequest().below(0.01).from(ofSeconds(15)));

    assertThat(headline(Part.UNJUDGED)).endsWith("but \"item\" failed 1 of 300 times");
  }

  @Test
  void tellsAToleratedOutageFromTheErrorsAroundIt() throws Exception {
    plan.load("l", open(10, 60))
        .scenario(
            "s", it -> call(it, "item", 10, it.number() % 400 == 5 || (now() >= 11 && now() < 21)))
        .threshold(errorRate().below(0.5));

    assertThat(headline())
        .endsWith(
            "; 100 requests failed from 00:11 to 00:21 (and 2 at other times), and then it"
                + " recovered");
  }

  @Test
  void namesTheFailuresOfADisruptionOnce() throws Exception {
    plan.load("l", open(10, 60))
        .scenario(
            "s", it -> call(it, "item", 10, it.number() == 400 || (now() >= 10 && now() < 18)))
        .disrupt("restart", ofSeconds(10), () -> {})
        .threshold(recovery("restart").below(ofSeconds(20)))
        .threshold(FEW_ERRORS);

    assertThat(headline()).endsWith("(limit 20 s); 80 requests failed from 00:10 to 00:18");
  }

  @Test
  void saysNothingOfRareErrorsWithinALimit() throws Exception {
    plan.load("l", open(10, 60))
        .scenario("s", it -> call(it, "item", 10, it.number() % 170 == 5))
        .threshold(FEW_ERRORS)
        .threshold(errorRate().eachRequest().below(0.3).over(ofSeconds(10)))
        .threshold(errorRate().iterations().below(0.02));

    assertThat(headline()).isEqualTo("case stayed within its limits");
  }

  @Test
  void namesOnlyTheFailuresThatNoThresholdCovers() throws Exception {
    plan.load("l", open(10, 10))
        .scenario(
            "s",
            it -> {
              it.check("limited", it.number() != 1);
              it.check("free", it.number() != 2);
              call(it, "home", 10, it.number() == 3);
              call(it, "order", 10, it.number() == 4);
            })
        .threshold(errorRate().step("home").below(0.02))
        .threshold(checkRate("limited").atLeast(0.9));

    assertThat(headline(Part.UNJUDGED))
        .endsWith("but check \"free\" failed 1 of 100 times; \"order\" failed 1 of 99 times");
  }

  @Test
  void namesFailuresThatALimitOnIterationsCannotSee() throws Exception {
    plan.load("l", open(10, 10))
        .scenario("s", it -> callAndCheck(it, it.number() == 7))
        .threshold(errorRate().iterations().below(0.01));

    assertThat(headline(Part.UNJUDGED)).endsWith("but \"order\" failed 1 of 100 times");
  }

  @Test
  void namesNoFailuresOfTheWarmUp() throws Exception {
    plan.load("l", open(10, 10).warmUp(ofSeconds(3)))
        .scenario("s", it -> callAndCheck(it, now() < 2));

    RunReport report = assertPasses(1);

    assertThat(report.warmUp().failed()).isPositive();
    assertThat(report.checks()).allMatch(check -> check.failed() == 0);
  }

  @Test
  void leavesOutTheChecksOfRequestsThatMayFail() throws Exception {
    plan.load("l", open(10, 10))
        .scenario(
            "s",
            it -> {
              callAndCheck(it, it.number() % 5 == 0);
              it.step("pay", () -> it.require("is paid", it.number() % 5 != 1));
            })
        .threshold(errorRate().below(0.3));

    assertThat(assertPasses(1).checks())
        .hasSize(2)
        .allMatch(it -> it.failedWithRequest().orElseThrow() == 20);
  }

  @Test
  void countsTheChecksOfFailedRequestsForALimitOfThePlan() throws Exception {
    plan.load("l", open(10, 10))
        .scenario("s", it -> callAndCheck(it, it.number() % 5 == 0))
        .threshold(errorRate().below(0.3))
        .threshold(checkRate("has an id").atLeast(0.9));

    assertFails(1, Kind.CHECK_RATE);
  }

  @Test
  void failsARequirementWhoseExceptionTheTestSwallows() throws Exception {
    plan.load("l", open(10, 10))
        .scenario(
            "s",
            it -> {
              call(it, "home", 10);
              try {
                it.require("is a page", false);
              } catch (RequirementException _) {
                // so no request fails
              }
            });

    assertFails(1, Kind.CHECK_RATE);
  }

  @Test
  void failsARareScenarioDespiteAStrictLimitOnAllErrors() throws Exception {
    plan.load("lookers", open(50, 20))
        .scenario("look", it -> call(it, "home", 10))
        .load("buyers", open(1, 20))
        .scenario("buy", it -> call(it, "order", 10, it.number() % 5 == 0))
        .threshold(errorRate().below(0.01));

    assertFails(1, Kind.ERROR_RATE);
  }
}
