package io.orcastrike.junit;

import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.core.Run;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests runs that end early, against the target's log. */
@Timeout(120)
@ExtendWith(OutputOnFailure.class)
@Tag("slow")
class EndingTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  @Test
  void thresholdAbortStopsRequestsWithinTwoSeconds() throws Exception {
    StubScript script =
        StubScript.after(Duration.ofMillis(2)).from(Duration.ofSeconds(2), StubScript.Kind.FAILURE);
    try (StubServer server = StubServer.start(script);
        StubClient client = new StubClient(server)) {
      Plan plan =
          Truth.calls(Truth.rate(300, LONG), client)
              .threshold(errorRate().below(0.5).over(Duration.ofSeconds(1)).abort())
              .build();

      RunReport report = LoadTestRunner.run(Truth.runAnywhere(plan));

      List<StubServer.Request> log = server.log();
      Duration last = Duration.ofNanos(Truth.elapsedNanos(log, log.size() - 1));
      // The threshold fails at the end of the period's first second.
      Duration broken = report.thresholds().get(0).period().orElseThrow().from().plusSeconds(1);
      Figures.state("broken at, last request at", broken + ", " + last);
      assertThat(report).hasVerdict(Verdict.FAILED).hasReason(", limit 50%").isBalanced();
      assertThat(broken).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(4));
      assertThat(last).isLessThan(broken.plusSeconds(2));
      assertThat(report.iterationTotals().notReached()).isPositive();
      // One that was begun may be interrupted before its request is sent.
      assertThat(report)
          .startedIterations()
          .isBetween((long) log.size(), log.size() + report.iterationTotals().interrupted());
    }
  }

  @Test
  void stopLetsRunningIterationsFinish() throws Exception {
    try (StubServer server = StubServer.start(StubScript.after(Duration.ofMillis(300)));
        StubClient client = new StubClient(server)) {
      Run run = Truth.runAnywhere(Truth.calls(Truth.rate(200, LONG), client).build()).start();
      server.awaitRequests(200);

      run.stop("enough");
      RunReport report = run.await();

      assertThat(report).hasVerdict(Verdict.INTERRUPTED).hasReason("enough");
      assertThat(report).isBalanced().isComplete().hasNoErrors();
      assertThat(report).succeededIterations().isEqualTo(server.log().size());
      assertThat(server.log()).allMatch(request -> request.repliedNanos().isPresent());
      assertThat(report.iterationTotals().interrupted()).isZero();
      assertThat(report.iterationTotals().notReached()).isPositive();
    }
  }

  @Test
  void abortInterruptsRunningIterations() throws Exception {
    try (StubServer server = StubServer.start(StubScript.after(LONG));
        StubClient client = new StubClient(server)) {
      Run run = Truth.runAnywhere(Truth.calls(Truth.rate(100, LONG), client).build()).start();
      server.awaitRequests(50);

      run.terminate("the machine goes down");
      run.abort("now");
      RunReport report = run.await();

      assertThat(report).hasVerdict(Verdict.TERMINATED).hasReason("the machine goes down");
      assertThat(report).isBalanced().isComplete().hasNoErrors();
      assertThat(report).succeededIterations().isZero();
      assertThat(report.iterationTotals().interrupted())
          .isGreaterThanOrEqualTo(server.log().size());
      assertThat(report.elapsed()).isLessThan(Duration.ofSeconds(10));
    }
  }
}
