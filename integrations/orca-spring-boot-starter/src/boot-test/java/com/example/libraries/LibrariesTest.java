package com.example.libraries;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.elasticsearch.ElasticsearchAddress;
import io.orcastrike.elasticsearch.ElasticsearchSetup;
import io.orcastrike.elasticsearch.ElasticsearchSink;
import io.orcastrike.elasticsearch.FaultyElasticsearch;
import io.orcastrike.http.JsonCodec;
import io.orcastrike.micrometer.MicrometerSink;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.http.HttpHost;
import org.elasticsearch.client.RestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

/** An application with Orca's optional modules, on the libraries that Spring Boot chooses. */
@Timeout(120)
class LibrariesTest {
  private static final String HEALTH_CHECK = "elasticsearchHealthContributor";

  private final ApplicationContextRunner application =
      new ApplicationContextRunner().withUserConfiguration(Application.class);

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}

  enum State {
    @JsonProperty("open")
    @JsonAlias("new")
    OPEN
  }

  @Test
  void leadsARunWhoseResultsReachTheSinks(@TempDir Path folder) throws Exception {
    Plan plan = Plan.named("small").load("few", iterations(3)).scenario("idle", _ -> {}).build();
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    try (FaultyElasticsearch server = FaultyElasticsearch.start()) {
      ElasticsearchAddress address = ElasticsearchAddress.at(server.url());
      ElasticsearchSetup.of(address).install();
      try (Run run =
          Orca.test(() -> _ -> plan)
              .jvmWarmUp(JvmWarmUp.NONE)
              .maxLag(Duration.ofMinutes(1))
              .results(ResultFiles.in(folder))
              .sink(ElasticsearchSink.to(address).build())
              .sink(MicrometerSink.to(meters))
              .start()) {
        RunReport report = run.await();

        assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
        assertThat(run.deliveries().warnings()).isEmpty();
        assertThat(run.deliveries().sinks()).isNotEmpty().allMatch(Delivery::complete);
        assertThat(new ObjectMapper().findAndRegisterModules().writeValueAsString(report))
            .contains("\"verdict\":\"PASSED\"", "\"p95\"");
      }
      assertThat(server.documents()).isNotEmpty();
    }
    assertThat(meters.getMeters()).isNotEmpty();
    assertThat(
            ResultJson.read(folder.resolve("result.json")).report().iterationTotals().succeeded())
        .isEqualTo(3);
  }

  @Test
  void mapsAnnotatedEnumConstants() throws Exception {
    assertThat(JsonCodec.builtIn().write(State.OPEN)).isEqualTo("\"open\"");
    assertThat(JsonCodec.builtIn().read("\"new\"", State.class)).isEqualTo(State.OPEN);
  }

  @Test
  void addsNoHealthCheck() {
    application.run(
        context -> assertThat(context).hasBean("healthEndpoint").doesNotHaveBean(HEALTH_CHECK));
  }

  /** Spring Boot 4 has this check in a module of its own. */
  @Test
  void keepsTheHealthCheckOfTheApplicationsElasticsearch() {
    boolean hasCheck = SpringBootVersion.getVersion().startsWith("3.");
    for (ApplicationContextRunner own :
        List.of(
            application.withPropertyValues("spring.elasticsearch.uris[0]=http://localhost:1"),
            application.withBean(
                RestClient.class,
                () -> RestClient.builder(new HttpHost("localhost", 1)).build()))) {
      own.run(context -> assertThat(context.containsBean(HEALTH_CHECK)).isEqualTo(hasCheck));
    }
  }
}
