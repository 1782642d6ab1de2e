package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanPartTest {
  private static final Duration TIME = ofSeconds(60);

  private static Plan.Builder shop(LoadProfile profile) {
    return Plan.named("shop")
        .load("shoppers", profile)
        .scenario("look", 9, _ -> {})
        .scenario("buy", 1, _ -> {})
        .scenario("off", 0, _ -> {});
  }

  private static PlanPart part(Plan.Builder plan, String... only) {
    return new PlanPart(plan.build(), List.of(only));
  }

  private static LoadProfile load(LoadProfile profile, String... only) {
    return Inspection.workloads(part(shop(profile), only).plan()).getFirst().profile();
  }

  @Test
  void keepsShareOfEachKindOfLoad() {
    assertThat(load(arrivalRate(perSecond(50)).rampTo(perSecond(5), TIME).poisson(), "buy"))
        .isEqualTo(arrivalRate(perSecond(5)).rampTo(perSecond(0.5), TIME).poisson());
    assertThat(load(users(0).rampTo(30, TIME).pacing(TIME), "buy"))
        .isEqualTo(users(0).rampTo(3, TIME).pacing(TIME));
    assertThat(load(iterations(1000).users(20), "buy")).isEqualTo(iterations(100).users(2));
    assertThat(load(iterations(1000), "buy", "shoppers")).isEqualTo(iterations(1000));
  }

  @Test
  void neverRoundsToNothing() {
    assertThat(load(users(2).hold(TIME), "buy")).isEqualTo(users(1).hold(TIME));
    assertThat(load(iterations(2), "buy")).isEqualTo(iterations(1));
  }

  @Test
  void dropsScenarioOfWeightZeroButNoLoad() {
    Threshold off = Metric.p95().scenario("off").below(TIME);
    PlanPart part = part(shop(iterations(10)).threshold(off).threshold(Metric.count().atLeast(10)));

    assertThat(Inspection.workloads(part.plan()).getFirst().scenarios()).hasSize(2);
    assertThat(Inspection.workloads(part.plan()).getFirst().profile()).isEqualTo(iterations(10));
    assertThat(part.omittedThresholds()).containsExactly(off);
  }

  /** A run is refused for that mistake, but the plan of a journal is not. */
  @Test
  void keepsThresholdsIfThePartItselfBreaksARule() {
    Threshold limit = Metric.p95().below(TIME);
    LoadProfile load = iterations(1000).users(1).pacing(ofSeconds(1)).warmUp(ofSeconds(900));

    Plan part = part(shop(load).threshold(limit), "buy").plan();

    assertThat(Inspection.mistakes(part)).singleElement().asString().contains("warmUp");
    assertThat(part.thresholds()).containsExactly(limit);
  }

  @Test
  void listsTheNamesThatRun() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> part(shop(iterations(1)), "off"))
        .withMessageEndingWith("\"off\"; expected one of [shoppers, look, buy]");
  }

  @Test
  void skipsOmittedWorkloadsOfChain() {
    Threshold early = Metric.p95().below(TIME).until(TIME);
    Threshold late = Metric.p95().below(TIME).from(TIME);
    Plan.Builder plan = shop(users(1).hold(TIME)).threshold(early).threshold(late);
    plan.load("b", iterations(1)).startAfter("shoppers").scenario("s", _ -> {});
    plan.load("c", iterations(1)).startAfter("b").startAfter(TIME).scenario("s", _ -> {});

    assertThat(Inspection.workloads(part(plan, "c").plan()).getFirst().startsLater()).isFalse();
    assertThat(Inspection.workloads(part(plan, "c", "buy").plan()).getLast().after())
        .contains("shoppers");
    assertThat(part(plan, "c").omittedThresholds()).containsExactly(early, late);
    assertThat(part(plan, "buy").omittedThresholds()).containsExactly(late);
  }
}
