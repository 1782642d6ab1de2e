package io.orcastrike.core.internal.probe;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.perIteration;
import static io.orcastrike.api.Metric.targetMax;
import static io.orcastrike.api.Metric.targetMean;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Cost;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.Script;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Probe;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.HdrHistogram.Recorder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RunProbesTest {
  private final Clock clock = new FreezeProofClock();

  private interface Start {
    AutoCloseable start(Probe.Recorder recorder) throws Exception;
  }

  private record Fake(String name, Start action) implements Probe {
    @Override
    public AutoCloseable start(Recorder recorder) throws Exception {
      return action.start(recorder);
    }
  }

  @Test
  void evaluatesThresholdsOnWhatArrivesAfterTheLoad() throws Exception {
    Probe pools =
        new Fake(
            "pools",
            recorder ->
                () -> {
                  pool(recorder, "a", 1);
                  pool(recorder, "b", 5);
                });

    RunReport report =
        run(
            pools,
            targetMax("pending").below(5),
            Threshold.parse("targetMean(pending{pool=\"a\"}) < 2"),
            targetMean("pending").above(2),
            targetMax("pend").below(9));

    assertThat(report.targetSeries()).hasSize(2);
    assertThat(report.thresholds().subList(0, 4))
        .extracting(ThresholdResult::state)
        .containsExactly(State.FAILED, State.PASSED, State.FAILED, State.NO_DATA);
    assertThat(report.reasons().getFirst())
        .contains("was 5")
        .contains("pending{pool=\"b\"} of shop");
  }

  @Test
  void roundsCostsForThresholds() throws Exception {
    Probe counting =
        new Fake(
            "shop",
            recorder ->
                () -> recorder.count("shop", "sqlStatements", Instant.EPOCH, now(), 6 * 5.04));

    RunReport report =
        run(
            counting,
            perIteration(Cost.SQL_STATEMENTS).atMost(5),
            Threshold.parse("perIteration(sqlStatements) <= 5.01"),
            perIteration(Cost.HTTP_CALLS).atMost(1));

    assertThat(report.iterationTotals().succeeded()).isEqualTo(6);
    assertThat(report.probes()).containsExactly(new ProbeResult("Fake", true));
    assertThat(report.thresholds().subList(0, 3))
        .extracting(ThresholdResult::state, ThresholdResult::observedText)
        .containsExactly(
            tuple(State.PASSED, "5"), tuple(State.FAILED, "5.04"), tuple(State.NO_DATA, "no data"));
  }

  @Test
  void pointsToTheProbesIfACostHasNoData() throws Exception {
    Probe silent = new Fake("shop", _ -> () -> {});

    RunReport report = run(silent, perIteration(Cost.SQL_STATEMENTS).atMost(5));

    assertThat(report.loadAnswer().next().getFirst().text())
        .startsWith("Make sure that the test or a probe records what this threshold names");
  }

  @Test
  void neitherPassesNorBlamesTheServiceIfItsHostHasSeveralAddresses() throws Exception {
    Probe ofOneInstance =
        new Fake(
            "shop",
            recorder -> {
              recorder.severalAddresses();
              return () -> recorder.count("shop", "sqlStatements", Instant.EPOCH, now(), 6 * 4);
            });

    RunReport limited = run(ofOneInstance, perIteration(Cost.SQL_STATEMENTS).atMost(5));

    assertThat(limited.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(limited.loadAnswer().next().getFirst().text()).contains("dns+", "one+");
    assertThat(run(ofOneInstance).verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void warnsAboutFailingProbeAndPasses() throws Exception {
    RunReport report =
        run(
            new Fake(
                "shop",
                _ -> {
                  throw new IOException("connection refused");
                }));

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.warnings()).contains("shop: connection refused");
  }

  @Test
  void abandonsProbesThatHang() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    Probe slowStart =
        new Fake(
            "a",
            _ -> {
              never.await();
              return () -> {};
            });
    Probe slowStop = new Fake("b", _ -> never::await);
    try (RunProbes first = probes(slowStart);
        RunProbes second = probes(slowStop)) {
      first.start(Duration.ZERO, () -> false);
      second.start(() -> false);
      second.stop(Duration.ZERO, () -> false);

      assertThat(first.warnings()).containsExactly("a: did not start within 0 s");
      assertThat(second.warnings()).singleElement().asString().startsWith("b: did not stop");
    }
  }

  private RunProbes probes(Probe probe) {
    return new RunProbes(List.of(probe), clock, Set.of(), 0, text -> text);
  }

  private Instant now() {
    return Instant.EPOCH.plusNanos(clock.wallNanos());
  }

  private void pool(Probe.Recorder recorder, String pool, double pending) {
    String name = "pending{pool=\"%s\"}".formatted(pool);
    TargetMetric metric = new TargetMetric("shop", name, TargetMetric.Kind.NUMBER, "pending");
    recorder.set(metric, Instant.EPOCH, now(), pending);
  }

  private RunReport run(Probe probe, Threshold... thresholds) throws Exception {
    Plan.Builder plan =
        Plan.named("tiny")
            .load("load", arrivalRate(perSecond(20)).hold(Duration.ofMillis(300)))
            .scenario("scenario", _ -> {});
    List.of(thresholds).forEach(plan::threshold);
    return new Script().plan(_ -> plan.build()).run().clock(clock).probe(probe).start().await();
  }
}
