package io.orcastrike.elasticsearch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/** The field mappings of a template, using only types that the server supports. */
final class Mapping {
  static final String HISTOGRAM = "histogram";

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

  /** Sets the type of a field. */
  Mapping type(String field, String type) {
    if (!missing.contains(type)) {
      field(field).put("type", type);
    } else if (type.equals(HISTOGRAM)) {
      field(field).put("type", "object").put("enabled", false);
    } else {
      field(field).put("type", substitute(type));
    }
    return this;
  }

  private ObjectNode field(String field) {
    ObjectNode at = properties;
    String[] names = field.split("\\.", -1);
    for (int i = 0; i < names.length - 1; i++) {
      at = at.withObjectProperty(names[i]).withObjectProperty("properties");
    }
    return at.withObjectProperty(names[names.length - 1]);
  }

  ObjectNode properties() {
    return properties;
  }
}
