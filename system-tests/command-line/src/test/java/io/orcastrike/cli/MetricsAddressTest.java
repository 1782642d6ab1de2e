package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.fixtures.Await;
import io.orcastrike.fixtures.FreePort;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Reads the page of VictoriaMetrics, a Go program, through an nginx with two addresses. */
@Tag("machine")
@Timeout(120)
@EnabledOnOs(OS.LINUX) // for its many loopback addresses
class MetricsAddressTest {
  private static final String HOSTS =
      """
      127.0.0.1 localhost
      127.0.0.2 shop.test pods.test
      127.0.0.3 shop.test
      127.0.0.4 pods.test
      """;
  private static final String NGINX =
      """
      daemon off; master_process off; pid nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path t; proxy_temp_path t;
        fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
        server {
          listen 127.0.0.2:%1$s; listen 127.0.0.3:%1$s;
          location /pod { proxy_pass %2$s; }
          location /ingress {
            if ($host != shop.test) { return 404; }
            proxy_pass %2$s;
          }
        }
      }
      """;

  private final int port = FreePort.find();
  @TempDir Path folder;

  @Test
  void readsALoadBalancerOnceByItsName() throws Exception {
    JsonNode result = run("one+http://shop.test:" + port + "/ingress");

    assertThat(result.at("/thresholds/0/state").asText()).isEqualToIgnoringCase("passed");
    assertThat(result.get("targetSeries").findValuesAsText("source"))
        .containsOnly("shop.test:" + port + "/ingress");
    assertThat(result.get("targetSeries").findValuesAsText("description"))
        .containsOnlyOnce("processors in use", "resident memory");
    assertThat(result.path("costs")).isEmpty();
    assertThat(result.toString()).doesNotContain("SeveralAddresses");
  }

  @Test
  void knowsNoCostOfSeveralAddressesWithoutAPrefix() throws Exception {
    String limit = "perIteration(\"process_cpu_seconds_total\").atMost(100)";

    JsonNode result = run("http://shop.test:" + port + "/pod", limit);

    assertThat(result.at("/thresholds/0/state").asText()).isEqualToIgnoringCase("inconclusive");
    assertThat(result.at("/thresholds/0/faults/0/kind").asText()).isEqualTo("SeveralAddresses");
  }

  @Test
  void readsEachReplicaIfAsked() throws Exception {
    JsonNode result = run("dns+http://shop.test:" + port + "/pod");

    assertThat(result.at("/thresholds/0/state").asText()).isEqualToIgnoringCase("passed");
    assertThat(result.get("targetSeries").findValuesAsText("source"))
        .containsOnly("127.0.0.2:" + port + "/pod", "127.0.0.3:" + port + "/pod");
  }

  @Test
  void doesNotPassIfAReplicaWasNeverRead() throws Exception {
    JsonNode result = run("dns+http://pods.test:" + port + "/pod");

    assertThat(result.at("/thresholds/0/state").asText()).isEqualToIgnoringCase("inconclusive");
    assertThat(result.toString())
        .contains("no data from http://pods.test:" + port + "/pod at 127.0.0.4");
  }

  private JsonNode run(String address) throws Exception {
    return run(address, "targetMax(\"process_resident_memory_bytes\").below(1e10)");
  }

  private JsonNode run(String address, String limit) throws Exception {
    Files.writeString(folder.resolve("hosts"), HOSTS);
    Files.writeString(
        folder.resolve("Small.java"),
        Sources.body("Small", "it.pause(java.time.Duration.ofSeconds(1));")
            .replace("errorRate().below(0.5)", limit));
    Map<String, String> environment = Map.of("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=hosts");
    List<String> arguments =
        List.of("run", "Small.java", "--out=out", "--max-lag=1m", "--metrics=" + address);
    try (VictoriaMetrics service = new VictoriaMetrics(folder)) {
      URI page = URI.create(service.awaitUrl()).resolve("/metrics");
      Files.writeString(folder.resolve("nginx.conf"), NGINX.formatted(port, page));
      Process nginx =
          new ProcessBuilder("nginx", "-p", folder + "/", "-c", "nginx.conf", "-e", "nginx.log")
              .start();
      try {
        Await.until(() -> Files.exists(folder.resolve("nginx.pid")));
        try (SwarmProcess orca = SwarmProcess.start(folder, "orca", environment, arguments)) {
          orca.awaitEnd();
        }
      } finally {
        nginx.destroyForcibly().waitFor();
      }
    }
    return new ObjectMapper().readTree(folder.resolve("out/result.json").toFile());
  }
}
