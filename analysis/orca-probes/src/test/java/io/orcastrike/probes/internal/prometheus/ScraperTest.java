package io.orcastrike.probes.internal.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.orcastrike.probes.PrometheusProbe;
import io.orcastrike.probes.internal.prometheus.Values.Value;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Tag("slow")
class ScraperTest {
  private static final String CPU = "process_cpu_usage 0.5\n";

  private final Values recorder = new Values("orders_total", "of another probe");
  private final List<Value> values = recorder.all;
  private final List<String> warnings = recorder.warnings;
  private final List<String> authorizations = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private String url;

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.start();
    url = "http://127.0.0.1:" + server.getAddress().getPort() + "/metrics";
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void bridgesFailedScrapeForCountersOnly() throws Exception {
    String last = CPU + "orders_total 30\n";
    scrape(page(CPU + "orders_total 10\n"), answer(503, ""), page(last));

    Value rate = named("orders_total").getFirst();
    List<Value> cpu = named("process_cpu_usage");
    assertThat(rate.from()).isEqualTo(cpu.getFirst().to());
    assertThat(rate.value() * Duration.between(rate.from(), rate.to()).toNanos() / 1e9)
        .isCloseTo(20, within(1e-6));
    assertThat(cpu.get(1).from()).isEqualTo(cpu.get(1).to().minusMillis(10));
    assertThat(warnings)
        .singleElement()
        .asString()
        .matches("1 of \\d+ scrapes failed: status 503.*");
  }

  @Test
  void computesNoRateAcrossProcesses() throws Exception {
    scrape(
        page("process_start_time_seconds 100\norders_total 5"),
        page("process_start_time_seconds 900\norders_total 5000"));
    assertThat(values).isNotEmpty().allMatch(each -> each.value() == 0);
    assertThat(warnings).singleElement().asString().contains("load balancer");
  }

  @Test
  void ignoresPagesThatEndWithinNumber() throws Exception {
    HttpHandler whole = page("orders_total 5000000\n");
    HttpHandler tooShort =
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write("orders_total 5\n".getBytes(UTF_8));
            exchange.getResponseBody().flush();
          }
        };
    scrape(page("orders_total 500"), whole, page("orders_total 50"), tooShort, whole);

    assertThat(values).isNotEmpty().allMatch(each -> each.value() == 0);
    assertThat(warnings).anyMatch(warning -> warning.matches("2 of \\d+ scrapes failed.*"));
  }

  @Test
  void leavesEndlessPage() throws Exception {
    serve(
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          for (int i = 0; i < 100_000; i++) {
            exchange.getResponseBody().write(new byte[100_000]);
          }
        });
    assertThat(warningOf(PrometheusProbe.of(url))).contains("larger than 10 MB");
  }

  @Test
  void givesUpOnUnfinishedPage() throws Exception {
    serve(exchange -> exchange.sendResponseHeaders(200, 100));
    Duration brief = Duration.ofMillis(100);
    try (Scraper scraper =
        new Scraper(MetricsEndpoint.of(url), List.of(), recorder, brief, brief)) {
      scraper.start();
    }
    assertThat(warnings).singleElement().asString().startsWith("no metrics: no answer in time");
  }

  @Test
  void limitsSizeAfterDecompression() throws Exception {
    serve(
        exchange -> {
          exchange.getResponseHeaders().set("Content-Encoding", "gzip");
          exchange.sendResponseHeaders(200, 0);
          try (OutputStream body = new GZIPOutputStream(exchange.getResponseBody())) {
            body.write(new byte[10_000_001]);
          }
        });
    assertThat(warningOf(PrometheusProbe.of(url))).contains("larger than 10 MB");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          401 | no                | status 401; set ORCA_METRICS_TOKEN
          404 | no                | exposure.include=prometheus
          200 | <!DOCTYPE html>   | the answer is HTML
          200 | {"names":[]}      | the answer is JSON
          200 | go_goroutines 7   | name others with --metrics-series
          """)
  void warnsOnceWithRemedy(int status, String body, String expected) throws Exception {
    serve(answer(status, body));
    assertThat(warningOf(PrometheusProbe.of(url))).contains(expected);
  }

  @Test
  void warnsOfMissingSeries() throws Exception {
    serve(page(CPU));
    assertThat(warningOf(PrometheusProbe.of(url).series("typo"))).contains("no series typo");
  }

  @Test
  void warnsOfClosedPort() throws Exception {
    server.stop(0);
    assertThat(warningOf(PrometheusProbe.of(url))).startsWith("no metrics: cannot connect");
  }

  @Test
  void doesNotFollowRedirects() throws Exception {
    serve(
        exchange -> {
          exchange.getResponseHeaders().set("Location", url.replace("127.0.0.1", "localhost"));
          answer(302, "").handle(exchange);
        });
    assertThat(warningOf(PrometheusProbe.of(url).bearer("s3cret")))
        .contains("redirects are not followed")
        .doesNotContain("s3cret");
  }

  @Test
  void takesCredentialsFromEnvironment(@TempDir Path folder) throws Exception {
    serve(page(CPU));
    Path token = Files.writeString(folder.resolve("token"), "mF_9.B5f-4.1JqM\n");
    Map<String, String> environment =
        Map.of(
            "ORCA_METRICS_TOKEN_FILE", token.toString(),
            "ORCA_METRICS_2_TOKEN", "",
            "ORCA_METRICS_2_USER", "test",
            "ORCA_METRICS_2_PASSWORD", "123£");
    PrometheusProbe.of(url).credentials(environment, 1).start(recorder).close();
    PrometheusProbe.of(url).credentials(environment, 2).start(recorder).close();
    // The examples of RFC 6750 and RFC 7617.
    assertThat(authorizations.stream().distinct())
        .containsExactly("Bearer mF_9.B5f-4.1JqM", "Basic dGVzdDoxMjPCow==");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://me:s3cret@shop/",
        "dns+http://me:s3cret@shop/",
        "me:s3cret@shop",
        "http://me:s3cret^@shop",
        "http://me:s3cret/x@shop"
      })
  void rejectsUrlWithoutRepeatingIt(String text) {
    assertThatThrownBy(() -> PrometheusProbe.of(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("s3cret");
  }

  @Test
  void namesEachPageDifferently() {
    assertThat(
            Stream.of(
                    "/actuator/prometheus", "/a/actuator/prometheus", "/m", "/m?key=1", "/m?key=2")
                .map(path -> MetricsEndpoint.of("http://shop:8080" + path).source()))
        .startsWith("shop:8080", "shop:8080/a", "shop:8080/m")
        .doesNotHaveDuplicates()
        .noneMatch(source -> source.contains("key"));
  }

  private String warningOf(PrometheusProbe probe) throws Exception {
    probe.start(recorder).close();
    assertThat(warnings).hasSize(1);
    return warnings.getFirst();
  }

  /** Scrapes until each answer has been read, and the last one twice. */
  private void scrape(HttpHandler... answers) throws InterruptedException {
    AtomicInteger next = new AtomicInteger();
    CountDownLatch done = new CountDownLatch(answers.length + 2);
    serve(
        exchange -> {
          done.countDown();
          answers[Math.min(next.getAndIncrement(), answers.length - 1)].handle(exchange);
        });
    try (Scraper scraper =
        new Scraper(
            MetricsEndpoint.of(url),
            List.of(),
            recorder,
            Duration.ofMillis(10),
            Duration.ofSeconds(30))) {
      scraper.start();
      done.await();
    }
  }

  private void serve(HttpHandler handler) {
    server.createContext(
        "/",
        exchange -> {
          authorizations.add(
              String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
          handler.handle(exchange);
        });
  }

  private static HttpHandler page(String text) {
    return answer(200, text);
  }

  private static HttpHandler answer(int status, String text) {
    return (HttpExchange exchange) -> {
      try (exchange) {
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(text.getBytes(UTF_8));
      }
    };
  }

  private List<Value> named(String name) {
    return recorder.named(name);
  }
}
