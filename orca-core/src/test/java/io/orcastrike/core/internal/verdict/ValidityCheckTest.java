package io.orcastrike.core.internal.verdict;

import static io.orcastrike.core.internal.verdict.ScriptedRun.notices;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValidityCheckTest {
  private static final Distribution ON_TIME = Slices.times(1_000, 50);

  private final List<Slices> drones = new ArrayList<>();
  private Plan plan = Slices.plan();

  private void drone(Slices snapshot) {
    drones.add(snapshot);
  }

  private ScriptedRun run() {
    ScriptedRun run = new ScriptedRun(plan, drones.size());
    IntStream.range(0, drones.size()).forEach(i -> run.add(i, drones.get(i)));
    return run;
  }

  private List<String> reasons() {
    return new ReportedFaults(run().report())
        .reasons().stream()
            .filter(
                each -> each.faults().stream().anyMatch(Fault.LoadNotGenerated.class::isInstance))
            .map(ReportedFault::toString)
            .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 5_000})
  void saysThatTimesAreInflatedWhateverLagIsIgnored(int maxLagMillis) {
    Plan plan =
        ScriptedRun.plan(LoadProfile.arrivalRate(Rate.perSecond(2)).hold(Duration.ofSeconds(1)));

    RunReport report =
        new ScriptedRun(plan, 1, ofMillis(maxLagMillis))
            .second(s -> s.iterations(1, 0, 5).iterations(1, 0, 60).late(30))
            .report();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.validity()).isEqualTo(Validity.LATE);
    assertThat(report.loadAnswer().trustText()).isEqualTo("Orca was up to 30 ms late.");
    assertThat(report.faults()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, INVALID", "5000, FAILED"})
  void givesOneBestCaseWhateverLagIsIgnored(int maxLagMillis, Verdict expected) {
    RunReport report =
        new ScriptedRun(Slices.plan(Metric.p95().below(ofMillis(500))), 1, ofMillis(maxLagMillis))
            .seconds(10, s -> s.iterations(10, 0, 5).iterations(10, 0, 600).late(60))
            .report();

    Duration bestCase = report.thresholds().getFirst().bestCaseTime().orElseThrow();
    assertThat(report.verdict()).isEqualTo(expected);
    assertThat(bestCase).isBetween(ofMillis(470), ofMillis(490)); // two wake-ups of 60 ms less
    assertThat(notices(report).toString()).containsOnlyOnce("might be");
  }

  /** No wake-up of the probe was as late as the requests, but the drone was frozen all along. */
  @Test
  void excusesTimesAndTimeoutsForAsLongAsThreadsQueued() {
    RunReport report =
        new ScriptedRun(Slices.plan(Metric.p95().below(ofMillis(500))), 1)
            .seconds(10, s -> s.iterations(10, 0, 5).late(0))
            .seconds(5, s -> s.iterations(10, 0, 5).late(300))
            .second(
                s ->
                    s.iterations(100, 0, 5_000)
                        .series(ScriptedRun.failures("pay", 100, 100, 5_000))
                        .late(300))
            .report();

    assertThat(report.verdict()).isEqualTo(Verdict.INVALID);
  }

  @Test
  void doesNotCallADroneSuspendedWhoseThreadsQueued() {
    RunReport report =
        new ScriptedRun(Slices.plan(), 1)
            .seconds(7, s -> s.iterations(100, 0, 5).late(0))
            .seconds(3, s -> s.iterations(100, 0, 5).late(3_000))
            .report();

    assertThat(report.faults(Fault.DroneSuspended.class)).isEmpty();
    assertThat(report.loadAnswer().trustText()).contains("up to 3 s late");
  }

  @Test
  void passesWithRoughFiguresAfterAFreeze() {
    Function<Duration, RunReport> run =
        maxLag ->
            new ScriptedRun(Slices.plan(), 1, maxLag)
                .seconds(7, s -> s.iterations(100, 0, 5).late(0))
                .seconds(3, s -> s.iterations(100, 0, 5).late(700))
                .report();

    RunReport strict = run.apply(Duration.ZERO);
    RunReport lenient = run.apply(Duration.ofSeconds(5));

    assertThat(List.of(strict, lenient))
        .allSatisfy(
            report -> {
              assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
              assertThat(report.loadAnswer().trust()).isEqualTo(Answer.Trust.ROUGH);
              assertThat(report.loadAnswer().trustText()).contains("up to 700 ms late");
            });
    assertThat(strict.faults(Fault.DroneFrozen.class))
        .containsExactly(new Fault.DroneFrozen("d1", 0.3));
    assertThat(lenient.faults(Fault.DroneFrozen.class)).isEmpty();
  }

  @Test
  void isInvalidIfAFreezeExplainsTheSlowResponses() {
    RunReport report =
        ScriptedRun.of(Metric.p95().below(ofMillis(100)))
            .seconds(7, s -> s.iterations(100, 0, 5).late(0))
            .seconds(3, s -> s.iterations(100, 0, 700).late(700))
            .report();

    assertThat(report.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(report.thresholds().getFirst().state()).isEqualTo(ThresholdResult.State.UNDECIDED);
  }

  @Test
  void toleratesAFreezeOfATenthOfTheRun() {
    ScriptedRun run =
        ScriptedRun.of()
            .seconds(9, s -> s.iterations(100, 0, 5).late(0))
            .second(s -> s.iterations(100, 0, 700).late(700));

    assertThat(run.verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void acceptsLateArrivalsIfAllStarted() {
    drone(
        Slices.second(0)
            .load(1_000, 1_000, 0)
            .succeeded(1_000, 5)
            .generator(late(700_000), late(90_000), DroneHealthData.UNKNOWN, false));

    assertThat(reasons()).isEmpty();
  }

  @Test
  void isInvalidIfTheDronesDroppedMoreThanOnePercent() {
    drone(Slices.second(0).load("load", 10_000, 10_000, 0, 0));
    drone(Slices.second(0).load("load", 10_000, 9_800, 0, 200));
    assertThat(reasons()).isEmpty();

    drone(Slices.second(0).load("load", 10_000, 8_000, 0, 2_000));
    assertThat(reasons())
        .singleElement()
        .asString()
        .contains("2,200 of 30,000 iterations never started, 2,000 of them on d3", "more free CPU");
  }

  @Test
  void toleratesDropsAtLimitAndTwoGeneratorDrops() {
    drone(Slices.second(0).load("load", 1_000, 200, 800, 0));
    drone(Slices.second(0).load("load", 40, 38, 0, 2));

    assertThat(reasons()).isEmpty();
  }

  @Test
  void reportsShortageWithSuggestedFix() {
    drone(Slices.second(0).load(100, 100, 0).lacking(Map.of(Shortage.FILES, 30L)));

    assertThat(reasons())
        .containsExactly(
            "d1 ran out of open files 30 times; raise the limit on open files (ulimit -n)");
  }

  @Test
  void blamesDroneForDnsFailureOnlyIfAnotherResolvesHost() {
    drone(Slices.second(0).load(100, 100, 0).lacking(Map.of(Shortage.NAME, 100L)));
    assertThat(reasons()).isEmpty();

    drone(Slices.second(0).load(100, 100, 0).succeeded(100, 1));
    assertThat(reasons()).singleElement().asString().startsWith("d1 failed to resolve a host name");
  }

  @Test
  void isInvalidIfLagTookMuchOfTheUsersTime() {
    plan =
        Plan.named("closed")
            .load("load", LoadProfile.users(10).hold(Duration.ofSeconds(9)))
            .scenario("a", _ -> {})
            .build();
    drone(
        Slices.second(0)
            .load(100, 100, 0)
            .succeeded(100, 100)
            .generator(Distribution.EMPTY, late(5_000), DroneHealthData.UNKNOWN, false));
    assertThat(reasons()).isEmpty();

    drone(
        Slices.second(0)
            .load(100, 100, 0)
            .succeeded(100, 100)
            .generator(Distribution.EMPTY, late(90_000), DroneHealthData.UNKNOWN, false));
    assertThat(reasons())
        .singleElement()
        .asString()
        .contains("% of their time to Orca's delays", "workload \"load\"");
  }

  @Test
  void acceptsBusyMachineThatKeptUp() {
    drone(
        Slices.second(0)
            .succeeded(1_000, 5)
            .generator(ON_TIME, ON_TIME, new DroneHealthData(0.95, 0.2, 10), true));

    assertThat(reasons()).isEmpty();
  }

  @Test
  void namesTheCpuLimitOnlyIfTheRunIsInvalid() {
    drone(
        Slices.second(0)
            .load(1_000, 1_000, 0)
            .succeeded(1_000, 5)
            .generator(
                ON_TIME, ON_TIME, new DroneHealthData(0.3, 0, 10, OptionalDouble.of(2)), false));
    assertThat(run().notices()).noneMatch(reason -> reason.contains("CPU limit"));

    drone(
        Slices.second(0)
            .load(1_000, 1_000, 0)
            .succeeded(1_000, 5)
            .generator(
                ON_TIME,
                late(700_000),
                new DroneHealthData(1, 0, 10, OptionalDouble.of(0.25)),
                false));
    assertThat(run().notices())
        .contains(
            "d2 used up to 100% of its container's CPU limit of 0.25; raise the container's CPU"
                + " limit");
  }

  /** A generator that is always so late. */
  private static Distribution late(long micros) {
    return Slices.times(100, micros);
  }

  @Test
  void toleratesAShortageInOnePercentOfTheIterations() {
    drone(Slices.second(0).load(1_000, 1_000, 0).lacking(Map.of(Shortage.FILES, 10L)));
    assertThat(reasons()).isEmpty();

    drone(Slices.second(0).load(1_000, 1_000, 0).lacking(Map.of(Shortage.FILES, 11L)));
    assertThat(reasons()).singleElement().asString().startsWith("d2 ran out of open files");
  }

  @Test
  void toleratesLagOfUsersUpToTheAllowedLag() {
    Plan users = ScriptedRun.plan(LoadProfile.users(10).hold(Duration.ofSeconds(1)));
    UnaryOperator<Slices> late =
        s ->
            s.iterations(100, 0, 100)
                .generator(Distribution.EMPTY, late(50_000), DroneHealthData.UNKNOWN, false);

    assertThat(new ScriptedRun(users, 1, ofMillis(40)).second(late).verdict())
        .isEqualTo(Verdict.INVALID);
    assertThat(
            new ScriptedRun(users, 1, ofMillis(60))
                .second(late)
                .report()
                .faults(Fault.LoadNotGenerated.class))
        .isEmpty();
  }
}
