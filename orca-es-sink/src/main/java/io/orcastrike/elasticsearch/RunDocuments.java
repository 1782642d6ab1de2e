package io.orcastrike.elasticsearch;

import io.orcastrike.elasticsearch.DataStreams.Dataset;
import io.orcastrike.elasticsearch.internal.Fields;
import io.orcastrike.result.RunInfo;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** What all documents of a run have in common. */
final class RunDocuments {
  /** More would not fit the number of fields that Elasticsearch allows. */
  private static final int MAX_LABELS = 50;

  /** Elasticsearch rejects a whole document if a field name is too long. */
  private static final int MAX_LABEL_LENGTH = 100;

  private final RunInfo info;
  private final DataStreams streams;
  private final DocumentBuilder common;

  RunDocuments(RunInfo info, DataStreams streams) {
    this.info = info;
    this.streams = streams;
    this.common = common(info);
  }

  private static DocumentBuilder common(RunInfo info) {
    DocumentBuilder body =
        new DocumentBuilder()
            .put(Fields.RUN, info.runId())
            .put(Fields.TEST, info.plan())
            .put(Fields.ARTIFACT, info.test())
            .put(Fields.EVENT_MODULE, "orca")
            .put(Fields.AGENT_TYPE, "orca")
            .put(Fields.AGENT_VERSION, info.orcaVersion())
            .put(Fields.SERVICE_NAME, info.plan());
    new TreeMap<>(info.tags())
        .entrySet().stream()
            .limit(MAX_LABELS)
            .forEach(tag -> body.putNamed(Fields.LABELS, label(tag), tag.getValue()));
    return body;
  }

  /**
   * Returns a safe label name. A dot would create an object that could clash with another label.
   */
  private static String label(Map.Entry<String, String> tag) {
    String whole =
        new String(tag.getKey().getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    String name = whole.replace('.', '_').strip();
    int[] max = name.codePoints().limit(MAX_LABEL_LENGTH).toArray();
    return name.isEmpty() ? "_" : new String(max, 0, max.length);
  }

  RunInfo info() {
    return info;
  }

  /** Begins a document. */
  DocumentBuilder begin(Dataset dataset, Instant at) {
    return common
        .copy()
        .put(Fields.TIMESTAMP, at.toString())
        .put(Fields.STREAM_TYPE, dataset.type())
        .put(Fields.DATASET, dataset.label())
        .put(Fields.NAMESPACE, streams.namespace())
        .put(Fields.EVENT_DATASET, dataset.label())
        .put(Fields.EVENT_KIND, dataset == Dataset.EVENT ? "event" : "metric");
  }

  /** Begins a document at a given second of the run. */
  DocumentBuilder begin(Dataset dataset, long second) {
    return begin(dataset, info.startedAt().plusSeconds(second));
  }

  /** Finishes a document. The identity must be unique within the run and data stream. */
  Document end(Dataset dataset, DocumentBuilder body, Object... identity) {
    Object[] whole = new Object[identity.length + 2];
    whole[0] = info.runId();
    whole[1] = dataset;
    System.arraycopy(identity, 0, whole, 2, identity.length);
    return Document.of(streams.name(dataset), body.json(), whole);
  }
}
