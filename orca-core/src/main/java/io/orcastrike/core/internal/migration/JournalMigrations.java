package io.orcastrike.core.internal.migration;

import io.orcastrike.core.internal.metrics.TextShape;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.node.ArrayNode;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;

/** Converts the entries of journals and interval files. An entry's {@code type} tells its kind. */
public final class JournalMigrations {
  public static final Migrations ENTRY =
      new Migrations(
          33,
          List.of(
              JournalMigrations::to34,
              JournalMigrations::to35,
              JournalMigrations::to36,
              JournalMigrations::to37,
              JournalMigrations::to38,
              JournalMigrations::to39,
              JournalMigrations::to40,
              JournalMigrations::to41));

  private JournalMigrations() {}

  /**
   * Drones did not yet report standstills. Zero stands for none that is known, and is not shown.
   */
  private static void to34(ObjectNode entry) {
    forEachDrone(entry, drone -> drone.put("standstillMicros", 0));
  }

  /**
   * A drone did not yet mask the passwords that an error repeats, nor a leader know of smoke runs.
   */
  private static void to35(ObjectNode entry) {
    if (entry.path("settings") instanceof ObjectNode settings) {
      settings.putIfAbsent("smokeFailures", settings.arrayNode());
    }
    snapshots(entry).forEach(SecretsOfFormat9::maskSnapshot);
  }

  /** Format 36 adds disruptions, and the variants of errors. */
  private static void to36(ObjectNode entry) {
    addDisruptions(entry);
    addHeldThreads(entry);
    snapshots(entry).forEach(it -> it.path("errors").forEach(JournalMigrations::addVariants));
  }

  /** A drone did not yet know of a smoke run. */
  private static void to37(ObjectNode entry) {
    if (entry.at("/settings/overrides") instanceof ObjectNode overrides) {
      overrides.put("isSmoke", false);
    }
  }

  /** A threshold could not apply during a disruption. */
  private static void to38(ObjectNode entry) {
    forEachThreshold(entry, threshold -> threshold.putNull("during"));
  }

  private static void to39(ObjectNode entry) {
    SettingsOfFormat13.convert(entry.at("/settings/overrides"));
  }

  /** A threshold could not ask to be judged only by count. */
  private static void to40(ObjectNode entry) {
    forEachThreshold(entry, threshold -> threshold.put("isByCount", false));
  }

  /** A drone told the leader which redirects looked like those of expired sessions. */
  private static void to41(ObjectNode entry) {
    forEachDrone(entry, drone -> drone.remove("streaks"));
    for (JsonNode snapshot : snapshots(entry)) {
      snapshot
          .path("redirects")
          .findParents("isSuspect")
          .forEach(to -> ((ObjectNode) to).remove("isSuspect"));
    }
  }

  private static void forEachThreshold(ObjectNode entry, Consumer<ObjectNode> change) {
    for (String path : List.of("/plan/thresholds", "/settings/overrides/thresholds")) {
      for (JsonNode each : entry.at(path)) {
        if (each instanceof ObjectNode threshold) {
          change.accept(threshold);
        }
      }
    }
  }

  /** A plan could have no disruptions. */
  private static void addDisruptions(ObjectNode entry) {
    if (entry.path("plan") instanceof ObjectNode plan) {
      plan.putIfAbsent("disruptions", plan.arrayNode());
    }
  }

  /** A drone did not yet look for code that holds its virtual threads. */
  private static void addHeldThreads(ObjectNode entry) {
    if (entry.at("/envelope/message/last") instanceof ObjectNode last) {
      last.putIfAbsent("held", last.nullNode());
    }
  }

  /** A drone sent one response for each group of errors, and did not count its warm-up apart. */
  private static void addVariants(JsonNode errors) {
    if (errors instanceof ObjectNode group) {
      ArrayNode variants = group.put("warmUp", 0).putArray("variants");
      String response = group.path("response").asText();
      group.remove("response");
      if (!response.isEmpty()) {
        variants
            .addObject()
            .put("shape", TextShape.of(response))
            .put("message", group.at("/samples/0").asText())
            .put("response", response)
            .put("count", Math.min(1, group.path("count").asLong()))
            .put("estimate", 0);
      }
    }
  }

  private static List<JsonNode> snapshots(ObjectNode entry) {
    return List.of(entry.at("/envelope/message/snapshot"), entry.path("part"));
  }

  private static void forEachDrone(ObjectNode entry, Consumer<ObjectNode> change) {
    for (JsonNode snapshot : snapshots(entry)) {
      if (snapshot.path("drone") instanceof ObjectNode drone) {
        change.accept(drone);
      }
    }
  }
}
