package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.api.Row;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class JsonObjectsTest {
  private static final String ITEMS =
      "{\"items\": [{\"id\": 7, \"new\": 1}, {\"id\": 8}], \"none\": [], \"price\": 0.10}";

  private final Target target = new Target();
  private final Http http = Protocol.to(target.url()).sharedConnections(1).open();
  private final FakeIteration it = new FakeIteration();

  enum State {
    @JsonProperty("open")
    OPEN
  }

  record Item(int id) {}

  record Login(String name, @JsonIgnore String password) {}

  record Order(
      UUID id,
      State state,
      BigDecimal total,
      List<Item> items,
      Optional<String> note,
      LocalDate day,
      Instant at,
      OffsetDateTime local,
      Duration within) {}

  static final class Bean {
    public int count = 2;
    private String hidden = "x";

    String hidden() {
      return hidden;
    }
  }

  JsonObjectsTest() throws IOException {
    target.on("/echo", exchange -> Target.answer(exchange, 200, target.last().content()));
  }

  @AfterEach
  void close() throws Exception {
    http.close();
    it.close();
    target.close();
  }

  @Test
  void sendsARowAsItsObjectWhereverItIs() throws Exception {
    record Wrapper(Row order) {}
    Row row =
        new Row(
            new TreeMap<>(Map.of("a", "1.50", "b", "null", "c", "[\"🐋\"]", "d", "7")),
            Set.of("a", "b", "c"));
    String object = "{\"a\":1.50,\"b\":null,\"c\":[\"🐋\"],\"d\":\"7\"}";

    assertThat(sent(row)).isEqualTo(object);
    assertThat(sent(Map.of("all", List.of(row, row))))
        .isEqualTo("{\"all\":[%s,%s]}", object, object);
    assertThat(sent(new Wrapper(row))).isEqualTo("{\"order\":%s}", object);
  }

  @Test
  void sendsTheFieldsOfACsvRowAsStrings() throws Exception {
    assertThat(sent(new Row(Map.of("zip", "10115")))).isEqualTo("{\"zip\":\"10115\"}");
  }

  @Test
  void sendsTheTextOfARecordUnescaped() throws Exception {
    assertThat(sent(new Login("Jörg 🐋 \uFB01 \"", "x")))
        .isEqualTo("{\"name\":\"Jörg 🐋 \uFB01 \\\"\"}");
    assertThat(sent(new Login("half \uD83D a whale", "x"))).contains("half ", " a whale");
  }

  private String sent(Object value) throws Exception {
    return http.user(it).request().json(value).post("/echo").text();
  }

  @Test
  void writesAndReadsRecordWithoutLoss() throws Exception {
    Order order =
        new Order(
            new UUID(1, 2),
            State.OPEN,
            new BigDecimal("12345678901234567.80"),
            List.of(new Item(7)),
            Optional.empty(),
            LocalDate.of(2026, 1, 2),
            Instant.EPOCH,
            OffsetDateTime.parse("2026-01-02T03:04:05+02:00"),
            Duration.ofSeconds(90));

    Response response = echo(order);

    assertThat(response.text())
        .isEqualTo(
            """
            {"id":"00000000-0000-0001-0000-000000000002","state":"open",\
            "total":12345678901234567.80,"items":[{"id":7}],"note":null,"day":"2026-01-02",\
            "at":"1970-01-01T00:00:00Z","local":"2026-01-02T03:04:05+02:00","within":"PT1M30S"}\
            """);
    assertThat(response.json(Order.class)).isEqualTo(order);
    assertThat(response.json("/id", UUID.class)).isEqualTo(order.id());
    assertThat(response.json("/total", Object.class)).isEqualTo(order.total());
  }

  @Test
  void writesObjectsInCollectionsAndTemplates() throws Exception {
    JsonNode tree = echo("{\"a\":1.10}").json(JsonNode.class);
    List<Object> values =
        List.of(new Login("ann", "x"), new Bean(), Map.of(State.OPEN, new int[] {1}), tree);

    assertThat(echo(values).text())
        .isEqualTo("[{\"name\":\"ann\"},{\"count\":2},{\"open\":[1]},{\"a\":1.10}]");
    assertThat(http.user(it).request().json("[%s]", new Item(7)).post("/echo").text())
        .isEqualTo("[{\"id\":7}]");
  }

  record Whole(@JsonValue JsonNode tree) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Whole {}
  }

  record Nested(Whole whole, int after) {}

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Sparse(JsonNode list, JsonNode number) {}

  static final class Open {
    @JsonAnySetter @JsonAnyGetter ObjectNode rest = JsonNodeFactory.instance.objectNode();
  }

  @Test
  void honoursAnnotationsOnTrees() throws Exception {
    for (String json : List.of("{\"whole\":{\"a\":1},\"after\":2}", "{\"whole\":{},\"after\":2}")) {
      assertThat(echo(echo(json).json(Nested.class)).text()).isEqualTo(json);
    }
    assertThat(echo(echo("{\"list\":[],\"number\":0}").json(Sparse.class)).text())
        .isEqualTo("{\"number\":0}");
    assertThat(echo("{\"a\":1}").json(Open.class).rest).hasToString("{\"a\":1}");
  }

  record Patch(JsonNode name, JsonNode city) {}

  @Test
  void tellsNullFromMissingInTrees() throws Exception {
    Patch patch = echo("{\"name\":null}").json(Patch.class);

    assertThat(patch.name().isNull()).isTrue();
    assertThat(patch.city()).isNull();
  }

  @Test
  void namesPlaceOfValueThatCannotBeWritten() {
    assertThatThrownBy(() -> echo(Map.of("a", Optional.of(List.of(new Object())))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("cannot write java.util.Optional as JSON (at \"/a/0\"): ");
  }

  @Test
  void readsListsAndIgnoresUnknownProperties() throws Exception {
    Response response = echo(ITEMS);

    assertThat(response.jsonList("/items", Item.class)).containsExactly(new Item(7), new Item(8));
    assertThat(response.jsonList("/items/*/id", long.class)).containsExactly(7L, 8L);
    assertThat(response.jsonList("/none/*/id", String.class)).isEmpty();
    assertThat(echo("[\"a\", null]").jsonList(String.class)).containsExactly("a", null);
  }

  @Test
  void showsPathAndBodyInErrors() throws Exception {
    Response response = echo(ITEMS);

    assertThatThrownBy(() -> response.json("/items/2/id", int.class))
        .isInstanceOf(InvalidJsonException.class)
        .hasMessage("no JSON value at \"/items/2/id\" (http 200 from POST /echo); body: " + ITEMS);
    assertThatThrownBy(() -> response.jsonList("/items/*/name", String.class))
        .hasMessageStartingWith("no JSON value at \"/items/0/name\"");
    assertThatThrownBy(() -> response.json("/price", int.class))
        .hasMessageStartingWith("cannot read JSON as int at \"/price\": ");
    assertThatThrownBy(() -> echo("{\"a\": [{\"id\": \"x\"}]}").jsonList("/a", Item.class))
        .hasMessageStartingWith("cannot read JSON as Item[] at \"/a/0/id\": ");
    assertThatThrownBy(() -> echo("<html>\n  Log in").json(Item.class))
        .hasMessageStartingWith("invalid JSON body: ")
        .hasMessageEndingWith("body: <html> Log in");
  }

  @Test
  void rejectsValuesThatOnlyCoercionWouldFit() throws Exception {
    Response response = echo("{\"id\": \"\", \"zero\": 0, \"text\": \"0\", \"list\": [1, null]}");

    for (Class<?> type : List.of(int.class, Long.class, double.class, boolean.class)) {
      assertThatThrownBy(() -> response.json("/id", type)).hasMessageContaining("empty String");
    }
    assertThatThrownBy(() -> response.json(Item.class)).hasMessageContaining("at \"/id\"");
    assertThatThrownBy(() -> response.json("/zero", State.class)).hasMessageContaining("as State");
    assertThatThrownBy(() -> response.json("/text", State.class)).hasMessageContaining("as State");
    assertThatThrownBy(() -> response.jsonList("/list", int.class))
        .hasMessageContaining("at \"/list/1\"");
    assertThat(response.json("/text", int.class)).isZero();
    assertThat(echo("{}").json(Item.class)).isEqualTo(new Item(0));
  }

  @Test
  void requiresValueInEveryElement() throws Exception {
    Response response = echo("[{\"a\": 1, \"b\": 1, \"c\": []}, {\"b\": null, \"c\": [2]}]");

    assertThatThrownBy(() -> response.jsonList("/*/a", int.class))
        .hasMessageStartingWith("no JSON value at \"/1/a\"");
    assertThatThrownBy(() -> response.jsonList("/*/b", Integer.class))
        .hasMessageStartingWith("no JSON value at \"/1/b\"");
    assertThat(response.jsonList("/*/c/*", int.class)).containsExactly(2);
  }

  @Test
  void rejectsTextAfterWholeBody() throws Exception {
    for (String rest : List.of("<b>Fatal error</b>", "{}", "}")) {
      Response response = echo("{\"id\":1}" + rest);

      assertThatThrownBy(() -> response.json(Item.class)).hasMessageStartingWith("invalid JSON");
      assertThat(response.json("/id")).hasValue("1");
    }
    assertThat(echo("{\"id\":1}\r\n").json(Item.class)).isEqualTo(new Item(1));
  }

  @Test
  void rejectsObjectAsMapKey() throws Exception {
    Login login = new Login("ann", "hunter2");

    for (Object key : List.of(login, List.of(login))) {
      assertThatThrownBy(() -> echo(Map.of(key, 1)))
          .hasMessageContaining("cannot be a map key")
          .hasMessageNotContaining("hunter2");
    }
    assertThat(echo(List.of(Map.of(7, 1), Map.of(LocalDate.EPOCH, 1))).text())
        .isEqualTo("[{\"7\":1},{\"1970-01-01\":1}]");
  }

  @Test
  void doesNotShowPartOfValue() {
    assertThatThrownBy(() -> echo(Map.of("key", "a secret ".repeat(50))).json("/id", int.class))
        .hasMessageEndingWith("body: {\"key\":\"…");
  }

  @Test
  void usesAuthorsCodec() throws Exception {
    JsonCodec codec =
        new JsonCodec() {
          @Override
          public String write(Object value) {
            return String.valueOf(((Item) value).id());
          }

          @Override
          public <T> T read(String json, Class<T> type) {
            return type.cast(new Item(Integer.parseInt(json)));
          }
        };
    try (Http own = Protocol.to(target.url()).sharedConnections(1).jsonCodec(codec).open()) {
      Response response = own.user(it).request().json(Map.of("a", new Item(7))).post("/echo");

      assertThat(response.text()).isEqualTo("{\"a\":7}");
      assertThat(response.json("/a", Item.class)).isEqualTo(new Item(7));
      assertThatThrownBy(() -> response.json(Item.class))
          .isInstanceOf(InvalidJsonException.class)
          .hasMessageContaining("NumberFormatException");
    }
  }

  private Response echo(Object value) throws Exception {
    return http.user(it).request().json(value).post("/echo");
  }
}
