package io.orcastrike.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.orcastrike.core.internal.export.CommonMetrics;
import io.orcastrike.fixtures.Disrupted;
import io.orcastrike.fixtures.Outcomes;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.ConnectionResultData;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.result.internal.ProgressDataBuilder;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.testkit.ResultSinkContract;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MicrometerSinkTest extends ResultSinkContract {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private int sinks;

  @Override
  protected ResultSink sink() {
    return MicrometerSink.to(registry).tag("sink", Integer.toString(sinks++));
  }

  @Override
  protected ResultSink brokenSink() {
    return MicrometerSink.to(
        new SimpleMeterRegistry() {
          @Override
          protected <T> Gauge newGauge(Meter.Id id, @Nullable T object, ToDoubleFunction<T> value) {
            throw new IllegalStateException("no more meters");
          }
        });
  }

  @Override
  protected void assertReported(RunReport report) {
    Tags sink = Tags.of("sink", "0", "plan", report.info().plan());
    assertThat(gauge("orca.running", sink)).isZero();
    assertThat(gauge("orca.verdict", sink.and("verdict", CommonMetrics.word(report.verdict()))))
        .isEqualTo(1);
    assertThat(count("orca.iterations.started", sink))
        .isEqualTo(report.iterationTotals().started());
    assertThat(count("orca.iterations.dropped", sink.and("cause", "limit")))
        .isEqualTo(report.iterationTotals().dropped().limit());
    for (ThresholdResult threshold : report.thresholds()) {
      Tags its =
          sink.and("threshold", threshold.expression())
              .and("state", CommonMetrics.word(threshold.state()));
      assertThat(gauge("orca.threshold.state", its)).isEqualTo(1);
    }
    for (Stats scenario : report.measured().children()) {
      Tags its = sink.and("scenario", scenario.name());
      assertReported("orca.requests", its, scenario);
      assertReported("orca.iterations", its, scenario.iterations());
      scenario
          .requests()
          .forEach(each -> assertReported("orca.steps", its.and("step", each.name()), each));
    }
  }

  @Test
  void publishesADisruptionWithItsRecoveryAndItsRequests() {
    RunReport report = Disrupted.run(SampleReports.failed(), "restart");
    Tags its = Tags.of("disruption", "restart");
    MicrometerSink sink = MicrometerSink.to(registry);
    sink.started(report.info());

    assertThat(List.of(1, 2, 7, 8))
        .map(
            second -> {
              sink.progressed(SampleReports.progress(report, second));
              return gauge("orca.disruption.active", its);
            })
        .containsExactly(0.0, 1.0, 1.0, 0.0);
    sink.ended(report);

    assertThat(gauge("orca.disruption.recovery.seconds", its)).isEqualTo(4);
    assertThat(count("orca.requests", Tags.empty())).isEqualTo(2 * report.measured().count());
    assertThat(count("orca.responses", Tags.of("status", "503"))).isEqualTo(2 * 3);
  }

  @Test
  void saysOnceThatMetersWereLeftOut() {
    Meters meters = Meters.in(registry, Tags.empty());
    LongStream.range(0, 20_000).forEach(i -> meters.gauge("g" + i, Tags.empty(), i));
    meters.checkLimit();

    meters.gauge("another", Tags.empty(), 1);

    assertThatIllegalStateException()
        .isThrownBy(meters::checkLimit)
        .withMessageStartingWith("more than 20,000 meters");
    meters.checkLimit();
    assertThat(registry.getMeters()).hasSize(20_000);
  }

  private void assertReported(String what, Tags its, Stats stats) {
    assertThat(count(what, its)).isEqualTo(stats.count());
    assertThat(count(what, its.and("outcome", "succeeded"))).isEqualTo(stats.succeeded());
    Distribution times = stats.timesMicros();
    String name = what + ".duration";
    assertThat(gauge(name, its.and("quantile", "0.99")))
        .isEqualTo(times.percentile(99).orElseThrow() / 1e6);
    assertThat(gauge(name, its.and("quantile", "1"))).isEqualTo(times.max().orElseThrow() / 1e6);
    assertThat(count(name + ".within", its.and("le", "+Inf"))).isEqualTo(times.count());
    assertThat(count(name + ".within", its.and("le", "0.005")))
        .isEqualTo(Math.round(times.shareAtOrBelow(5_000).orElseThrow() * times.count()));
  }

  @Test
  void publishesStatusesSizesSharesAndFractions() {
    MicrometerSink.to(registry).ended(SampleReports.failed());

    assertThat(count("orca.responses", Tags.of("status", "200"))).isEqualTo(2_000);
    assertThat(count("orca.responses", Tags.of("status", "503"))).isEqualTo(3);
    assertThat(count("orca.requests.sent.bytes", Tags.empty())).isEqualTo(200_300);
    assertThat(count("orca.requests.received.bytes", Tags.empty())).isEqualTo(4_000_000);
    assertThat(count("orca.custom.share", Tags.of("outcome", "hit"))).isEqualTo(750);
    assertThat(count("orca.custom.share", Tags.of("outcome", "miss"))).isEqualTo(250);
    assertThat(gauge("orca.custom.distribution.mean", Tags.of("name", "shop-score")))
        .isEqualTo(0.625);
  }

  @Test
  void hasOnlyTheOutcomeOfTheLatestRunAsItsVerdict() {
    RunReport report = SampleReports.passed();
    MicrometerSink earlier = MicrometerSink.to(registry);
    earlier.ended(report);
    earlier.concluded(report.outcome(Deliveries.NONE));

    MicrometerSink sink = MicrometerSink.to(registry);
    sink.ended(report);
    assertThat(registry.find("orca.verdict").gauges()).isEmpty();
    sink.concluded(Outcomes.worse(report));

    assertThat(registry.find("orca.verdict").gauges())
        .map(gauge -> gauge.getId().getTag("verdict"))
        .containsExactly("worse");
  }

  @Test
  void countsWarningsBesideVerdict() {
    MicrometerSink.to(registry)
        .ended(
            SampleReports.builder("shop")
                .fault(new Fault.CheckFailed("ok", 8, 100))
                .fault(new Fault.Message(Fault.Topic.DRONE, "late"))
                .build());

    assertThat(gauge("orca.verdict.warnings", Tags.empty())).isEqualTo(2);
  }

  @Test
  void keepsStepsOfOneNameApartAndCountsEachRequestOnce() {
    Duration time = Duration.ofMillis(1);
    MicrometerSink.to(registry)
        .ended(
            SampleReports.builder("shop")
                .succeeded("buy", 7, time)
                .step("buy", "pay", 2, time)
                .group("buy", "pay", 5, time)
                .step("buy", "pay", "price", 10, time)
                .step("buy", "price", 7, time)
                .phase("buy", "price", "connect", 1, time)
                .build());

    assertThat(count("orca.iterations", Tags.empty())).isEqualTo(7);
    assertThat(count("orca.requests", Tags.empty())).isEqualTo(19);
    assertThat(count("orca.steps", Tags.of("kind", "request"))).isEqualTo(19);
    assertThat(count("orca.steps", Tags.of("step", "pay"))).isEqualTo(7);
    assertThat(count("orca.steps", Tags.of("step", "price", "parent", "pay"))).isEqualTo(10);
    assertThat(count("orca.steps", Tags.of("step", "price", "parent", ""))).isEqualTo(7);
  }

  @Test
  void countsConnectionsByScenarioAndProtocol() {
    MicrometerSink.to(registry)
        .ended(
            RunReportData.toBuilder(SampleReports.failed())
                .connections(
                    List.of(
                        new ConnectionResultData(
                            "buy", "sse", 9, 1, 4, OptionalDouble.empty(), List.of()),
                        new ConnectionResultData(
                            "buy", "grpc", 5, 3, 2, OptionalDouble.empty(), List.of())))
                .build());

    Tags tags = Tags.of("scenario", "buy", "protocol", "sse");
    assertThat(count("orca.connections.opened", tags)).isEqualTo(9);
    assertThat(count("orca.connections.ended", tags)).isEqualTo(1);
    assertThat(count("orca.connections.lost", tags)).isEqualTo(4);
  }

  @Test
  void publishesChecksAndCustomMetricsDuringAndAfterRun() {
    DistributionBuilder sizes = new DistributionBuilder();
    DoubleStream.of(1, 2, 9).mapToLong(CustomValuesData::scale).forEach(sizes::record);
    RunReport report =
        RunReportData.toBuilder(SampleReports.failed())
            .checks(List.of(new CheckResult("buy", "has total", 7, 2, 0)))
            .counters(Map.of("balance", 12L))
            .distributions(Map.of("cart size", new CustomValuesData(false, sizes.build())))
            .build();
    Tags failed = Tags.of("scenario", "buy", "check", "has total", "outcome", "failed");
    Tags size = Tags.of("name", "cart size");
    MicrometerSink sink = MicrometerSink.to(registry);
    sink.started(report.info());

    sink.progressed(SampleReports.progress(report, 2));
    assertThat(count("orca.checks", failed)).isEqualTo(2);
    assertThat(gauge("orca.custom.counter", Tags.of("name", "balance"))).isEqualTo(12);
    assertThat(count("orca.custom.distribution.values", size)).isEqualTo(3);
    assertThat(gauge("orca.custom.distribution.mean", size)).isEqualTo(4);
    assertThat(gauge("orca.custom.distribution", size.and("quantile", "0.5"))).isEqualTo(2);

    sink.ended(
        RunReportData.toBuilder(report)
            .checks(List.of(new CheckResult("buy", "has total", 7, 3, 0)))
            .counters(Map.of("balance", -5L))
            .build());
    assertThat(count("orca.checks", failed)).isEqualTo(3);
    assertThat(gauge("orca.custom.counter", Tags.of("name", "balance"))).isEqualTo(-5);
  }

  @Test
  void clearsStateOfThresholdThatIsNoLongerListed() {
    RunReport failing = SampleReports.failed();
    RunReport recovered = RunReportData.toBuilder(failing).thresholds(List.of()).build();
    MicrometerSink sink = MicrometerSink.to(registry);
    sink.started(failing.info());

    sink.progressed(SampleReports.progress(failing, 2));
    assertThat(thresholdStates()).contains(1.0);
    sink.progressed(SampleReports.progress(recovered, 3));
    assertThat(thresholdStates()).containsOnly(0.0);

    sink.progressed(SampleReports.progress(failing, 4));
    assertThat(thresholdStates()).contains(1.0);
    sink.ended(recovered);
    assertThat(thresholdStates()).containsOnly(0.0);
  }

  private List<Double> thresholdStates() {
    return registry.get("orca.threshold.state").gauges().stream().map(Gauge::value).toList();
  }

  @Test
  void countersNeverDecrease() {
    RunReport report = SampleReports.failed();
    MicrometerSink sink = MicrometerSink.to(registry);
    sink.started(report.info());
    sink.progressed(SampleReports.progress(report, 2));
    long before = count("orca.iterations.started", Tags.empty());
    sink.progressed(SampleReports.progress(SampleReports.neverBegan(), 3));

    assertThat(before).isPositive();
    assertThat(count("orca.iterations.started", Tags.empty())).isEqualTo(before);
  }

  @Test
  void showsLatestSettledValueOfTargetUntilItIsStale() {
    RunReport report = SampleReports.passed();
    TargetMetric heap = new TargetMetric("shop:8080", "heap", TargetMetric.Kind.BYTES, "heap used");
    List<TargetSeries.Point> points =
        List.of(new TargetSeries.Point(1, 2, 7, 7), new TargetSeries.Point(4, 5, 0, 0));
    ProgressDataBuilder progress =
        ProgressData.toBuilder(SampleReports.progress(report, 5))
            .targetSeries(List.of(new TargetSeries(heap, points)));
    MicrometerSink sink = MicrometerSink.to(registry);
    sink.started(report.info());
    Tags tags = Tags.of("source", "shop:8080", "metric", "heap");

    sink.progressed(progress.build());
    assertThat(gauge("orca.target", tags)).isEqualTo(7);

    sink.progressed(progress.elapsed(Duration.ofSeconds(16)).build());
    assertThat(gauge("orca.target", tags)).isNaN();
  }

  @Test
  void newRunReplacesPreviousRun() {
    for (int run = 0; run < 3; run++) {
      MicrometerSink sink = MicrometerSink.to(registry);
      sink.ended(SampleReports.passed());
      sink.concluded(SampleReports.passed().outcome(Deliveries.NONE));
      sink.close();
    }
    int meters = registry.getMeters().size();
    RunReport other = SampleReports.named("another");
    MicrometerSink.to(registry).ended(other);

    assertThat(gauge("orca.verdict", Tags.of("plan", SampleReports.passed().info().plan())))
        .isOne();
    assertThat(registry.getMeters()).hasSizeGreaterThan(meters);
    MicrometerSink again = MicrometerSink.to(registry);
    again.started(other.info());
    assertThat(registry.getMeters()).hasSize(meters + 1 + other.info().tags().size());
  }

  @Test
  void removesMetersAtEndWhenConfigured() {
    registry.counter("of.somebody.else");
    MicrometerSink sink = MicrometerSink.to(registry).removedAtEnd();
    sink.ended(SampleReports.big());
    assertThat(registry.getMeters()).hasSizeGreaterThan(100);
    sink.close();

    assertThat(registry.getMeters()).hasSize(1);
  }

  @Test
  void metersSurviveWithOnlyRegistryReference() {
    RunReport report = SampleReports.passed();
    MicrometerSink.to(registry).ended(report);
    System.gc();

    assertThat(count("orca.iterations.started", Tags.empty()))
        .isEqualTo(report.iterationTotals().started());
  }

  private long count(String name, Tags tags) {
    return registry.get(name).tags(tags).functionCounters().stream()
        .mapToLong(counter -> (long) counter.count())
        .sum();
  }

  private double gauge(String name, Tags tags) {
    return registry.get(name).tags(tags).gauge().value();
  }
}
