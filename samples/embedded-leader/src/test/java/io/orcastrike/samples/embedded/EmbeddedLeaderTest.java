package io.orcastrike.samples.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.core.Orca;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.redis.RedisServer;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.spi.TestLoader;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("machine")
class EmbeddedLeaderTest {
  private static final String LONG_RUN =
      """
      {"test": "echo", "parameters": {"rate": "20", "duration": "10m"}, "drones": 2}
      """;

  @TempDir Path folder;

  private Application start(String... more) throws IOException {
    String[] settings = new String[more.length + 1];
    System.arraycopy(more, 0, settings, 0, more.length);
    settings[more.length] = "--orca.folder=" + folder;
    return Application.start(settings);
  }

  @Test
  void startsWatchesAndStopsInProcessRun() throws Exception {
    try (Application application = start()) {
      drive(application);
    }
  }

  @Test
  void listsAndDescribesTestsWithoutStartingARun() throws Exception {
    try (Application application = start()) {
      assertThat(application.get("/tests?in=echo").body()).isEqualTo("[\"echo\"]");
      assertThat(application.get("/tests?in=com.acme:shop:1").body())
          .contains("no group is allowed");
      assertThat(application.post("/tests/describe", "{\"test\": \"com.acme:shop:1\"}").body())
          .contains("no group is allowed");

      JsonNode echo = application.json(application.post("/tests/describe", LONG_RUN));
      assertThat(echo.get("parameters").findValuesAsText("type")).startsWith("DURATION", "NUMBER");
      assertThat(echo.get("parameters").findValuesAsText("defaultValue")).startsWith("10s", "50");
      assertThat(echo.at("/plan/duration").asText()).isEqualTo("PT10M");
      assertThat(application.get("/runs").body()).isEqualTo("[]");
    }
  }

  @Test
  void abortsARun() throws Exception {
    try (Application application = start()) {
      String id = application.begin(LONG_RUN);
      assertThat(application.post("/runs/" + id + "/abort", "").statusCode()).isEqualTo(202);
      JsonNode ended = application.await(id, run -> run.hasNonNull("report"));
      assertThat(ended.at("/report/verdict").asText()).isEqualTo("NOT_COMPLETED");
      assertThat(ended.at("/report/reasons/0").asText()).isEqualTo("aborted by http");
    }
  }

  @Test
  void leadsTheDronesOfASwarm() throws Exception {
    try (RedisServer redis = RedisServer.start();
        Application application =
            start("--orca.redis=redis://" + redis.hostAndPort(), "--orca.namespace=sample");
        RedisTransport transport = RedisTransport.connect(redis.address())) {
      TestLoader tests = new EmbeddedLeader().tests(MavenLoader.builder().build());
      Swarm swarm = Swarm.on(transport).namespace("sample");
      try (SwarmDrone _ = Orca.drone(tests, swarm).name("one").start();
          SwarmDrone _ = Orca.drone(tests, swarm).name("two").start()) {
        JsonNode ended = drive(application);

        assertThat(ended.at("/report/info/drones"))
            .extracting(JsonNode::asText)
            .containsExactly("one", "two");
      }
    }
  }

  private JsonNode drive(Application application) throws Exception {
    String id = application.begin(LONG_RUN);
    JsonNode running =
        application
            .await(id, run -> run.at("/progress/iterationTotals/succeeded").asInt() > 10)
            .get("progress");
    assertThat(running.get("state").asText()).isEqualTo("RUNNING");
    assertThat(running.get("planned").asText()).isEqualTo("PT10M");
    assertThat(running.get("drones")).hasSize(2);
    assertThat(running.get("measured").findValuesAsText("name")).contains("say");

    assertThat(application.get("/runs/" + id + "/report").statusCode()).isEqualTo(404);

    assertThat(application.post("/runs/" + id + "/stop", "").statusCode()).isEqualTo(202);
    JsonNode ended = application.await(id, run -> run.hasNonNull("report"));
    assertThat(ended.at("/report/verdict").asText()).isEqualTo("INTERRUPTED");
    assertThat(ended.at("/outcome/passed").asText()).isEqualTo("false");
    assertThat(ended.at("/outcome/exitCode").asInt()).isEqualTo(130);
    assertThat(ended.at("/outcome/answer").asText()).startsWith("INTERRUPTED");
    assertThat(ended.get("deliveries").get("failures")).isEmpty();
    assertThat(ended.at("/report/reasons/0").asText()).isEqualTo("stopped by http");
    HttpResponse<String> report = application.get("/runs/" + id + "/report");
    assertThat(report.headers().firstValue("Content-Type").orElseThrow()).contains("text/html");
    assertThat(report.body()).contains(id, "echo");
    assertThat(application.get("/runs/" + id + "/result.json").body())
        .isEqualTo(Files.readString(folder.resolve(id).resolve("result.json")));
    assertThat(application.json(application.get("/runs")).get(0).asText()).isEqualTo(id);
    return ended;
  }

  @Test
  void rejectsInvalidRunWithReason() throws Exception {
    try (Application application = start()) {
      assertRefused(
          application, "{\"test\": \"ecoh\"}", 400, "one of [echo], or Maven coordinates");
      assertRefused(application, "{\"test\": \"com.acme:shop:1\"}", 400, "no group is allowed");
      assertRefused(
          application, "{\"test\": \"echo\", \"drones\": 0}", 400, "drones must be between 1 and");
      assertRefused(
          application, "{\"test\": \"echo\", \"parameters\": {\"rate\": \"x\"}}", 400, "rate");
      HttpResponse<String> nothing = application.post("/runs", "{}");
      assertThat(nothing.statusCode()).as(nothing.body()).isEqualTo(400);
      assertThat(application.get("/runs/20260101-000000-7f3a").statusCode()).isEqualTo(404);
      assertThat(application.get("/runs").body()).isEqualTo("[]");
    }
  }

  private static void assertRefused(Application application, String run, int status, String why)
      throws Exception {
    HttpResponse<String> refused = application.post("/runs", run);
    assertThat(refused.statusCode()).as(refused.body()).isEqualTo(status);
    assertThat(application.json(refused).get("detail").asText()).contains(why);
  }

  @Test
  void limitsConcurrentRunsAndSavesResultsOnShutdown() throws Exception {
    String id;
    try (Application application = start("--orca.max-runs=1")) {
      id = application.begin(LONG_RUN);
      assertRefused(application, LONG_RUN, 429, "limit of 1 concurrent runs reached");
      application.await(id, run -> run.at("/progress/iterationTotals/succeeded").asInt() > 0);
    }

    assertThat(Files.readString(folder.resolve(id).resolve("result.json")))
        .contains("INTERRUPTED", "the application is shutting down");
    try (Application again = start()) {
      assertThat(again.get("/runs/" + id + "/report").body()).contains(id);
      assertThat(again.get("/runs/" + id + "/result.json").body()).contains("INTERRUPTED");
    }
  }
}
