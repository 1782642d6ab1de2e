package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.RedirectResult;
import io.orcastrike.result.RedirectResult.Destination;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(60)
class RedirectResultsTest {
  private static final class Visit implements LoadTest {
    private final String url;
    private Http http;
    private String secret;

    Visit(String url) {
      this.url = url;
    }

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("visit")
          .load("load", LoadProfile.iterations(6).users(2))
          .scenario("visit", this::visit)
          .build();
    }

    @Override
    public void prepare(DroneContext drone) {
      http = Protocol.to(url).sharedConnections(2).open(drone);
      secret = drone.parameters().secret("key").reveal();
    }

    private void visit(Iteration it) throws Exception {
      HttpUser user = http.user(it);
      user.step("direct").get("/");
      user.step("some").get(it.number() < 4 ? "/go?/sale;jsessionid=A?next=b" : "/");
      user.step("post").post("/go?/orders/" + it.number());
      user.step("checked")
          .check(HttpCheck.that("moved", HttpCheck.redirectedTo("/a")))
          .get("/go?/a");
      user.step("checked for another").check(HttpCheck.redirectedTo("/b")).get("/go?/a");
      user.step("accepted").acceptStatus(302).get("/go?/a");
      user.step("not followed").redirects(0).get("/go?/a");
      user.step("sign-on").get("/home");
      user.step("login by query").get("/wiki");
      user.step("token").header("Authorization", "Bearer opensesame").get("/go?/t/opensesame");
      user.step("secret").get("/go?/s/" + secret);
      String cookies = "sid=abcdefghijklmnopq; page=dashboard; back=%2Fdashboard%2Foverview";
      user.step("cookie")
          .header("Cookie", cookies)
          .get("/go?/dashboard/overview/abcdefghijklmnopq");
    }
  }

  @Test
  void countsWhereCallsOfTwoDronesEnded() throws Exception {
    try (Target target = new Target()) {
      target.on(
          "/wiki",
          call ->
              Target.answer(
                  call,
                  call.getRequestURI().getQuery() == null ? 302 : 200,
                  "",
                  "Location",
                  "/wiki?do=login"));
      target.on(
          "/go",
          call -> Target.answer(call, 303, "", "Location", call.getRequestURI().getRawQuery()));
      target.on(
          "/home",
          call ->
              Target.answer(
                  call,
                  call.getRequestURI().getRawQuery() == null ? 302 : 200,
                  "",
                  "Location",
                  "/go?/home?continue"));

      RunReport report =
          Orca.test(() -> new Visit(target.url()))
              .drones(2)
              .secrets(_ -> Optional.of("hush/hush42"))
              .maxLag(Duration.ofHours(1))
              .clock(new FreezeProofClock())
              .jvmWarmUp(JvmWarmUp.NONE)
              .start()
              .await();

      assertThat(report.redirects())
          .containsExactly(
              result("some", "/sale", 4, 4),
              result("post", "/orders/{id}", 6, 6),
              result("checked", "/a", 6, 0),
              result("checked for another", "/a", 6, 6),
              result("accepted", "/a", 6, 0),
              result("not followed", "/a", 6, 6),
              result("sign-on", "/home", 6, 0),
              result("login by query", "/wiki", 6, 6),
              result("token", "/t/***", 6, 6),
              result("secret", "/s/***", 6, 6),
              result("cookie", "/dashboard/overview/***", 6, 6));
    }
  }

  private static RedirectResult result(String request, String path, long count, long unexpected) {
    return new RedirectResult(
        "visit", request, 6, count, List.of(new Destination(path, count, unexpected)));
  }
}
