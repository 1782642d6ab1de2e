package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import java.time.Duration;

/** The ordinary limits on errors judge the reads that end at a login page. */
class AwaitedLoginTest extends Cases {
  @Case
  void failsIfSessionsExpireInTheLastSecondsOfALongRun(int drones) throws Exception {
    plan.load("customers", users(3).hold(ofSeconds(300))).scenario("visit", it -> read(it, 292));

    assertThat(assertFails(drones, Kind.ERROR_RATE).measured().step("account").failed())
        .isBetween(9L, 27L);
  }

  @Case
  void failsAJourneyThatIsCutOffAfterItsSessionHasExpired(int drones) throws Exception {
    plan.load("customers", users(3).hold(ofSeconds(100)).grace(Duration.ZERO))
        .scenario(
            "visit",
            it -> {
              for (int page = 0; page < 80; page++) {
                read(it, 85);
              }
            });

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void passesUsersWhoLogInAgainAlsoIfTheyAreCutOffBeforeThat(int drones) throws Exception {
    plan.load("customers", users(3).hold(ofSeconds(30)).grace(Duration.ZERO))
        .scenario(
            "visit",
            it -> {
              read(it, 0);
              it.pause(ofSeconds(3));
              ClientIteration.of(it).loggingIn();
            });

    assertThat(assertPasses(drones).measured().failed()).isZero();
  }

  /** Requests a page, whose session expires at some second of the run. */
  private void read(Iteration it, int expiry) throws Exception {
    ClientRequest request = ClientIteration.of(it).request("account");
    request.run(
        () -> {
          run.sleep(10);
          if (now() >= expiry) {
            request.awaitLogin(new IllegalStateException("login page"), true);
          }
          return true;
        });
    it.pause(ofSeconds(1));
  }
}
