package io.orcastrike.report;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Validity;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.SmokeRules;
import java.io.IOException;
import org.junit.jupiter.api.Test;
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

    Gallery.assertIs(name, TextSummary.of(asSmokeRun(run.run(plan, 1))));
  }

  @Test
  void saysThatOrcaSentNoLoad() throws Exception {
    Plan plan =
        Plan.named("shop")
            .load("buyers", arrivalRate(perSecond(2)).hold(ofSeconds(1)))
            .scenario("buy", it -> it.step("pay", () -> pay(false)))
            .build();
    RunReport unsent = RunReportData.toBuilder(run.run(plan, 1)).validity(Validity.NO_LOAD).build();

    assertThat(asSmokeRun(unsent).loadAnswer().headline())
        .isEqualTo("the smoke run of shop did not work: Orca could not send the load as planned");
  }

  private static RunReport asSmokeRun(RunReport report) {
    return RunReportData.toBuilder(SmokeRules.apply(report, 0))
        .info(RunInfoData.toBuilder(report.info()).isSmoke(true).build())
        .build();
  }

  private void pay(boolean fails) throws Exception {
    run.sleep(90);
    if (fails) {
      throw new IOException("card refused");
    }
  }
}
