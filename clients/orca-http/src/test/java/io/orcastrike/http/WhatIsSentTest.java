package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Parameters;
import io.orcastrike.api.Secret;
import io.orcastrike.api.UsageException;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A request that would differ from what its author meant is refused. */
@Timeout(30)
class WhatIsSentTest {
  private final Target target = new Target();
  private final FakeDrone drone =
      new FakeDrone(Parameters.of(Map.of(), _ -> Optional.of("k3y9Zq7w")), Map.of());
  private final Secret secret = drone.parameters().secret("key");
  private final Http http = client().open(drone);
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user = http.user(it);

  WhatIsSentTest() throws IOException {}

  @AfterEach
  void close() {
    it.close();
    drone.close();
    target.close();
  }

  private HttpBuilder client() {
    return Protocol.to(target.url()).sharedConnections(1);
  }

  @Test
  void refusesToChangeACallThatWasSentOrItsMethod() throws Exception {
    HttpCall call = user.step("list").query("page", 1).json("{}");
    call.post("/items");
    List<ThrowingCallable> reuses =
        List.of(
            () -> call.get("/items"),
            () -> call.query("page", 2),
            () -> call.header("X-Page", "2"),
            () -> call.json("[]"),
            () -> call.acceptStatus(404));

    assertThat(reuses)
        .allSatisfy(
            reuse ->
                assertThatThrownBy(reuse)
                    .isInstanceOf(UsageException.class)
                    .hasMessageEndingWith("start each call with user.step(\"list\")"));
    assertThat(target.asked()).hasSize(1);
  }

  @Test
  void sendsAnUnchangedCallAgain() throws Exception {
    HttpCall call = user.step("add").query("n", 1).json("{}");
    call.post("/items/{id}", 1);
    call.post("/items/{id}", 2);

    assertThat(target.asked())
        .extracting(each -> each.path() + each.body())
        .containsExactly("/items/1?n=1{}", "/items/2?n=1{}");
  }

  @Test
  void refusesAJoinedSecretOrTokenInEveryPlace() {
    AccessToken token = http.token("a", (_, _) -> Grant.of("t0k3n9", Duration.ofHours(1)));

    for (Object value : List.of(secret, token)) {
      String text = "Bearer " + value;
      List<ThrowingCallable> places =
          List.of(
              () -> user.request().header("Authorization", text).get("/"),
              () -> user.request().basicAuth("ann", text).get("/"),
              () -> user.request().query("key", text).get("/"),
              () -> user.get("/bot" + value + "/send"),
              () -> user.get("/keys/{key}", text),
              () -> user.request().form("key", text).post("/"),
              () -> user.request().json("{\"key\": \"%s\"}".formatted(value)).post("/"),
              () -> user.request().json(Map.of("key", text)).post("/"),
              () -> user.request().body("<key>" + value + "</key>", "text/xml").post("/"),
              () -> user.request().multipart(Part.field("key", text)).post("/"),
              () -> user.setCookie("sid", "v1." + value),
              () -> http.unmeasured().header("X-Key", text).get("/"),
              () -> client().header("X-Key", text).open(drone).user(it).get("/"));

      assertThat(places)
          .allSatisfy(
              place ->
                  assertThatThrownBy(place)
                      .isInstanceOf(UsageException.class)
                      .hasMessageContainingAll("was joined to a string", "bearer("));
    }
    assertThat(target.asked()).isEmpty();
  }

  @Test
  void refusesAJoinedSecretInAClientWithoutADrone() {
    try (Http own = client().open()) {
      assertThatThrownBy(() -> own.unmeasured().request().bearer("" + secret).get("/"))
          .hasMessageContaining("secret.reveal()");
    }
  }

  @Test
  void sendsStarsIfOnlyAnotherTestHasPrintedASecret() throws Exception {
    assertThat(Parameters.of(Map.of(), _ -> Optional.of("other")).secret("a")).hasToString("***");

    user.request().json(Map.of("text", "a *** b")).post("/");

    assertThat(target.last().body()).contains("a *** b");
  }

  @Test
  void sendsOtherStarsAfterASecretWasPrinted() throws Exception {
    assertThat(secret).hasToString("***");

    user.request().body("***bold*** card **** 4242", "text/markdown").post("/");
    user.request().body(" *** ".getBytes(UTF_8), "text/markdown").post("/");

    assertThat(target.asked()).hasSize(2);
  }

  @Test
  void sendsASecretInTheHeadersOfACallAUserAndAClient() throws Exception {
    HttpUser own = client().header("A", secret).header("B", "b ", secret).open(drone).user(it);
    own.header("C", secret).header("D", "d ", secret);
    own.request().header("E", secret).header("F", "f ", secret).get("/");

    assertThat(List.of("A", "B", "C", "D", "E", "F"))
        .map(target.last()::header)
        .containsExactly(
            "k3y9Zq7w", "b k3y9Zq7w", "k3y9Zq7w", "d k3y9Zq7w", "k3y9Zq7w", "f k3y9Zq7w");
  }
}
