package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class AccessTokenTest {
  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;
  private final OAuth login;
  private final AtomicInteger granted = new AtomicInteger();
  private final AtomicLong nanos = new AtomicLong();

  AccessTokenTest() throws IOException {
    target = new Target();
    http = Http.to(target.url()).sharedConnections(5).withoutPhases().open();
    user = http.user(it);
    login = new OAuth(http, target.url() + "/token", "load test", "se:cret", nanos::get);
    target.on(
        "/token",
        exchange ->
            Target.answer(
                exchange,
                200,
                "{\"access_token\": \"t%s\", \"expires_in\": %s, \"refresh_token\": \"r\"}"
                    .formatted(granted.incrementAndGet(), 300)));
  }

  @AfterEach
  void close() throws Exception {
    http.close();
    it.close();
    target.close();
  }

  /** Returns the credentials of the last call; a token may be asked for meanwhile. */
  private String sent() {
    return target.asked().stream()
        .filter(asked -> !asked.path().equals("/token"))
        .reduce((first, last) -> last)
        .orElseThrow()
        .header("Authorization");
  }

  @Test
  void fetchesTokenOnceAndSendsItWithEachCall() throws Exception {
    AccessToken token = login.token();
    user.request().bearer(token).get("/a");
    user.request().bearer(token).get("/b");

    assertThat(target.asked()).extracting(Target.Asked::path).containsExactly("/token", "/a", "/b");
    assertThat(target.asked().getFirst().body()).isEqualTo("grant_type=client_credentials");
    assertThat(target.asked().getFirst().header("Authorization"))
        .isEqualTo("Basic bG9hZCt0ZXN0OnNlJTNBY3JldA==");
    assertThat(sent()).isEqualTo("Bearer t1");
    assertThat(it.steps()).as("no step of the target's").containsExactly("GET /a", "GET /b");
  }

  @Test
  void renewsTokenWhileInUse() throws Exception {
    AccessToken token = login.token();
    user.request().bearer(token).get("/a");
    nanos.addAndGet(Duration.ofSeconds(200).toNanos());
    user.request().bearer(token).get("/a");
    assertThat(granted).as("after two thirds of its life").hasValue(1);

    nanos.addAndGet(Duration.ofSeconds(50).toNanos());
    user.request().bearer(token).get("/a");
    assertThat(sent()).as("meanwhile").isEqualTo("Bearer t1");
    while (!"Bearer t2".equals(sent())) {
      user.request().bearer(token).get("/a");
    }
    assertThat(target.asked())
        .filteredOn(asked -> asked.path().equals("/token"))
        .extracting(Target.Asked::body)
        .containsExactly(
            "grant_type=client_credentials", "grant_type=refresh_token&refresh_token=r");
  }

  @Test
  void waitsForRenewalOfExpiredToken() throws Exception {
    AccessToken token = login.token();
    user.request().bearer(token).get("/a");
    nanos.addAndGet(Duration.ofSeconds(301).toNanos());
    user.request().bearer(token).get("/a");

    assertThat(sent()).isEqualTo("Bearer t2");
  }

  @Test
  void expiresWhileUserPauses() throws Exception {
    BlockingQueue<Thread> askers = new LinkedBlockingQueue<>();
    LongSupplier clock =
        () -> {
          if (Thread.currentThread().isVirtual()) {
            askers.add(Thread.currentThread());
          }
          return nanos.get();
        };
    AccessToken token = new OAuth(http, target.url() + "/token", "load", "", clock).token();
    for (int pause : new int[] {250, 301}) { // the second call has t2 fetched, which expires unused
      user.request().bearer(token).get("/a");
      askers.take().join();
      nanos.addAndGet(Duration.ofSeconds(pause).toNanos());
    }
    user.request().bearer(token).get("/a");

    assertThat(sent()).isEqualTo("Bearer t3");
  }

  @Test
  void reusesUserTokenInNextIteration() throws Exception {
    user.request().bearer(login.token(it, "ann", "x")).get("/a");
    user.request().bearer(login.token(it, "ann", "x")).get("/b");

    assertThat(granted).hasValue(1);
    assertThat(target.asked().getFirst().body())
        .isEqualTo("grant_type=password&password=x&username=ann");
  }

  @Test
  void reportsTokenEndpointFailure() {
    target.on(
        "/refused", exchange -> Target.answer(exchange, 401, "{\"error\": \"invalid_client\"}"));
    AccessToken token = http.oauth(target.url() + "/refused", "load", "").token();

    assertThatThrownBy(() -> user.request().bearer(token))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(
            "/refused returned no token: http 401, {\"error\": \"invalid_client\"}");
    assertThat(target.last().body()).contains("client_id=load");
    assertThatThrownBy(() -> user.request().bearer(token)).hasMessageContaining("http 401");
    assertThat(target.asked()).as("of two who need it at the same time").hasSize(1);
  }
}
