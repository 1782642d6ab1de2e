package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.internal.session.UserState;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class CookiesTest {
  private final Target target;
  private final Http http;

  CookiesTest() throws IOException {
    target = new Target();
    target.on(
        "/login",
        exchange ->
            Target.answer(
                exchange,
                302,
                "",
                "Set-Cookie",
                "sid=" + exchange.getRequestURI().getQuery() + "; Path=/; HttpOnly",
                "Set-Cookie",
                "only=login; Path=/login",
                "Location",
                "/home"));
    http = Protocol.to(target.url()).sharedConnections(5).open();
  }

  @AfterEach
  void close() {
    http.close();
    target.close();
  }

  @Test
  void keepsCookiesPerSessionOutsideAnIteration() throws Exception {
    HttpUser admin = http.unmeasured();
    admin.get("/login?admin");

    http.unmeasured().get("/");
    assertThat(target.last().header("Cookie")).isNull();
    admin.get("/");
    assertThat(target.last().header("Cookie")).isEqualTo("sid=admin");
  }

  @Test
  void keepsCookiesPerUserAcrossRedirects() throws Exception {
    try (FakeIteration one = new FakeIteration();
        FakeIteration other = new FakeIteration()) {
      http.user(one).get("/login?one");
      assertThat(target.last().header("Cookie")).isEqualTo("sid=one");
      http.user(other).get("/");
      assertThat(target.last().header("Cookie")).isNull();
      http.user(other).get("/login?other");
      http.user(one).get("/login/x");

      assertThat(target.asked())
          .filteredOn(asked -> asked.path().equals("/login/x"))
          .singleElement()
          .satisfies(asked -> assertThat(asked.header("Cookie")).contains("sid=one"));
    }
  }

  @Test
  void clearsCookiesOnRequest() throws Exception {
    try (FakeIteration it = new FakeIteration()) {
      HttpUser user = http.user(it);
      user.get("/login?one");
      user.forgetCookies();
      user.get("/");

      assertThat(target.last().header("Cookie")).isNull();
    }
  }

  @Test
  void mergesCookiesSetOnCall() throws Exception {
    try (FakeIteration it = new FakeIteration()) {
      HttpUser user = http.user(it);
      user.get("/login?one");
      user.request().header("Cookie", "mine=1").get("/");

      assertThat(target.last().header("Cookie")).isEqualTo("sid=one; mine=1");

      user.request().header("Cookie", "a=1").header("cookie", "sid=mine").get("/");
      assertThat(target.last().header("Cookie")).isEqualTo("a=1; sid=mine");
    }
  }

  @Test
  void setsCookieForOneUser() throws Exception {
    try (FakeIteration it = new FakeIteration();
        FakeIteration other = new FakeIteration()) {
      HttpUser user = http.user(it);
      user.setCookie("sid", "mine");
      user.get("/a/b");
      assertThat(target.last().header("Cookie")).isEqualTo("sid=mine");
      http.user(other).get("/");
      assertThat(target.last().header("Cookie")).isNull();

      user.get("/login?new");
      user.setCookie("only", "mine");
      assertThat(user.cookie("sid")).isEqualTo("new");
      assertThat(user.cookie("only")).isEqualTo("mine");
      assertThatThrownBy(() -> user.setCookie("a", "1; b=2")).hasMessageContaining("semicolons");
    }
  }

  @Test
  void mergesCookiesSetOnClient() throws Exception {
    try (Http own =
            Protocol.to(target.url()).sharedConnections(1).header("Cookie", "consent=1").open();
        FakeIteration it = new FakeIteration()) {
      own.user(it).get("/login?one");
      own.user(it).get("/");

      assertThat(target.last().header("Cookie")).isEqualTo("sid=one; consent=1");
    }
  }

  @Test
  void createsCookieJarLazily() throws Exception {
    try (FakeIteration it = new FakeIteration()) {
      HttpUser user = http.user(it);
      user.get("/");
      user.forgetCookies();
      assertThat(http.client().keepsUsers()).isFalse();

      user.get("/login?one");
      assertThat(http.client().keepsUsers()).isTrue();
      UserState kept = it.userState(http.client(), () -> null);
      assertThat(Objects.requireNonNull(kept).own()).isNull();
    }
  }
}
