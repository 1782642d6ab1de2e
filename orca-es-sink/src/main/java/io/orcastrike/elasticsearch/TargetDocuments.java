package io.orcastrike.elasticsearch;

import io.orcastrike.elasticsearch.DataStreams.Dataset;
import io.orcastrike.elasticsearch.internal.Fields;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import java.util.List;
import java.util.Locale;

/** Creates the documents for what probes measured of the system under test. */
final class TargetDocuments {
  private TargetDocuments() {}

  /** Returns one document for each point. */
  static List<Document> of(RunDocuments run, TargetSeries series) {
    return series.points().stream().map(point -> of(run, series.metric(), point)).toList();
  }

  private static Document of(RunDocuments run, TargetMetric metric, TargetSeries.Point point) {
    DocumentBuilder body =
        putMetric(run.begin(Dataset.TARGET, point.toSecond()), metric)
            .put(Fields.INTERVAL_MS, (point.toSecond() - point.fromSecond()) * 1000L)
            .put(Fields.TARGET_MEAN, point.mean())
            .put(Fields.TARGET_MAX, point.max());
    return run.end(Dataset.TARGET, body, metric.source(), metric.name(), point.fromSecond());
  }

  /** Puts the fields that describe a metric. */
  static DocumentBuilder putMetric(DocumentBuilder body, TargetMetric metric) {
    return body.put(Fields.TARGET_SOURCE, metric.source())
        .put(Fields.TARGET_METRIC, metric.name())
        .put(Fields.TARGET_KIND, metric.kind().name().toLowerCase(Locale.ROOT))
        .put(Fields.TARGET_DESCRIPTION, metric.description());
  }
}
