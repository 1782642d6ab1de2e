package io.orcastrike.elasticsearch;

import io.orcastrike.core.internal.export.CommonMetrics;
import io.orcastrike.elasticsearch.DataStreams.Dataset;
import io.orcastrike.elasticsearch.internal.Datasets;
import io.orcastrike.elasticsearch.internal.Fields;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Finding;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Creates the documents for a run's final results.
 *
 * <p>A stored document never changes, and the outcome depends on whether the figures were stored.
 * So all figures are sent without a verdict, and the run's totals once more with its outcome.
 */
final class SummaryDocuments {
  private final RunDocuments run;
  private final RunReport report;
  private final Instant at;

  SummaryDocuments(RunDocuments run, RunReport report) {
    this.run = run;
    this.report = report;
    this.at = run.info().startedAt().plus(report.elapsed());
  }

  /** Returns all figures. */
  List<Document> all() {
    List<Document> all = new ArrayList<>();
    all.add(run.end(Dataset.SUMMARY, whole(Datasets.SUMMARY_OF_LOAD), "load"));
    report.measured().children().forEach(scenario -> all.add(of(scenario)));
    all.addAll(
        new SeriesDocuments(
                run, Dataset.SUMMARY, begin(Datasets.SUMMARY_OF_SERIES), List.of("series"))
            .of(report.measured(), report.warmUp()));
    report.connections().forEach(connections -> all.add(of(connections)));
    for (int i = 0; i < report.thresholds().size(); i++) {
      all.add(of(i, report.thresholds().get(i)));
    }
    for (int i = 0; i < report.findings().size(); i++) {
      all.add(of(i + 1, report.findings().get(i)));
    }
    return all;
  }

  /** Returns the document that stands for the run in the dashboards. */
  Document concluded(RunOutcome outcome) {
    String verdict = CommonMetrics.word(outcome);
    List<String> reasons = new ArrayList<>();
    if (!verdict.equals(CommonMetrics.word(report.verdict()))) {
      reasons.add(outcome.answer().headline());
    }
    reasons.addAll(report.reasons());
    reasons.addAll(report.warnings());
    DocumentBuilder body =
        whole(Datasets.SUMMARY_OF_RUN)
            .put(Fields.VERDICT, verdict)
            .put(Fields.REASONS, String.join("; ", reasons));
    return run.end(Dataset.SUMMARY, body, "run");
  }

  private DocumentBuilder begin(String kind) {
    return run.begin(Dataset.SUMMARY, at).put(Fields.SUMMARY_KIND, kind);
  }

  private DocumentBuilder whole(String kind) {
    IterationTotals totals = report.iterationTotals();
    return putRequests(begin(kind), report.measured())
        .put(Fields.COMPLETE, report.hasAllData())
        .put(Fields.DURATION_S, report.elapsed().toNanos() / 1e9)
        .put(Fields.SEED, Long.toString(report.info().seed()))
        .put(Fields.SCALE, report.info().scale())
        .put(Fields.NOTE, report.info().note())
        .put(Fields.ITERATIONS_PLANNED, totals.planned())
        .put(Fields.ITERATIONS_STARTED, totals.started())
        .put(Fields.ITERATIONS_SUCCEEDED, totals.succeeded())
        .put(Fields.ITERATIONS_FAILED, totals.failed())
        .put(Fields.ITERATIONS_INTERRUPTED, totals.interrupted())
        .put(Fields.ITERATIONS_DROPPED, totals.dropped().total())
        .put(Fields.ITERATIONS_NOT_REACHED, totals.notReached())
        .put(Fields.ITERATIONS_UNDELIVERED, totals.undelivered())
        .put(Fields.DRONES_TEAM, report.drones().size())
        .put(Fields.DRONES_LOST, report.losses().size())
        .put(Fields.THRESHOLDS_PASSED, thresholds(true))
        .put(Fields.THRESHOLDS_FAILED, thresholds(false))
        .putFigures(Fields.LAG, lag());
  }

  private long thresholds(boolean passed) {
    return report.thresholds().stream()
        .filter(threshold -> (threshold.state() == State.PASSED) == passed)
        .count();
  }

  private Distribution lag() {
    DistributionBuilder lag = new DistributionBuilder();
    report.drones().stream().map(DroneResult::lagMicros).forEach(lag::add);
    return lag.build();
  }

  private Document of(Stats scenario) {
    DocumentBuilder body =
        begin(Datasets.SUMMARY_OF_SCENARIO).put(Fields.SCENARIO, scenario.name());
    return run.end(Dataset.SUMMARY, putRequests(body, scenario), "scenario", scenario.name());
  }

  /** Puts the figures that cannot be added up from the series. */
  private static DocumentBuilder putRequests(DocumentBuilder body, Stats requests) {
    requests.errorRate().ifPresent(rate -> body.put(Fields.REQUESTS_ERROR_RATE, rate));
    requests.throughput().ifPresent(rate -> body.put(Fields.REQUESTS_THROUGHPUT, rate));
    return body.putFigures(Fields.REQUESTS_TIME, requests.timesMicros());
  }

  private Document of(ConnectionResult result) {
    DocumentBuilder body =
        begin(Datasets.SUMMARY_OF_CONNECTIONS)
            .put(Fields.SCENARIO, result.scenario())
            .put(Fields.CONNECTIONS_PROTOCOL, result.protocol())
            .put(Fields.CONNECTIONS_OPENED, result.opened())
            .put(Fields.CONNECTIONS_ENDED, result.ended())
            .put(Fields.CONNECTIONS_LOST, result.lost());
    return run.end(Dataset.SUMMARY, body, "connections", result.scenario(), result.protocol());
  }

  private Document of(int number, ThresholdResult threshold) {
    DocumentBuilder body =
        begin(Datasets.SUMMARY_OF_THRESHOLD)
            .put(Fields.THRESHOLD, threshold.expression())
            .put(Fields.THRESHOLD_STATE, threshold.state().name().toLowerCase(Locale.ROOT))
            .put(Fields.THRESHOLD_BOUND, threshold.bound());
    threshold.observed().ifPresent(observed -> body.put(Fields.THRESHOLD_OBSERVED, observed));
    threshold.period().ifPresent(period -> putPeriod(body, period));
    return run.end(Dataset.SUMMARY, body, "threshold", number);
  }

  private static void putPeriod(DocumentBuilder body, FailurePeriod period) {
    body.put(Fields.THRESHOLD_FAILED_FROM_S, period.from().toSeconds())
        .put(Fields.THRESHOLD_RECOVERED, period.recovered());
    period.until().ifPresent(until -> body.put(Fields.THRESHOLD_FAILED_UNTIL_S, until.toSeconds()));
  }

  private Document of(int rank, Finding finding) {
    DocumentBuilder body =
        TargetDocuments.putMetric(begin(Datasets.SUMMARY_OF_FINDING), finding.metric())
            .put(Fields.FINDING_RANK, rank)
            .put(Fields.FINDING_TEXT, finding.text())
            .put(Fields.FINDING_KIND, finding.kind().name().toLowerCase(Locale.ROOT))
            .put(Fields.FINDING_SHARE, finding.share());
    finding.method().ifPresent(method -> body.put(Fields.FINDING_METHOD, method));
    finding.line().ifPresent(line -> body.put(Fields.FINDING_LINE, line));
    finding.resource().ifPresent(resource -> body.put(Fields.FINDING_RESOURCE, resource));
    finding.handler().ifPresent(handler -> body.put(Fields.FINDING_HANDLER, handler));
    return run.end(Dataset.SUMMARY, body, "finding", rank);
  }
}
