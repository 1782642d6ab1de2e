package io.orcastrike.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How long a data stream keeps its documents.
 *
 * @param time such as 90d; empty if there is no limit
 */
record Retention(Optional<String> time) {
  static final Retention DEFAULT = new Retention(Optional.of("90d"));

  private static final Pattern TIME = Pattern.compile("[1-9]\\d{0,11}[dhms]");

  /** Reads a lifecycle. A time in another form counts as no limit, so it is never shortened. */
  static Retention of(JsonNode lifecycle) {
    return new Retention(
        Optional.of(lifecycle.path("data_retention").asText())
            .filter(TIME.asMatchPredicate())
            .filter(_ -> lifecycle.path("enabled").asBoolean(true)));
  }

  /** Returns the lifecycle of a template or a data stream. */
  ObjectNode lifecycle() {
    ObjectNode lifecycle = JsonNodeFactory.instance.objectNode();
    time.ifPresent(text -> lifecycle.put("data_retention", text));
    return lifecycle;
  }

  boolean isShorterThan(Retention other) {
    return length().compareTo(other.length()) < 0;
  }

  private Duration length() {
    return time.map(text -> Duration.parse((text.endsWith("d") ? "P" : "PT") + text))
        .orElse(ChronoUnit.FOREVER.getDuration());
  }

  @Override
  public String toString() {
    return time.map("for "::concat).orElse("without a time limit");
  }
}
