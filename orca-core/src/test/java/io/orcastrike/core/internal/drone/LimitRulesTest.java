package io.orcastrike.core.internal.drone;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LimitRulesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final LoadProfile HUNDRED = arrivalRate(perSecond(100)).hold(MINUTE);

  private static DroneLimits limits(double rate, int users, Duration longest, String... targets) {
    DroneLimits limits = DroneLimits.NONE.targets(List.of(targets));
    limits = rate == 0 ? limits : limits.maxRate(rate);
    limits = users == 0 ? limits : limits.maxUsers(users);
    return longest.isZero() ? limits : limits.maxDuration(longest);
  }

  private static Plan.Builder plan(LoadProfile... profiles) {
    Plan.Builder plan = Plan.named("plan");
    for (int i = 0; i < profiles.length; i++) {
      plan.load("load " + i, profiles[i]).scenario("scenario", _ -> {});
    }
    return plan;
  }

  private static List<String> broken(DroneLimits limits, Plan.Builder plan, double scale) {
    return LimitRules.violations(limits, shaped(plan, scale));
  }

  private static RunPlan shaped(Plan.Builder plan, double scale) {
    return RunPlan.of(
        plan.build(),
        new PlanOverrides(1, scale, Optional.empty()),
        LimitRulesTest.class.getClassLoader());
  }

  @Test
  void permitsEverythingWithoutLimits() {
    assertThat(broken(DroneLimits.NONE, plan(HUNDRED, users(9).hold(MINUTE)), 50)).isEmpty();
  }

  @Test
  void allowsForTheGracePeriodOfAWorkloadThatAnotherFollows() {
    LoadProfile journeys = arrivalRate(perSecond(1)).hold(MINUTE).grace(Duration.ofHours(2));
    Plan.Builder plan = plan(journeys);
    plan.load("later", arrivalRate(perSecond(1)).hold(Duration.ofHours(3)).grace(MINUTE))
        .startAfter("load 0")
        .scenario("scenario", _ -> {});

    assertThat(LimitRules.applied(DroneLimits.NONE, shaped(plan, 1), List.of()).maxDuration())
        .as("the last request of a journey has a grace period of its own")
        .isBetween(Duration.ofHours(2 + 2 + 3), Duration.ofHours(9));
    assertThat(LimitRules.applied(limits(0, 0, MINUTE), shaped(plan, 1), List.of()).maxDuration())
        .isEqualTo(MINUTE);
  }

  @Test
  void limitsTotalScaledRate() {
    DroneLimits limits = limits(110, 0, Duration.ZERO);
    assertThat(broken(limits, plan(HUNDRED), 1.1)).isEmpty();
    assertThat(broken(limits, plan(HUNDRED), 1.11))
        .containsExactly(
            "the drone's rate limit is 110/s, but the plan reaches 111/s; reduce the scale");
    LoadProfile late =
        arrivalRate(perSecond(1)).hold(MINUTE).spike(perSecond(11), Duration.ofMillis(1));
    assertThat(broken(limits, plan(HUNDRED, arrivalRate(perSecond(10)).hold(MINUTE)), 1)).isEmpty();
    assertThat(broken(limits, plan(HUNDRED.maxDuration(MINUTE), late), 1)).isEmpty();
    assertThat(broken(limits(10, 0, Duration.ZERO), plan(late), 1))
        .singleElement()
        .asString()
        .contains("reaches 11/s");
  }

  @Test
  void limitsTotalUsers() {
    DroneLimits limits = limits(0, 10, Duration.ZERO);
    Plan.Builder plan = plan(users(1).rampTo(6, MINUTE), iterations(100).users(4));
    assertThat(broken(limits, plan, 1)).isEmpty();
    assertThat(broken(limits, plan, 2))
        .containsExactly(
            "the drone's user limit is 10, but the plan has 16 users; reduce the scale");
  }

  @Test
  void rejectsWorkloadKindWithoutLimitWhenOtherIsLimited() {
    assertThat(broken(limits(1_000, 0, Duration.ZERO), plan(users(1).hold(MINUTE)), 1))
        .singleElement()
        .asString()
        .contains("the plan has users, whose rate is not known in advance");
    assertThat(broken(limits(0, 1_000, Duration.ZERO), plan(HUNDRED), 1))
        .singleElement()
        .asString()
        .contains("the plan has an arrival rate, but the drone limits only users");
    assertThat(broken(limits(1_000, 1, Duration.ZERO), plan(HUNDRED, users(1).hold(MINUTE)), 1))
        .isEmpty();
  }

  @Test
  void limitsLongestWorkload() {
    Plan.Builder plan = plan(HUNDRED, users(1).hold(MINUTE.plusMillis(500)));
    assertThat(broken(limits(0, 0, MINUTE.plusMillis(500)), plan, 1)).isEmpty();
    assertThat(broken(limits(0, 0, MINUTE), plan, 1))
        .containsExactly(
            "the plan lasts 60.5 s, which exceeds the drone's --max-duration of 60 s; shorten the"
                + " plan");
  }

  @Test
  void requiresDeclaredAndPermittedTargets() {
    DroneLimits limits = limits(0, 0, Duration.ZERO, "*.test.example", "localhost:80");
    Plan.Builder plan = plan(HUNDRED);
    assertThat(broken(limits, plan, 1))
        .containsExactly(
            "the plan declares no targets, but the drone restricts them; add"
                + " .target(\"https://…\") to the plan");
    plan.target("https://a.test.example").target("http://localhost");
    assertThat(broken(limits, plan, 1)).isEmpty();
    assertThat(broken(limits, plan.target("https://example").target("localhost:81"), 1))
        .containsExactly(
            "the drone allows only *.test.example, localhost:80, but the plan targets example:443,"
                + " localhost:81; add the target to the drone to allow it");
  }

  @Test
  void reportsAllViolationsTogether() {
    DroneLimits limits = limits(1, 1, Duration.ofSeconds(1), "a");
    assertThat(broken(limits, plan(HUNDRED, users(2).hold(MINUTE)), 1)).hasSize(4);
  }

  @Test
  void validatesAndDescribesLimits() {
    assertThatThrownBy(() -> limits(-1, 0, Duration.ZERO)).hasMessageContaining("was -1.0");
    assertThatThrownBy(() -> limits(Double.NaN, 0, Duration.ZERO)).hasMessageContaining("NaN");
    assertThatThrownBy(() -> limits(0, -1, Duration.ZERO)).hasMessageContaining("was -1");
    assertThat(DroneLimits.NONE).hasToString("anywhere");
    assertThat(limits(99.5, 1_000, MINUTE, "a", "*.b:1"))
        .hasToString("to a, *.b:1, at most 99.5/s, at most 1,000 users, for at most 60 s");
  }
}
