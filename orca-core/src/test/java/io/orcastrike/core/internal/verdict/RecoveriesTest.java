package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.recovery;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.result.IterationOutcome.FAILED;
import static io.orcastrike.result.IterationOutcome.SUCCEEDED;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.load.DisruptionEvent;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.DisruptionResult.State;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.wording.DisruptionWording;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests laws of the recovery on random outages, which begin at 30 s of a run of 70 s. */
class RecoveriesTest {
  private static final int START = 30;

  /**
   * A service. Each request fails or not by its own draw, so a longer outage only adds failures.
   *
   * @param during the share of its requests that fail in an outage
   * @param always the share that fail at any time
   */
  private record Service(long seed, int rate, double during, double always) {
    static Service random(int seed) {
      Random random = new Random(seed);
      return new Service(
          seed,
          List.of(5, 20, 50, 300).get(random.nextInt(4)),
          List.of(1.0, 1.0, 0.5).get(random.nextInt(3)),
          List.of(0.0, 0.001).get(random.nextInt(2)));
    }

    RunReport run(int outage, int limit, Duration late) {
      return run(outage, limit, late, _ -> false);
    }

    /** Takes the seconds that the drone reports together with the next. */
    RunReport run(int outage, int limit, Duration late, IntPredicate isHeldBack) {
      return script(outage, limit, late, isHeldBack).report();
    }

    Plan plan(int limit) {
      return Plan.named("plan")
          .load("load", arrivalRate(perSecond(rate)).hold(ofSeconds(70)))
          .scenario("a", _ -> {})
          .threshold(errorRate().below(0.02))
          .disrupt("restart", ofSeconds(START), () -> {})
          .threshold(recovery("restart").below(ofSeconds(limit)))
          .build();
    }

    ScriptedRun script(int outage, int limit, Duration late, IntPredicate isHeldBack) {
      ScriptedRun run = new ScriptedRun(plan(limit), 1);
      for (State state : List.of(State.UNFINISHED, State.RETURNED)) {
        run.results().add(new DisruptionEvent("restart", state, late.plusSeconds(START), ""));
      }
      Random random = new Random(seed);
      for (int from = 0, second = 0; second < 70; second++) {
        if (isHeldBack.test(second)) {
          continue;
        }
        double share = second >= START && second < START + outage ? during : always;
        long failed = random.doubles(rate).filter(draw -> draw < share).count();
        run.add(0, add(add(Slices.of(from, second + 1), FAILED, failed), SUCCEEDED, rate - failed));
        from = second + 1;
      }
      return run;
    }

    boolean passes(int outage, int limit) {
      return run(outage, limit, Duration.ZERO).verdict() == Verdict.PASSED;
    }

    private static Slices add(Slices second, IterationOutcome outcome, long count) {
      SeriesKey key = ScriptedRun.key(SeriesKey.Kind.REQUEST, "", "pay", outcome);
      return count == 0 ? second : second.series(key, count, 1);
    }
  }

  private static List<Service> services(int count) {
    return IntStream.range(0, count).mapToObj(seed -> Service.random(seed * 7_919)).toList();
  }

  @Test
  void aLongerOutageNeverGetsABetterVerdict() {
    for (Service service : services(12)) {
      assertThat(IntStream.of(0, 9, 18, 19, 20, 22, 30, 40).mapToObj(s -> service.passes(s, 20)))
          .as("%s", service)
          .startsWith(true)
          .endsWith(false)
          .isSortedAccordingTo((one, other) -> Boolean.compare(other, one));
    }
  }

  @Test
  void aStricterLimitNeverGetsABetterVerdict() {
    for (Service service : services(12)) {
      assertThat(IntStream.of(1, 5, 11, 12, 13, 15, 30).mapToObj(s -> service.passes(12, s)))
          .as("%s", service)
          .startsWith(false)
          .endsWith(true)
          .isSorted();
    }
  }

  @Test
  void theRecoveryTimeIsTheLengthOfTheOutageWithinTwoSeconds() {
    List<Long> times =
        services(100).stream()
            .map(each -> each.run(12, 20, Duration.ZERO).disruptions().getFirst())
            .map(each -> each.recoveryTime().orElseThrow().toSeconds())
            .toList();

    // An error in the background just after the outage cannot always be told from it.
    assertThat(times).allMatch(it -> it >= 10 && it <= 16);
    assertThat(times).filteredOn(it -> it > 14).hasSizeLessThan(4);
  }

  @Test
  void aSnapshotThatReachesFarBeyondTheExcusedPeriodIsNoPass() {
    Service service = new Service(0, 10, 1, 0);

    assertThat(service.run(5, 20, Duration.ZERO, it -> it >= 48 && it < 55).verdict())
        .isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(service.run(5, 20, Duration.ZERO, it -> it == 49 || it / 5 == 8).verdict())
        .isEqualTo(Verdict.PASSED);
  }

  @Test
  void codeThatWaitsForASlowServiceFailsTheRunWithTheMeasuredTime() {
    RunReport report = endingAt(new Service(0, 10, 1, 0), 25, State.RETURNED, 55).report();

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.loadAnswer().headline()).startsWith("plan recovered only 25 s after");
  }

  @Test
  void codeMayOutlastTheLimitButNotTheLoad() {
    for (int outage : List.of(0, 3)) {
      Service service = new Service(0, 10, 1, 0);
      RunReport tooLong = endingAt(service, outage, State.RETURNED, 71).report();

      assertThat(endingAt(service, outage, State.RETURNED, 69).verdict()).isEqualTo(Verdict.PASSED);
      assertThat(tooLong.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(tooLong.loadAnswer().headline())
          .isEqualTo(
              "no result for plan: the code of \"restart\" ran until 01:11, too long to prove the"
                  + " recovery");
    }
  }

  @Test
  void blamesTheServiceForErrorsAfterTheLimitUnlessOrcaMadeTheCodeOverrun() {
    for (int late : List.of(0, 4)) {
      ScriptedRun run = new ScriptedRun(new Service(0, 10, 1, 0).plan(20), 1);
      run.results()
          .add(new DisruptionEvent("restart", State.UNFINISHED, ofSeconds(START + late), ""));
      run.results().add(new DisruptionEvent("restart", State.RETURNED, ofSeconds(53), ""));
      run.seconds(51, s -> s.iterations(10, 0, 5))
          .seconds(2, s -> s.iterations(0, 10, 5))
          .seconds(17, s -> s.iterations(10, 0, 5));

      assertThat(run.verdict()).isEqualTo(late == 0 ? Verdict.FAILED : Verdict.INCONCLUSIVE);
    }
  }

  @Test
  void codeThatNeverReturnsDoesNotBlameTheService() {
    RunReport report = neverReturning(new Service(0, 10, 1, 0));

    assertThat(report.thresholds())
        .map(ThresholdResult::state)
        .doesNotContain(ThresholdResult.State.FAILED);
    assertThat(report.thresholds().get(1).observed()).hasValue(0.1);
    assertThat(report.loadAnswer().cause()).isEmpty();
  }

  @Test
  void codeThatNeverReturnsDoesNotExcuseEarlierFailures() {
    assertThat(neverReturning(new Service(0, 10, 1, 0.5)).thresholds().get(1).state())
        .isEqualTo(ThresholdResult.State.FAILED);
  }

  private static RunReport neverReturning(Service service) {
    return endingAt(service, 25, State.UNFINISHED, START)
        .report(end -> end.ending(Optional.of(StopReason.disruptionFailed("too slow"))));
  }

  private static ScriptedRun endingAt(Service service, int outage, State state, int second) {
    ScriptedRun run = service.script(outage, 20, Duration.ZERO, _ -> false);
    run.results().add(new DisruptionEvent("restart", state, ofSeconds(second), ""));
    return run;
  }

  @Test
  void countsEachRequestOnceIfOneDroneReportsSeveralSecondsAcrossTheStart() {
    ScriptedRun run = new ScriptedRun(new Service(0, 10, 1, 0).plan(20), 2);
    run.results().add(new DisruptionEvent("restart", State.UNFINISHED, ofSeconds(START), ""));
    for (int second = 0; second < 70; second++) {
      run.add(0, Service.add(Slices.of(second, second + 1), SUCCEEDED, 5));
      if (second < START - 3 || second > START) {
        run.add(1, Service.add(Slices.of(second, second + 1), SUCCEEDED, 5));
      } else if (second == START) {
        run.add(1, Service.add(Slices.of(START - 3, START + 1), SUCCEEDED, 20));
      }
    }

    RunReport report = run.report();

    assertThat(report.measured().count() + report.disruptions().getFirst().excused().count())
        .isEqualTo(700);
  }

  @Test
  void aRecoveryThatCannotBeJudgedKeepsItsTime() {
    RunReport report =
        new Service(0, 10, 1, 0)
            .script(3, 20, Duration.ZERO, _ -> false)
            .report(
                end ->
                    end.complete(false)
                        .workloads(
                            Map.of(
                                "load",
                                IterationTotalsBuilder.builder(IterationTotals.ZERO)
                                    .planned(700)
                                    .build())));

    assertThat(report.disruptions().getFirst().recoveryTime()).hasValue(ofSeconds(3));
    assertThat(report.thresholds().getFirst())
        .returns(ThresholdResult.State.INCONCLUSIVE, ThresholdResult::state)
        .returns("3 s", ThresholdResult::observedText);
  }

  @Test
  void aRecoveryTimeOfZeroIsInSeconds() {
    RunReport report = new Service(0, 10, 1, 0).run(0, 20, Duration.ZERO);

    assertThat(report.thresholds().getFirst().observedText()).isEqualTo("0 s");
  }

  @Test
  void anExcusedPeriodEndsWithTheRun() {
    ScriptedRun run = new Service(0, 10, 1, 0).script(3, 20, Duration.ZERO, second -> second >= 35);

    assertThat(
            new DisruptionWording(run.report(end -> end.loadTime(Optional.of(ofSeconds(35)))))
                .ofBegun())
        .singleElement()
        .asString()
        .endsWith("excused period until the end");
  }

  @Test
  void aLeaderThatBeginsLateDoesNotFailTheService() {
    RunReport report = new Service(0, 10, 1, 0).run(21, 20, ofMillis(3_200));

    assertThat(report.thresholds().getFirst().state()).isEqualTo(ThresholdResult.State.UNDECIDED);
    assertThat(report.thresholds().getFirst().bestCaseTime()).hasValue(ofSeconds(18));
    assertThat(report.thresholds().getFirst().observedText()).isEqualTo("18 s to 21 s");
    assertThat(report.verdict()).isEqualTo(Verdict.INVALID);
  }
}
