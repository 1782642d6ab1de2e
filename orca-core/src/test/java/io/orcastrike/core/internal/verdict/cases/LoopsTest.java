package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold.Kind;
import java.time.Duration;

/** A loop is judged by its laps. Here a lap takes 40.2 s, and there is no grace period. */
class LoopsTest extends Cases {
  @Case
  void passesUsersWhoEndedMostOfTheirLaps(int drones) throws Exception {
    loopFor(120);

    assertPasses(drones);
  }

  @Case
  void doesNotPassWhenNobodyEndedALap(int drones) throws Exception {
    loopFor(6);

    assertThat(reasons(assertBlamesTest(drones, Kind.INTERRUPTED))).doesNotContain("isActive");
  }

  @Case
  void countsOnlyTheLastLapAsInterrupted(int drones) throws Exception {
    loopFor(50).threshold(Metric.interrupted().below(0.1));

    assertThat(failed(assertBlamesTest(drones, Kind.INTERRUPTED)).getFirst().observed())
        .hasValueCloseTo((50 - 40.2) / 50, within(0.005));
  }

  private Plan.Builder loopFor(int seconds) {
    return plan.load("staff", users(5).hold(ofSeconds(seconds)).grace(Duration.ZERO))
        .scenario("work", this::work);
  }

  private void work(Iteration it) throws Exception {
    call(it, "log in", 10);
    while (it.isActive()) {
      for (int page = 0; page < 20; page++) {
        call(it, "page", 10);
        it.pause(ofSeconds(2));
      }
    }
  }
}
