package io.orcastrike.result.internal;

import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/** The implementation of {@link Finding}. */
@RecordBuilder
public record FindingData(
    String text,
    Finding.Kind kind,
    Optional<String> method,
    OptionalLong line,
    Optional<String> resource,
    Optional<String> handler,
    TargetMetric metric,
    double share)
    implements Finding {

  /** Begins a finding with the kind of its metric. */
  public static FindingDataBuilder builder(String text, TargetMetric metric, double share) {
    return FindingDataBuilder.builder().text(text).kind(metric.cause()).metric(metric).share(share);
  }

  /** Returns a finding of any class as this record. */
  public static FindingData copyOf(Finding it) {
    return new FindingData(
        it.text(),
        it.kind(),
        it.method(),
        it.line(),
        it.resource(),
        it.handler(),
        it.metric(),
        it.share());
  }
}
