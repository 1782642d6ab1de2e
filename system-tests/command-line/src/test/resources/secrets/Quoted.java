import io.orcastrike.api.*;
import io.orcastrike.http.*;
import io.orcastrike.http.websocket.*;
import java.time.Duration;

/** Provokes errors that quote truncated secrets, and the tokens of other clients. */
public class Quoted implements LoadTest {
  private Parameters parameters;
  private Http http;
  private WebSockets sockets;

  @Override
  public Plan plan(Parameters given) {
    parameters = given;
    return Plan.named("quoted")
        .load("load", LoadProfile.iterations(1))
        .scenario("all", this::iterate)
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    http = Http.to(parameters.text("url")).sharedConnections(2).open(drone);
    sockets = WebSockets.builder().open(drone);
  }

  private void iterate(Iteration it) throws Exception {
    HttpUser user = http.user(it);
    ignoreFailure(() -> user.step("echo").header("X", "api_key=" + secret("semicolon")).get("/"));
    ignoreFailure(() -> user.get("/named?api_key=" + secret("semicolon")));
    for (String place : new String[] {"semicolon", "question", "hash"}) {
      String to = "/" + place + "/" + secret(place);
      user.step("stays " + place).header("X-To", to).redirects(0).get("/redirect");
      ignoreFailure(() -> user.step("follows " + place).header("X-To", to).get("/redirect"));
    }

    // The handshake precedes the login, so only the engine knows the token.
    WebSocket socket = sockets.open(user, "/stomp");
    Login login = (me, old) -> Grant.of(issue(me, "user"), Duration.ofHours(1));
    String token = http.token(it, "user", login).value(it);
    ignoreFailure(() -> Stomp.connect(socket, "passcode", token));
    String own = issue(user, "own");
    ignoreFailure(
        () ->
            Stomp.connect(
                sockets.open(user, "/stomp"), "Authorization", "Bearer " + own, "passcode", own));
    ignoreFailure(() -> it.step("library", () -> fail("library rejects " + token)));
    String listed = issue(user, "listed");
    ignoreFailure(() -> it.step("list", () -> fail("{\"token\": [\"" + listed + "\"]}")));
    it.leave("left with " + token);
  }

  private static String issue(HttpUser user, String place) throws Exception {
    return user.post("/issue/{place}", place).json("/token", String.class);
  }

  private String secret(String place) {
    return parameters.secret(place).reveal();
  }

  private static void fail(String message) {
    throw new IllegalStateException(message);
  }

  private static void ignoreFailure(Iteration.Action action) {
    try {
      action.run();
    } catch (Exception e) {
      // its step has recorded it
    }
  }
}
