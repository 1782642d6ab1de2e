package io.orcastrike.elasticsearch;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.result.Distribution;

/** Builds a document's JSON field by field. Dots in a name create nested objects. */
final class DocumentBuilder {
  private final ObjectNode root;

  DocumentBuilder() {
    this(JsonNodeFactory.instance.objectNode());
  }

  private DocumentBuilder(ObjectNode root) {
    this.root = root;
  }

  /** Returns a deep copy. */
  DocumentBuilder copy() {
    return new DocumentBuilder(root.deepCopy());
  }

  DocumentBuilder put(String field, String value) {
    parent(field).put(last(field), value);
    return this;
  }

  DocumentBuilder put(String field, long value) {
    parent(field).put(last(field), value);
    return this;
  }

  DocumentBuilder put(String field, boolean value) {
    parent(field).put(last(field), value);
    return this;
  }

  /** Puts a number, unless it is infinite or NaN. */
  DocumentBuilder put(String field, double value) {
    if (Double.isFinite(value)) {
      parent(field).put(last(field), value);
    }
    return this;
  }

  /** Puts text under an externally supplied name, which may contain dots. */
  DocumentBuilder putNamed(String field, String name, String value) {
    parent(field + ".x").put(name, value);
    return this;
  }

  /** Puts a distribution of microseconds as a histogram and as figures, in milliseconds. */
  DocumentBuilder putTimes(String field, Distribution micros) {
    if (!micros.isEmpty()) {
      ObjectNode parent = parent(field + ".x");
      parent.set("ms", histogram(micros));
      putFigures(field, micros);
    }
    return this;
  }

  /** Puts figures of a distribution of microseconds, in milliseconds. */
  DocumentBuilder putFigures(String field, Distribution micros) {
    return micros.isEmpty()
        ? this
        : put(field + ".mean_ms", micros.mean().orElseThrow() / 1e3)
            .put(field + ".p50_ms", micros.percentile(50).orElseThrow() / 1e3)
            .put(field + ".p90_ms", micros.percentile(90).orElseThrow() / 1e3)
            .put(field + ".p95_ms", micros.percentile(95).orElseThrow() / 1e3)
            .put(field + ".p99_ms", micros.percentile(99).orElseThrow() / 1e3)
            .put(field + ".p999_ms", micros.percentile(99.9).orElseThrow() / 1e3)
            .put(field + ".max_ms", micros.max().orElseThrow() / 1e3);
  }

  private static ObjectNode histogram(Distribution micros) {
    ObjectNode histogram = JsonNodeFactory.instance.objectNode();
    var values = histogram.putArray("values");
    var counts = histogram.putArray("counts");
    for (Distribution.Bucket bucket : micros.buckets()) {
      values.add(bucket.upTo() / 1e3);
      counts.add(bucket.count());
    }
    return histogram;
  }

  ObjectNode json() {
    return root;
  }

  private ObjectNode parent(String field) {
    String[] names = field.split("\\.", -1);
    ObjectNode parent = root;
    for (int i = 0; i < names.length - 1; i++) {
      parent = parent.withObject(JsonPointer.empty().appendProperty(names[i]));
    }
    return parent;
  }

  private static String last(String field) {
    return field.substring(field.lastIndexOf('.') + 1);
  }
}
