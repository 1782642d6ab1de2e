import io.orcastrike.api.*;
import io.orcastrike.http.*;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Sends passwords that it has not read as secrets, and a session, to a server that repeats them. */
public class Unmarked implements LoadTest {
  private Parameters parameters;
  private Http http;

  @Override
  public Plan plan(Parameters given) {
    parameters = given;
    given.text("clientSecret", "Zq7xMarkdefault");
    given.integer("max-tokens", 1);
    Path out = Path.of(given.text("out"));
    return Plan.named("unmarked")
        .load("load", LoadProfile.iterations(2))
        .scenario("all", this::iterate)
        .finalCheck(
            "journal",
            run -> Files.copy(out.resolve("private/journal"), out.resolve("kept-journal")))
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    http = Http.to(parameters.text("url")).sharedConnections(2).open(drone);
  }

  private void iterate(Iteration it) throws Exception {
    HttpUser user = http.user(it);
    user.post("/session");
    user.step("test login").form("pw", parameters.text("pw")).post("/orders");
    ignoreFailure(() -> user.get("/keys/" + parameters.text("api-key")));
    ignoreFailure(() -> user.get("/bare?sig=9c4R1p8K-Zq7xMarkquery"));
    ignoreFailure(() -> user.step("json").json(Map.of("password", "a \"Zq7xMarkjson")).post("/bare"));
    ignoreFailure(() -> user.step("form").form("user[password]", "ä &Zq7xMarkform").post("/bare"));
    ignoreFailure(() -> user.step("parts").multipart(Part.field("password", "Zq7xMarkpart")).post("/bare"));
    ignoreFailure(() -> user.step("word").form("pw", parameters.text("pw")).post("/denied"));
    throw new IllegalStateException(
        "with %s and %s"
            .formatted(parameters.text("db.password"), parameters.text("clientSecret", "Zq7xMarkdefault")));
  }

  private static void ignoreFailure(Iteration.Action action) {
    try {
      action.run();
    } catch (Exception e) {
      // its step has recorded it
    }
  }
}
