package io.orcastrike.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.orcastrike.cli.Sources;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.fixtures.OutputOnFailure;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@ExtendWith(OutputOnFailure.class)
class OtlpOptionsTest {
  private static final String ONCE =
      Sources.test(
          "Once",
          """
          return Plan.named("small").load("once", iterations(1).users(1)).scenario("look", it -> {}).build();
          """);

  private final TestConsole console =
      new TestConsole().toleratingLag().with("OTEL_EXPORTER_OTLP_HEADERS", "key=hunter2");

  @Test
  void resultHasWarningWhenCollectorRefusesRun(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("Once.java"), ONCE);
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer collector = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    collector.createContext(
        "/v1/metrics",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          String key = exchange.getRequestHeaders().getFirst("key");
          requests.add(key + new String(body, StandardCharsets.ISO_8859_1));
          exchange.sendResponseHeaders(403, -1);
          exchange.close();
        });
    collector.start();
    try {
      String url = "http://127.0.0.1:" + collector.getAddress().getPort();
      assertThat(
              console
                  .in(folder)
                  .with("OTEL_SERVICE_NAME", "till")
                  .run("run", "Once.java", "--out", "out", "--otlp", url))
          .as(console.err())
          .isZero();
    } finally {
      collector.stop(0);
    }

    assertThat(requests)
        .singleElement()
        .asString()
        .startsWith("hunter2")
        .contains("till", "orca.iterations.duration");
    assertThat(console.err() + console.out())
        .containsOnlyOnce("cannot export metrics")
        .contains("HTTP 403")
        .doesNotContain("hunter2");
    assertThat(folder.resolve("out/result.json"))
        .content()
        .contains("cannot export metrics", "HTTP 403")
        .doesNotContain("hunter2");
  }

  @Test
  void printsDashboardForPushedMetrics() {
    assertThat(console.run("grafana")).isZero();
    assertThat(console.out()).startsWith("{").contains("orca_requests_total").endsWith("}\n");
  }

  @Test
  void warnsOfUnsupportedProtocol() throws Exception {
    console
        .with("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:4317")
        .with("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc");
    assertThat(new OtlpOptions().builder(console.console())).isEmpty();
    assertThat(console.err()).contains("warning:", "grpc is not supported; use http/protobuf");
  }

  @Test
  void rejectsInvalidVariableIfOptionIsGiven() {
    OtlpOptions options = new OtlpOptions();
    options.url = "http://127.0.0.1:4318";
    console.with("OTEL_EXPORTER_OTLP_TIMEOUT", "soon");
    assertThatThrownBy(() -> options.builder(console.console()))
        .isInstanceOf(CliException.class)
        .hasMessageContaining("OTEL_EXPORTER_OTLP_TIMEOUT");
  }

  @Test
  void showsNoSecretsInConfiguration() {
    assertThat(console.run("run", "Once.java", "--otlp", "http://a", "--show-config")).isZero();
    assertThat(console.run("run", "Once.java", "--otlp", "http://me:hunter2@a", "--show-config"))
        .isEqualTo(2);
    assertThat(console.out() + console.err())
        .contains("http://a", "must not contain credentials")
        .doesNotContain("hunter2");
  }
}
