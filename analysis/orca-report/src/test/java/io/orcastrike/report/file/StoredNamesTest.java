package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.api.Cost;
import io.orcastrike.report.internal.history.RunRecord;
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

/** The kinds, fields and constants in results and in a baseline's history keep their names. */
class StoredNamesTest {
  /** Not a golden file, so that no tool can update it. */
  private static final Path FILE = Path.of("src/test/resources/stored-names.txt");

  private final Set<String> names = new TreeSet<>();
  private final Set<JsonNode> kinds = new HashSet<>();

  @Test
  void keepsEveryStoredName() throws IOException {
    Map.of(
            "result", SchemaTest.resultSchema(),
            "capacity", SchemaTest.capacitySchema(),
            "comparison", SchemaTest.comparisonSchema(),
            "history", SchemaOfRecords.of("", "", RunRecord.class, Map.of()))
        .forEach((file, schema) -> addNames(file, schema, schema, List.of()));
    Stream.of(Cost.values()).forEach(cost -> names.add("result.costs[].name = " + cost.id()));
    List<String> frozen = Files.readAllLines(FILE);

    assertThat(frozen.stream().filter(name -> !names.contains(name)))
        .as("users' files have these names: restore them, and remove no line from %s", FILE)
        .isEmpty();
    frozen.forEach(names::remove);
    assertThat(names)
        .withFailMessage("add these new names to %s:%n%s", FILE, String.join("\n", names))
        .isEmpty();
  }

  /**
   * Adds a line for each name within a type, such as {@code result.verdict = PASSED}. The lines of
   * a kind begin with its name, wherever it occurs: {@code (Stall).lengthSeconds}.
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
      if (kind.isEmpty()) {
        addNames(path, choice, schema, outer);
      } else if (kinds.add(choice)) {
        addNames("(" + kind + ")", choice, schema, List.of());
      }
    }
    for (Map.Entry<String, JsonNode> field : type.path("properties").properties()) {
      names.add(path + "." + field.getKey());
      addNames(path + "." + field.getKey(), field.getValue(), schema, outer);
    }
    Stream.of("items", "additionalProperties")
        .filter(type::has)
        .forEach(elements -> addNames(path + "[]", type.get(elements), schema, outer));
    type.path("enum").forEach(constant -> names.add(path + " = " + constant.asText()));
  }
}
