package io.orcastrike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.fixtures.Await;
import io.orcastrike.fixtures.FreePort;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLEncoder;
import java.nio.file.Path;

/** A real receiver of OTLP, which answers Prometheus's queries. */
final class VictoriaMetrics implements AutoCloseable {
  private final String address = "127.0.0.1:" + FreePort.find();
  private final Process process;

  VictoriaMetrics(Path folder) throws IOException {
    process =
        new ProcessBuilder(
                "victoria-metrics",
                "-opentelemetry.usePrometheusNaming",
                "-httpListenAddr=" + address,
                "-storageDataPath=" + folder.resolve("data"),
                "-search.latencyOffset=1ms",
                // Else a point of a graph that lies in the future repeats the one before it.
                "-search.maxStepForPointsAdjustment=0s",
                "-search.disableCache")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("victoria-metrics.log").toFile())
            .start();
  }

  /** Waits until it answers, and returns the address for {@code --otlp}. */
  String awaitUrl() {
    Await.until(this::flush);
    return "http://" + address + "/opentelemetry";
  }

  /** Makes what it has received searchable, and tells whether it answered. */
  boolean flush() {
    try {
      request("/internal/force_flush");
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Calls Prometheus's API, and returns the data. The path ends with the query's parameter. */
  JsonNode ask(String path, String query) {
    try {
      return new ObjectMapper()
          .readTree(request("/api/v1/" + path + "=" + URLEncoder.encode(query, UTF_8)))
          .path("data");
    } catch (IOException e) {
      throw new UncheckedIOException(query, e);
    }
  }

  private byte[] request(String path) throws IOException {
    URLConnection connection = URI.create("http://" + address + path).toURL().openConnection();
    connection.setReadTimeout(30_000);
    try (InputStream body = connection.getInputStream()) {
      return body.readAllBytes();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
