package io.orcastrike.result.internal;

import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The implementation of {@link Finding}. */
@RecordBuilder
public record FindingData(
    String culprit,
    List<String> evidence,
    Optional<String> label,
    Optional<String> remedy,
    Finding.Kind kind,
    Optional<String> method,
    OptionalLong line,
    Optional<String> resource,
    Optional<String> handler,
    TargetMetric metric,
    double share)
    implements Finding {
  /** Copies the evidence. */
  public FindingData {
    evidence = List.copyOf(evidence);
  }

  /** Begins a finding with the kind of its metric. */
  public static FindingDataBuilder builder(String culprit, TargetMetric metric, double share) {
    return FindingDataBuilder.builder()
        .culprit(culprit)
        .kind(metric.cause())
        .metric(metric)
        .share(share);
  }

  /** Returns a finding of any class as this record. */
  public static FindingData copyOf(Finding it) {
    return new FindingData(
        it.culprit(),
        it.evidence(),
        it.label(),
        it.remedy(),
        it.kind(),
        it.method(),
        it.line(),
        it.resource(),
        it.handler(),
        it.metric(),
        it.share());
  }
}
