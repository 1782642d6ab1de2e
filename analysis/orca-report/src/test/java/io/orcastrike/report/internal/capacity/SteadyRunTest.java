package io.orcastrike.report.internal.capacity;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.api.InvalidPlanException;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Script;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.SteadyLoad;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.EncodedOverrides;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.InvitationBuilder;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.report.ProgressLog;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Load;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests runs at a steady rate that replaces the plan's profiles, and their evaluation as trials.
 */
@Timeout(60)
@Tag("machine")
class SteadyRunTest {
  private static final Duration SETTLE = Duration.ofMillis(400);
  private static final Duration HOLD = Duration.ofSeconds(1);
  private static final ArrivalRate PLANNED =
      arrivalRate(perSecond(0)).rampTo(perSecond(7), Duration.ofHours(1));
  private static final TrialEvaluator READING =
      new TrialEvaluator(Script.plan(PLANNED, _ -> {}), Journey.BRIEF);
  private static final Threshold EASY = Metric.errorRate().below(0.5);

  @Test
  void holdsRateOnThreeDronesWithOverriddenThresholds() throws Exception {
    RunReport report = steady(PLANNED, _ -> {}, 150, EASY).drones(3).start().await();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.info().planned()).isEqualTo(SETTLE.plus(HOLD));
    assertThat(report.iterationTotals().planned()).isEqualTo(150 + 30);
    assertThat(report.workloads().get("load").plannedArrivalRate().orElseThrow())
        .isCloseTo(150, within(1e-6));
    assertThat(report.workloads().get("load").scenarioShares()).isEqualTo(Map.of("scenario", 1.0));
    assertThat(report.warmUp().count()).isEqualTo(30);
    assertThat(report.measured().count()).isEqualTo(150);
    assertThat(report.thresholds())
        .extracting(ThresholdResult::expression)
        .containsExactly("errorRate < 50%");
    assertThat(READING.of(150, report))
        .contains(
            TrialDataBuilder.builder()
                .load(150)
                .offered(Load.NONE.with(150, 0))
                .achieved(OptionalDouble.of(150))
                .errorRate(OptionalDouble.of(0))
                .p50Micros(report.measured().timesMicros().percentile(50))
                .p95Micros(report.measured().timesMicros().percentile(95))
                .p99Micros(report.measured().timesMicros().percentile(99))
                .outcome(Capacity.Outcome.PASSED)
                .thresholds(report.thresholds())
                .runId(report.info().runId())
                .build());
  }

  @Test
  void failsTrialWhenThresholdFails() throws Exception {
    RunReport report =
        steady(
                PLANNED,
                it -> it.require("every other", it.number() % 2 == 0),
                100,
                Metric.errorRate().below(0.1))
            .start()
            .await();
    Trial trial = READING.of(100, report).orElseThrow();
    assertThat(trial.outcome()).isEqualTo(Capacity.Outcome.FAILED);
    assertThat(trial.faults()).isNotEmpty().containsAll(report.thresholds().getFirst().faults());
    assertThat(trial.reasons()).as("apart from its thresholds").isEmpty();
    assertThat(ProgressLog.line(1, trial)).endsWith(" was 50%, limit 10%");
    assertThat(trial.errorRate().orElseThrow()).isEqualTo(0.5);
    assertThat(trial.achieved().orElseThrow()).isEqualTo(100);
  }

  @Test
  void failsTrialAtInFlightLimit() throws Exception {
    ArrivalRate limited = PLANNED.maxInFlight(1, WhenFull.DROP);
    RunReport report =
        steady(limited, it -> it.pause(Duration.ofMillis(100)), 100, EASY).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    Trial trial =
        new TrialEvaluator(Script.plan(limited, _ -> {}), Journey.BRIEF)
            .of(100, report)
            .orElseThrow();
    assertThat(trial.outcome()).isEqualTo(Capacity.Outcome.FAILED);
    assertThat(trial.thresholds()).anyMatch(each -> each.kind() == Threshold.Kind.DROPPED);
    assertThat(trial.achieved().orElseThrow()).isLessThan(20);

    RunReport tolerated = RunReportData.toBuilder(report).verdict(Verdict.PASSED).build();
    Trial full =
        new TrialEvaluator(Script.plan(limited, _ -> {}), Journey.BRIEF)
            .of(100, tolerated)
            .orElseThrow();
    assertThat(full.outcome()).isEqualTo(Capacity.Outcome.FAILED);
    assertThat(full.faults()).singleElement().isInstanceOf(Fault.ArrivalsDropped.class);
    assertThat(READING.of(100, tolerated).orElseThrow().outcome())
        .as("with Orca's default limit")
        .isEqualTo(Capacity.Outcome.PASSED);
  }

  @Test
  void invalidatesTrialWhenGeneratorSaturates() throws Exception {
    RunReport report =
        steady(
                PLANNED,
                _ -> {
                  throw new SocketException("Too many open files");
                },
                100,
                EASY)
            .start()
            .await();
    Trial trial = READING.of(100, report).orElseThrow();
    assertThat(trial.outcome()).isEqualTo(Capacity.Outcome.INVALID);
    assertThat(trial.faults()).hasAtLeastOneElementOfType(Fault.DroneShortage.class);
  }

  @Test
  void yieldsNoTrialWhenRunNeverStarted() throws Exception {
    Script script =
        new Script()
            .load(PLANNED, _ -> {})
            .setUp(
                _ -> {
                  throw new IllegalStateException("no");
                });
    RunReport report = script.run().steady(9, SETTLE, HOLD).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(READING.of(9, report)).isEmpty();
  }

  @Test
  void rejectsIncompatibleThresholdsAndPlans() {
    assertThatThrownBy(
            () ->
                steady(PLANNED, _ -> {}, 9, Metric.p95().scenario("gone").below(HOLD))
                    .start()
                    .await())
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("unknown scenario");
    assertThatThrownBy(
            () -> new Script().load(iterations(3), _ -> {}).run().steady(9, SETTLE, HOLD).start())
        .hasMessageContaining("cannot hold a steady load");
  }

  @Test
  void includesAllOverridesInInvitation() throws Exception {
    for (PlanOverrides overrides :
        List.of(
            new PlanOverrides(7, 0.5, Optional.of(HOLD)),
            new PlanOverrides(
                7,
                SettingValues.USUAL
                    .with(Setting.PAUSE_SCALE, 0.25)
                    .with(Setting.ONLY, List.of("a b")),
                Optional.empty(),
                Optional.of(new SteadyLoad(1 / 3.0, SETTLE, Duration.ofMinutes(2), HOLD)),
                List.of(
                    EASY, Metric.p99().scenario("a b").step("c").below(SETTLE).over(HOLD).abort()),
                false))) {
      Message.Invitation invitation =
          InvitationBuilder.builder()
              .rowsDigest("")
              .test("test")
              .overrides(EncodedOverrides.of(overrides))
              .min(1)
              .max(1)
              .build();
      Header header = new Header(Header.VERSION, "run", "leader", "leader", 0, 0);
      Message read = Codec.decode(Codec.encode(new Envelope(header, invitation))).message();
      assertThat(((Message.Invitation) read).overrides().decode()).isEqualTo(overrides);
    }
  }

  @Test
  void givesTheReasonThatIsFurthestBeyondItsLimit() throws Exception {
    RunReport report =
        steady(
                PLANNED,
                _ -> {},
                100,
                Threshold.parse("throughput > 150/s"),
                Threshold.parse("count > 500000"))
            .start()
            .await();

    assertThat(ProgressLog.line(1, READING.of(100, report).orElseThrow()))
        .endsWith("minimum 500,000");
  }

  private static Orca.Builder steady(
      ArrivalRate planned, Scenario body, double rate, Threshold... thresholds) {
    return new Script()
        .load(planned, body)
        .run()
        .steady(rate, SETTLE, HOLD)
        .thresholds(List.of(thresholds));
  }
}
