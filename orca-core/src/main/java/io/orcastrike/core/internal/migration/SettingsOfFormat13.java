package io.orcastrike.core.internal.migration;

import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import java.util.Map;

/** Up to result 13 and journal 38, each setting of a run had only a field of its own. */
final class SettingsOfFormat13 {
  private static final Map<String, String> NUMBERS =
      Map.of("scale", "scale", "pauseScale", "pause-scale");

  private SettingsOfFormat13() {}

  /** Adds the map of those that are not the usual ones to a run's info, or to its overrides. */
  static void convert(JsonNode owner) {
    if (owner instanceof ObjectNode fields) {
      ObjectNode settings = fields.putObject("settings");
      NUMBERS.forEach(
          (field, key) -> {
            double value = fields.path(field).asDouble(1);
            if (value != 1) {
              settings.putArray(key).add(Double.toString(value));
            }
          });
      if (!fields.path("only").isEmpty()) {
        settings.set("only", fields.get("only"));
      }
    }
  }
}
