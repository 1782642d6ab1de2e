package io.orcastrike.report.internal.capacity;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Interval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.IntervalDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.RunReportDataBuilder;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialEvaluatorTest {
  private static final TrialEvaluator EVALUATOR =
      new TrialEvaluator(
          Plan.named("shop")
              .load("visitors", arrivalRate(perSecond(10)).hold(ofSeconds(10)))
              .scenario("buy", _ -> {})
              .build(),
          Journey.BRIEF);

  @Test
  void showsTheErrorRateOfRequests() {
    Stats iterations = StatsData.builder(Kind.ITERATIONS, "").succeeded(92).failed(8).build();
    Stats page = StatsData.builder(Kind.REQUEST, "page").succeeded(492).failed(8).build();

    assertThat(trial(run(10, iterations, page).build()).errorRate()).hasValue(8.0 / 500);
  }

  @Test
  void passesWithTheWarningOfADefault() {
    Fault warning =
        new Fault.DefaultExceeded(
            ThresholdResultData.builder(
                    Threshold.parse("errorRate <= 5%"), Origin.DEFAULT, State.FAILED)
                .observed(0.08)
                .build());

    Trial trial = trial(run(10).faults(List.of(warning)).build());

    assertThat(trial.outcome()).isEqualTo(Outcome.PASSED);
    assertThat(trial.reasons()).isEmpty();
  }

  @Test
  void givesEveryReasonWhyTrialIsInvalid() {
    List<Fault> faults =
        List.of(
            new Fault.DroneSuspended(ofSeconds(3)),
            new Fault.DroneShortage("d2", Fault.Resource.FILES, 9));

    Trial trial = trial(run(10).verdict(Verdict.INVALID).faults(faults).build());

    assertThat(trial.outcome()).isEqualTo(Outcome.INVALID);
    assertThat(trial.faults()).containsAll(faults);
  }

  @Test
  void endsSearchIfJourneysOutlastTheWaitButNotIfTheyAreHeld() {
    Stats cutOff = StatsData.builder(Kind.ITERATIONS, "").interrupted(100).build();

    assertThat(EVALUATOR.outlasted(run(610, cutOff).build()).map(EarlyEnd::verdict))
        .contains(Verdict.NOT_COMPLETED);
    assertThat(EVALUATOR.outlasted(run(11, cutOff).build())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, PASSED", "1, FAILED", "10, FAILED"})
  void failsTrialThatUsersLeftAndGoesOnWithLessLoad(int leaving, Outcome outcome) throws Exception {
    SimulatedRun run = new SimulatedRun();
    Plan plan =
        Plan.named("shop")
            .load("clerks", users(10).hold(ofSeconds(20)))
            .scenario(
                "work",
                it -> {
                  it.step("page", () -> run.sleep(100));
                  if (it.user() < leaving && run.millis() > 19_000) {
                    it.leave("no account");
                  }
                })
            .build();
    TrialEvaluator evaluator = new TrialEvaluator(plan, Journey.BRIEF);

    RunReport report = run.run(plan, 1);

    assertThat(evaluator.of(10, report).map(Trial::outcome)).contains(outcome);
    assertThat(evaluator.lacksData(report)).isFalse();
  }

  private static Trial trial(RunReport report) {
    return EVALUATOR.of(10, report).orElseThrow();
  }

  /** Returns a run that passed a load of 10 s, and ended in the given second. */
  private static RunReportDataBuilder run(int end, Stats... parts) {
    Interval all =
        IntervalDataBuilder.builder()
            .toSecond(end)
            .iterationTimesMicros(Distribution.EMPTY)
            .requestTimesMicros(Distribution.EMPTY)
            .build();
    return RunReportData.builder(
            RunInfoData.builder("run", "shop").planned(ofSeconds(10)).build(), Verdict.PASSED)
        .timeline(List.of(all))
        .measured(StatsData.run(List.of(StatsData.scenario("buy", List.of(parts)))));
  }
}
