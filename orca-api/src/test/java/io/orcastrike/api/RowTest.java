package io.orcastrike.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RowTest {

  @Test
  void returnsFieldsAsTextAndIntegers() {
    Row row = new Row(Map.of("name", "Ann", "age", " 42 "));

    assertThat(row.text("name")).isEqualTo("Ann");
    assertThat(row.text("age")).isEqualTo(" 42 ");
    assertThat(row.integer("age")).isEqualTo(42);
  }

  @Test
  void listsAvailableFieldsForUnknownField() {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("name", "Ann");
    fields.put("age", "42");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Row(fields).text("nmae"))
        .withMessage("unknown field \"nmae\"; available fields: [name, age]");
  }

  @Test
  void rejectsNonNumericField() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Row(Map.of("age", "4.5")).integer("age"))
        .withMessage("field \"age\" is not an integer: \"4.5\"");
  }

  @Test
  void readsDecimalNumbersOnly() {
    Row row = new Row(Map.of("price", " 4.5 ", "term", "7d"));

    assertThat(row.number("price")).isEqualTo(4.5);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> row.number("term"))
        .withMessage("field \"term\" is not a number such as 200 or 0.5: \"7d\"");
  }

  @Test
  void copiesFieldsDefensively() {
    Map<String, String> fields = new LinkedHashMap<>(Map.of("name", "Ann"));
    Row row = new Row(fields);

    fields.put("name", "Bob");

    assertThat(row.text("name")).isEqualTo("Ann");
    assertThatExceptionOfType(UnsupportedOperationException.class)
        .isThrownBy(() -> row.fields().put("name", "Bob"));
  }
}
