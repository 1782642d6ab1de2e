package io.orcastrike.http.internal.json;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Look-ups in texts that are long enough for notes. Jackson's tree gives the right values. */
class JsonDocumentTest {
  private static final JsonMapper JACKSON = new JsonMapper();
  private static final String PADDING = "x".repeat(5_000);
  private static final List<String> NAMES = List.of("a", "b", "0", "é€", "");

  @Test
  void findsWhatATreeHasInAnyOrder() throws Exception {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      JsonNode tree =
          JACKSON.valueToTree(Map.of("pad", PADDING, "a", Arrays.asList(value(random, 4))));
      String text = seed % 2 == 0 ? tree.toString() : "\n " + tree.toPrettyString();
      JsonDocument document =
          new JsonDocument(
              switch (seed % 5) {
                case 0 -> ("\uFEFF" + text).getBytes(UTF_8);
                case 1 -> text.getBytes(UTF_16LE);
                default -> text.getBytes(UTF_8);
              });

      for (int i = 0; i < 50; i++) {
        String pointer = pointer(random);
        JsonNode expected = tree.at(pointer);
        boolean isThere = !expected.isMissingNode() && !expected.isNull();
        assertThat(document.json(pointer))
            .as("seed %s, %s", seed, pointer)
            .isEqualTo(isThere ? expected.toString() : null);
        assertThat(document.has(pointer)).isEqualTo(isThere);
      }
    }
  }

  private static String pointer(Random random) {
    return "/a/0"
        + random
            .ints(random.nextInt(4), 0, NAMES.size() + 3)
            .mapToObj(i -> "/" + (i < NAMES.size() ? NAMES.get(i) : i - NAMES.size()))
            .collect(Collectors.joining());
  }

  private static Object value(Random random, int depth) {
    int kind = depth == 0 ? random.nextInt(4) : random.nextInt(12);
    if (kind >= 8) {
      Map<String, Object> members = new HashMap<>();
      NAMES.stream().skip(random.nextInt(3)).forEach(n -> members.put(n, value(random, depth - 1)));
      return members;
    }
    if (kind >= 4) {
      List<Object> elements = new ArrayList<>();
      IntStream.range(0, random.nextInt(4)).forEach(_ -> elements.add(value(random, depth - 1)));
      return elements;
    }
    return switch (kind) {
      case 0 -> random.nextBoolean() ? (Object) random.nextInt() : (Object) (-1e30 / 3);
      case 1 -> "a \"ö\" }],";
      case 2 -> random.nextBoolean();
      default -> null;
    };
  }

  @Test
  void findsAnElementBeyondTheLastNote() {
    JsonDocument document = of(IntStream.range(0, 30_000).boxed().toList().toString());

    assertThat(document.text("/29999")).isEqualTo("29999");
    assertThat(document.text("/7")).isEqualTo("7");
    assertThat(document.text("/30000")).isNull();
  }

  @Test
  void followsAWildcardAndNamesTheWholePathOfAMissingValue() {
    JsonDocument document = of("{\"pad\": \"%s\", \"a\": [{\"id\": 1}, {}]}".formatted(PADDING));

    assertThat(document.text("/a/*/id")).isEqualTo("[1]");
    assertThatThrownBy(() -> document.json("/a/*/id")).hasMessage("no JSON value at \"/a/1/id\"");
  }

  @Test
  void readsUpToAnErrorAndGivesItsPlaceInTheWholeTextEachTime() {
    JsonDocument document = of("{\"pad\": \"%s\",\n\"a\": {\"b\": 1,\n\"c\": ?".formatted(PADDING));

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> document.text("/a/d")).hasMessageContaining("at line 3");
      assertThatThrownBy(() -> document.has("/z")).hasMessageContaining("at line 3");
      assertThat(document.text("/a/b")).isEqualTo("1");
    }
  }

  @Test
  void givesManyThreadsTheRightValues() {
    List<Integer> numbers = IntStream.range(0, 5_000).boxed().collect(Collectors.toList());
    JsonDocument document = of(numbers.toString());
    Collections.shuffle(numbers, new Random(1));

    assertThat(numbers.parallelStream().map(i -> Integer.valueOf(document.text("/" + i))).toList())
        .isEqualTo(numbers);
  }

  private static JsonDocument of(String text) {
    return new JsonDocument(text.getBytes(UTF_8));
  }
}
