package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perMinute;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadDescriptionTest {
  private static final PlanOverrides UNCHANGED = new PlanOverrides(1, 1, Optional.empty());

  @Test
  void describesTheLoadAfterTheWarmUp() {
    assertThat(text(users(0).rampTo(300, ofMinutes(1)).hold(ofMinutes(10)).warmUp(ofMinutes(1))))
        .isEqualTo("300 users for 10 minutes, after a warm-up of 1 minute");
    assertThat(text(users(1).hold(ofMinutes(61).plusMillis(1_500))))
        .isEqualTo("1 user for 1 hour 1 minute 1.5 seconds");
  }

  @Test
  void givesThePeakOfALoadThatChanges() {
    assertThat(text(users(0).rampTo(300, ofMinutes(2)).rampTo(0, ofSeconds(30))))
        .isEqualTo("up to 300 users for 2 minutes 30 seconds");
    assertThat(
            text(
                arrivalRate(perSecond(50))
                    .hold(ofMinutes(60))
                    .spike(perSecond(5_000), ofMillis(1_000))))
        .isEqualTo("up to 5,000 arrivals a second for 1 hour 1 second");
  }

  @Test
  void describesSlowArrivalsByTheMinute() {
    assertThat(text(arrivalRate(perMinute(6)).hold(ofMinutes(5))))
        .isEqualTo("6 arrivals a minute for 5 minutes");
  }

  @Test
  void describesThePauseBetweenIterations() {
    assertThat(text(users(5).pauseBetween(ofSeconds(1), ofSeconds(3)).hold(ofMinutes(1))))
        .isEqualTo("5 users for 1 minute, pausing 1 s to 3 s");
  }

  @Test
  void describesFixedIterations() {
    assertThat(text(iterations(1_000).users(10))).isEqualTo("1,000 iterations by 10 users");
  }

  @Test
  void followsTheScaleAndTheMaximumDuration() {
    Plan ramp = plan(users(0).rampTo(300, ofMinutes(10)));

    assertThat(describe(ramp, new PlanOverrides(1, 0.1, Optional.of(ofMinutes(5)))))
        .containsExactly("up to 15 users for 5 minutes");
  }

  @Test
  void namesSeveralWorkloadsAndSaysWhenTheyStart() {
    Plan plan =
        Plan.named("plan")
            .load("seed", iterations(1))
            .scenario("fill", _ -> {})
            .load("buyers", users(5).hold(ofSeconds(20)))
            .startAfter("seed")
            .scenario("buy", _ -> {})
            .build();

    assertThat(describe(plan, UNCHANGED))
        .containsExactly(
            "seed: 1 iteration by 1 user",
            "buyers: 5 users for 20 seconds, starting after \"seed\"");
  }

  private static String text(LoadProfile profile) {
    return String.join("\n", describe(plan(profile), UNCHANGED));
  }

  private static Plan plan(LoadProfile profile) {
    return Plan.named("plan").load("load", profile).scenario("a", _ -> {}).build();
  }

  private static List<String> describe(Plan plan, PlanOverrides overrides) {
    return LoadDescription.of(RunPlan.of(plan, overrides, Plan.class.getClassLoader()));
  }
}
