package io.orcastrike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.orcastrike.fixtures.Await;
import io.orcastrike.fixtures.Checkout;
import io.orcastrike.fixtures.DocPage;
import io.orcastrike.redis.RedisServer;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the documentation's recipes for logins and protocols with {@code orca run}, and checks what
 * the server received. Times are not judged. Recipes that need a server of their own are in {@link
 * TutorialTest}, {@link CompanyTest}, {@code ChatRecipeTest}, {@code HttpRunTest}, {@code
 * SpringTest} and {@code JdbcPageTest}.
 */
@Tag("machine")
@Timeout(180)
class RecipesTest {
  private static final String PASSWORD = "password-4417";
  private static final String TWICE = "iterations(2).users(1)";
  private static final String TWO_USERS = "users(2).hold(java.time.Duration.ofSeconds(5))";
  private static final String SHORT = "--max-duration=3s";
  private static final String SOCKET_IO =
      "socketIo(sockets.open(user, \"/socket.io/?EIO=4&transport=websocket\"), it.user() == 0 ?"
          + " \"\" : \"/shop,\", \"TOKEN\");";
  private static final String GRAPHQL =
      """
      graphQl(WebSockets.builder().subprotocols("graphql-transport-ws").open(drone).open(user, "/graphql"), "TOKEN");
      """;

  /** A test around a recipe that is not a whole test. */
  private static final String FRAME =
      """
      %s
      import io.orcastrike.http.*;
      import io.orcastrike.http.websocket.*;

      public class Recipe implements LoadTest {
        DroneContext drone;
        Http http;
        WebSockets sockets;
        Secret password;

        public Plan plan(Parameters parameters) {
          return Plan.named("recipe").load("all", LoadProfile.%s).scenario("call", this::call).build();
        }

        public void prepare(DroneContext drone) {
          this.drone = drone;
          http = Http.to("http://localhost:8080").connectionsPerUser(6).open(drone);
          sockets = WebSockets.builder().open(drone);
          password = drone.parameters().secret("password");
        }

        void call(Iteration it) throws Exception {
          HttpUser user = http.user(it);
          %s
        }

        %s
      }
      """;

  @TempDir static Path installed;
  @TempDir Path folder;
  private Process server;

  @BeforeAll
  @Timeout(300)
  static void installServer() throws Exception {
    Files.copy(
        Checkout.file("system-tests/command-line/src/test/resources/recipes/server.mjs"),
        installed.resolve("server.mjs"));
    Npm.install(installed, "ws@8.23.4", "socket.io@4.8.4", "graphql-ws@6.5.0", "graphql@17.2.0");
  }

  @BeforeEach
  void startServer() throws IOException {
    server =
        new ProcessBuilder("node", installed.resolve("server.mjs").toString())
            .redirectOutput(folder.resolve("server.log").toFile())
            .redirectError(Redirect.INHERIT)
            .start();
    Await.until(() -> !log().isEmpty());
  }

  @AfterEach
  void stopServer() throws InterruptedException {
    assertThat(server.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void readmeExampleUsesTheIdOfItsOrder() throws Exception {
    RunReport report = run("OrderTest", DocPage.read("README.md").block("class OrderTest"), SHORT);

    assertThat(received("POST /orders .*")).hasSize(iterations(report));
    assertThat(received("GET /orders/41")).hasSize(iterations(report));
  }

  @Test
  void searchesAndShowsAnItem() throws Exception {
    RunReport report = run("ShopTest", guide("http").block("class ShopTest"), SHORT);

    assertThat(received("GET /search\\?q=green%20tea")).hasSize(iterations(report));
    assertThat(received("GET /items/\\d\\d?")).hasSize(iterations(report));
  }

  @Test
  void sendsReadsAndChecksJson() throws Exception {
    call("http", "iterations(1)", "buy(user); item(user);", "void buy(", "void item(");

    assertThat(received())
        .containsExactly("POST /orders {\"item\":7,\"count\":2}", "GET /orders/41", "GET /items/7");
  }

  @Test
  void pollsUntilTheJobIsDone() throws Exception {
    call("http", "iterations(1)", "waitForExport(it, user);", "void waitForExport(");

    assertThat(received()).containsExactly("GET /export", "GET /export");
  }

  @Test
  void logsInWithAForm() throws Exception {
    call("http", "iterations(1)", "logIn(user, \"ann\", password);", "void logIn(");

    assertThat(received())
        .containsExactly(
            "GET /login",
            "POST /session csrf=c5&username=ann&password=" + PASSWORD,
            "GET /account user=ann");
  }

  @Test
  void logsInOnceForAToken() throws Exception {
    call("http", TWICE, "account(it, http, \"ann\", password);", "void account(");

    assertThat(received())
        .hasSize(3)
        .endsWith("GET /account Bearer token-1", "GET /account Bearer token-1")
        .first()
        .asString()
        .startsWith("POST /login {")
        .contains("\"name\":\"ann\"", "\"password\":\"" + PASSWORD + "\"");
  }

  @Test
  void eachUserLogsInOnceBrowsesAndLogsOut() throws Exception {
    Files.writeString(
        folder.resolve("accounts.csv"),
        IntStream.range(0, 300).mapToObj(i -> "u" + i).collect(joining("\n", "name\n", "\n")));

    RunReport report = run("ShoppersTest", guide("users").block("class ShoppersTest"), SHORT);

    List<String> logins = received("POST /login .*");
    assertThat(logins).hasSize(iterations(report));
    for (String login : logins) {
      String name = login.replaceAll(".*name=(\\w+).*", "$1");
      assertThat(String.join("\n", received(".*=" + name + "\\b.*")))
          .matches(
              "POST /login name=%1$s&password=%2$s\n(GET /catalog user=%1$s\n)*POST /logout user=%1$s"
                  .formatted(name, PASSWORD));
    }
    assertThat(received("GET /catalog.*")).isNotEmpty().allMatch(line -> line.contains("user="));
  }

  @Test
  void logsInAsANamedUser() throws Exception {
    call("leaks", "iterations(1)", "logIn(user, \"ann\", password);", "void logIn(");

    assertThat(received()).containsExactly("POST /login name=ann&password=" + PASSWORD);
  }

  @Test
  void portOfLocustTestLogsInOnceForEachUser() throws Exception {
    RunReport report = run("ShopperTest", guide("migration").block("class ShopperTest"), SHORT);

    assertThat(received("POST /login \\{\"name\":\"ann\"}")).hasSizeBetween(1, 20);
    int carts = received("POST /cart Bearer token-\\d+ item=7").size();
    assertThat(received("POST /checkout Bearer token-\\d+")).isNotEmpty().hasSize(carts);
    assertThat(received("GET /items/\\d+ Bearer token-\\d+")).hasSize(iterations(report) - carts);
  }

  @Test
  void portOfGatlingSimulationGoesOnRetriesAndLeaves() throws Exception {
    Files.writeString(
        folder.resolve("accounts.csv"),
        IntStream.range(0, 19)
            .mapToObj(i -> "u" + i)
            .collect(joining("\n", "name\nlocked\n", "\n")));

    RunReport report =
        runWithErrors("BookingTest", guide("migration").block("class BookingTest"), SHORT);

    assertThat(received(".*locked")).containsExactly("POST /login name=locked");
    assertThat(report.faults(Fault.UsersLeft.class)).singleElement().matches(it -> it.left() == 1);
    String lap = "GET /offers\nGET /rooms\n(POST /bookings room=2\n){2}(GET /export\n)+";
    assertThat(
            received(".*=u0\\b.*").stream()
                .map(line -> line.replace(" user=u0", "") + "\n")
                .collect(joining()))
        .matches("POST /login name=u0\n(" + lap + ")+");
  }

  @Test
  void readsServerSentEvents() throws Exception {
    RunReport report =
        call("sse", "iterations(1)", "new Prices().watch(user, it);", "class Prices");

    assertThat(received()).containsExactly("GET /prices");
    assertThat(report.checks()).singleElement().matches(check -> check.passed() == 2);
  }

  @Test
  void keepsOneStreamForTwoOrders() throws Exception {
    String order = "new Conversations() {{ http = Recipe.this.http; }}.order(it);";

    call("connections", TWICE, order, "class Conversations");

    assertThat(received()).containsExactly("GET /news", "POST /orders", "POST /orders");
  }

  @Test
  void holdsOneSocketForEachUser() throws Exception {
    String hold =
        "new Conversations() {{ http = Recipe.this.http; sockets = Recipe.this.sockets;"
            + " }}.hold(it);";

    call("connections", TWO_USERS, hold, "class Conversations");

    assertThat(received()).containsExactly("open /chat", "open /chat");
  }

  @Test
  void greetsOverWebSocket() throws Exception {
    // One user, who cannot take the broadcast of another's greeting for the reply.
    String source = guide("websocket").block("class ChatTest");

    RunReport report = run("ChatTest", source, SHORT, "--scale=0.1");

    assertThat(received("open /chat")).hasSize(iterations(report));
    assertThat(received("hello")).hasSize(iterations(report));
  }

  @Test
  void sendsAndReadsJsonOverWebSocket() throws Exception {
    RunReport report =
        call(
            "websocket",
            "iterations(1)",
            "bid(sockets.open(user, \"/chat\"), drone);",
            "void bid(");

    assertThat(received()).containsExactly("open /chat", "{\"joined\":\"ann\"}", "{\"bid\":7}");
    assertThat(report.counters()).containsEntry("joined", 1L);
  }

  @Test
  void ordersOverSocketIo() throws Exception {
    call("websocket", TWO_USERS, SOCKET_IO, "void socketIo(");

    assertThat(received()).containsExactlyInAnyOrder("order / 7", "order /shop 7");
  }

  @Test
  void subscribesToGraphQl() throws Exception {
    call("websocket", "users(1).hold(java.time.Duration.ofSeconds(5))", GRAPHQL, "void graphQl(");

    assertThat(received("\\{.*"))
        .map(message -> message.replaceAll(".*\"type\":\"(\\w+)\".*", "$1"))
        .containsExactlyInAnyOrder("connection_init", "pong", "subscribe");
  }

  @ParameterizedTest
  @CsvSource({
    "socketIo, unknown, not authorized",
    "socketIo, ended, disconnected by the server",
    "graphQl, unknown, 4403",
    "graphQl, forbidden, no prices for you",
    "graphQl, broken, the feed is down",
    "graphQl, ended, the server ended the subscription"
  })
  void noticesAUserWhoIsNotServed(String recipe, String token, String error) throws Exception {
    DocPage page = guide("websocket");
    String scenario = (recipe.equals("socketIo") ? SOCKET_IO : GRAPHQL).replace("TOKEN", token);
    String members = page.members("void " + recipe + "(");

    RunReport report =
        runWithErrors("Recipe", FRAME.formatted(page.imports(), TWO_USERS, scenario, members));

    assertThat(report.errors())
        .isNotEmpty()
        .allSatisfy(each -> assertThat(each.toString()).contains(error));
    // The load may end before a user's last iteration is thrown out.
    assertThat(report.iterationTotals().succeeded()).isLessThanOrEqualTo(2);
  }

  @Test
  void timesABroadcast() throws Exception {
    String speakOrListen =
        """
        WebSocket chat = sockets.open(user, "/chat");
        if (it.user() == 0) speak(it, chat); else listen(chat, drone);
        """;

    RunReport report = call("websocket", TWO_USERS, speakOrListen, "void speak(");

    assertThat(report.distributions().get("delay ms").count())
        .isBetween(1L, (long) received("all \\d+").size());
  }

  @Test
  void countsInRedisWithAClientOfItsOwn() throws Exception {
    try (RedisServer redis = RedisServer.start();
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), redis.port())) {
      String source = guide("add-a-protocol").block("class CounterTest");

      RunReport report = run("CounterTest", source.replace("localhost:6379", redis.hostAndPort()));

      socket.setSoTimeout(30_000);
      String get = "GET visits:" + report.info().runId() + "\r\nQUIT\r\n";
      socket.getOutputStream().write(get.getBytes(UTF_8));
      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .startsWith("$3\r\n100\r\n");
      assertThat(report.measured().count()).isEqualTo(100);
      assertThat(report.measured().step("increment > connect").count()).isEqualTo(100);
    }
  }

  @Nested
  class Grpc implements ServerInterceptor {
    private static final String OPEN =
        """
        GrpcClient client = GrpcClient.to("localhost:%s").plaintext().open(drone);
        """;

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private Server health;

    @BeforeEach
    void start() throws IOException {
      health =
          NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
              .addService(
                  ServerInterceptors.intercept(new HealthStatusManager().getHealthService(), this))
              .addService(ProtoReflectionServiceV1.newInstance())
              .build()
              .start();
    }

    @AfterEach
    void stop() throws InterruptedException {
      assertThat(health.shutdownNow().awaitTermination(30, TimeUnit.SECONDS)).isTrue();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      String token =
          headers.get(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER));
      calls.add(
          call.getMethodDescriptor().getBareMethodName() + (token == null ? "" : " " + token));
      return next.startCall(call, headers);
    }

    @Test
    void callsWithJson() throws Exception {
      String source = guide("grpc").block("class Health ");

      RunReport report =
          run("Health", source, SHORT, "--param=target=127.0.0.1:" + health.getPort());

      assertThat(calls).containsOnly("Check").hasSize(iterations(report));
    }

    @Test
    void callsAndWatchesWithStubs() throws Exception {
      String askAndWatch =
          "var stubs = new WithStubs(); stubs.grpc = client; stubs.ask(it); stubs.watch(it);";

      call("grpc", TWO_USERS, OPEN.formatted(health.getPort()) + askAndWatch, "class WithStubs");

      assertThat(calls).containsExactlyInAnyOrder("Check", "Watch", "Check", "Watch");
    }

    @Test
    void sendsAnOAuthToken() throws Exception {
      String ask =
          """
          AccessToken token = http.oauth("/token", "shop", password).token();
          HealthGrpc.newBlockingStub(withToken(client, token, it)).check(HealthCheckRequest.getDefaultInstance());
          """;

      call("grpc", "iterations(1)", OPEN.formatted(health.getPort()) + ask, "withToken(");

      String basic = Base64.getEncoder().encodeToString(("shop:" + PASSWORD).getBytes(UTF_8));
      assertThat(received())
          .containsExactly("POST /token Basic " + basic + " grant_type=client_credentials");
      assertThat(calls).containsExactly("Check Bearer token-1");
    }
  }

  private static DocPage guide(String name) throws IOException {
    return DocPage.read("docs/guides/" + name + ".md");
  }

  /** Runs a scenario that calls the named members of a guide. */
  private RunReport call(String guide, String load, String scenario, String... names)
      throws IOException {
    DocPage page = guide(guide);
    return run("Recipe", FRAME.formatted(page.imports(), load, scenario, page.members(names)));
  }

  /** Runs a test, and requires that nothing but a threshold fails. */
  private RunReport run(String name, String source, String... options) throws IOException {
    RunReport report = runWithErrors(name, source, options);
    assertThat(report.errors()).isEmpty();
    assertThat(report.checks()).allMatch(check -> check.failed() == 0);
    assertThat(report.iterationTotals().succeeded())
        .as("%s", report.reasons())
        .isPositive()
        .isEqualTo(report.iterationTotals().started());
    return report;
  }

  /** Runs a test to its end with a tenth of its pauses. */
  private RunReport runWithErrors(String name, String source, String... options)
      throws IOException {
    String here = source.replace("localhost:8080", "127.0.0.1:" + log().getFirst());
    Files.writeString(folder.resolve(name + ".java"), here);
    List<String> command =
        new ArrayList<>(List.of("run", name + ".java", "--out=out", "--pause-scale=0.1"));
    command.addAll(List.of(options));
    TestConsole console =
        new TestConsole().in(folder).toleratingLag().with("ORCA_SECRET_PASSWORD", PASSWORD);

    int exitCode = console.run(command.toArray(String[]::new));

    assertThat(exitCode).as(console.out() + console.err()).isIn(0, 98, 99);
    return ResultJson.read(folder.resolve("out/result.json")).report();
  }

  private static int iterations(RunReport report) {
    return Math.toIntExact(report.iterationTotals().succeeded());
  }

  private List<String> received(String pattern) {
    return received().stream().filter(line -> line.matches(pattern)).toList();
  }

  private List<String> received() {
    return log().stream().skip(1).toList();
  }

  private List<String> log() {
    try {
      return Files.readAllLines(folder.resolve("server.log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
