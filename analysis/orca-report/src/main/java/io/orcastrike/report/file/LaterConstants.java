package io.orcastrike.report.file;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.jsontype.TypeIdResolver;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunReportData;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a result that may have enum constants of a later version. None becomes a pass. */
final class LaterConstants extends DeserializationProblemHandler {
  /** What stands in for an unknown constant of the same type. */
  private static final List<Enum<?>> SUBSTITUTES =
      List.of(
          Verdict.UNKNOWN,
          ThresholdResult.State.INCONCLUSIVE,
          ThresholdResult.Origin.PLAN,
          Threshold.Kind.OTHER,
          Threshold.Comparison.BELOW,
          Threshold.Unit.NONE,
          DroneResult.State.INCOMPLETE,
          IterationOutcome.FAILED,
          Stats.Kind.PHASE, // which is part of no sum of requests or iterations
          Notice.Kind.OTHER,
          Validity.UNKNOWN,
          Finding.Kind.OTHER,
          TargetMetric.Kind.NUMBER);

  /** The types whose constants must be known to judge a run. */
  private static final Set<Class<?>> DECISIVE =
      Set.of(
          ThresholdResult.State.class,
          Threshold.Comparison.class,
          DroneResult.State.class,
          IterationOutcome.class,
          Stats.Kind.class);

  private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z0-9_]{0,63}");
  private static final int MAX_NAMED = 10;

  private final Set<String> unknown = new TreeSet<>();

  /** False once a step, a threshold or a drone cannot be judged. */
  private boolean isComplete = true;

  private LaterConstants() {}

  /** Returns the report in a document, with a warning if it has unknown constants. */
  static RunReport read(JsonNode document) throws IOException {
    renameIfUnknown(document, Fault.IterationsInterrupted.class, "journey", Fault.Journey.values());
    renameIfUnknown(document, Fault.DroneShortage.class, "resource", Fault.Resource.values());
    renameIfUnknown(document, Remark.Writes.class, "anomaly", Metric.OfLedger.Anomaly.values());
    LaterConstants later = new LaterConstants();
    RunReport report =
        ReportMapper.JSON.reader().withHandler(later).treeToValue(document, RunReport.class);
    if (later.unknown.isEmpty()) {
      return report;
    }
    Fault warning =
        new Fault.Message(
            Notice.Kind.RUN,
            "the result has values that this version of Orca does not know: %s; read it with the version that wrote it"
                .formatted(
                    later.unknown.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))));
    boolean cannotPass = !later.isComplete && report.verdict() == Verdict.PASSED;
    return RunReportData.toBuilder(report)
        .verdict(cannotPass ? Verdict.UNKNOWN : report.verdict())
        .validity(later.isComplete ? report.validity() : Validity.UNKNOWN)
        .faults(Stream.concat(report.faults().stream(), Stream.of(warning)).toList())
        .build();
  }

  /**
   * Gives a fault or remark an unknown kind if its field has an unknown constant, since any
   * substitute would make its sentence false.
   */
  private static void renameIfUnknown(
      JsonNode document, Class<?> kind, String field, Enum<?>[] known) {
    for (JsonNode node : document.findParents(field)) {
      String value = node.path(field).asText();
      if (node.path("kind").asText().equals(kind.getSimpleName())
          && Stream.of(known).map(Enum::name).noneMatch(value::equals)) {
        ((ObjectNode) node).put("kind", "%s (%s)".formatted(kind.getSimpleName(), value));
      }
    }
  }

  @Override
  public Object handleWeirdStringValue(
      DeserializationContext context, Class<?> type, String value, String failure) {
    for (Enum<?> substitute : SUBSTITUTES) {
      if (substitute.getDeclaringClass() == type && CONSTANT.matcher(value).matches()) {
        unknown.add(value);
        isComplete &= !DECISIVE.contains(type);
        return substitute;
      }
    }
    return NOT_HANDLED;
  }

  /** A fault of an unknown kind keeps its name. A remark of one is left out. */
  @Override
  public JavaType handleUnknownTypeId(
      DeserializationContext context,
      JavaType base,
      String kind,
      TypeIdResolver kinds,
      String failure) {
    return context.constructType(base.hasRawClass(Fault.class) ? Fault.Unknown.class : Void.class);
  }
}
