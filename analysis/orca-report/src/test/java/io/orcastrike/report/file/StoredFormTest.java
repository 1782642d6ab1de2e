package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Cost;
import io.orcastrike.core.internal.migration.ResultMigrations;
import io.orcastrike.report.internal.file.ReportMapper;
import io.orcastrike.report.internal.history.RunRecord;
import io.orcastrike.result.Fault;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Describes every kind, field, type and constant in results and in a baseline's history. */
class StoredFormTest {
  /** {@code EarlierReleasesTest} compares it with its copy in the archive of this format. */
  private static final Path FILE = Path.of("src/test/resources/forms/result.txt");

  /** No archive pins the warnings, since a new one is no new format. */
  private static final Path WARNINGS = FILE.resolveSibling("warnings.txt");

  private final Set<String> names = new TreeSet<>();
  private final Set<JsonNode> kinds = new HashSet<>();

  @Test
  void describesResultsAndHistories() throws IOException {
    Map.of(
            "result", SchemaTest.resultSchema(),
            "history", SchemaOfRecords.of("", "", RunRecord.class, Map.of()))
        .forEach((file, schema) -> addNames(file, schema, schema, List.of()));
    Stream.of(Cost.values()).forEach(cost -> names.add("result.costs[].name = " + cost.id()));
    Set<String> warnings = new TreeSet<>(names);
    warnings.removeIf(line -> !isOfWarning(line));
    names.removeAll(warnings);
    String format = "format: " + ResultMigrations.RESULT.latest();
    names.add(format);
    warnings.add(format);
    if ("write".equals(System.getProperty("golden"))) {
      Files.write(FILE, names);
      List<String> stored = Files.readAllLines(WARNINGS);
      Files.write(WARNINGS, stored.contains(format) ? withNewKinds(stored, warnings) : warnings);
    }

    assertThat(names)
        .as("results have changed: see \"Stored forms\" in RELEASING.md")
        .hasSameElementsAs(Files.readAllLines(FILE));
    assertThat(warnings)
        .as("a new warning needs -Dgolden=write, and a changed one a new format")
        .hasSameElementsAs(Files.readAllLines(WARNINGS));
    assertThat(ResultMigrations.HISTORY.latest()).isEqualTo(ResultMigrations.RESULT.latest());
  }

  private static boolean isOfWarning(String line) {
    return ReportMapper.kinds(Fault.Warning.class)
        .filter(kind -> kind != Fault.Message.class)
        .anyMatch(kind -> line.startsWith("(" + kind.getSimpleName() + ")"));
  }

  /** Leaves the stored kinds as they are, so that no tool can hide a change of one. */
  private static Set<String> withNewKinds(List<String> stored, Set<String> warnings) {
    Set<String> lines = new TreeSet<>(stored);
    warnings.stream()
        .filter(line -> !stored.contains(line.replaceFirst("\\).*", ").kind")))
        .forEach(lines::add);
    return lines;
  }

  /**
   * Adds a line for each name within a type, such as {@code result.verdict = PASSED}. The lines of
   * a kind begin with its name, wherever it occurs: {@code (Stall).lengthSeconds: number}.
   *
   * @param outer the references that led to the type, which may contain itself
   */
  private void addNames(String path, JsonNode type, JsonNode schema, List<String> outer) {
    String reference = type.path("$ref").asText();
    if (!reference.isEmpty() && !outer.contains(reference)) {
      List<String> inner = Stream.concat(outer.stream(), Stream.of(reference)).toList();
      addNames(path, schema.at(reference.substring(1)), schema, inner);
    }
    for (JsonNode choice : type.path("anyOf")) {
      String kind = choice.at("/properties/kind/const").asText();
      if (choice.at("/properties/kind").has("not")) {
        continue; // a later warning, which has the fields of a message
      }
      if (kind.isEmpty()) {
        addNames(path, choice, schema, outer);
      } else if (kinds.add(choice)) {
        addNames("(" + kind + ")", choice, schema, List.of());
      }
    }
    for (Map.Entry<String, JsonNode> field : type.path("properties").properties()) {
      addNames(path + "." + field.getKey(), field.getValue(), schema, outer);
    }
    Stream.of("items", "additionalProperties")
        .filter(type::has)
        .forEach(elements -> addNames(path + "[]", type.get(elements), schema, outer));
    if (type.has("type")) {
      names.add(path + ": " + type.get("type").toString().replace("\"", ""));
    }
    if (type.has("const") && path.startsWith("(")) {
      names.add(path);
    }
    type.path("enum").forEach(constant -> names.add(path + " = " + constant.asText()));
  }
}
