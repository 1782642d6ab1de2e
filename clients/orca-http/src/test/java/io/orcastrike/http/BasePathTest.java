package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a call goes if the client's URL has a path. */
@Timeout(30)
class BasePathTest {
  private final Target target;
  private final FakeIteration it = new FakeIteration();

  BasePathTest() throws IOException {
    target = new Target();
  }

  @AfterEach
  void close() {
    it.close();
    target.close();
  }

  private Http open(String base) {
    return Protocol.to(target.url() + base).sharedConnections(1).open();
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', /, GET /",
    "/shop, '', /shop, GET /shop",
    "/shop/, '', /shop/, GET /",
    "/shop, ?a=1, /shop?a=1, GET /shop?a=1",
    "/shop, /, /shop/, GET /",
    "/shop, /items, /shop/items, GET /items",
    "/shop, /shop/thanks, /shop/shop/thanks, GET /shop/thanks",
    "/shop, /shop?done, /shop/shop?done, GET /shop?done",
    "/shop, /shopping, /shop/shopping, GET /shopping",
    "/shop, /thanks#top, /shop/thanks, GET /thanks",
    "'', /a b?tag=green tea<ü, /a%20b?tag=green%20tea%3C%C3%BC, GET /a b?tag=green tea<ü"
  })
  void sendsAndNamesAPath(String base, String path, String sent, String step) throws Exception {
    try (Http http = open(base)) {
      http.user(it).get(path);
    }

    assertThat(target.last().path()).isEqualTo(sent);
    assertThat(it.stepsWithoutPhases()).containsExactly(step);
  }

  @Test
  void doesNotTakeAValueForTheBasePath() throws Exception {
    try (Http http = open("/shop")) {
      http.user(it).get("/{name}", "shop");
    }

    assertThat(target.last().path()).isEqualTo("/shop/shop");
  }

  @Test
  void doesNotTakeAVariableOfGatlingForAFragment() {
    try (Http http = open("/shop")) {
      assertThatThrownBy(() -> http.user(it).get("/items/#{id}"))
          .hasMessageContaining("write {name} and pass its value");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/shop/thanks, /shop/thanks",
    "/login, /login",
    "thanks#top, /shop/orders/thanks",
    "?q={ü}, /shop/orders/new?q=%7B%C3%BC%7D"
  })
  void followsAnyLocation(String location, String sent) throws Exception {
    target.on(
        "/shop/orders/new", exchange -> Target.answer(exchange, 201, "", "Location", location));

    try (Http http = open("/shop")) {
      HttpUser user = http.user(it);
      user.get(user.post("/orders/new").location());
    }

    assertThat(target.last().path()).isEqualTo(sent);
  }
}
