package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.elasticsearch.internal.Fields;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SchemaTest {
  @Test
  void everyFieldHasAName() throws Exception {
    assertThat(fields()).isSubsetOf(names());
  }

  @Test
  void everyNameIsAField() throws Exception {
    List<String> unused = names();
    unused.removeAll(fields());

    assertThat(unused).containsExactly(Fields.LABELS);
  }

  /** All metrics are one data view: two types of one name would be a conflict there. */
  @Test
  void aFieldHasOneTypeInAllDataSets() {
    Map<String, Schema.Type> types = new HashMap<>();
    for (Map<String, Schema.Type> fields : Schema.datasets().values()) {
      fields.forEach(
          (field, type) -> assertThat(types.merge(field, type, (a, _) -> a)).isEqualTo(type));
    }
  }

  /** A field cannot be a value and have fields below it. */
  @Test
  void noFieldIsNestedUnderAnother() {
    for (Map<String, Schema.Type> fields : Schema.datasets().values()) {
      for (String field : fields.keySet()) {
        assertThat(fields.keySet()).noneMatch(other -> other.startsWith(field + "."));
      }
    }
  }

  /** Returns the fields of all data sets, with statistics reduced to their prefix. */
  private static List<String> fields() {
    return Schema.datasets().values().stream()
        .flatMap(fields -> fields.keySet().stream())
        .map(field -> field.replaceFirst("\\.(mean|p\\d+|max)_ms$", ""))
        .toList();
  }

  private static List<String> names() throws IllegalAccessException {
    List<String> names = new ArrayList<>();
    for (Field constant : Fields.class.getFields()) {
      names.add((String) constant.get(null));
    }
    return names;
  }
}
