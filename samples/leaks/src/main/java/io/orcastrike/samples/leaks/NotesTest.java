package io.orcastrike.samples.leaks;

import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpUser;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Twenty users share ten accounts, and none may see the notes of another account. */
public final class NotesTest implements LoadTest {
  private @Nullable Http http;

  @Override
  public Plan plan(Parameters parameters) {
    return Plan.named("notes")
        .load("customers", users(20).hold(ofSeconds(5)))
        .scenario("visit", this::visit)
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    String server = drone.parameters().text("server", "http://127.0.0.1:8080/field");
    http = Http.to(server).connectionsPerUser(1).requireNoLeaks().open(drone);
  }

  private void visit(Iteration it) throws IOException, InterruptedException {
    String account = "customer" + it.user() % 10;
    HttpUser user = requireNonNull(http).user(it).actAs(account).header("X-Account", account);
    user.step("add note").form("text", user.mark()).post("/notes");
    user.step("list notes").get("/notes");
    it.pause(ofMillis(100), ofMillis(300));
  }
}
