package io.orcastrike.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.cli.Sources;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.fixtures.Outcomes;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
class PrometheusEndpointTest {
  private static final Pattern ADDRESS =
      Pattern.compile("metrics: (http://127.0.0.1:\\d+/)metrics");

  private final TestConsole console = new TestConsole().toleratingLag();

  /** Its second iteration ends once the page has reported the first. */
  private static final String SCRAPED =
      Sources.test(
          "Scraped",
          """
          String url = p.text("url", "");
          return Plan.named("small")
              .load("one by one", iterations(2).users(1))
              .scenario("look", it -> {
                for (int i = 0; it.number() == 1 && i < 400; i++) {
                  String page = new String(java.net.URI.create(url).toURL().openStream().readAllBytes());
                  if (page.contains("scenario=\\"look\\"} 1.0")) {
                    return;
                  }
                  it.pause(java.time.Duration.ofMillis(50));
                }
                it.require("was the first, or saw it", it.number() == 0);
              })
              .build();
          """);

  @Test
  void servesMetricsDuringAndAfterRun(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("Scraped.java"), SCRAPED);
    int port = FreePort.find();
    String url = "http://127.0.0.1:%s/metrics".formatted(port);
    AtomicReference<String> last = new AtomicReference<>("");
    try (ScheduledExecutorService prometheus = Executors.newSingleThreadScheduledExecutor()) {
      prometheus.scheduleWithFixedDelay(() -> read(url, last), 100, 100, TimeUnit.MILLISECONDS);
      assertThat(
              console
                  .in(folder)
                  .run(
                      "run",
                      "Scraped.java",
                      "--json",
                      "--param",
                      "url=" + url,
                      "--prometheus",
                      Integer.toString(port)))
          .as(console.err())
          .isZero();
      prometheus.shutdown(); // a reading that has begun is finished
    }
    JsonNode result = new ObjectMapper().readTree(console.out());

    assertThat(value(last.get(), "orca_running{plan=\"small\"}")).isZero();
    assertThat(value(last.get(), "orca_verdict{plan=\"small\",verdict=\"passed\"}")).isOne();
    assertThat(value(last.get(), "orca_iterations_started_total{plan=\"small\"}"))
        .isEqualTo(result.at("/totals/started").asDouble())
        .isEqualTo(2);
    assertThat(
            value(
                last.get(),
                "orca_iterations_duration_seconds{plan=\"small\",quantile=\"1\",scenario=\"look\"}"))
        .isCloseTo(result.at("/measured/iterations/timesMs/max").asDouble() / 1e3, within(1e-9));
    try (ServerSocket free = new ServerSocket(port)) {
      assertThat(free.isBound()).as("the page's server is gone").isTrue();
    }
  }

  @Test
  void closesImmediatelyAfterFinalScrape() throws Exception {
    RunReport report = SampleReports.failed();
    try (PrometheusEndpoint page = PrometheusEndpoint.open(console.console(), anyPort());
        ResultSink sink = page.sink()) {
      sink.started(report.info());
      sink.progressed(SampleReports.progress(report, 1));
      assertThat(get("metrics").body()).contains("orca_running").contains("} 1.0");
      sink.ended(report);
      assertThat(get("metrics").body()).doesNotContain("orca_verdict{");
      sink.concluded(Outcomes.worse(report));
      HttpResponse<String> end = get("metrics");
      assertThat(end.headers().firstValue("Content-Type").orElse("")).contains("version=0.0.4");
      assertThat(end.body()).contains("verdict=\"worse\"} 1.0");
      assertThat(get("").statusCode()).isEqualTo(404);
    }
  }

  /** Its page could read along by a name of its own that leads to loopback. */
  @Test
  void rejectsForeignHost() throws Exception {
    try (PrometheusEndpoint _ = PrometheusEndpoint.open(console.console(), anyPort())) {
      assertThat(get("metrics").statusCode()).isEqualTo(200);
      Matcher address = ADDRESS.matcher(console.err());
      assertThat(address.find()).isTrue();
      try (Socket socket = new Socket("127.0.0.1", URI.create(address.group(1)).getPort())) {
        socket
            .getOutputStream()
            .write("GET /metrics HTTP/1.1\r\nHost: evil\r\n\r\n".getBytes(UTF_8));
        assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8))
            .isEqualTo("HTTP/1.1 403");
      }
    }
  }

  @Test
  void reportsPortInUse(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("Small.java"), Sources.once("Small"));
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());
      assertThat(console.in(folder).run("run", "Small.java", "--prometheus", port)).isEqualTo(2);
      assertThat(console.err())
          .contains("cannot start the Prometheus endpoint")
          .contains("where: 127.0.0.1:" + port);
    }
  }

  @Test
  void rejectsInvalidAddress() {
    for (String wrong : new String[] {"x", "70000", "host:", ":9464"}) {
      assertThat(console.run("run", "Small.java", "--prometheus", wrong)).isEqualTo(2);
      assertThat(console.err()).contains("must be [HOST:]PORT").contains("\"" + wrong + "\"");
    }
  }

  private HttpResponse<String> get(String path) throws Exception {
    Matcher address = ADDRESS.matcher(console.err());
    assertThat(address.find()).as(console.err()).isTrue();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create(address.group(1) + path)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  /** Reads as a Prometheus does, which passes over a target that is not there. */
  private static void read(String url, AtomicReference<String> last) {
    try (var page = URI.create(url).toURL().openStream()) {
      last.set(new String(page.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8));
    } catch (IOException _) {
      // not there yet, or no more
    }
  }

  private static double value(String text, String sample) {
    return text.lines()
        .filter(line -> line.startsWith(sample + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(sample.length() + 1)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(sample + " is not in\n" + text));
  }

  private static InetSocketAddress anyPort() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }
}
