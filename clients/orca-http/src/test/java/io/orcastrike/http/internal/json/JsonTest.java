package io.orcastrike.http.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.internal.InvalidArgumentException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {
  private static final Json.Mapper NO_MAPPER =
      value -> {
        throw new AssertionError(value);
      };
  private static final String BODY =
      """
      {"total": 42, "open": true, "rate": 1.50, "none": null, "text": "a \\"b\\" ü",
       "items": [{"id": 7}, {"id": 8, "tags": ["x", "y"]}], "a/b": {"~": "odd"}}
      """;

  @Test
  void findsValueByPointer() {
    assertThat(at("/total")).isEqualTo("42");
    assertThat(at("/open")).isEqualTo("true");
    assertThat(at("/rate")).isEqualTo("1.50");
    assertThat(at("/text")).isEqualTo("a \"b\" ü");
    assertThat(at("/items/1/id")).isEqualTo("8");
    assertThat(at("/items/1")).isEqualTo("{\"id\":8,\"tags\":[\"x\",\"y\"]}");
    assertThat(at("/a~1b/~0")).isEqualTo("odd");
    assertThat(new JsonDocument("[1, 2]".getBytes(UTF_8)).text("")).isEqualTo("[1,2]");
    assertThat(new JsonDocument("7".getBytes(UTF_8)).text("")).isEqualTo("7");
    String exact = "{\"price\":1.10,\"ids\":[12345678901234567.89,1e400,-0]}";
    assertThat(new JsonDocument(exact.getBytes(UTF_8)).text("")).isEqualTo(exact);
  }

  @Test
  void collectsValuesOfEveryElement() {
    assertThat(at("/items/*/id")).isEqualTo("[7,8]");
    assertThat(at("/items/*/tags/*")).isEqualTo("[\"x\",\"y\"]");
    assertThat(at("/items/*/name")).isNull();
    assertThat(new JsonDocument("{\"*\": 1, \"a\": 2}".getBytes(UTF_8)).text("/*")).isEqualTo("1");
  }

  @Test
  void returnsEmptyForMissingValue() {
    for (String pointer : List.of("/missing", "/none", "/items/2", "/total/x", "/items/x")) {
      assertThat(at(pointer)).as(pointer).isNull();
    }
  }

  @Test
  void reportsLocationOfSyntaxError() {
    assertThatThrownBy(() -> new JsonDocument("<html>".getBytes(UTF_8)).text("/a"))
        .isInstanceOf(JsonException.class)
        .hasMessageStartingWith("invalid JSON body: Unexpected character ('<'")
        .hasMessageEndingWith("at line 1, column 1");
    assertThatThrownBy(() -> new JsonDocument("{\"a\": [1".getBytes(UTF_8)).text("/a"))
        .isInstanceOf(JsonException.class);
    assertThatThrownBy(() -> new JsonDocument(new byte[0]).text("/a"))
        .hasMessage("invalid JSON body: it is empty");
  }

  @Test
  void rejectsInvalidPointer() {
    assertThatThrownBy(() -> at("total"))
        .isExactlyInstanceOf(InvalidArgumentException.class)
        .hasMessage("JSON pointer must be empty or start with /, was \"total\"");
    assertThatThrownBy(() -> at("$.total")).hasMessageContaining("JSONPath is not supported");
  }

  @Test
  void writesMapsAndLists() {
    Map<String, Object> order = new LinkedHashMap<>();
    order.put("text", "a \"b\"\n");
    order.put("numbers", List.of(1, 2L, 1.5, new BigDecimal("0.10")));
    order.put("none", null);
    order.put("in", Map.of("yes", true));

    assertThat(new String(Json.of(order, NO_MAPPER), UTF_8))
        .isEqualTo(
            "{\"text\":\"a \\\"b\\\"\\n"
                + "\",\"numbers\":[1,2,1.5,0.10],\"none\":null,\"in\":{\"yes\":true}}");
  }

  @Test
  void rejectsNumbersThatJsonLacks() {
    assertThatThrownBy(() -> Json.of(Map.of("a", List.of(1, Double.NaN)), NO_MAPPER))
        .hasMessage("JSON numbers must be finite, found NaN (at \"/a/1\")");
  }

  private static String at(String pointer) {
    return new JsonDocument(BODY.getBytes(UTF_8)).text(pointer);
  }
}
