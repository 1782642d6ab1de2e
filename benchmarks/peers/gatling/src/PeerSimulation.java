import static io.gatling.javaapi.core.CoreDsl.*;
import static io.gatling.javaapi.http.HttpDsl.*;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.PopulationBuilder;
import io.gatling.javaapi.core.ScenarioBuilder;
import io.gatling.javaapi.core.Simulation;
import io.gatling.javaapi.http.Http;
import io.gatling.javaapi.http.HttpProtocolBuilder;
import io.gatling.javaapi.http.HttpRequestActionBuilder;
import java.time.Duration;
import java.util.List;

/** The works of the comparison, as Gatling's documentation has them. */
public class PeerSimulation extends Simulation {
  private static final String WORK = System.getenv("PEER_WORK");
  private static final int RATE = number("PEER_RATE");
  private static final int CONNECTIONS = number("PEER_CONNECTIONS");
  private static final Duration COLD = Duration.ofSeconds(number("PEER_COLD"));
  private static final Duration LENGTH = Duration.ofSeconds(number("PEER_SECONDS"));

  public PeerSimulation() {
    // The warm-up is one request to Gatling's own site.
    String url = System.getenv("PEER_URL");
    HttpProtocolBuilder protocol =
        (url.startsWith("ws:") ? http.wsBaseUrl(url) : http.baseUrl(url)).disableWarmUp();
    // nginx sends an ETag, with which Gatling would get 304 and no body.
    protocol = protocol.disableCaching();
    boolean arrivals = WORK.equals("constant") || WORK.equals("stall");
    setUp(works())
        .protocols(arrivals ? protocol.shareConnections() : protocol)
        .maxDuration(arrivals ? LENGTH.plusSeconds(10) : LENGTH);
  }

  private List<PopulationBuilder> works() {
    return switch (WORK) {
      case "highest", "plain", "tls", "handshake" ->
          List.of(loop().injectOpen(atOnceUsers(CONNECTIONS)));
      // Two names, since a report has no warm-up to leave out.
      case "constant" ->
          List.of(
              once("cold").injectOpen(constantUsersPerSec(RATE).during(COLD)),
              once("warm")
                  .injectOpen(
                      nothingFor(COLD), constantUsersPerSec(RATE).during(LENGTH.minus(COLD))));
      case "stall" -> List.of(once("all").injectOpen(constantUsersPerSec(RATE).during(LENGTH)));
      case "users-random", "users-tls" -> List.of(thinking(pause(1, 3)));
      case "users-fixed" -> List.of(thinking(pause(2)));
      case "users-shop" -> List.of(shopping());
      case "ordinary" -> List.of(browsing("all"));
      case "ordinary-names" -> List.of(browsing("request #{randomInt(0,200)}"));
      case "websocket-open" ->
          List.of(socket(echo().pause(1)).injectOpen(rampUsers(CONNECTIONS).during(COLD)));
      case "start" -> List.of(once("all").injectOpen(atOnceUsers(1)));
      default -> throw new IllegalArgumentException("unknown workload: " + WORK);
    };
  }

  private static ScenarioBuilder once(String name) {
    return scenario(name).exec(get(name));
  }

  /** Requests one after another until the time of all is over. */
  private static ScenarioBuilder loop() {
    return scenario("all").forever().on(get("all"));
  }

  private static Http coldOrWarm() {
    long warmAt = System.nanoTime() + COLD.toNanos();
    return http(session -> System.nanoTime() - warmAt < 0 ? "cold" : "warm");
  }

  private static PopulationBuilder thinking(ChainBuilder pause) {
    HttpRequestActionBuilder get = coldOrWarm().get("/");
    return scenario("all").forever().on(exec(get.check(status().is(200))), pause).injectOpen(rampUsers(CONNECTIONS).during(15));
  }

  private static PopulationBuilder shopping() {
    Http request = coldOrWarm();
    return scenario("all")
        .exec(request.post("/login").body(StringBody("{\"name\":\"ann\"}")).asJson().check(jmesPath("token").saveAs("token")))
        .forever().on(
            request.get("/1k.json").check(bodyBytes().transform(bytes -> KindsSimulation.call(() -> KindsSimulation.MAPPER.readValue(bytes, KindsSimulation.Items.class))).saveAs("page")),
            pause(5, 15),
            request.post("/post").header("Authorization", "Bearer #{token}").body(ByteArrayBody(s -> KindsSimulation.call(() ->
                KindsSimulation.MAPPER.writeValueAsBytes(new KindsSimulation.Order("Ann", "ann@example.com", "Oslo", s.<KindsSimulation.Items>get("page").items()))))).asJson()
                .check(jmesPath("id").ofInt().is(7)),
            pause(5, 15),
            request.get("/page").header("Accept-Encoding", "gzip").check(substring("Signed in as")),
            pause(5, 15))
        .injectOpen(rampUsers(CONNECTIONS).during(15));
  }

  private static PopulationBuilder browsing(String name) {
    ChainBuilder pause = pause(Duration.ofMillis(200), Duration.ofMillis(600));
    return scenario("all").forever().on(get(name), pause).injectOpen(atOnceUsers(CONNECTIONS));
  }

  private static ScenarioBuilder socket(ChainBuilder round) {
    return scenario("all").exec(ws("open").connect("/")).forever().on(round);
  }

  private static ChainBuilder echo() {
    String text = "x".repeat(100);
    return exec(
        ws("send")
            .sendText(text)
            .await(30)
            .on(ws.checkTextMessage("all").check(bodyString().is(text))));
  }

  private static ChainBuilder get(String name) {
    HttpRequestActionBuilder get = http(name).get("/").check(status().is(200));
    return exec(WORK.equals("handshake") ? get.header("Connection", "close") : get);
  }

  private static int number(String variable) {
    return Integer.parseInt(System.getenv(variable));
  }
}
