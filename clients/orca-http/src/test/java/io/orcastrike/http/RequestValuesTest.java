package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.orcastrike.api.Row;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What a server receives for a value in a path, a query or a form. */
@Timeout(30)
class RequestValuesTest {
  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;
  private final Form form =
      FormTest.page(
              "<meta charset=utf-8><form><input name=id>".getBytes(StandardCharsets.UTF_8),
              "http://shop.test/")
          .form("form");

  record Order(int id) {}

  record Sku(int number) {
    @Override
    public String toString() {
      return "sku-" + number;
    }
  }

  RequestValuesTest() throws IOException {
    target = new Target();
    http = Protocol.to(target.url()).sharedConnections(1).open();
    user = http.user(it);
  }

  @AfterEach
  void close() {
    http.close();
    it.close();
    target.close();
  }

  static Stream<Arguments> values() {
    return Stream.of(
        arguments(Optional.of("7"), "7"),
        arguments(Optional.of(Optional.of(7)), "7"),
        arguments(OptionalInt.of(7), "7"),
        arguments(OptionalLong.of(7), "7"),
        arguments(OptionalDouble.of(7.5), "7.5"),
        arguments("null", "null"),
        arguments(LocalDate.of(2027, 1, 2), "2027-01-02"),
        arguments(Path.of("a.txt"), "a.txt"),
        arguments(new Sku(7), "sku-7"));
  }

  @ParameterizedTest
  @MethodSource("values")
  void sendsTheSameTextInEveryPlace(Object value, String text) throws Exception {
    user.request().query("id", value).form("id", value).post("/orders/{id}", value);
    assertThat(target.last().path()).isEqualTo("/orders/" + text + "?id=" + text);
    assertThat(target.last().body()).isEqualTo("id=" + text);

    user.request().multipart(Part.field("id", value)).post("/");
    assertThat(target.last().body()).contains("name=\"id\"\r\n\r\n" + text + "\r\n");
    assertThat(form.with("id", value).add("id", value).urlEncoded())
        .isEqualTo("id=" + text + "&id=" + text);
  }

  @Test
  void repeatsTheNameForEachElementOfACollection() throws Exception {
    List<Object> toppings = List.of("red onion", Optional.of("ham"));

    user.request().query("t", toppings).form(Map.of("t", Optional.of(toppings))).post("/");
    assertThat(target.last().path()).isEqualTo("/?t=red%20onion&t=ham");
    assertThat(target.last().body()).isEqualTo("t=red+onion&t=ham");

    user.request().multipart(Part.field("t", toppings)).post("/");
    assertThat(target.last().body())
        .containsSubsequence("name=\"t\"\r\n\r\nred onion\r\n", "name=\"t\"\r\n\r\nham\r\n");
  }

  @Test
  void sendsNoFieldForAnEmptyCollection() throws Exception {
    user.request().query("t", List.of()).form("t", List.of(), "size", 3).post("/pizza");

    assertThat(target.last().path()).isEqualTo("/pizza");
    assertThat(target.last().body()).isEqualTo("size=3");
  }

  static Stream<Arguments> mistakes() {
    Class<?> maybeData = InvalidArgumentException.class;
    return Stream.of(
        arguments(null, maybeData, "null", "check the value first"),
        arguments(Optional.empty(), maybeData, "an empty Optional", "orElse"),
        arguments(OptionalInt.empty(), maybeData, "an empty Optional", "orElse"),
        arguments(Map.of("a", "hush"), maybeData, "a map", "json(map)"),
        arguments(List.of(List.of("hush")), maybeData, "a collection", "String.join"),
        arguments(new Row(Map.of("a", "hush")), UsageException.class, "a row", "row.text"),
        arguments(new Order(7), UsageException.class, "an object of type Order", "order.id()"),
        arguments(new int[] {7}, UsageException.class, "an object of type int[]", "its value"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void refusesAValueWithoutTextInEveryPlace(
      Object value, Class<?> error, String what, String remedy) {
    List<ThrowingCallable> places =
        List.of(
            () -> user.get("/orders/{id}?key=hush", value),
            () -> user.request().query("id", value).get("/"),
            () -> user.request().form("id", value).post("/"),
            () -> user.request().form(Collections.singletonMap("id", value)).post("/"),
            () -> user.request().multipart(Part.field("id", value)).post("/"),
            () -> user.submit(form.with("id", value)),
            () -> user.submit(form.add("id", value)));

    assertThat(places)
        .allSatisfy(
            place ->
                assertThatThrownBy(place)
                    .isInstanceOf(error)
                    .hasMessageContainingAll("cannot send " + what + " as text", "id", remedy)
                    .hasMessageNotContaining("hush"));
    assertThat(target.asked()).isEmpty();
  }

  @Test
  void refusesACollectionOrAResponseInAPathAndNullAmongOtherValues() throws Exception {
    Response created = user.post("/orders");

    assertThatThrownBy(() -> user.get("/orders/{id}", List.of(7)))
        .hasMessageStartingWith("cannot send a collection as text in \"/orders/{id}\"");
    assertThatThrownBy(() -> user.get("/orders/{id}", created)).hasMessageContaining("a response");
    assertThatThrownBy(() -> user.request().query("id", Arrays.asList(7, null)).get("/"))
        .hasMessageStartingWith("cannot send null");
  }

  @Test
  void refusesAnOptionalThatWasJoinedToAPathOrAHeader() throws Exception {
    for (Optional<String> id : List.of(Optional.of("7"), Optional.<String>empty())) {
      List<ThrowingCallable> places =
          List.of(
              () -> user.get("/orders/" + id),
              () -> user.get(target.url() + "/orders?id=" + id),
              () -> user.header("Authorization", "Bearer " + id),
              () -> user.request().header("Authorization", "Bearer " + id).get("/"));

      assertThat(places)
          .allSatisfy(
              place ->
                  assertThatThrownBy(place)
                      .isInstanceOf(InvalidArgumentException.class)
                      .hasMessageContaining("orElseThrow()"));
    }
    user.request().query("q", "Optional[7]").get("/api/java/util/Optional.html");

    assertThat(target.asked()).hasSize(1);
  }

  @Test
  void refusesAnOptionalFromAResponseThatWasJoinedToAValue() throws Exception {
    String body = "{\"id\": 7, \"name\": \"Zoë & \\\"[Bo]\\\"\", \"tags\": [\"a\"]}";
    target.on("/item", exchange -> Target.answer(exchange, 200, body, "ETag", "v1"));
    Response item = user.get("/item");
    record Cart(String ref) {}

    for (Optional<String> given :
        List.of(
            item.json("/id"),
            item.json("/name"),
            item.json("/tags"),
            item.json("/none"),
            item.header("ETag"))) {
      String ref = "item-" + given;
      List<ThrowingCallable> places =
          List.of(
              () -> user.request().json("{\"id\": \"%s\"}".formatted(given)).post("/"),
              () -> user.request().json("{\"id\": " + given + "}").post("/"),
              () -> user.request().json("{\"id\": %s}", ref).post("/"),
              () -> user.request().json(Map.of("ref", ref)).post("/"),
              () -> user.request().json(new Cart(ref)).post("/"),
              () -> user.request().query("ref", ref).post("/"),
              () -> user.request().rawQuery("ref=" + ref).post("/"),
              () -> user.request().form("a", 1, "ref", ref).post("/"),
              () -> user.request().form(Map.of("ref", ref)).post("/"),
              () -> user.request().multipart(Part.field("ref", ref)).post("/"),
              () -> user.request().submit(form.with("id", ref)),
              () -> user.get("/items/{ref}", ref));

      assertThat(places)
          .allSatisfy(
              place ->
                  assertThatThrownBy(place)
                      .isInstanceOf(InvalidArgumentException.class)
                      .hasMessageStartingWith("cannot send an Optional that was joined"));
    }
    assertThat(target.asked()).hasSize(1);
  }

  @Test
  void refusesAnOptionalFromAnEventOfAnotherClient() throws Exception {
    target.on(
        "/events",
        each ->
            Target.answer(each, 200, "data: {\"id\":7}\n\n", "Content-Type", "text/event-stream"));
    try (Http other = Protocol.to(target.url()).sharedConnections(1).open();
        EventStream events = other.user(it).request().events("GET", "/events")) {
      String ref = "item-" + events.next().json("/id");

      assertThatThrownBy(() -> user.request().query("ref", ref).get("/"))
          .hasMessageContaining("joined");
    }
  }

  @Test
  void refusesTheLatestOptionalOfALongIteration() throws Exception {
    target.on("/item", exchange -> Target.answer(exchange, 200, "{\"a\": 1, \"b\": 2}"));
    Response item = user.get("/item");
    for (int i = 0; i < 1_000; i++) {
      assertThat(item.json("/a")).hasValue("1");
    }

    assertThatThrownBy(() -> user.request().query("q", "" + item.json("/b")).get("/"))
        .hasMessageContaining("joined");
  }

  @Test
  void sendsTextThatOnlyLooksLikeAnOptional() throws Exception {
    target.on("/item", exchange -> Target.answer(exchange, 200, "{\"id\": 777}"));
    Response item = user.get("/item");
    assertThat(item.json("/id")).hasValue("777");
    assertThat(item.json("/none")).isEmpty();
    String prompt =
        "Compare Optional[str] with Optional.empty(), and Optional[7777] with Optional[";

    user.request().json(Map.of("prompt", prompt)).post("/");
    assertThat(target.last().body()).isEqualTo("{\"prompt\":\"" + prompt + "\"}");
    user.request().form("q", "Optional[str]").post("/");
    assertThat(target.last().body()).isEqualTo("q=Optional%5Bstr%5D");
    try (FakeIteration next = new FakeIteration()) {
      http.user(next).request().json("[\"Optional[777]\", \"Optional.empty\"]").post("/");
      assertThat(target.last().body()).isEqualTo("[\"Optional[777]\", \"Optional.empty\"]");
    }
  }

  @Test
  void keepsAJsonContentTypeOfTheClientOrTheUser() throws Exception {
    String api = "application/vnd.api+json";
    try (Http typed =
        Protocol.to(target.url()).header("Content-Type", api).sharedConnections(1).open()) {
      HttpUser author = typed.user(it);

      assertThat(typeOf(author.request().json(Map.of()))).isEqualTo(api);
      assertThat(typeOf(author.request().json("{}"))).isEqualTo(api);
      assertThat(typeOf(author.request().json("[%d]", 1))).isEqualTo(api);
      assertThat(typeOf(author.request().json("{}").header("Content-Type", "a/b")))
          .isEqualTo("a/b");
      assertThat(typeOf(author.request().form("a", 1)))
          .isEqualTo("application/x-www-form-urlencoded");
      for (String type : List.of("Application/JSON; charset=utf-8", "application/x-amz-json-1.1")) {
        author.header("content-type", type);
        assertThat(typeOf(author.request().json("{}"))).isEqualTo(type);
      }
      author.header("content-type", "application/json; charset=ISO-8859-1; v=2");
      assertThat(typeOf(author.request().json("{}")))
          .isEqualTo("application/json; charset=UTF-8; v=2");
      for (String type : List.of("text/xml", "multipart/related; type=application/json")) {
        author.header("content-type", type);
        assertThat(typeOf(author.request().json("{}"))).isEqualTo("application/json");
      }
    }
  }

  private String typeOf(HttpCall call) throws Exception {
    call.post("/");
    return target.last().header("content-type");
  }

  @Test
  void keepsNullsMapsAndListsInJson() throws Exception {
    user.request()
        .json(Arrays.asList(null, Optional.empty(), Optional.of("7"), Map.of("a", List.of(1))))
        .post("/");

    assertThat(target.last().body()).isEqualTo("[null,null,\"7\",{\"a\":[1]}]");
  }

  @Test
  void sendsTheAddedFieldsOfARowWithTheirTypes() throws Exception {
    Row customer = new Row(Map.of("address", "{\"city\":\"Bonn\"}"), Set.of("address"));
    Row order =
        customer
            .with("day", LocalDate.of(2027, 1, 2))
            .with("price", 1.5e10)
            .with("items", List.of(Map.of("note", "a\"\\\n$1"), customer, true));

    user.request().json(order).post("/");

    assertThat(target.last().body())
        .isEqualTo(
            """
            {"address":{"city":"Bonn"},"day":"2027-01-02","price":1.5E10,"items":\
            [{"note":"a\\u0022\\u005c\\u000a$1"},{"address":{"city":"Bonn"}},true]}\
            """);
  }

  @Test
  void sendsATextInTheCharsetOfItsType() throws Exception {
    assertThat(typeOf(user.request().body("Köln", "text/csv"))).isEqualTo("text/csv");
    assertThat(target.last().body()).isEqualTo("Köln");

    user.request().body("Köln", "text/xml; charset=\"ISO-8859-1\"").post("/");
    assertThat(target.last().header("Content-Length")).isEqualTo("4");
  }

  @Test
  void refusesATextThatItsCharsetCannotHold() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> user.request().body("5 €", "text/plain;charset=latin1").post("/"))
        .withMessageEndingWith("the charset lacks a character");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> user.request().body("5", "text/plain;charset=klingon").post("/"))
        .withMessageEndingWith("unknown charset");
  }
}
