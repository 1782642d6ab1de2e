package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FeedersTest {
  private static final LoadProfile HUNDRED =
      arrivalRate(perSecond(100)).hold(Duration.ofSeconds(1));

  @Test
  void returnsRowsInOrderAndWrapsAround() {
    Feeder<Integer> feeder = rows(30);
    Schedule schedule = schedule(HUNDRED, feeder);

    assertThat(given(schedule, feeder))
        .isEqualTo(IntStream.range(0, 100).mapToObj(n -> n % 30).toList());
  }

  @Test
  void feedsOnlyDeclaringScenarios() {
    Feeder<Integer> feeder = rows(1_000);
    Schedule schedule = mixed(HUNDRED, feeder);

    // Weight 3 of 4: 75 of 100 numbers, none of which the other scenario takes.
    assertThat(given(schedule, feeder)).isEqualTo(IntStream.range(0, 75).boxed().toList());
  }

  @Test
  void assignsDistinctRowsAcrossDrones() {
    Feeder<Integer> feeder = rows(1_000);
    for (int drones = 1; drones <= 17; drones++) {
      List<Object> all = new ArrayList<>();
      for (int drone = 0; drone < drones; drone++) {
        Schedule schedule = mixed(HUNDRED, feeder);
        for (long n = drone; n < schedule.numbers(); n += drones) {
          if (schedule.scenario(schedule.scenarioOf(n)).feeders().contains(feeder)) {
            all.add(schedule.row(feeder, n, n));
          }
        }
      }
      assertThat(new HashSet<>(all)).as("%d drones", drones).hasSameSizeAs(all).hasSize(75);
    }
  }

  @Test
  void endsWorkloadWhenExhaustedIfConfigured() {
    Feeder<Integer> feeder = rows(40).untilUsedUp();
    Schedule schedule = mixed(HUNDRED, feeder);

    assertThat(given(schedule, feeder)).isEqualTo(IntStream.range(0, 40).boxed().toList());
    assertThat(schedule.numbers()).isBetween(53L, 54L);
    assertThat(schedule.planned()).hasValue(schedule.numbers());
    assertThat(schedule.rowsRanOut(1)).isEmpty();
    assertThat(schedule(HUNDRED, rows(100).untilUsedUp()).planned()).hasValue(100);
    assertThat(schedule(HUNDRED, rows(99).untilUsedUp()).planned()).hasValue(99);
    assertThat(schedule(iterations(10), rows(7).untilUsedUp()).planned()).hasValue(7);
  }

  @Test
  void requiresEnoughRowsForSingleUse() {
    assertThat(schedule(HUNDRED, rows(99).once()).planned()).hasValue(100);
    assertThat(schedule(HUNDRED, rows(99).once()).tooFewRows())
        .singleElement()
        .asString()
        .startsWith(
            "workload \"load\" needs 100 rows of feeder \"rows\": its 99 rows last 990 ms of 1 s;");
    assertThat(mixed(HUNDRED, rows(74).once()).tooFewRows())
        .singleElement()
        .asString()
        .contains(" needs 75 rows ");
    assertThat(schedule(iterations(10), rows(7).once()).tooFewRows())
        .singleElement()
        .asString()
        .contains(" needs 10 rows of feeder \"rows\", which has 7;");
    assertThat(schedule(HUNDRED, rows(100).once()).tooFewRows()).isEmpty();
    assertThat(mixed(HUNDRED, rows(75).once()).tooFewRows()).isEmpty();
    assertThat(schedule(HUNDRED, rows(1)).tooFewRows()).isEmpty();
  }

  @Test
  void requiresRowsOnlyUntilDependentWorkloadEnds() {
    Feeder<Integer> orders = rows(40).untilUsedUp();
    Feeder<Integer> enough = rows(40).once();
    Feeder<Integer> tooFew = rows(39).once();
    Plan plan =
        Plan.named("plan")
            .load("load", HUNDRED)
            .scenario("fed", _ -> {})
            .feed(orders)
            .feed(enough)
            .feed(tooFew)
            .build();

    assertThat(Plans.runPlan(plan).schedules().get(0).tooFewRows())
        .singleElement()
        .asString()
        .contains(" needs 40 rows of feeder \"rows\": its 39 rows ");
  }

  @Test
  void saysThatRowsWereSharedAmongDronesWithUsers() {
    Schedule schedule = schedule(users(2).hold(Duration.ofMinutes(10)), rows(10).once());

    assertThat(schedule.rowsRanOut(3))
        .singleElement()
        .asString()
        .contains("its 10 rows are shared among 2 drones, and a drone's share ran out");
  }

  @Test
  void reportsTooFewRowsForUserWorkloadOnlyAfterFeederRunsOut() {
    Schedule schedule = schedule(users(3).hold(Duration.ofMinutes(10)), rows(10).once());

    assertThat(schedule.tooFewRows()).isEmpty();
    assertThat(schedule.rowsRanOut(1))
        .singleElement()
        .asString()
        .startsWith(
            "workload \"load\" needs more rows of feeder \"rows\": its 10 rows ran out in less than"
                + " 600 s;");
  }

  @Test
  void picksRandomRowsDeterministically() {
    Feeder<Integer> feeder = rows(10).random();
    LoadProfile many = arrivalRate(perSecond(10_000)).hold(Duration.ofSeconds(1));
    List<Object> given = given(schedule(many, feeder), feeder);

    Map<Object, Integer> counts = new TreeMap<>();
    given.forEach(row -> counts.merge(row, 1, Integer::sum));
    assertThat(counts)
        .hasSize(10)
        .allSatisfy((_, count) -> assertThat(count).isBetween(850, 1_150));
    assertThat(given(schedule(many, feeder), feeder)).isEqualTo(given);
  }

  @Test
  void givesEveryDroneSameRowsIfConfigured() {
    Feeder<Integer> feeder = rows(4).sameOnEveryDrone();
    for (int drone = 0; drone < 3; drone++) {
      Schedule schedule = schedule(HUNDRED, feeder);
      List<Object> given = new ArrayList<>();
      for (long n = drone; n < 15; n += 3) {
        given.add(schedule.row(feeder, n, n));
      }
      assertThat(given).isEqualTo(List.of(0, 1, 2, 3, 0));
    }
  }

  @Test
  void givesEachUserOneRowForLife() {
    Feeder<Integer> names = rows(3);
    for (Feeder<Integer> feeder : List.of(names.perUser(), names.perUser().once())) {
      for (LoadProfile profile :
          List.of(iterations(50).users(3), users(3).hold(Duration.ofSeconds(1)))) {
        Schedule schedule = mixed(profile, feeder);

        assertThat(IntStream.range(0, 3).mapToObj(user -> schedule.row(feeder, 7, user)))
            .containsExactly(0, 1, 2);
        assertThat(schedule.row(feeder, 49, 1)).isEqualTo(1);
        assertThat(schedule.hasRunOut(49)).isFalse();
        assertThat(schedule.tooFewRows()).isEmpty();
      }
    }
  }

  @Test
  void sharesRowsAmongTooManyUsersUnlessSingleUse() {
    Feeder<Integer> feeder = rows(3).perUser();

    assertThat(schedule(iterations(9).users(4), feeder).row(feeder, 5, 3)).isEqualTo(0);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> schedule(iterations(9).users(4), feeder.once()))
        .withMessageContaining("needs 4 rows of feeder \"rows\", one for each user, but it has 3");
  }

  @Test
  void treatsEachArrivalAsNewUser() {
    Feeder<Integer> feeder = rows(75).once().perUser();

    assertThat(given(mixed(HUNDRED, feeder), feeder)).hasSize(75).doesNotHaveDuplicates();
    assertThat(schedule(HUNDRED, feeder).tooFewRows()).hasSize(1);
  }

  @Test
  void givesEachWorkloadItsOwnUniqueRows() {
    Feeder<Integer> feeder = rows(122).perUser().once();
    List<Schedule> all =
        sharing(
            feeder,
            LoadProfile.users(12).hold(Duration.ofSeconds(1)),
            HUNDRED,
            iterations(50).users(10));

    assertThat(IntStream.range(0, 12).mapToObj(user -> all.get(0).row(feeder, 99, user)))
        .isEqualTo(range(0, 12));
    assertThat(given(all.get(1), feeder)).isEqualTo(range(12, 112));
    assertThat(IntStream.range(0, 10).mapToObj(user -> all.get(2).row(feeder, 49, user)))
        .isEqualTo(range(112, 122));
  }

  @Test
  void endsTheLastWorkloadWithTheRowsThatAreLeft() {
    Feeder<Integer> feeder = rows(30).untilUsedUp();
    List<Schedule> all = sharing(feeder, iterations(20).users(3), HUNDRED);

    assertThat(given(all.get(0), feeder)).isEqualTo(range(0, 20));
    assertThat(given(all.get(1), feeder)).isEqualTo(range(20, 30));
  }

  @Test
  void rejectsWorkloadsThatNeedMoreRowsTogetherThanThereAre() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> sharing(rows(119).once(), iterations(20), HUNDRED))
        .withMessage(
            "workload \"load 1\" needs at least 100 rows of feeder \"rows\", but the workloads"
                + " before it leave 99; add rows");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> sharing(rows(20).untilUsedUp(), iterations(20), HUNDRED));
  }

  @Test
  void startsEachWorkloadAtTheFirstRowIfRowsMayRepeat() {
    Feeder<Integer> feeder = rows(30);

    assertThat(given(sharing(feeder, iterations(7), iterations(5)).getLast(), feeder))
        .isEqualTo(range(0, 5));
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  private static List<Schedule> sharing(Feeder<?> feeder, LoadProfile... profiles) {
    Plan.Builder plan = Plan.named("plan");
    for (int i = 0; i < profiles.length; i++) {
      plan = plan.load("load " + i, profiles[i]).scenario("fed", _ -> {}).feed(feeder);
    }
    return Plans.runPlan(plan.build()).schedules();
  }

  private static List<Object> given(Schedule schedule, Feeder<?> feeder) {
    List<Object> given = new ArrayList<>();
    for (long n = 0; n < schedule.numbers(); n++) {
      if (schedule.scenario(schedule.scenarioOf(n)).feeders().contains(feeder)) {
        given.add(schedule.row(feeder, n, n));
      }
    }
    return given;
  }

  private static Feeder<Integer> rows(int count) {
    return Feeder.of("rows", IntStream.range(0, count).boxed().toList());
  }

  private static Schedule schedule(LoadProfile profile, Feeder<?> feeder) {
    Plan plan =
        Plan.named("plan").load("load", profile).scenario("fed", _ -> {}).feed(feeder).build();
    return Plans.runPlan(plan).schedules().get(0);
  }

  private static Schedule mixed(LoadProfile profile, Feeder<?> feeder) {
    Plan plan =
        Plan.named("plan")
            .load("load", profile)
            .scenario("fed", 2, _ -> {})
            .feed(feeder)
            .scenario("fed too", _ -> {})
            .feed(feeder)
            .scenario("other", _ -> {})
            .build();
    return Plans.runPlan(plan).schedules().get(0);
  }
}
