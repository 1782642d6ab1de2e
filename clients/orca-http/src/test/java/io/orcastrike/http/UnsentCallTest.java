package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.DebugRun;
import io.orcastrike.core.Orca;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class UnsentCallTest {
  private final Target target = new Target();
  private final Http http = Protocol.to(target.url()).sharedConnections(2).open();

  UnsentCallTest() throws IOException {}

  @AfterEach
  void close() {
    http.close();
    target.close();
  }

  private DebugRun once(Scenario body) throws Exception {
    Plan plan =
        Plan.named("shop").load("one", LoadProfile.iterations(1)).scenario("buy", body).build();
    return DebugRun.of(Orca.test(() -> _ -> plan));
  }

  @Test
  void failsIterationThatForgetsItsVerb() throws Exception {
    DebugRun run = once(it -> http.user(it).step("order").json("{}"));

    assertThat(target.asked()).isEmpty();
    assertThat(run.results().getFirst().failure().orElseThrow())
        .hasMessageStartingWith("built but never sent: step \"order\";");
  }

  @Test
  void warnsOnlyOfTheCallThatWasNotSent() throws Exception {
    target.on(
        "/home",
        exchange -> Target.answer(exchange, 200, "<img src=/logo><form action=/in></form>"));
    target.on(
        "/news",
        exchange ->
            Target.answer(exchange, 200, "data: a\n\n", "Content-Type", "text/event-stream"));

    DebugRun run =
        once(
            it -> {
              HttpUser user = http.user(it);
              user.submit(user.request().withResources().get("/home").page().form("form"));
              user.step("order").json("{}");
              user.step("news").events("GET", "/news").next();
            });

    assertThat(target.asked()).hasSize(4);
    assertThat(run.results().getFirst().failure()).isEmpty();
    assertThat(run.warnings())
        .singleElement()
        .asString()
        .startsWith(
            "not recorded, because never sent or ended after the iteration: step \"order\";");
  }
}
