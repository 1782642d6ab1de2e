package io.orcastrike.testkit;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.result.Answer;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.RunReportData;
import java.util.List;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class AssertionsTest {
  private final RunReport passed = SampleReports.passed();
  private final RunReport failed = SampleReports.failed();

  @Test
  void succeedForPassedRun() {
    assertThat(passed).passed().isComplete().isBalanced().doesNotHaveVerdict(Verdict.INVALID);
    assertThat(passed).hasThreshold("p95(step shop) < 10 ms", State.PASSED).hasWarning("shop");
    assertThat(passed).plannedIterations().isEqualTo(2_004);
    assertThat(passed).startedIterations().isEqualTo(2_001);
    assertThat(passed).succeededIterations().isEqualTo(2_000);
    assertThat(passed).failedIterations().isEqualTo(1);
    assertThat(passed).droppedIterations().isEqualTo(3);
    assertThat(passed).succeededRequests().isEqualTo(passed.measured().succeeded());
    assertThat(passed).failedRequests().isEqualTo(passed.measured().failed());
    assertThat(passed).workload("shop").count().isPositive().isEqualTo(passed.measured().count());
    assertThat(passed).counter("shop").isEqualTo(1_000);
    assertThat(passed).counter("other").isZero();
    assertThat(passed).checkRate("shop").isBetween(0.99, 0.999);
    assertThat(passed).report().extracting(RunReport::verdict).isEqualTo(Verdict.PASSED);
  }

  @Test
  void includeDeliveries() {
    Deliveries lost =
        new Deliveries(List.of(), List.of("es is missing data"), List.of("es is slow"), false);

    assertThat(outcome(5, "NOT COMPLETED", lost))
        .hasVerdict(Verdict.NOT_COMPLETED)
        .hasReason("missing")
        .hasWarning("slow");
    assertThatThrownBy(() -> assertThat(outcome(5, "NOT COMPLETED", lost)).passed())
        .hasMessageContaining("because: es is missing data");
  }

  @Test
  void includeTheBaseline() {
    RunOutcome worse = outcome(99, "WORSE", Deliveries.NONE);

    assertThat(outcome(0, "BETTER", Deliveries.NONE)).passed();
    assertThat(worse).doesNotHaveVerdict(Verdict.PASSED);
    assertThatThrownBy(() -> assertThat(worse).passed()).hasMessageContaining("outcome: WORSE");
  }

  private RunOutcome outcome(int exitCode, String words, Deliveries deliveries) {
    Answer answer =
        new Answer(words, "", List.of(), List.of(), List.of(), Answer.Trust.ROUGH, "", List.of());
    return new RunOutcome(exitCode, answer, passed, deliveries);
  }

  @Test
  void exposeFiguresOfRequestsAndIterations() {
    assertThat(passed).scenario("shop-1").p50().isBetween(ofMillis(7), ofMillis(8));
    assertThat(passed).scenario("shop-1").max().isBetween(ofMillis(9), ofMillis(11));
    assertThat(passed).requests().throughput().isEqualTo(100);
    assertThat(passed).iterations().mean().isBetween(ofMillis(7), ofMillis(8));
    assertThat(passed).scenario("shop-1").hasNoErrors().count().isEqualTo(1_000);
    assertThat(passed).iterations().count().isEqualTo(2_001);
    assertThat(passed).step("shop").count().isEqualTo(2_001);
    assertThat(passed).scenario("shop-0").step("shop").errorRate().isEqualTo(1.0 / 1_001);
  }

  @Test
  void findStepsByNameAndCountEachRequestOnce() {
    RunReport report =
        SampleReports.builder("shop")
            .succeeded("buy", 10, ofMillis(9))
            .step("buy", "price", 10, ofMillis(1))
            .group("buy", "checkout", 10, ofMillis(8))
            .step("buy", "checkout", "price", 20, ofMillis(1))
            .step("buy", "checkout", "pay", 10, ofMillis(6))
            .phase("buy", "pay", "first byte", 10, ofMillis(5))
            .step("browse", "list", 5, ofMillis(1))
            .build();

    assertThat(report).iterations().count().isEqualTo(10);
    assertThat(report).step("price").count().isEqualTo(30);
    assertThat(report).step("checkout").count().isEqualTo(10);
    assertThat(report).step("pay > first byte").count().isEqualTo(10);
    assertThat(report).requests().hasNoErrors().count().isEqualTo(45);
    assertThat(report).scenario("buy").count().isEqualTo(40);
    assertThat(report).scenario("buy").iterations().p50().isBetween(ofMillis(9), ofMillis(10));
    fails(() -> assertThat(report).requests().p99().isLessThan(ofMillis(2)))
        .hasMessageContaining("p99 of requests of all scenarios");
  }

  @Test
  void agreeWithReportWhenGroupContainsRequestOfSameName() {
    RunReport report =
        SampleReports.builder("shop")
            .succeeded("buy", 10, ofMillis(200))
            .group("buy", "pay", 10, ofMillis(200))
            .step("buy", "pay", "pay", 10, ofMillis(1))
            .build();

    assertThat(report)
        .step("pay")
        .p50()
        .isEqualTo(report.measured().step("pay").p50().orElseThrow())
        .isBetween(ofMillis(200), ofMillis(201));
    assertThat(report).step("pay").count().isEqualTo(10);
    assertThat(report).requests().p50().isEqualTo(ofMillis(1));
  }

  @Test
  void acceptRunThatSendsRequestsButEndsNoIteration() {
    assertThat(SampleReports.builder("shop").step("loop", "poll", 5, ofMillis(1)).build()).works(0);
    fails(() -> assertThat(SampleReports.builder("shop").build()).works(0));
  }

  @Test
  void countLoopingUsersThatWereInterruptedAsNotFailed() {
    RunReport one =
        SampleReports.builder("shop")
            .step("loop", "poll", 500, ofMillis(1))
            .failed("loop", 1, "reset")
            .build();
    RunReport hundred =
        RunReportData.toBuilder(one)
            .iterationTotals(
                IterationTotalsBuilder.builder(one.iterationTotals()).interrupted(99).build())
            .build();

    assertThat(hundred).works(0.01);
    fails(() -> assertThat(hundred).works(0)).hasMessageContaining("iterations failed");
  }

  @Test
  void countFailedRequestsThatTheTestCaught() {
    RunReport caught =
        RunReportData.toBuilder(failed)
            .iterationTotals(
                IterationTotalsBuilder.builder(failed.iterationTotals()).failed(0).build())
            .build();

    assertThat(caught).works(0.01);
    fails(() -> assertThat(caught).works(0)).hasMessageContaining("requests failed");
  }

  @Test
  void failureDescribesRun() {
    fails(() -> assertThat(failed).passed())
        .hasMessageContaining("expected the verdict to be PASSED")
        .hasMessageContaining("plan \"shop\": FAILED")
        .hasMessageContaining("because: p95 of \"shop\" was 9.75 ms, limit 5 ms")
        .hasMessageContaining(failed.loadAnswer().headline())
        .hasMessageContaining("iterations: 2,006 planned, 2,003 started, 2,000 succeeded, 3 failed")
        .hasMessageContaining("error: once in shop-0/shop: shop 0")
        .hasMessageContaining("warning: shop");
    fails(() -> assertThat(failed).scenario("shop-0").p99().isLessThan(ofMillis(1)))
        .hasMessageContaining("p99 of requests of scenario \"shop-0\"")
        .hasMessageContaining("iterations: ");
    fails(() -> assertThat(failed).hasNoErrors());
    fails(() -> assertThat(SampleReports.builder("idle").build()).hasNoErrors())
        .hasMessageContaining("at least one iteration");
    fails(() -> assertThat(failed).hasNoWarnings());
    fails(() -> assertThat(failed).hasError("shop 9")).hasMessageContaining("shop 9");
    fails(() -> assertThat(failed).hasReason("noise"));
    fails(() -> assertThat(SampleReports.neverBegan()).isComplete());
  }

  @Test
  void failOnMissingSeriesAndListAvailableOnes() {
    fails(() -> assertThat(passed).scenario("shop-0").step("pay").p99().isNotNull())
        .hasMessageContaining("no measurements for step \"pay\" of scenario \"shop-0\"")
        .hasMessageContaining(
            "available: shop-0, shop-0/shop, shop-0/shop > first byte, shop-0/shop-group, shop-1,");
    fails(() -> assertThat(passed).scenario("none").hasNoErrors());
    fails(() -> assertThat(passed).checkRate("none").isZero());
  }

  private static AbstractThrowableAssert<?, ?> fails(ThrowingCallable call) {
    return assertThatThrownBy(call).isInstanceOf(AssertionError.class);
  }
}
