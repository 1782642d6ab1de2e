package io.orcastrike.elasticsearch;

import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Interval;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.DroneIntervalDataBuilder;
import io.orcastrike.result.internal.DroneStatsData;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.SwarmIntervalData;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** Delivers runs to sinks, as the leader does. */
final class Deliveries {
  private Deliveries() {}

  /** Returns a namespace that nobody else has. */
  static String namespace() {
    return "t" + UUID.randomUUID().toString().replace("-", "");
  }

  /** Returns a report that differs in its run only. */
  static RunReport anotherRun(RunReport report) {
    return with(report, report.info().runId() + "b", report.info().tags());
  }

  /** Returns a report that differs in its tags only. */
  static RunReport withTags(RunReport report, Map<String, String> tags) {
    return with(report, report.info().runId(), tags);
  }

  /** Returns the report with a finding, and with one metric from two sources. */
  static RunReport probed(RunReport report) {
    List<TargetSeries.Point> points =
        List.of(new TargetSeries.Point(0, 2, 3, 4), new TargetSeries.Point(8, 9, 0.25, 0.25));
    return RunReportData.toBuilder(report)
        .targetSeries(
            List.of(
                new TargetSeries(pending("shop:8080"), points),
                new TargetSeries(pending("shop:8081"), points)))
        .findings(
            List.of(
                FindingData.builder("4 threads were waiting", pending("shop:8080"), 0.75)
                    .kind(Finding.Kind.LOCK)
                    .method(Optional.of("Stock.take"))
                    .line(OptionalLong.of(7))
                    .resource(Optional.of("Stock"))
                    .handler(Optional.of("Orders.buy"))
                    .build()))
        .build();
  }

  static TargetMetric pending(String source) {
    return new TargetMetric(source, "pending{pool=\"a.b\"}", TargetMetric.Kind.WAITING, "waiting");
  }

  private static RunReport with(RunReport report, String runId, Map<String, String> tags) {
    return RunReportData.toBuilder(report)
        .info(RunInfoData.toBuilder(report.info()).runId(runId).tags(tags).build())
        .build();
  }

  /** Makes up what was recorded of a report: the same of each drone, in two intervals. */
  static List<RecordedInterval> recorded(RunReport report) {
    List<RecordedInterval> all = new ArrayList<>();
    for (int from = 0; from < 20; from += 10) {
      for (DroneResult drone : report.drones()) {
        all.add(interval(report, drone, from));
      }
      Interval whole = report.timeline().get(from);
      for (Interval next : report.timeline().subList(from + 1, from + 10)) {
        whole = whole.join(next);
      }
      all.add(new SwarmIntervalData(whole, report.drones().size(), 0));
    }
    return all;
  }

  private static DroneInterval interval(RunReport report, DroneResult drone, int from) {
    return DroneIntervalDataBuilder.builder()
        .drone(drone.number())
        .name(drone.name())
        .process(drone.process())
        .number(from)
        .fromSecond(from)
        .toSecond(from + 10)
        .measured(report.measured())
        .warmUp(report.warmUp())
        .iterationTotals(drone.iterationTotals())
        .isLastPart(true)
        .stats(
            new DroneStatsData(
                drone.lagMicros(),
                drone.wakeUpLagMicros(),
                Optional.of(new DroneHealthData(0.5, 0, 64)),
                2))
        .build();
  }

  /** Reads what a run recorded. */
  static List<RecordedInterval> recorded(Path folder) throws IOException {
    List<RecordedInterval> all = new ArrayList<>();
    try (IntervalReader record = IntervalReader.open(folder)) {
      for (RecordedInterval next = record.next(); next != null; next = record.next()) {
        all.add(next);
      }
    }
    return all;
  }

  /** Hands a sink a whole run, and closes it. */
  static void deliver(ElasticsearchSink sink, RunReport report, List<RecordedInterval> recorded)
      throws IOException, InterruptedException {
    try (sink) {
      sink.started(report.info());
      for (RecordedInterval interval : recorded) {
        sink.recorded(interval);
      }
      sink.progressed(SampleReports.progress(report, 20));
      sink.ended(report);
      sink.concluded(report.outcome(io.orcastrike.result.Deliveries.NONE));
    }
  }

  static void deliver(ElasticsearchSink sink, RunReport report)
      throws IOException, InterruptedException {
    deliver(sink, report, recorded(report));
  }
}
