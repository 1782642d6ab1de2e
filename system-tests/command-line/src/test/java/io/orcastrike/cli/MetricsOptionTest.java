package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.samples.shop.Behaviour;
import io.orcastrike.samples.shop.ShopTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class MetricsOptionTest {
  @TempDir Path folder;

  @Test
  void scrapesEachPageAndWarnsOfWrongOne() throws Exception {
    Files.writeString(
        folder.resolve("Small.java"),
        Sources.body("Small", "it.pause(java.time.Duration.ofMillis(400));")
            .replace("errorRate()", "targetMax(\"hikaricp_connections_max\")"));
    TestConsole console = new TestConsole().in(folder).onSystemClock().toleratingLag();
    Behaviour behaviour = new Behaviour(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0, 7);
    try (ShopTarget shop = ShopTarget.start(0, behaviour)) {
      String page = shop.address() + ShopTarget.METRICS;
      String wrong = shop.address() + "/wrong";
      console.run(
          "run",
          "Small.java",
          "--out=out",
          "-v",
          "--metrics=" + page,
          "--metrics=" + wrong,
          "--metrics-series=hikaricp_connections_max{}");

      assertThat(console.out()).contains("--metrics " + page);
      assertThat(result().get("warnings").toString()).contains(wrong + ": no metrics: status 404");
      assertThat(result().get("targetSeries").findValuesAsText("description"))
          .contains(
              "waiting for a connection from shop-db (size 7)",
              "hikaricp_connections_max{}",
              "hikaricp_connections_max{pool=\"shop-db\"}");
      assertThat(result().at("/thresholds/0/observed").asDouble()).isCloseTo(7, within(1e-6));
    }
  }

  @Test
  @Tag("machine")
  void demoScrapesItsPool() throws Exception {
    TestConsole console = new TestConsole().in(folder).onSystemClock();
    console.run("demo", "--pool=1", "--rate=14", "--duration=2s", "--out=out");
    assertThat(result().get("targetSeries").findValuesAsText("description"))
        .contains("waiting for a connection from shop-db (size 1)");
    assertThat(result().at("/info/targets")).hasSize(1);
    assertThat(console.out())
        .contains("http://127.0.0.1:", "report.html")
        .doesNotContain("back office", "p99 ms");
  }

  @Test
  void rejectsPasswordInUrlWithoutPrintingIt() {
    TestConsole flag = new TestConsole();
    assertThat(flag.run("run", "x.jar", "--metrics", "http://me:s3cret@shop/", "--show-config"))
        .isEqualTo(2);
    TestConsole variable = new TestConsole().with("ORCA_METRICS", "http://me:s3cret@shop/");
    assertThat(variable.run("run", "x.jar", "--show-config")).isEqualTo(2);
    for (TestConsole console : new TestConsole[] {flag, variable}) {
      assertThat(console.out() + console.err())
          .contains("ORCA_METRICS_PASSWORD")
          .doesNotContain("s3cret");
    }
  }

  private JsonNode result() throws Exception {
    return new ObjectMapper().readTree(folder.resolve("out/result.json").toFile());
  }
}
