package io.orcastrike.benchmarks.peers.orca;

import static io.orcastrike.http.HttpCheck.bodyContains;
import static io.orcastrike.http.HttpCheck.json;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.benchmarks.peers.orca.OrcaKindsLoad.Items;
import io.orcastrike.benchmarks.peers.orca.OrcaKindsLoad.Order;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;
import io.orcastrike.http.HttpUser;
import java.time.Duration;
import java.util.Map;

/**
 * The work of a peer, with orca-http.
 *
 * <p>Used as the drone uses a test.
 */
public final class OrcaHttpLoad implements LoadTest {
  @SuppressWarnings("NullAway.Init") // set in prepare
  private Http http;

  @Override
  public Plan plan(Parameters parameters) {
    return Works.plan(
        parameters,
        switch (parameters.text("work")) {
          case "ordinary" -> it -> browse(it, 1);
          case "ordinary-names" -> it -> browse(it, 200);
          case "users-random", "users-tls" -> it -> getAndThink(it, 1, 3);
          case "users-fixed" -> it -> getAndThink(it, 2, 2);
          case "users-shop" -> this::shop;
          default -> this::get;
        });
  }

  @Override
  public void prepare(DroneContext context) {
    Parameters parameters = context.parameters();
    HttpBuilder target = Http.to(parameters.text("url"));
    int connections = parameters.integer("connections", 1);
    HttpBuilder builder =
        switch (parameters.text("work")) {
          case "users-random", "users-fixed", "users-shop", "plain", "ordinary", "ordinary-names" ->
              target.connectionsPerUser(1);
          case "users-tls", "tls" -> target.connectionsPerUser(1).trustAll();
          case "handshake" -> target.connectionsPerUser(1).trustAll().withoutKeepAlive();
          case "h2c" -> target.sharedConnections(connections).http2();
          default -> target.sharedConnections(connections);
        };
    http = builder.open(context);
  }

  private void get(Iteration iteration) throws Exception {
    http.user(iteration).get("/");
  }

  private void getAndThink(Iteration iteration, int minSeconds, int maxSeconds) throws Exception {
    get(iteration);
    iteration.pause(Duration.ofSeconds(minSeconds), Duration.ofSeconds(maxSeconds));
  }

  private void shop(Iteration it) throws Exception {
    HttpUser user = http.user(it);
    String token =
        it.userState(
            "token",
            () ->
                user.request()
                    .json(Map.of("name", "ann"))
                    .post("/login")
                    .json("/token", String.class));
    Items page = user.get("/1k.json").json(Items.class);
    it.pause(Duration.ofSeconds(5), Duration.ofSeconds(15));
    user.request()
        .header("Authorization", "Bearer " + token)
        .json(new Order("Ann", "ann@example.com", "Oslo", page.items()))
        .require(json("/id", 7))
        .post("/post");
    it.pause(Duration.ofSeconds(5), Duration.ofSeconds(15));
    user.request().require(bodyContains("Signed in as")).get("/page");
    it.pause(Duration.ofSeconds(5), Duration.ofSeconds(15));
  }

  private void browse(Iteration iteration, int names) throws Exception {
    http.user(iteration).step("request " + iteration.random().nextInt(names)).get("/");
    iteration.pause(Duration.ofMillis(200), Duration.ofMillis(600));
  }
}
