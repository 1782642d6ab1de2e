package io.orcastrike.report;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.SmokeRules;
import java.io.IOException;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers of the {@link Gallery} for smoke runs of a service that is too slow. */
@Timeout(60)
class SmokeGalleryTest {
  private final SimulatedRun run = new SimulatedRun();

  @ParameterizedTest
  @CsvSource({"smoke-ok, -1", "smoke-broken-in-warm-up, 3"})
  void judgesOnlyWhetherTheTestWorks(String name, long failing) throws Exception {
    Plan plan =
        Plan.named("shop")
            .load("buyers", arrivalRate(perSecond(2)).hold(ofSeconds(10)).warmUp(ofSeconds(5)))
            .scenario("buy", it -> it.step("pay", () -> pay(it.number() == failing)))
            .threshold(p95().below(ofMillis(50)))
            .build();
    RunReport report = run.run(plan, 1);
    RunReport smoke =
        RunReportData.toBuilder(SmokeRules.apply(report, 0))
            .info(RunInfoData.toBuilder(report.info()).isSmoke(true).build())
            .build();

    Gallery.assertIs(name, TextSummary.of(smoke));
  }

  private void pay(boolean fails) throws Exception {
    run.sleep(90);
    if (fails) {
      throw new IOException("card refused");
    }
  }
}
