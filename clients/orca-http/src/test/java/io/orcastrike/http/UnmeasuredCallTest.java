package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.UsageException;
import io.orcastrike.http.internal.call.HttpRequirementException;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls outside an iteration, as in {@code setUp}. */
@Timeout(30)
class UnmeasuredCallTest {
  private final Target target;
  private final Http http;

  UnmeasuredCallTest() throws IOException {
    target = new Target();
    http = Protocol.to(target.url()).connectionsPerUser(1).open();
  }

  @AfterEach
  void close() {
    http.close();
    target.close();
  }

  @Test
  void sendsAnAccessToken() throws Exception {
    target.on(
        "/token",
        exchange ->
            Target.answer(exchange, 200, "{\"access_token\":\"t1\",\"token_type\":\"Bearer\"}"));
    AccessToken token = http.oauth(target.url() + "/token", "root", "sesame").token();

    http.unmeasured().request().bearer(token).post("/catalogs");

    assertThat(target.last().header("Authorization")).isEqualTo("Bearer t1");
  }

  @Test
  void keepsHeadersPerSession() throws Exception {
    HttpUser admin = http.unmeasured().header("X-Role", "admin");

    http.unmeasured().get("/");
    assertThat(target.last().header("X-Role")).isNull();
    admin.get("/");
    assertThat(target.last().header("X-Role")).isEqualTo("admin");
  }

  @Test
  void throwsForAnErrorStatus() {
    target.on("/broken", exchange -> Target.answer(exchange, 500, ""));

    assertThatThrownBy(() -> http.unmeasured().get("/broken"))
        .isInstanceOf(HttpStatusException.class);
  }

  @Test
  void throwsForAFailedCheck() {
    assertThatThrownBy(
            () -> http.unmeasured().request().check(HttpCheck.bodyContains("price")).get("/"))
        .isInstanceOf(HttpRequirementException.class)
        .hasMessageContaining("price");
  }

  @Test
  void throwsForAResourceThatCannotBeLoaded() {
    target.on("/page", exchange -> Target.answer(exchange, 200, "<img src=/gone>"));
    target.on("/gone", exchange -> Target.answer(exchange, 404, ""));

    assertThatThrownBy(() -> http.unmeasured().request().withResources().get("/page"))
        .hasMessageStartingWith("cannot load /gone (http 404)");
  }

  @Test
  void refusesAnEventStreamWithoutSendingIt() {
    assertThatThrownBy(() -> http.unmeasured().request().events("GET", "/news"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("http.user(iteration)");
    assertThat(target.asked()).isEmpty();
  }
}
