package io.orcastrike.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Clock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.micrometer.registry.otlp.OtlpConfig;
import io.micrometer.registry.otlp.OtlpMeterRegistry;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.testkit.SampleReports;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The registries that the documentation names accept the meters unchanged. */
class RegistriesTest {
  private static final Pattern SAMPLE =
      Pattern.compile(
          "orca_[a-z_]+\\{([a-z_]+=\"(?:[^\"\\\\\\n]|\\\\[\"\\\\n])*\",?)+\\} [0-9.E+-]+|.* NaN");

  @Test
  void prometheusReadsEverySample() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    for (RunReport report :
        List.of(SampleReports.failed(), SampleReports.hostile(), SampleReports.big())) {
      MicrometerSink sink = MicrometerSink.to(registry);
      sink.started(report.info());
      sink.progressed(SampleReports.progress(report, 2));
      sink.ended(report);
    }
    List<String> lines = List.of(registry.scrape().split("\n", -1));

    assertThat(lines)
        .filteredOn(line -> !line.startsWith("#") && !line.isEmpty())
        .hasSizeGreaterThan(2_000)
        .allMatch(line -> SAMPLE.matcher(line).matches());
    assertThat(lines)
        .filteredOn(line -> line.startsWith("# TYPE"))
        .contains(
            "# TYPE orca_iterations_total counter",
            "# TYPE orca_iterations_duration_seconds gauge",
            "# TYPE orca_iterations_duration_within_total counter",
            "# TYPE orca_requests_total counter",
            "# TYPE orca_requests_duration_within_total counter",
            "# TYPE orca_running gauge")
        .doesNotHaveDuplicates();
    registry.close();
  }

  @Test
  void prometheusShowsIdAndTagsOfLatestRun() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    RunReport report = SampleReports.passed();
    for (String id : List.of("first", "second")) {
      RunInfo info =
          RunInfoData.toBuilder(report.info()).runId(id).tags(Map.of("git commit", id)).build();
      MicrometerSink.to(registry).started(info);
    }

    assertThat(registry.scrape().lines().filter(line -> !line.startsWith("#")))
        .containsExactlyInAnyOrder(
            "orca_run_info{plan=\"shop\",run_id=\"second\"} 1",
            "orca_tag{name=\"git commit\",plan=\"shop\",value=\"second\"} 1.0");
    registry.close();
  }

  @Test
  void exportsToOpenTelemetry() {
    OtlpConfig silent = key -> key.equals("otlp.enabled") ? "false" : null;
    OtlpMeterRegistry registry = new OtlpMeterRegistry(silent, Clock.SYSTEM);
    RunReport report = SampleReports.failed();
    MicrometerSink.to(registry).ended(report);

    assertThat(registry.get("orca.iterations.started").functionCounter().count())
        .isEqualTo((double) report.iterationTotals().started());
    assertThat(registry.get("orca.running").gauge().value()).isZero();
    registry.close();
  }
}
