package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.RequirementException;
import io.orcastrike.api.UsageException;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ContinueOnFailureTest {
  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;

  ContinueOnFailureTest() throws IOException {
    target = new Target().on("/busy", exchange -> Target.answer(exchange, 503, "later"));
    http = Protocol.to(target.url()).sharedConnections(1).continueOnFailure().open();
    user = http.user(it);
  }

  @AfterEach
  void close() {
    http.close();
    it.close();
    target.close();
  }

  @Test
  void returnsABadStatusAndFailsItsRequestAndItsGroup() throws Exception {
    Response response =
        it.step("group", () -> user.step("busy").check(HttpCheck.status(200)).get("/busy"));

    assertThat(response.failed()).isTrue();
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.text()).isEqualTo("later");
    assertThat(response.failure()).containsInstanceOf(HttpStatusException.class);
    assertThat(it.failedSteps()).containsExactly("busy", "group");
    assertThat(it.failedChecks()).containsExactly("busy: status");
  }

  @Test
  void letsOneCallOverrideTheClientEitherWay() throws Exception {
    assertThatThrownBy(() -> user.request().throwOnFailure().get("/busy"))
        .isInstanceOf(HttpStatusException.class);
    assertThat(user.get("/busy").failed()).isTrue();

    try (Http strict = Protocol.to(target.url()).sharedConnections(1).open()) {
      assertThat(strict.user(it).request().continueOnFailure().get("/busy").failed()).isTrue();
      assertThatThrownBy(() -> strict.user(it).get("/busy"))
          .isInstanceOf(HttpStatusException.class);
    }
    assertThat(it.failedSteps()).hasSize(4);
  }

  @Test
  void doesNotMarkACallThatSucceeds() throws Exception {
    assertThat(user.get("/").failed()).isFalse();
    assertThat(user.request().acceptStatus(503).get("/busy").failure()).isEmpty();
  }

  @Test
  void returnsAResponseThatFailsARequirement() throws Exception {
    Response response = user.step("tea").require(HttpCheck.bodyContains("tea")).get("/");

    assertThat(response.text()).isEqualTo("hello");
    assertThat(response.failure()).containsInstanceOf(RequirementException.class);
    assertThat(it.failedSteps()).containsExactly("tea");
  }

  @Test
  void hasNothingToReadAfterARefusedConnection() throws Exception {
    target.close();
    Response response = user.get("/items");

    assertThat(response.failed()).isTrue();
    assertThat(response.status()).isZero();
    assertThat(response.responseText()).isEqualTo("no response from GET /items");
    assertThat(it.failedSteps()).containsExactly("GET /items");
    for (ThrowingCallable read :
        List.<ThrowingCallable>of(
            response::text,
            response::page,
            () -> response.json("/a"),
            () -> response.header("A"))) {
      assertThatThrownBy(read)
          .hasMessage("no response from GET /items; check failed() before reading the response");
    }
  }

  @Test
  void returnsAfterATimeout() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Response response =
          user.step("silent")
              .timeout(Duration.ofMillis(50))
              .get("http://127.0.0.1:" + silent.getLocalPort());

      assertThat(response.status()).isZero();
      assertThat(response.failure().orElseThrow()).hasMessageContaining("timed out");
      assertThat(it.failedSteps()).containsExactly("silent");
    }
  }

  @Test
  void throwsWithinAWriteSoThatItIsNotAcknowledged() throws Exception {
    Ledger orders = Ledger.named("orders");

    assertThatThrownBy(() -> it.write(orders, _ -> user.post("/busy")))
        .isInstanceOf(HttpStatusException.class);
    assertThat(it.acknowledged(orders)).isEmpty();
    assertThat(user.post("/busy").failed()).isTrue();
  }

  @Test
  void throwsForAStreamAndForAnUnmeasuredCall() {
    assertThatThrownBy(() -> user.request().events("GET", "/busy"))
        .isInstanceOf(HttpStatusException.class);
    assertThatThrownBy(() -> http.unmeasured().get("/busy"))
        .isInstanceOf(HttpStatusException.class);
  }

  @Test
  void throwsForAMistakeAndForTheDronesOwnTrouble() {
    UsageException mistake = new UsageException("wrong");
    IOException shortage = new IOException("Too many open files");

    assertThatThrownBy(
            () ->
                read(
                    _ -> {
                      throw mistake;
                    }))
        .isSameAs(mistake);
    assertThatThrownBy(
            () ->
                read(
                    _ -> {
                      throw shortage;
                    }))
        .isSameAs(shortage);
  }

  @Test
  void throwsWhenInterrupted() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> user.get("/")).isInstanceOf(InterruptedException.class);

    assertThatThrownBy(
            () ->
                read(
                    _ -> {
                      Thread.currentThread().interrupt();
                      throw new InterruptedIOException();
                    }))
        .isInstanceOf(InterruptedIOException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  private void read(BodyReader reader) throws Exception {
    user.request().streaming(reader).get("/");
  }
}
