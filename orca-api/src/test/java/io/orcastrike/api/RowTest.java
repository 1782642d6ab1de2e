package io.orcastrike.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  void readsAnIntegerWithAPointUnlessItMayGroupThousands() {
    Row row =
        new Row(Map.of("a", "17.0", "b", "-170.00", "c", "17.000", "d", "1.2E+11", "e", ".0"));

    assertThat(row.integer("a")).isEqualTo(17);
    assertThat(row.integer("b")).isEqualTo(-170);
    for (String field : List.of("c", "d", "e")) {
      assertThatIllegalArgumentException().isThrownBy(() -> row.integer(field));
    }
  }

  @Test
  void hidesASecretThatIsNoNumber() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Row(Map.of("pin", "47l1")).integer("pin"))
        .withMessageNotContaining("47l1");
  }

  @Test
  void ignoresCaseAndSpacesUnlessTwoFieldsMatch() {
    Row row = new Row(Map.of("FIRST NAME", "Ann", "id", "1", "ID", "2"));

    assertThat(row.text("firstName")).isEqualTo("Ann");
    assertThat(row.has("first name")).isTrue();
    assertThat(row.text("id")).isEqualTo("1");
    assertThat(row.text("ID")).isEqualTo("2");
    assertThat(row.has("Id")).isFalse();
    assertThatIllegalArgumentException().isThrownBy(() -> row.text("Id"));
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

  @Test
  void addsAFieldAndKeepsTheTypesOfTheOthers() {
    Row row = new Row(Map.of("age", "31", "zip", "53111"), Set.of("age"));

    Row more = row.with("count", 2).with("note", "7").with("gift", null);

    assertThat(more.fields().keySet()).endsWith("count", "note", "gift");
    assertThat(more.fields().keySet())
        .filteredOn(more::isJson)
        .containsExactlyInAnyOrder("age", "count", "gift");
    assertThat(more.integer("count")).isEqualTo(2);
    assertThat(more.has("gift")).isFalse();
    assertThat(row.fields()).hasSize(2);
  }

  @Test
  void replacesAFieldWithItsType() {
    Row row = new Row(Map.of("age", "31"), Set.of("age"));

    assertThat(row.with("age", "unknown")).isEqualTo(new Row(Map.of("age", "unknown")));
  }

  @Test
  void rejectsAFieldThatJsonCannotHold() {
    Row row = new Row(Map.of());

    assertThatExceptionOfType(UsageException.class)
        .isThrownBy(() -> row.with("id", List.of(Optional.of(7))))
        .withMessageStartingWith("field \"id\" cannot hold a value of type java.util.Optional;");
    assertThatExceptionOfType(UsageException.class)
        .isThrownBy(() -> row.with("price", Double.NaN))
        .withMessageStartingWith("field \"price\" cannot hold NaN;");
  }
}
