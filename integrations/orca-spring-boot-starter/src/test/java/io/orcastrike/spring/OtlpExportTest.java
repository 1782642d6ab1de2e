package io.orcastrike.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.otlp.OtlpSink;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Spring Boot chooses the version of OpenTelemetry when boot-3 and boot-4 repeat this test. */
@ExtendWith(OutputOnFailure.class)
class OtlpExportTest {
  @Test
  void exportsMetricsAndReportsRefusal() throws Exception {
    RunReport report = SampleReports.failed();
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer collector = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    collector.createContext(
        "/v1/metrics",
        exchange -> {
          requests.add(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
          exchange.sendResponseHeaders(requests.size() == 1 ? 200 : 403, -1);
          exchange.close();
        });
    collector.start();
    try {
      OtlpSink sink = OtlpSink.to("http://127.0.0.1:" + collector.getAddress().getPort()).build();

      sink.ended(report);
      assertThat(requests.getFirst()).contains(report.info().runId(), "orca.iterations.duration");

      assertThatIOException()
          .isThrownBy(() -> sink.ended(report))
          .withMessageStartingWith("cannot export metrics");
    } finally {
      collector.stop(0);
    }
  }
}
