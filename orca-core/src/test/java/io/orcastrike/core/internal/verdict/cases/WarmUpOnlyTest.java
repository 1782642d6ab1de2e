package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that run only in the warm-up, such as a login. */
class WarmUpOnlyTest extends Cases {
  @Case
  void warnsOfOneThatBrokeALimitThere(int drones) throws Exception {
    logIn(5_000).threshold(p95().eachRequest().below(ofMillis(500)));

    assertThat(assertPasses(drones, Part.SERVICE_WARNING).loadAnswer().headline())
        .endsWith("\"log in\" ran only in the warm-up, where it took up to 5 s (limit 500 ms)");
  }

  @ParameterizedTest
  @CsvSource({
    "400, p95(each request) < 500 ms",
    "5000, p95(each request except log in) < 500 ms",
    "5000, p95(step page) < 500 ms"
  })
  void saysNothingOfOneThatBrokeNone(int millis, String limit) throws Exception {
    logIn(millis).threshold(Threshold.parse(limit));

    assertPasses(1);
  }

  private Plan.Builder logIn(int millis) {
    return plan.load("shoppers", users(6).hold(ofSeconds(20)).warmUp(ofSeconds(10)))
        .scenario(
            "buy",
            it -> {
              if (it.userState("session", AtomicBoolean::new).compareAndSet(false, true)) {
                call(it, "log in", millis);
              }
              call(it, "page", now() < 8 ? 900 : 100); // slow only while it warms up
            });
  }
}
