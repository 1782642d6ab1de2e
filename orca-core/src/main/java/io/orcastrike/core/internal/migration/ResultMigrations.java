package io.orcastrike.core.internal.migration;

import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.node.ArrayNode;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts results, which are also the runs of a baseline, and the records of a history. Both have
 * the same number, because the result defines a record's figures.
 */
public final class ResultMigrations {
  public static final Migrations RESULT =
      new Migrations(
          9,
          List.of(
              ResultMigrations::to10,
              ResultMigrations::unchanged,
              ResultMigrations::unchanged,
              ResultMigrations::unchanged,
              ResultMigrations::to14,
              ResultMigrations::unchanged,
              ResultMigrations::to16));

  public static final Migrations HISTORY =
      new Migrations(
          9,
          List.of(
              SecretsOfFormat9::maskRecord,
              ResultMigrations::unchanged,
              ResultMigrations::unchanged,
              ResultMigrations::unchanged,
              ResultMigrations::unchanged,
              ResultMigrations::unchanged,
              ResultMigrations::unchanged));

  private static final Pattern SCHEMA = Pattern.compile("orca\\.result/(\\d{1,9})");

  private ResultMigrations() {}

  /** Returns the number of the format that a result or a record states, or -1 if it states none. */
  public static int format(JsonNode document) {
    Matcher schema = SCHEMA.matcher(document.path("schema").asText());
    return schema.matches() ? Integer.parseInt(schema.group(1)) : -1;
  }

  /** Format 9 had several forms, so each step first looks for what it converts. */
  private static void to10(ObjectNode result) {
    SecretsOfFormat9.mask(result);
    reportTo10(result);
    if (result.at("/baseline/reference") instanceof ObjectNode reference) {
      reportTo10(reference);
    }
    if (result.at("/baseline/comparison") instanceof ObjectNode comparison) {
      comparisonTo10(comparison);
    }
  }

  private static void to14(ObjectNode result) {
    SettingsOfFormat13.convert(result.path("info"));
    SettingsOfFormat13.convert(result.at("/baseline/reference/info"));
  }

  /** Iterations that were cut off were not known to be overdue. */
  private static void to16(JsonNode node) {
    if (node instanceof ObjectNode fault
        && fault.path("kind").asText().equals("IterationsInterrupted")) {
      fault.put("areOverdue", false);
    }
    node.forEach(ResultMigrations::to16);
  }

  /** The next format adds only what may be missing. */
  private static void unchanged(ObjectNode document) {}

  private static void reportTo10(ObjectNode report) {
    new FaultsOfFormat9(report).convertAllIn(report);
    if (report.at("/info/launch") instanceof ObjectNode launch) {
      String run = launch.path("run").asText();
      launch.putIfAbsent(
          "runWithoutBaseline", launch.textNode(run.contains("baseline") ? "" : run));
    }
    boolean noRequestFailed = report.at("/measured/failed").asLong() == 0;
    for (JsonNode each : report.path("checks")) {
      // For any other check, it stays unknown.
      if (each instanceof ObjectNode check
          && (noRequestFailed || check.path("failed").asLong() == 0)) {
        check.putIfAbsent("failedWithRequest", check.numberNode(0));
      }
    }
    for (JsonNode finding : report.path("findings")) {
      if (finding.path("evidence") instanceof ArrayNode evidence) {
        finding.path("statements").forEach(evidence::add);
      }
    }
    if (report.path("info") instanceof ObjectNode info) {
      info.putIfAbsent("isSmoke", info.booleanNode(false)); // all runs had the ordinary verdicts
    }
  }

  private static void comparisonTo10(ObjectNode comparison) {
    // A comparison without this field never excused a slower run.
    comparison.putIfAbsent("slowerOnBusierMachine", comparison.booleanNode(false));
  }
}
