package io.orcastrike.samples.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.orcastrike.maven.Artifact;
import io.orcastrike.maven.Machine;
import io.orcastrike.maven.RepositoryFolder;
import io.orcastrike.maven.RepositoryServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** In the executable jar, Orca's own jars are nested, and only Spring's class loader reads them. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ExecutableJarTest {
  /** Gets orca-http and a copy of Jackson from the application. */
  private static final String SHOP =
      """
      package com.acme;
      import io.orcastrike.api.*;
      import io.orcastrike.http.Http;
      import java.time.Duration;
      public final class Shop implements LoadTest {
        public record Item(@com.fasterxml.jackson.annotation.JsonProperty("n") String name) {}
        private Http http;
        public Plan plan(Parameters parameters) {
          return Plan.named("shop")
              .load("shoppers", LoadProfile.arrivalRate(Rate.perSecond(20)).hold(Duration.ofHours(1)))
              .scenario("browse", it -> it.require(
                  "tea", http.user(it).step("item").get("/item").json(Item.class).name().equals("tea")))
              .build();
        }
        public void prepare(DroneContext drone) throws Exception {
          http = Http.to(drone.parameters().text("target")).sharedConnections(4).open(drone);
        }
      }
      """;

  private final AtomicLong received = new AtomicLong();

  @TempDir Path folder;

  @Test
  void runsATestFromMavenAndStopsItOnSigtermDespiteAnOpenEventStream() throws Exception {
    RepositoryFolder tests = new RepositoryFolder(folder.resolve("repository"));
    tests.deploy(Artifact.of("com.acme:shop:1").withSource("com/acme/Shop.java", SHOP));
    HttpServer target = startTarget();
    try (RepositoryServer repository = new RepositoryServer(tests);
        Application application =
            Application.fromJar(
                "--spring.lifecycle.timeout-per-shutdown-phase=1h",
                "--orca.folder=" + folder,
                "--orca.maven.allow=com.acme",
                "--orca.maven.repositories.acme=" + repository.url(),
                "--orca.maven.local-repository=" + folder.resolve("downloads"),
                "--orca.maven.settings=" + Machine.in(folder.resolve("machine")).settings())) {
      String id =
          application.begin(
              """
              {"test": "com.acme:shop:1", "parameters": {"target": "http://127.0.0.1:%s"}}
              """
                  .formatted(target.getAddress().getPort()));
      application.await(id, run -> run.at("/progress/iterationTotals/succeeded").asInt() > 0);

      List<String> events;
      try (Stream<String> lines = application.lines("/runs/" + id + "/events")) {
        application.shutDown();
        events = lines.filter(line -> !line.isEmpty()).toList();
      }

      JsonNode result = application.json(folder.resolve(id).resolve("result.json"));
      assertThat(events.getLast()).contains("INTERRUPTED");
      assertThat(result.at("/totals/failed").asLong()).isZero();
      assertThat(result.at("/totals/succeeded").asLong()).isEqualTo(received.get());
      assertThat(folder.resolve(id).resolve("report.html")).isNotEmptyFile();
    } finally {
      target.stop(0);
    }
  }

  private HttpServer startTarget() throws IOException {
    byte[] item = "{\"n\": \"tea\"}".getBytes(StandardCharsets.UTF_8);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/item",
        exchange -> {
          try (exchange) {
            received.incrementAndGet();
            exchange.sendResponseHeaders(200, item.length);
            exchange.getResponseBody().write(item);
          }
        });
    server.start();
    return server;
  }
}
