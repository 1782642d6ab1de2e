package io.orcastrike.report.internal.capacity;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.core.Script;
import io.orcastrike.report.CapacityFinder;
import io.orcastrike.report.InvalidSearchException;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.CapacityResult;
import io.orcastrike.result.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Searches for a number of users on two drones. The target serves 50 requests a second. */
@Timeout(60)
@Tag("machine")
class UserSearchTest {
  private static final Threshold FAST = Metric.p95().below(ofMillis(500));
  private static final Threshold FEW_ERRORS = Metric.errorRate().below(0.01);

  private final Semaphore worker = new Semaphore(1, true);

  @Test
  void spreadsUsersOverTheTimeThatTheyThink() throws Exception {
    Scenario body =
        it -> {
          it.step("page", this::serve);
          it.pause(ofSeconds(3));
        };

    // Together, 60 users would wait for up to 1.2 s.
    Trial trial = search(60, body, FAST).maxTrials(1).build().find().capacity().trials().getFirst();

    assertThat(trial.outcome()).as("%s", trial.reasons()).isEqualTo(Outcome.PASSED);
    assertThat(trial.achieved().orElseThrow()).isBetween(15.0, 25.0);
  }

  @Test
  void measuresUsersWhoLoopWithinOneIteration() throws Exception {
    Scenario body =
        it -> {
          while (true) {
            it.step("page", this::serve);
            it.pause(ofSeconds(1));
          }
        };
    CapacityFinder finder = search(10, body, FAST).maxTrials(1).build();

    Trial trial = finder.find().capacity().trials().getFirst();

    assertThat(trial.outcome()).as("%s", trial.reasons()).isEqualTo(Outcome.PASSED);
    assertThat(trial.achieved().orElseThrow()).isBetween(7.0, 13.0);
    assertThat(finder.warnings()).singleElement().asString().startsWith("users were cut off");
  }

  @Test
  void warnsOfItsSettingsInEveryOutput(@TempDir Path out) throws Exception {
    Scenario body =
        it -> {
          it.step("page", () -> {});
          it.pause(Duration.ofMillis(100));
        };
    CapacityResult result = search(2, body, FEW_ERRORS).maxTrials(1).folder(out).build().find();

    assertThat(TextSummary.of(result).brief()).containsOnlyOnce("no latency threshold");
    assertThat(result.files())
        .hasSize(3)
        .allSatisfy(
            file -> assertThat(Files.readString(file)).containsOnlyOnce("no latency threshold"));
  }

  @Test
  void measuresUsersWhoLoopWhileTheyAreActive() throws Exception {
    Scenario body =
        it -> {
          while (it.isActive()) {
            it.step("page", this::serve);
            it.pause(ofSeconds(1));
          }
        };
    CapacityFinder finder = search(10, body, FAST).maxTrials(1).build();

    Trial trial = finder.find().capacity().trials().getFirst();

    assertThat(trial.outcome()).as("%s", trial.reasons()).isEqualTo(Outcome.PASSED);
    assertThat(trial.achieved().orElseThrow()).isBetween(7.0, 13.0);
    assertThat(finder.warnings()).isEmpty();
  }

  @Test
  void letsEveryPacedUserStartBeforeItMeasures() throws Exception {
    Users paced = users(20).hold(ofSeconds(9)).pacing(ofSeconds(4));
    Scenario body = it -> it.userState("login", () -> it.step("log in", () -> "token"));

    CapacityResult result =
        search(paced, body, FEW_ERRORS).settle(ofSeconds(3)).maxTrials(1).build().find();

    assertThat(result.best().orElseThrow().warmUp().step("log in").count()).isEqualTo(20);
    assertThat(result.best().orElseThrow().measured().step("log in").count()).isZero();
  }

  @Test
  void letsTheLoadBuildUpForThePauseBetweenIterations() throws Exception {
    Users pausing = users(20).hold(ofSeconds(9)).pauseBetween(ofSeconds(4), ofSeconds(4));

    CapacityResult result =
        search(pausing, it -> it.step("page", () -> {}), FEW_ERRORS)
            .settle(ofSeconds(3))
            .maxTrials(1)
            .build()
            .find();

    assertThat(result.best().orElseThrow().info().load().getFirst())
        .endsWith("pausing 4 s, after a warm-up of 7 seconds");
  }

  @Test
  void failsTrialWhoseUsersFallBehindTheirPace() throws Exception {
    Users paced = users(20).hold(ofSeconds(9)).pacing(ofMillis(100));

    Trial trial =
        search(paced, it -> it.step("page", this::serve), FEW_ERRORS)
            .maxTrials(1)
            .build()
            .find()
            .capacity()
            .trials()
            .getFirst();

    assertThat(trial.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(trial.faults()).hasOnlyElementsOfType(Fault.PaceMissed.class).isNotEmpty();
  }

  @Test
  void passesSteadyWaitThatTheLimitAllows() throws Exception {
    Threshold patient = Metric.p95().below(ofSeconds(3));

    // 70 users wait for 1.4 s each, far longer than the first ones did.
    CapacityResult result =
        search(70, it -> it.step("page", this::serve), patient)
            .settle(ofSeconds(4))
            .hold(ofSeconds(4))
            .maxTrials(1)
            .build()
            .find();

    Trial trial = result.capacity().trials().getFirst();
    assertThat(trial.outcome()).as("%s", trial.reasons()).isEqualTo(Outcome.PASSED);

    assertThat(TextSummary.of(result).brief()).doesNotContain("Warning");
  }

  @Test
  void refusesThresholdWithAPeriod() {
    assertThatThrownBy(() -> search(4, _ -> {}, FAST.from(ofSeconds(5))).build())
        .isInstanceOf(InvalidSearchException.class)
        .hasMessageContaining("applies to a part");
  }

  @Test
  void warnsIfNoThresholdLimitsTheWaitOfUsers() throws Exception {
    assertThat(search(4, _ -> {}, FEW_ERRORS).build().warnings())
        .singleElement()
        .asString()
        .startsWith("no latency threshold");
  }

  @Test
  void endsSearchIfThresholdHasNoData() throws Exception {
    Scenario body = it -> it.step(it.number() == 0 ? "log in" : "page", this::serve);
    Threshold login = Metric.p95().step("log in").below(ofSeconds(1));

    CapacityResult result = search(4, body, login).settle(ofSeconds(2)).build().find();

    assertThat(result.capacity().trials()).isEmpty();
    assertThat(TextSummary.of(result).text())
        .containsIgnoringWhitespaces("ended the search", "has no data");
  }

  @Test
  void searchesOnlyTheRateOfMixedPlanAndSaysSo() throws Exception {
    Plan mixed =
        Plan.named("mixed")
            .load("visitors", arrivalRate(perSecond(50)).hold(ofSeconds(9)))
            .scenario("visit", _ -> {})
            .load("office", users(5).hold(ofSeconds(9)))
            .scenario("export", _ -> {})
            .threshold(FAST)
            .build();

    assertThat(CapacityFinder.of(new Script().plan(_ -> mixed)::run).build().warnings())
        .containsExactly(
            "only the arrival rate is searched: every trial also has the 5 users of workload"
                + " \"office\"");
  }

  private void serve() throws InterruptedException {
    worker.acquire();
    try {
      Thread.sleep(20);
    } finally {
      worker.release();
    }
  }

  private static CapacityFinder.Builder search(int users, Scenario body, Threshold threshold) {
    return search(users(users).hold(ofSeconds(9)), body, threshold);
  }

  private static CapacityFinder.Builder search(Users users, Scenario body, Threshold threshold) {
    Script script = new Script().load(users.grace(ofSeconds(3)), body);
    return CapacityFinder.of(() -> script.run().drones(2).maxLag(ofSeconds(30)))
        .thresholds(List.of(threshold))
        .settle(Duration.ZERO)
        .hold(ofSeconds(2))
        .repeats(1);
  }
}
