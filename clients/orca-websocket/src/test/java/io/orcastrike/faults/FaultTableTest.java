package io.orcastrike.faults;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.result.ThresholdResult.State.FAILED;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.OrcaAssertions;
import io.orcastrike.testkit.RunReportAssert;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each {@link Behaviour} of a service over each protocol, on real sockets. With the limits
 * that {@code orca new} writes, every broken service fails, and every healthy one passes.
 */
@Tag("slow")
@Timeout(120)
@ExtendWith(OutputOnFailure.class)
class FaultTableTest {
  private static final Threshold QUICK =
      p95().eachRequest().below(ofMillis(500)).over(ofSeconds(10));
  private static final Threshold FEW_ERRORS = errorRate().below(0.01);
  private static final Threshold FEW_FAILED_VISITS = errorRate().iterations().below(0.01);

  private static Stream<Column> columns() {
    return Stream.of(HttpColumn.http1(), HttpColumn.http2());
  }

  static Stream<Arguments> cells() {
    return Stream.of(Behaviour.values())
        .flatMap(row -> columns().map(column -> Arguments.of(row, column)));
  }

  @ParameterizedTest(name = "{0} over {1}")
  @MethodSource("cells")
  void passesOnlyAHealthyService(Behaviour row, Column column) throws Exception {
    Service service = new Service(row);
    RunReport report = run(row, column, service);

    RunReportAssert result = OrcaAssertions.assertThat(report).isBalanced();
    switch (row) {
      case HEALTHY, EXPIRES_TOKENS, LOGS_USERS_OUT -> result.passed().hasNoErrors();
      case BECOMES_SLOW ->
          result.hasVerdict(Verdict.FAILED).hasThreshold(QUICK.toString(), FAILED).hasNoErrors();
      default -> result.hasVerdict(Verdict.FAILED).hasThreshold(FEW_ERRORS.toString(), FAILED);
    }
    // The verdict must come from what the row is about.
    switch (row) {
      case HEALTHY, LOGS_USERS_OUT -> assertThat(service.rejections()).isZero();
      case EXPIRES_TOKENS -> assertThat(service.rejections()).isPositive();
      case DOWN_FROM_THE_START -> result.succeededRequests().isZero();
      case HANGS, ONE_REQUEST_HANGS -> assertThat(report.measured().timeouts()).isPositive();
      case ONE_REQUEST_FAILS ->
          result.failedRequests().isEqualTo(report.measured().step("pay").failed());
      case REJECTS_TOKENS -> {
        result.failedRequests().isEqualTo(service.rejections());
        assertThat(report.measured().statuses()).containsEntry("401", report.measured().failed());
      }
      case DIES, BECOMES_SLOW, CUTS_RESPONSES ->
          assertThat(report.measured().step("home").succeeded()).isPositive();
    }
  }

  private static RunReport run(Behaviour row, Column column, Service service) throws Exception {
    int port = row == Behaviour.DOWN_FROM_THE_START ? FreePort.find() : column.start(service);
    try (Run run =
        Orca.test(() -> new Visits(row, column, port))
            .maxLag(Duration.ofHours(1))
            .clock(new FreezeProofClock())
            .start()) {
      return run.await();
    } finally {
      column.stop();
    }
  }

  private record Visits(Behaviour row, Column column, int port) implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("shop")
          .load("visitors", users(4).hold(ofSeconds(2)))
          .scenario("visit", this::visit)
          .threshold(QUICK)
          .threshold(FEW_ERRORS)
          .threshold(FEW_FAILED_VISITS)
          .build();
    }

    @Override
    public void prepare(DroneContext drone) {
      boolean hangs = row == Behaviour.HANGS || row == Behaviour.ONE_REQUEST_HANGS;
      column.prepare(drone, port, ofSeconds(hangs ? 2 : 60));
    }

    private void visit(Iteration it) throws Exception {
      column.call(it, "home");
      column.call(it, "pay");
      if (row == Behaviour.LOGS_USERS_OUT) {
        column.call(it, "logout");
        column.forgetLogin(it);
      }
      it.pause(ofMillis(50));
    }
  }
}
