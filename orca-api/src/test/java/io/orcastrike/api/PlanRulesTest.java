package io.orcastrike.api;

import static io.orcastrike.api.Plans.FINE;
import static io.orcastrike.api.Plans.mistakes;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanRulesTest {
  private static final String LONG = "n".repeat(201);

  private final Feeder<String> names = Feeder.of("names", List.of("Ann", "Bob"));

  @Test
  void acceptsNamesOfMaximumLength() {
    String longest = "n".repeat(200);

    assertThat(mistakes(Plan.named(longest).load(longest, FINE).scenario(longest, Plans::nothing)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "\t"})
  void rejectsBlankNames(String blank) {
    Plan.Builder plan =
        Plan.named(blank)
            .load("shoppers", FINE)
            .scenario("browse", Plans::nothing)
            .load(blank, FINE)
            .scenario(blank, Plans::nothing);

    assertThat(mistakes(plan))
        .containsExactly(
            "plan name must not be blank, was \"%s\"".formatted(blank),
            "workload name must not be blank, was \"%s\" (workload 2)".formatted(blank),
            "scenario name must not be blank, was \"%s\" (workload \"%s\")"
                .formatted(blank, blank));
  }

  @Test
  void rejectsOverlongNames() {
    assertThat(mistakes(Plan.named(LONG).load(LONG, FINE).scenario(LONG, Plans::nothing)))
        .containsExactly(
            "plan name must be at most 200 characters long, was 201",
            "workload name must be at most 200 characters long, was 201 (workload 1)",
            "scenario name must be at most 200 characters long, was 201 (workload \"%s\")"
                .formatted(LONG));
  }

  @Test
  void rejectsPlanWithoutWorkload() {
    assertThat(mistakes(Plan.named("shop").scenario("browse", Plans::nothing).feed(names)))
        .containsExactly(
            "scenario \"browse\" has no workload; call load(...) first",
            "call scenario(...) before feed(...) for feeder \"names\"",
            "the plan has no workloads; add one with load(...)");
  }

  @Test
  void rejectsWorkloadWithoutScenario() {
    assertThat(mistakes(Plans.with(FINE).load("idle", FINE)))
        .containsExactly(
            "the workload has no scenarios; add one with scenario(...) (workload \"idle\")");
  }

  @Test
  void rejectsFeederDeclaredBeforeScenario() {
    assertThat(mistakes(Plans.with(FINE).load("b", FINE).feed(names).scenario("s", Plans::nothing)))
        .containsExactly("call scenario(...) before feed(...) for feeder \"names\"");
  }

  @Test
  void rejectsDuplicateWorkloadNames() {
    assertThat(mistakes(Plans.with(FINE).load("shoppers", FINE).scenario("s", Plans::nothing)))
        .containsExactly("duplicate workload name \"shoppers\"");
  }

  @Test
  void rejectsDuplicateScenarioNamesOnlyWithinWorkload() {
    Plan.Builder plan = Plans.with(FINE).load("b", FINE).scenario("browse", Plans::nothing);
    assertThat(mistakes(plan)).isEmpty();

    assertThat(mistakes(plan.scenario("browse", Plans::nothing)))
        .containsExactly("duplicate scenario name \"browse\" (workload \"b\")");
  }

  @Test
  void rejectsWorkloadWhoseWeightsAreAllZero() {
    assertThat(mistakes(Plans.with(FINE).load("b", FINE).scenario("buy", 0, Plans::nothing)))
        .containsExactly("weight is 0 in every scenario (workload \"b\")");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, Integer.MIN_VALUE})
  void rejectsNegativeWeights(int weight) {
    assertThat(mistakes(Plans.with(FINE).scenario("buy", weight, Plans::nothing)))
        .containsExactly(
            "weight must be >= 0, was %s (workload \"shoppers\", scenario \"buy\")"
                .formatted(weight));
  }

  @Test
  void rejectsTotalWeightAboveLimit() {
    assertThat(mistakes(Plans.with(FINE).scenario("buy", 9_999, Plans::nothing))).isEmpty();

    assertThat(mistakes(Plans.with(FINE).scenario("buy", 10_000, Plans::nothing)))
        .containsExactly("total weight must be at most 10000, was 10001 (workload \"shoppers\")");
    assertThat(mistakes(Plans.with(FINE).scenario("buy", Integer.MAX_VALUE, Plans::nothing)))
        .containsExactly(
            "total weight must be at most 10000, was 2147483648 (workload \"shoppers\")");
  }

  @Test
  void allowsSharedFeederWithinWorkload() {
    Plan.Builder plan = Plans.with(FINE).feed(names).scenario("buy", Plans::nothing).feed(names);

    assertThat(mistakes(plan)).isEmpty();
  }

  private static Plan.Builder sharing(Feeder<?> feeder) {
    return two().feed(feeder).load("c", FINE).scenario("buy", Plans::nothing).feed(feeder);
  }

  private static Plan.Builder two() {
    return Plans.with(FINE).load("b", FINE).scenario("buy", Plans::nothing);
  }

  @Test
  void allowsWorkloadsToShareAFeederThatRepeatsRows() {
    assertThat(List.of(names, names.random(), names.random().perUser()))
        .allSatisfy(feeder -> assertThat(mistakes(sharing(feeder))).isEmpty());
  }

  @Test
  void allowsWorkloadsToShareUniqueRowsIfTheirNeedIsKnown() {
    assertThat(List.of(names.once(), names.untilUsedUp(), names.perUser()))
        .allSatisfy(feeder -> assertThat(mistakes(sharing(feeder))).isEmpty());
    assertThat(mistakes(sharingWithUsers(names.perUser().once()))).isEmpty();
  }

  @Test
  void rejectsLoopingUsersWhoShareUniqueRows() {
    assertThat(mistakes(sharingWithUsers(names.once())))
        .containsExactly(
            "feeder \"names\" with once() cannot be shared with workload \"b\", since looping users"
                + " need an unknown number of rows; put the scenarios in one workload, or split the"
                + " data into two feeders that have no row in common (workload \"c\", scenario"
                + " \"buy\")");
    assertThat(mistakes(sharingWithUsers(names.untilUsedUp()))).hasSize(1);
  }

  private static Plan.Builder sharingWithUsers(Feeder<?> feeder) {
    return two()
        .feed(feeder)
        .load("c", LoadProfile.users(2).hold(Duration.ofSeconds(1)))
        .scenario("buy", Plans::nothing)
        .feed(feeder);
  }

  @Test
  void addsUpTheDurationsOfWorkloadsInTurn() {
    Plan plan = two().startAfter(Duration.ofSeconds(7)).startAfter("shoppers").build();

    assertThat(plan.duration()).isEqualTo(FINE.duration().multipliedBy(2).plusSeconds(7));
  }

  @Test
  void rejectsStartAfterUnknownWorkload() {
    assertThat(mistakes(two().startAfter("shopers")))
        .containsExactly(
            "cannot start after unknown workload \"shopers\"; expected one of [shoppers, b]"
                + " (workload \"b\")");
  }

  @Test
  void rejectsWorkloadsThatWaitForEachOther() {
    Plan.Builder plan =
        two().startAfter("c").load("c", FINE).startAfter("b").scenario("buy", Plans::nothing);

    assertThat(mistakes(plan))
        .hasSize(2)
        .contains(
            "the workload waits for itself (b after c after b); remove one startAfter(...)"
                + " (workload \"b\")");
  }

  @Test
  void rejectsMisplacedRepeatedAndNegativeStarts() {
    assertThat(mistakes(Plan.named("p").startAfter("b")))
        .contains("call load(...) before startAfter(...)");
    assertThat(mistakes(two().startAfter("shoppers").startAfter("shoppers")))
        .containsExactly("workload \"b\" can start after only one workload and one delay");
    assertThat(mistakes(two().startAfter(Duration.ofSeconds(-1)))).hasSize(1);
  }

  @Test
  void rejectsFeederDeclaredTwice() {
    assertThat(mistakes(Plans.with(FINE).feed(names).feed(names)))
        .containsExactly(
            "feeder \"names\" is declared twice (workload \"shoppers\", scenario \"browse\")");
  }

  @Test
  void rejectsRowsPerUserThatRunOutOrRepeatOnEveryDrone() {
    assertThat(mistakes(Plans.with(FINE).feed(names.perUser().untilUsedUp())))
        .singleElement()
        .asString()
        .contains("cannot combine perUser() with untilUsedUp()");
    assertThat(mistakes(Plans.with(FINE).feed(names.perUser().sameOnEveryDrone())))
        .singleElement()
        .asString()
        .contains("cannot combine perUser() with sameOnEveryDrone()");
  }

  @Test
  void rejectsSingleUseRowsWithSameOnEveryDrone() {
    assertThat(mistakes(Plans.with(FINE).feed(names.once().sameOnEveryDrone())))
        .containsExactly(
            "feeder \"names\" cannot combine once() with sameOnEveryDrone(): every drone would use"
                + " the same rows (workload \"shoppers\", scenario \"browse\")");
    assertThat(mistakes(Plans.with(FINE).feed(names.untilUsedUp().sameOnEveryDrone())))
        .singleElement()
        .asString()
        .startsWith("feeder \"names\" cannot combine untilUsedUp() with sameOnEveryDrone()");
  }

  @Test
  void rejectsEmptyFeeder() {
    assertThat(mistakes(Plans.with(FINE).feed(Feeder.of("none", List.of()))))
        .containsExactly(
            "feeder \"none\" has no rows (workload \"shoppers\", scenario \"browse\")");
  }
}
