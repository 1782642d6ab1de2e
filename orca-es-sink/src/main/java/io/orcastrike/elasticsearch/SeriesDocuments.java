package io.orcastrike.elasticsearch;

import io.orcastrike.elasticsearch.DataStreams.Dataset;
import io.orcastrike.elasticsearch.internal.Fields;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Flattens figures to documents. The sums of scenarios and of the run are left out, so that each
 * request is counted in one document only. An instance makes the documents of one interval or
 * summary.
 *
 * @param common the fields that all of them have
 * @param identity what tells them from others of the run and data set
 */
record SeriesDocuments(
    RunDocuments run, Dataset dataset, DocumentBuilder common, List<Object> identity) {

  private record DocumentKey(boolean warmUp, String scenario, String parent, String step) {}

  List<Document> of(Stats measured, Stats warmUp) {
    List<Document> all = new ArrayList<>();
    measured.children().forEach(scenario -> addParts(all, false, scenario.name(), "", scenario));
    warmUp.children().forEach(scenario -> addParts(all, true, scenario.name(), "", scenario));
    return all;
  }

  private void addParts(
      List<Document> all, boolean warmUp, String scenario, String parent, Stats within) {
    for (Stats node : within.children()) {
      DocumentKey documentKey = new DocumentKey(warmUp, scenario, parent, node.name());
      for (IterationOutcome outcome : IterationOutcome.values()) {
        outcome(documentKey, node, outcome).ifPresent(all::add);
      }
      if (node.kind() == Stats.Kind.REQUEST) {
        node.statuses().forEach((status, count) -> all.add(status(documentKey, status, count)));
        if (node.sentBytes() > 0 || node.receivedBytes() > 0) {
          all.add(bytes(documentKey, node));
        }
      }
      addParts(all, warmUp, scenario, node.name(), node);
    }
  }

  private Optional<Document> outcome(
      DocumentKey documentKey, Stats node, IterationOutcome outcome) {
    record Ended(long count, Distribution times, String eventOutcome) {}
    Ended ended =
        switch (outcome) {
          case SUCCEEDED -> new Ended(node.succeeded(), node.timesMicros(), "success");
          case FAILED -> new Ended(node.failed(), node.failureTimesMicros(), "failure");
          case INTERRUPTED -> new Ended(node.interrupted(), Distribution.EMPTY, "unknown");
        };
    if (ended.count == 0) {
      return Optional.empty();
    }
    String kind =
        switch (node.kind()) {
          case ITERATIONS -> "iteration";
          case UNNAMED -> "request";
          default -> node.kind().name().toLowerCase(Locale.ROOT);
        };
    DocumentBuilder body =
        common
            .copy()
            .put(Fields.OUTCOME, outcome.name().toLowerCase(Locale.ROOT))
            .put(Fields.EVENT_OUTCOME, ended.eventOutcome)
            .put(Fields.COUNT, ended.count)
            .putTimes(Fields.TIME, ended.times);
    if (dataset == Dataset.SERIES) {
      body.put("_doc_count", ended.count);
    }
    return Optional.of(end(body, documentKey, kind, outcome.name()));
  }

  private Document status(DocumentKey documentKey, String status, long count) {
    DocumentBuilder body =
        common.copy().put(Fields.RESPONSES_STATUS, status).put(Fields.RESPONSES_COUNT, count);
    return end(body, documentKey, "status", status);
  }

  private Document bytes(DocumentKey documentKey, Stats request) {
    DocumentBuilder body =
        common
            .copy()
            .put(Fields.BYTES_SENT, request.sentBytes())
            .put(Fields.BYTES_RECEIVED, request.receivedBytes());
    return end(body, documentKey, "bytes", "");
  }

  private Document end(DocumentBuilder body, DocumentKey documentKey, String kind, String detail) {
    body.put(Fields.SCENARIO, documentKey.scenario)
        .put(Fields.SERIES_KIND, kind)
        .put(Fields.WARM_UP, documentKey.warmUp);
    if (!documentKey.parent.isEmpty()) {
      body.put(Fields.PARENT, documentKey.parent);
    }
    if (!documentKey.step.isEmpty()) {
      body.put(Fields.STEP, documentKey.step);
    }
    return run.end(
        dataset,
        body,
        identity,
        documentKey.warmUp,
        documentKey.scenario,
        documentKey.parent,
        documentKey.step,
        kind,
        detail);
  }
}
