package io.orcastrike.elasticsearch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/** The field mappings of a template, using only types that the server supports. */
final class Mapping {
  static final String HISTOGRAM = "histogram";

  /** Longer values are stored but not indexed; without a limit, a document could be rejected. */
  static final int MAX_KEYWORD_LENGTH = 1024;

  private final ObjectNode properties = JsonNodeFactory.instance.objectNode();
  private final Set<String> missing;

  /**
   * Creates an empty mapping.
   *
   * @param missing types that the server does not support
   */
  Mapping(Set<String> missing) {
    this.missing = missing;
  }

  /** Tells whether a field type has a fallback. Histograms are then stored but not indexed. */
  static boolean hasSubstitute(String type) {
    return type.equals(HISTOGRAM) || !substitute(type).equals(type);
  }

  private static String substitute(String type) {
    return switch (type) {
      case "constant_keyword" -> "keyword";
      case "match_only_text" -> "text";
      default -> type;
    };
  }

  /** Declares fields of one type. */
  Mapping fields(String type, String... names) {
    for (String name : names) {
      if (!missing.contains(type)) {
        field(name).put("type", type);
      } else if (type.equals(HISTOGRAM)) {
        field(name).put("type", "object").put("enabled", false);
      } else {
        field(name).put("type", substitute(type));
      }
    }
    return this;
  }

  /** Declares fields of text to filter and group by. */
  Mapping keywords(String... names) {
    for (String name : names) {
      field(name).put("type", "keyword").put("ignore_above", MAX_KEYWORD_LENGTH);
    }
    return this;
  }

  /** Declares the statistics that dashboards show, below each prefix. */
  Mapping statistics(String... prefixes) {
    for (String prefix : prefixes) {
      fields(
          "double", prefix + ".p50_ms", prefix + ".p95_ms", prefix + ".p99_ms", prefix + ".max_ms");
    }
    return this;
  }

  private ObjectNode field(String field) {
    ObjectNode at = properties;
    String[] names = field.split("\\.", -1);
    for (int i = 0; i < names.length - 1; i++) {
      at = at.withObject("/" + names[i] + "/properties");
    }
    return at.withObject("/" + names[names.length - 1]);
  }

  ObjectNode properties() {
    return properties;
  }
}
