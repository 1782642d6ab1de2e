package io.orcastrike.http;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.orcastrike.api.LoadTest;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.fixtures.DocPage;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.FakeIteration;
import io.orcastrike.testkit.OrcaAssertions;
import io.orcastrike.testkit.RunReportAssert;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the recipe of docs/guides/sse.md through nginx against a Node.js server with known timings.
 */
@Tag("machine")
@Timeout(120)
class ChatRecipeTest {
  @TempDir static Path folder;
  private static Process node;
  private static RunningServer nginx;
  private static URLClassLoader loader;
  private static String direct;

  @BeforeAll
  @Timeout(120)
  static void start() throws Exception {
    node = new ProcessBuilder("node", "src/test/resources/sse/model.js").start();
    direct = "http://127.0.0.1:" + node.inputReader().readLine();
    nginx =
        RunningServer.nginx(
            folder,
            "gzip on; gzip_types text/event-stream; proxy_http_version 1.1;",
            "location / { proxy_pass %s; }".formatted(direct));
    loader = DocPage.read("docs/guides/sse.md").compileClass("ChatTest", folder);
  }

  @AfterAll
  static void stop() throws Exception {
    if (nginx != null) {
      nginx.close();
    }
    node.destroy();
    assertThat(node.waitFor(10, TimeUnit.SECONDS)).isTrue();
    loader.close();
  }

  @Test
  void measuresTheServersTimingsAndTotals() throws Exception {
    totals();
    RunReport report = run("good");
    Response totals = totals();
    long calls = report.iterationTotals().succeeded();
    RunReportAssert result = OrcaAssertions.assertThat(report).hasNoErrors();
    result.counter("sse messages received").isEqualTo(totals.json("/events", Long.class));
    result.counter("output tokens").isEqualTo(totals.json("/tokens", Long.class));
    result.step("chat > ITL").count().isEqualTo(4 * calls);
    // A busy machine makes the server late, never early.
    result.step("chat > TTFT").p50().isGreaterThan(ofMillis(195));
    result.step("chat > ITL").p50().isGreaterThan(ofMillis(25));
    assertThat(mean(report, "chat > TPOT") * 9 / 4)
        .isCloseTo(mean(report, "chat > ITL"), withinPercentage(5));
    assertThat(report.distributions().get("tokens per second").max().orElseThrow())
        .isBetween(1.0, 26.0);
    assertThat(report.thresholds())
        .filteredOn(each -> each.expression().matches(".*(TTFT|TPOT|ITL|tokens).*"))
        .hasSize(4)
        .extracting(ThresholdResult::observed)
        .allMatch(observed -> observed.orElse(0) > 0);
  }

  @Test
  void failsAResponseWithoutAToken() throws Exception {
    RunReport report = run("mute");
    OrcaAssertions.assertThat(report).doesNotHaveVerdict(Verdict.PASSED).hasError("has a token");
    assertThat(report.iterationTotals().succeeded()).isZero();
    assertThat(report.measured().step("chat > TTFT").count()).isZero();
  }

  @Test
  void failsAStreamThatIsCutOff() throws Exception {
    for (String url : new String[] {direct, nginx.url()}) {
      try (Http http = Http.to(url).connectionsPerUser(1).open();
          FakeIteration it = new FakeIteration()) {
        EventStream stream =
            http.user(it).step("s").json("{\"model\": \"cut\"}").events("POST", "/");
        assertThatIOException()
            .isThrownBy(() -> EventStreamTest.all(stream))
            .withMessageContainingAll("POST / broke (events: 3)", "connection closed");
        assertThat(it.failedSteps()).containsExactly("s", "s > stream");
      }
    }
  }

  private static double mean(RunReport report, String step) {
    return report.measured().step(step).timesMicros().mean().orElseThrow();
  }

  private static RunReport run(String model) throws Exception {
    try (Run run =
        Orca.test(ChatRecipeTest::recipe)
            .parameter("target", nginx.url())
            .parameter("model", model)
            .parameter("duration", "1s")
            .start()) {
      return run.await();
    }
  }

  private static LoadTest recipe() {
    try {
      return loader.loadClass("ChatTest").asSubclass(LoadTest.class).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns and resets the server's counts. */
  private static Response totals() throws Exception {
    try (Http http = Http.to(direct).sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      return http.user(it).get("/totals");
    }
  }
}
