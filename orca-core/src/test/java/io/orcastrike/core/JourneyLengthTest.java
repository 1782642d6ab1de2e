package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import org.junit.jupiter.api.Test;

/** Tests a debug run of a five-minute journey. */
class JourneyLengthTest {
  private static final ArrivalRate ARRIVALS = arrivalRate(perSecond(1)).hold(ofMinutes(1));

  @Test
  void includesSkippedThinkTime() throws Exception {
    DebugRun run = DebugRun.of(test(ARRIVALS));

    DebugRun.ScenarioResult result = run.results().getFirst();
    assertThat(result.length().minus(result.duration())).isEqualTo(ofMinutes(5));
    assertThat(run.warnings()).isEmpty();
  }

  @Test
  void warnsIfTheLastArrivalsCannotFinish() throws Exception {
    assertThat(DebugRun.of(test(ARRIVALS.grace(ofMinutes(2)))).warnings())
        .singleElement()
        .asString()
        .contains("\"buy\"", "longer than the grace period of 120 s");
  }

  @Test
  void warnsOnlyIfNoUserCanFinish() throws Exception {
    assertThat(DebugRun.of(test(users(1).hold(ofMinutes(10)))).warnings()).isEmpty();
    assertThat(DebugRun.of(test(users(1).hold(ofMinutes(1)))).warnings())
        .singleElement()
        .asString()
        .contains("no user will reach its end");
  }

  @Test
  void endsAnEndlessLoopAndReportsCaughtErrors() throws Exception {
    Scenario endless =
        it -> {
          while (true) {
            try {
              it.pause(ofMinutes(1));
              it.step("read", () -> it.require("works", false));
            } catch (Exception _) {
              // continues after any error
            }
          }
        };

    DebugRun run =
        DebugRun.of(
            Orca.test(
                () ->
                    _ ->
                        Plan.named("shop")
                            .load("visitors", ARRIVALS)
                            .scenario("watch", endless)
                            .build()));

    assertThat(run.results().getFirst().failure()).isEmpty();
    assertThat(run.warnings())
        .satisfiesExactly(
            first -> assertThat(first).contains("takes more than"),
            second -> assertThat(second).contains("caught 101 errors"));
  }

  private static Orca.Builder test(LoadProfile load) {
    return Orca.test(
        () ->
            _ ->
                Plan.named("shop")
                    .load("visitors", load)
                    .scenario(
                        "buy",
                        it -> {
                          it.step("read", () -> {});
                          it.pause(ofMinutes(5));
                        })
                    .build());
  }
}
