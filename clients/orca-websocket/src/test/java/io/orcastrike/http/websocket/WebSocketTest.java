package io.orcastrike.http.websocket;

import static io.orcastrike.fixtures.Await.until;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.NotPermittedException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.UsageException;
import io.orcastrike.core.DebugRun;
import io.orcastrike.core.Orca;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.http.AccessToken;
import io.orcastrike.http.Grant;
import io.orcastrike.http.HttpStatusException;
import io.orcastrike.testkit.FakeDrone;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class WebSocketTest {
  private static JettyChat server;

  @BeforeAll
  static void start() throws Exception {
    server = new JettyChat();
  }

  @AfterAll
  static void stop() throws Exception {
    server.stop();
  }

  @Test
  void refusesAMessageToWhichASecretWasJoined() throws Exception {
    Parameters parameters = Parameters.of(Map.of(), _ -> Optional.of("k3y9Zq7w"));
    try (Client client = new Client(server.url());
        FakeDrone drone = new FakeDrone(parameters, Map.of());
        WebSocket chat = WebSockets.builder().open(drone).open(client.user, "/chat")) {
      chat.send("a *** b");
      String joined = "{\"key\": \"" + parameters.secret("key") + "\"}";

      assertThatThrownBy(() -> chat.send(joined)).isInstanceOf(UsageException.class);
      assertThatThrownBy(() -> chat.sendAndClose(joined)).isInstanceOf(UsageException.class);
    }
  }

  @Test
  void buffersEarlyMessagesAndLetsEachWaitTakeOne() throws Exception {
    try (Client client = new Client(server.url());
        WebSocket chat = client.open("/chat")) {
      chat.step("last").request("three", "a2"::equals);
      assertThat(chat.step("a").await(text -> text.startsWith("a"))).isEqualTo("a1");
      assertThat(chat.step("early").await(_ -> true)).isEqualTo("welcome");
      assertThat(chat.step("rest").await(_ -> true)).isEqualTo("b");
      assertThat(client.took("early").isNegative()).isFalse();
      assertThat(client.iteration.steps())
          .containsExactly("open /chat", "last", "a", "early", "rest");
      assertThat(client.transcript())
          .anyMatch(text -> text.contains("Upgrade: websocket") && text.contains("101"))
          .anyMatch(text -> text.startsWith("sent to") && text.endsWith("three"))
          .anyMatch(text -> text.startsWith("received from") && text.endsWith("a2"));
    }
  }

  @Test
  void opensWithANewTokenAndCountsTheRejectionOfAValidOne() throws Exception {
    try (Client client = new Client(server.url())) {
      AtomicInteger logins = new AtomicInteger();
      AccessToken token =
          client.http.token(
              "own", (_, _) -> Grant.of("token-" + logins.incrementAndGet(), Duration.ofHours(1)));

      try (WebSocket chat =
          client.sockets.open(
              client.http.user(client.iteration).step("open").bearer(token), "/chat")) {
        assertThat(chat.step("early").await(_ -> true)).isEqualTo("welcome");
      }
      assertThat(client.iteration.failedSteps()).containsExactly("open");
    }
  }

  @Test
  void warnsOfStepThatAwaitsNothing() throws Exception {
    try (Client client = new Client(server.url())) {
      Scenario body =
          it -> {
            try (WebSocket chat = client.sockets.open(client.http.user(it), "/chat")) {
              chat.step("early").await("welcome"::equals);
              chat.step("reply").after(() -> chat.send("hello"));
            }
          };
      Plan plan =
          Plan.named("chat").load("one", LoadProfile.iterations(1)).scenario("talk", body).build();

      assertThat(DebugRun.of(Orca.test(() -> _ -> plan)).warnings())
          .singleElement()
          .asString()
          .startsWith(
              "not recorded, because never sent or ended after the iteration: step \"reply\";");
    }
  }

  @Test
  void timesFromTheTriggerAndIgnoresEarlierMessages() throws Exception {
    try (Client client = new Client(server.url());
        WebSocket chat = client.open("/chat")) {
      chat.send("order old");
      chat.step("sync").request("sync", "sync"::equals);
      String order =
          chat.step("notified")
              .after(() -> client.user.post("/orders"))
              .await(text -> text.startsWith("order"));
      assertThat(order).isEqualTo("order new");
      assertThat(client.took("notified")).isPositive();
      assertThatThrownBy(
              () -> chat.step("late").timeout(ofMillis(50)).request("x", "order old"::equals))
          .isInstanceOf(TimeoutException.class)
          .hasMessageContainingAll("WebSocket /chat on 127.0.0.1", "timed out after 50 ms");
      assertThat(client.iteration.failedSteps()).containsExactly("late");
    }
  }

  @Test
  void answersPingsInTheBackground() throws Exception {
    try (Client client = new Client(server.url());
        WebSocket chat = client.open("/chat")) {
      chat.send("ping");
      assertThat(server.pongs.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void deliversWhatArrivedAndThenFailsWithTheCloseCode() throws Exception {
    try (Client client = new Client(server.url());
        WebSocket chat = client.open("/chat")) {
      chat.send("fail");
      Client.awaitEnd(chat);
      chat.step("words").await("last words"::equals);
      assertThatThrownBy(() -> chat.step("more").await("more"::equals))
          .isInstanceOfSatisfying(
              WebSocketException.class, e -> assertThat(e.status()).isEqualTo(4001))
          .hasMessageEndingWith(
              "code 4001: kicked; if that is a normal end, add acceptCloseCodes(4001)");
    }
  }

  @Test
  void sendsCookiesTokenAndSubprotocol() throws Exception {
    try (Client client = new Client(server.url(), WebSockets.builder().subprotocols("x", "chat"))) {
      client.user.get("/login");
      String url = server.url("ws") + "/chat";
      try (WebSocket chat = client.sockets.open(client.user.step("join").bearer("t0ken"), url)) {
        assertThat(chat.subprotocol()).isEqualTo("chat");
        assertThat(client.transcript()).noneMatch(text -> text.contains("t0ken"));
        assertThat(chat.step("headers").request("headers", text -> text.contains("Host")))
            .contains("Cookie: session=ann", "Authorization: Bearer t0ken");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"http,false", "http,true", "https,false", "https,true"})
  void echoesLargeMessagesWithoutDeadlock(String scheme, boolean compressed) throws Exception {
    WebSockets.Builder builder = WebSockets.builder().buffer(100, 64 << 20);
    byte[] bytes = new byte[compressed ? 200_000 : 2 << 20];
    new Random(1).nextBytes(bytes);
    try (Client client =
            new Client(server.url(scheme), compressed ? builder.compression() : builder);
        WebSocket chat = client.open("/chat")) {
      for (int i = 0; i < 6; i++) {
        chat.send(bytes);
      }
      for (int i = 0; i < 6; i++) {
        assertThat(ByteBuffer.wrap(chat.step("echo").awaitBinary(_ -> true)))
            .isEqualTo(ByteBuffer.wrap(bytes));
      }
      String text = "Köln €".repeat(30_000);
      chat.step("text").request(text, text::equals);
      chat.step("empty").request("", String::isEmpty);
      assertThat(client.transcript().getFirst().contains("permessage-deflate"))
          .isEqualTo(compressed);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void limitsTheSizeOfMessages(boolean compressed) throws Exception {
    WebSockets.Builder builder = WebSockets.builder().maxMessage(100_000);
    try (Client client = new Client(server.url(), compressed ? builder.compression() : builder);
        WebSocket chat = client.open("/chat")) {
      chat.step("fits").request(new byte[90_000], _ -> true);
      assertThatThrownBy(() -> chat.step("big").request(new byte[1 << 20], _ -> true))
          .hasMessageContaining("exceeds 100,000 bytes; raise maxMessage");
    }
  }

  @Test
  void dropsTheOldestMessagesAndTellsAWaitThatMightHaveMissedOne() throws Exception {
    try (Client client = new Client(server.url(), WebSockets.builder().buffer(2, 1_000))) {
      WebSocket chat = client.open("/chat");
      chat.send("three"); // they follow the greeting
      until(() -> client.iteration.counters().getOrDefault("websocket messages dropped", 0L) == 2);

      assertThatThrownBy(() -> chat.step("old").timeout(ofMillis(20)).await("a1"::equals))
          .hasMessageContaining("dropped messages that might have matched; raise buffer(...)");
      assertThat(chat.step("kept").await(_ -> true)).isEqualTo("b");
      assertThatThrownBy(
              () -> chat.step("unanswered").timeout(ofMillis(20)).request("ping", _ -> false))
          .hasMessageEndingWith("no buffered message matched in time");
      chat.close();
      assertThat(client.iteration.lostConnections()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void namesTheBufferOnlyIfTheEndAfterDropsIsNormal(boolean isNormal) throws Exception {
    WebSockets.Builder builder = WebSockets.builder().buffer(2, 1_000);
    try (Client client =
        new Client(server.url(), isNormal ? builder.acceptCloseCodes(4001) : builder)) {
      WebSocket chat = client.open("/chat");
      chat.send("three");
      chat.send("fail");
      until(() -> !chat.isOpen());

      assertThatThrownBy(() -> chat.step("old").await("a1"::equals))
          .hasMessageContaining(
              isNormal ? "might have matched; raise buffer(...)" : "by the server with code 4001");
    }
  }

  @Test
  void waitSeesAllOfABurstThatExceedsTheBuffer() throws Exception {
    try (Client client = new Client(server.url(), WebSockets.builder().buffer(2, 1_000));
        WebSocket chat = client.open("/chat")) {
      chat.step("greeting").await("welcome"::equals);
      List<String> burst = IntStream.range(0, 100).mapToObj(Integer::toString).toList();
      List<String> seen = new ArrayList<>();

      chat.step("burst")
          .after(
              () -> {
                for (String text : burst) {
                  chat.send(text);
                }
                until(() -> client.iteration.counters().get("websocket messages received") >= 5);
              })
          .await(text -> seen.add(text) && text.equals(burst.getLast()));

      assertThat(seen).isEqualTo(burst);
    }
  }

  @ParameterizedTest
  @CsvSource({"drop,code 1006", "fail,code 4001"})
  void reportsFailureToTestThatOnlySends(String command, String error) throws Exception {
    try (Client client = new Client(server.url())) {
      WebSocket chat = client.open("/chat");
      chat.send(command);
      Client.awaitEnd(chat);
      assertThatThrownBy(chat::close).hasMessageContaining(error);
      assertThatThrownBy(() -> chat.send("more")).hasMessageContaining(error);
      assertThat(client.iteration.lostConnections()).hasSize(1);
    }
  }

  @Test
  void reopensKeptSocketAfterReportingItsFailure() throws Exception {
    try (Client client = new Client(server.url())) {
      Callable<WebSocket> kept =
          () -> client.sockets.keep(client.iteration, "chat", () -> client.open("/chat"));
      WebSocket first = kept.call();
      assertThat(kept.call()).isSameAs(first);
      first.send("drop");
      Client.awaitEnd(first);
      assertThatThrownBy(kept::call).hasMessageContaining("code 1006");
      kept.call().step("echo").request("x", "x"::equals);
      assertThat(client.iteration.counters()).containsEntry("websocket reconnects", 1L);
    }
  }

  @Test
  void failsTheSocketWithoutLossIfListenerThrows() throws Exception {
    try (Client client = new Client(server.url());
        WebSocket chat = client.open("/chat")) {
      chat.onText("b"::equals, Integer::parseInt);
      assertThatThrownBy(() -> chat.step("x").request("three", "a2"::equals))
          .hasMessageContaining("a listener failed: java.lang.NumberFormatException")
          .hasCauseInstanceOf(NumberFormatException.class);
      assertThat(client.iteration.lostConnections()).isEmpty();
    }
  }

  @Test
  void runsListenersInOrderWithoutHoldingUpOtherSockets() throws Exception {
    List<String> sent = IntStream.range(0, 200).mapToObj(Integer::toString).toList();
    List<String> heard = new CopyOnWriteArrayList<>();
    CountDownLatch released = new CountDownLatch(1);
    try (Client client = new Client(server.url(), WebSockets.builder().buffer(5, 1_000))) {
      try (WebSocket chat = client.open("/chat")) {
        chat.step("early").await("welcome"::equals);
        chat.onText(
            _ -> Thread.currentThread().isVirtual() && released.await(30, TimeUnit.SECONDS),
            heard::add);
        for (String each : sent) {
          chat.send(each);
        }
        client.open("/chat").step("other").request("x", "x"::equals);
        released.countDown();
      }
      assertThat(heard).isEqualTo(sent);
    }
  }

  @Test
  void givesBinaryListenerOnlyMatchingBinaryMessages() throws Exception {
    List<byte[]> heard = new CopyOnWriteArrayList<>();
    try (Client client = new Client(server.url());
        WebSocket chat = client.open("/chat")) {
      chat.onBinary(bytes -> bytes.length == 2, heard::add);
      chat.send(new byte[] {1});
      chat.send(new byte[] {2, 3});
      chat.step("text").request("ab", "ab"::equals);
    }
    assertThat(heard).containsExactly(new byte[] {2, 3});
  }

  @Test
  void reportsFailureOfListenerThatIsAddedAfterAcceptedClose() throws Exception {
    try (Client client = new Client(server.url(), WebSockets.builder().acceptCloseCodes(4001))) {
      WebSocket chat = client.open("/chat");
      chat.send("fail");
      Client.awaitEnd(chat);
      chat.onText(_ -> true, Integer::parseInt);
      assertThatThrownBy(chat::close).hasMessageContainingAll("a listener failed", "welcome");
      assertThat(client.iteration.endedConnections()).containsExactly("close code 4001");
    }
  }

  record Order(int id, List<String> items) {}

  @Test
  void messageThatIsNotJsonMatchesNoJsonCondition() throws Exception {
    try (Client client = new Client(server.url());
        WebSocket chat = client.open("/chat")) {
      chat.onText(text -> chat.parse(text).json("/joined").isPresent(), _ -> {});
      String signalR = "{\"id\":7}\u001e";
      for (String text : List.of("", "42[1]", signalR, "{\"id\":\"x\"}")) {
        chat.send(text);
      }

      assertThat(chat.step("a").awaitJson(each -> each.json("/id", int.class) == 7).text())
          .isEqualTo(signalR);
      assertThatThrownBy(() -> chat.step("b").awaitJson(each -> each.json("/id", int.class) == 7))
          .hasMessageContaining("cannot read JSON as int");
      assertThat(chat.step("skipped").await(_ -> true)).isEqualTo("welcome");
    }
  }

  @Test
  void sendsAndReadsJson() throws Exception {
    Order order = new Order(7, List.of("tea"));
    try (Client client = new Client(server.url());
        WebSocket chat = client.open("/chat")) {
      chat.step("early").await("welcome"::equals);
      var reply = chat.step("order").requestJson(order, each -> each.json("/id", int.class) == 7);
      assertThat(reply.text()).isEqualTo("{\"id\":7,\"items\":[\"tea\"]}");
      assertThat(reply.json(Order.class)).isEqualTo(order);

      chat.sendJson(new Order(8, List.of()));
      assertThat(chat.step("echo").await(_ -> true)).isEqualTo("{\"id\":8,\"items\":[]}");
    }
  }

  @Test
  void offersSubprotocolsOfTheCallWithoutShowingThem() throws Exception {
    String header = "sec-websocket-protocol";
    try (Client client = new Client(server.url(), WebSockets.builder().subprotocols("x"))) {
      WebSocket chat =
          client.sockets.open(client.user.step("a").header(header, "chat,t0ken"), "/chat");
      assertThat(chat.subprotocol()).isEqualTo("chat");
      assertThatThrownBy(
              () -> client.sockets.open(client.user.step("b").header(header, "t0ken"), "/chat"))
          .hasMessageContaining("chose none")
          .hasMessageNotContaining("t0ken");
      assertThat(client.transcript()).noneMatch(text -> text.contains("t0ken"));
      assertThat(chat.step("headers").request("headers", text -> text.contains("Host")))
          .contains("chat, t0ken, x")
          .containsOnlyOnce("t0ken");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void followsRedirectToWebSocketAddress(String scheme) throws Exception {
    try (Client client = new Client(server.url());
        WebSocket chat =
            client.open("/moved?" + server.url(scheme).replace("http", "ws") + "/chat")) {
      chat.step("early").await("welcome"::equals);
    }
  }

  @Test
  void showsTheFirstBytesOfBinaryMessage() throws Exception {
    try (Client client = new Client(server.url());
        WebSocket chat = client.open("/chat")) {
      chat.step("echo").request(new byte[] {8, -1, 'o', 'k'}, _ -> true);
      assertThat(client.transcript().getLast()).endsWith("(4 bytes of binary data) %08%FFok");
    }
  }

  @Test
  void explainsFailedHandshakes() throws Exception {
    try (Client client = new Client(server.url(), WebSockets.builder().subprotocols("other"))) {
      assertThatThrownBy(() -> client.open("/private")).isInstanceOf(HttpStatusException.class);
      assertThatThrownBy(() -> client.open("/page"))
          .hasMessageContaining("expected status 101, was 200");
      assertThatThrownBy(() -> client.open("/chat")).hasMessageContaining("chose no subprotocol");
      assertThatThrownBy(() -> client.open("ws://127.0.0.1:" + FreePort.find() + "/chat"))
          .hasMessageContaining("refused");
      client.drone.permitting();
      assertThatThrownBy(() -> client.open("ws://127.0.0.2:9/chat"))
          .isInstanceOf(NotPermittedException.class);
      assertThat(client.iteration.failedSteps()).hasSize(5);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void endsWaitWhenRunIsStopped(boolean interrupts) throws Exception {
    try (Client client = new Client(server.url())) {
      WebSocket chat = client.open("/chat");
      CountDownLatch waiting = new CountDownLatch(1);
      FutureTask<String> wait =
          new FutureTask<>(() -> chat.step("never").after(waiting::countDown).await(_ -> false));
      Thread user = Thread.startVirtualThread(wait);
      waiting.await();
      if (interrupts) {
        user.interrupt();
      } else {
        client.sockets.close();
      }
      assertThatThrownBy(() -> wait.get(30, TimeUnit.SECONDS))
          .hasCauseInstanceOf(interrupts ? InterruptedException.class : IOException.class);
    }
  }
}
