package io.orcastrike.api;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.recovery;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import org.junit.jupiter.api.Test;

class DisruptionTest {
  private final Plan.Builder plan = Plans.with(users(1).hold(ofSeconds(60)).warmUp(ofSeconds(5)));

  private Plan.Builder disrupt(String name, int start, int limit) {
    return plan.disrupt(name, ofSeconds(start), () -> {})
        .threshold(recovery(name).below(ofSeconds(limit)));
  }

  private static void assertRefused(Plan.Builder plan, String... mistakes) {
    assertThatExceptionOfType(InvalidPlanException.class)
        .isThrownBy(plan::build)
        .withMessageContainingAll(mistakes);
  }

  @Test
  void acceptsPeriodsThatJustFitInAnyOrder() {
    disrupt("second", 30, 20);
    disrupt("first", 5, 25);

    assertThat(Inspection.disruptions(plan.build()))
        .map(Inspection.PlannedDisruption::name)
        .containsExactly("first", "second");
  }

  @Test
  void refusesADisruptionWithoutALimitAndALimitWithoutADisruption() {
    assertRefused(
        plan.disrupt("restart", ofSeconds(10), () -> {})
            .threshold(recovery("restrat").below(ofSeconds(5))),
        "it has no limit; add threshold(recovery(\"restart\").below(...))",
        "unknown disruption \"restrat\"; the plan has [restart]");
  }

  @Test
  void refusesDuringAnUnknownDisruptionBesideAPeriodOrOnTheWholeRun() {
    assertRefused(
        disrupt("restart", 10, 5)
            .threshold(Metric.errorRate().atMost(0).during("restrat"))
            .threshold(Metric.errorRate().atMost(0).during("restart").from(ofSeconds(11)))
            .threshold(Metric.slowdown().atMost(2).during("restart")),
        "unknown disruption \"restrat\"; the plan has [restart]",
        "during cannot be combined with from or until",
        "slowdown applies to the whole run");
  }

  @Test
  void readsDuringWithOrWithoutQuotes() {
    Threshold threshold = Metric.errorRate().atMost(0).during("the deploy").over(ofSeconds(5));

    assertThat(threshold).hasToString("errorRate <= 0% during \"the deploy\" over 5 s");
    assertThat(Threshold.parse("errorRate<=0% during the deploy over 5s")).isEqualTo(threshold);
    for (String name : List.of("a, b", "a < 5", "x < 5% during \"y\"", "\"", "a over 5 s", " a ")) {
      Threshold odd = Metric.p95().step(name).below(ofSeconds(1)).during("b" + name).abort();
      assertThat(Threshold.parse(odd.toString()).during()).isEqualTo(odd.during());
    }
  }

  @Test
  void allThatWindowsJudgeDefinesTheRecoveryExceptAMinimumOnATotal() {
    assertThat(List.of("p95 < 1 s", "checkRate(a) > 9%", "share(a) > 9%", "counter(a) <= 0"))
        .map(Threshold::parse)
        .allMatch(Inspection::definesRecovery);
    assertThat(List.of("throughput > 1/s", "count > 1", "slowdown < 2", "p95 < 1 s during a"))
        .map(Threshold::parse)
        .noneMatch(Inspection::definesRecovery);
  }

  @Test
  void refusesTwoLimits() {
    assertRefused(
        disrupt("restart", 10, 5).threshold(recovery("restart").below(ofSeconds(9))),
        "several thresholds");
  }

  @Test
  void refusesPeriodsThatOverlap() {
    disrupt("first", 10, 20);

    assertRefused(
        disrupt("second", 29, 5), "it starts at 29 s, but the previous disruption may take until");
  }

  @Test
  void refusesALoadThatEndsTooSoon() {
    assertRefused(disrupt("restart", 30, 21), "the load must last until", "10 s after the limit");
  }

  @Test
  void refusesAStartInTheWarmUp() {
    assertRefused(disrupt("restart", 4, 20), "within the warm-up of 5 s");
  }

  @Test
  void refusesFractionsOfSecondsAndWindows() {
    assertRefused(
        plan.disrupt("restart", ofMillis(10_500), () -> {})
            .threshold(recovery("restart").below(ofMillis(2_500)).abort()),
        "start must be a whole number of seconds",
        "limit must be a whole number of seconds",
        "remove from, until, during, over and abort");
  }
}
