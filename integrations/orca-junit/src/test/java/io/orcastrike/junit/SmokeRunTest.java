package io.orcastrike.junit;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.count;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.testkit.OrcaAssertions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Every output of a smoke run says that it was one, and agrees with the build. */
@Tag("slow")
@Timeout(120)
@ExtendWith(OutputOnFailure.class)
class SmokeRunTest {
  @TempDir Path folder;

  /** A smoke run of this test is over before its warm-up is. */
  static final class Shop implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      String fault = parameters.text("fault", "");
      return Plan.named("shop")
          .load("buyers", arrivalRate(perSecond(100)).hold(ofMinutes(1)).warmUp(ofSeconds(10)))
          .scenario("buy", it -> it.step("pay", () -> pay(fault.equals("error"))))
          .threshold(p95().below(ofSeconds(1)))
          .build();
    }

    private static void pay(boolean fails) throws IOException {
      if (fails) {
        throw new IOException("card refused");
      }
    }
  }

  static class Healthy {
    @OrcaTest(Shop.class)
    void runs() {}
  }

  static class Broken {
    @OrcaTest(value = Shop.class, parameters = "fault=error")
    void runs() {}
  }

  @ParameterizedTest
  @CsvSource({"false, SMOKE_OK, SMOKE OK", "true, SMOKE_BROKEN, SMOKE BROKEN"})
  void filesAgreeWithTheBuild(boolean isBroken, Verdict verdict, String words) throws Exception {
    Class<?> tests = isBroken ? Broken.class : Healthy.class;
    int failures = isBroken ? 1 : 0;

    EngineTestKit.engine("junit-jupiter")
        .configurationParameter("orca.out", folder.toString())
        .configurationParameter("orca.maxLag", "1h")
        .configurationParameter("orca.smoke", "true")
        .configurationParameter("orca.smoke.duration", "1s")
        .selectors(selectClass(tests))
        .execute()
        .testEvents()
        .assertStatistics(stats -> stats.succeeded(1 - failures).failed(failures));

    Path files = folder.resolve(tests.getName()).resolve("runs");
    RunOutcome stored = ResultJson.read(files.resolve("result.json"));
    assertThat(stored.report().verdict()).isEqualTo(verdict);
    assertThat(stored.passed()).isEqualTo(!isBroken);
    for (String name : List.of("result.json", "report.html", "summary.md", "junit.xml")) {
      assertThat(files.resolve(name))
          .content()
          .contains(words, "the smoke run of shop")
          .doesNotContain("PASSED", "FAILED");
    }
    assertThat(files.resolve("junit.xml"))
        .content()
        .contains("tests=\"1\" failures=\"%s\" errors=\"0\"".formatted(failures));
  }

  /** The run is all warm-up. */
  @ParameterizedTest
  @CsvSource({
    "12, 0, '', SMOKE_BROKEN",
    "3, 0, checkRate(price) >= 95%, SMOKE_BROKEN",
    "2, 0, '', SMOKE_OK",
    "11, 1, '', SMOKE_OK",
    "12, 0, checkRate(price) >= 90%, SMOKE_OK",
    "12, 0, checkRate(price) >= 99% from 30 s, SMOKE_BROKEN"
  })
  void isBrokenByACheckThatNeverPasses(int failed, int passed, String limit, Verdict verdict)
      throws Exception {
    Plan.Builder plan =
        Plan.named("shop")
            .load("buyers", arrivalRate(perSecond(100)).hold(ofMinutes(1)).warmUp(ofSeconds(10)))
            .scenario(
                "buy",
                it -> {
                  if (it.number() < failed + passed) {
                    it.check("price", it.number() < passed);
                  }
                });
    if (!limit.isEmpty()) {
      plan.threshold(Threshold.parse(limit));
    }

    RunReport report =
        Orca.test(() -> _ -> plan.build())
            .smoke(0)
            .maxDuration(Duration.ofMillis(200))
            .jvmWarmUp(JvmWarmUp.NONE)
            .clock(new FreezeProofClock())
            .start()
            .await();

    assertThat(report.verdict()).isEqualTo(verdict);
    assertThat(report.loadAnswer().headline().contains("check \"price\" failed " + failed))
        .isEqualTo(verdict == Verdict.SMOKE_BROKEN);
  }

  @Test
  void ignoresAThresholdThatWouldAbortTheRunAndShowsItToNoSink() throws Exception {
    List<ThresholdResult> shown = new CopyOnWriteArrayList<>();
    List<RunOutcome> concluded = new CopyOnWriteArrayList<>();
    ResultSink sink =
        new ResultSink() {
          @Override
          public String name() {
            return "sink";
          }

          @Override
          public void progressed(Progress progress) {
            shown.addAll(progress.thresholds());
          }

          @Override
          public void concluded(RunOutcome outcome) {
            concluded.add(outcome);
          }
        };
    Plan plan = browse(4).threshold(count().atMost(1).abort()).build();

    RunOutcome outcome = outcome(smoke(plan).sink(sink));

    OrcaAssertions.assertThat(outcome.report()).passed().succeededIterations().isEqualTo(40);
    assertThat(outcome.report().verdict()).isEqualTo(Verdict.SMOKE_OK);
    assertThat(shown).isEmpty();
    assertThat(concluded).containsExactly(outcome);
  }

  @Test
  void isNeitherStoredNorCompared() throws Exception {
    Plan plan = browse(1).build();
    Path kept = folder.resolve("kept");
    Baseline baseline = Baseline.in(kept).accepting();

    RunOutcome outcome =
        outcome(smoke(plan).results(ResultFiles.in(folder.resolve("out")).against(baseline)));

    assertThat(outcome.toString()).startsWith("SMOKE OK");
    assertThat(kept).doesNotExist();
    assertThat(folder.resolve("out/summary.md"))
        .content()
        .containsIgnoringWhitespaces("not stored or compared, because it is a smoke run");
    RunReport run = outcome.report();
    assertThat(RunComparer.runs(run, run, CompareSettings.DEFAULT).outcome())
        .isEqualTo(Outcome.NOT_COMPARABLE);
  }

  @ParameterizedTest
  @CsvSource({"true, SMOKE_OK", "false, SMOKE_BROKEN"})
  void isBrokenByALostWrite(boolean stores, Verdict verdict) throws Exception {
    Ledger orders = Ledger.named("orders");
    List<String> stored = new CopyOnWriteArrayList<>();
    Plan plan =
        Plan.named("shop")
            .load("buyers", arrivalRate(perSecond(10)).hold(ofSeconds(1)))
            .scenario("buy", it -> it.write(orders, id -> it.step("order", () -> stored.add(id))))
            .verify(
                orders,
                ofSeconds(1),
                (_, found) -> stored.stream().skip(stores ? 0 : 1).forEach(found))
            .finalCheck("sold out", _ -> assertThat(stored).hasSize(1_000))
            .build();

    RunOutcome outcome = outcome(smoke(plan));

    assertThat(outcome.report().verdict()).isEqualTo(verdict);
    assertThat(outcome.answer().headline().contains("lost")).isEqualTo(!stores);
  }

  private static Plan.Builder browse(int seconds) {
    return Plan.named("shop")
        .load("visitors", arrivalRate(perSecond(10)).hold(ofSeconds(seconds)))
        .scenario("browse", it -> it.step("home", () -> "page"));
  }

  private static Orca.Builder smoke(Plan plan) {
    return Orca.test(() -> _ -> plan).clock(new FreezeProofClock()).maxLag(ofHours(1)).smoke(0);
  }

  private static RunOutcome outcome(Orca.Builder builder) throws Exception {
    try (Run run = builder.start()) {
      return run.outcome();
    }
  }
}
