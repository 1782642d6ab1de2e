package io.orcastrike.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.testkit.SampleReports;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Variables are separated by semicolons, and {@code ~} stands for OTEL_EXPORTER_OTLP_. */
@Timeout(60)
@ExtendWith(OutputOnFailure.class)
class VariablesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ~ENDPOINT=http://a:4318                                | http://a:4318/v1/metrics
          ~ENDPOINT=https://[::1]/otlp/;~METRICS_ENDPOINT=       | https://[::1]/otlp/v1/metrics
          ~ENDPOINT=http://a/v1/metrics?k=%20                    | http://a/v1/metrics?k=%20
          ~ENDPOINT=http://a;~METRICS_ENDPOINT=http://b/in       | http://b/in
          OTEL_METRICS_EXPORTER=console, OTLP                    | http://localhost:4318/v1/metrics
          ~ENDPOINT=http://a;~PROTOCOL=grpc;~METRICS_PROTOCOL=http/protobuf | http://a/v1/metrics
          ~ENDPOINT=http://a;OTEL_SDK_DISABLED=TRUE              |
          ~ENDPOINT=http://a;OTEL_METRICS_EXPORTER=none;~PROTOCOL=grpc |
          OTEL_SERVICE_NAME=shop;~PROTOCOL=grpc                  |
          """)
  void choosesEndpoint(String variables, URI expected) {
    assertThat(new Variables(parse(variables)).endpoint().orElse(null)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ~PROTOCOL=grpc                        | PROTOCOL=grpc is not supported; use http/protobuf
          ~COMPRESSION=zstd                     | use gzip or none
          ~TIMEOUT=-1                           | TIMEOUT must be a number of milliseconds
          ~ENDPOINT=collector:4318              | ENDPOINT must look like http://collector:4318
          ~ENDPOINT=http://me:secret@a          | must not contain credentials
          ~ENDPOINT=http://a/ secret            | must look like
          ~HEADERS=a=b,Bearer secret            | HEADERS: entry 2 is invalid
          ~HEADERS=Authorization: Basic secret= | HEADERS: entry 1 is invalid
          ~HEADERS=key=secret%0A                | HEADERS: entry 1 is invalid
          OTEL_RESOURCE_ATTRIBUTES=%C3%A4=b     | ATTRIBUTES: entry 1 is invalid
          ~HEADERS=key=%secret                  | HEADERS: entry 1 is invalid
          """)
  void rejectsInvalidValueWithoutShowingSecrets(String variable, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> OtlpSink.fromEnvironment(parse("~ENDPOINT=http://a;" + variable)))
        .withMessageContaining(message)
        .withMessageNotContaining("secret")
        .withNoCause();
  }

  @Test
  void appliesSettings() throws Exception {
    try (FakeCollector collector = new FakeCollector()) {
      String variables =
          "~HEADERS=Authorization=Basic%20a+b==, tenant = one;~COMPRESSION=gzip;"
              + "~METRICS_TEMPORALITY_PREFERENCE=Delta;OTEL_SERVICE_NAME=till;"
              + "OTEL_RESOURCE_ATTRIBUTES=service.name=other,team=a%2Cb;~ENDPOINT="
              + collector.url();
      OtlpSink.fromEnvironment(parse(variables))
          .orElseThrow()
          .build()
          .ended(SampleReports.passed());

      FakeCollector.Request request = collector.last();
      assertThat(request.target()).isEqualTo("/v1/metrics");
      assertThat(request.headers().get("Authorization")).containsExactly("Basic a+b==");
      assertThat(request.headers().get("tenant")).containsExactly("one");
      assertThat(request.headers().get("Content-Encoding")).containsExactly("gzip");
      assertThat(request.resource())
          .containsEntry("service.name", "till")
          .containsEntry("team", "a,b");
      assertThat(request.metric("orca.iterations").getSum().getAggregationTemporality())
          .isEqualTo(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA);
    }
  }

  @Test
  void appliesTimeoutToGivenUrl() {
    try (FakeCollector collector = new FakeCollector()) {
      collector.statuses.add(FakeCollector.SILENT);
      Map<String, String> variables = parse("~TIMEOUT=9000;~METRICS_TIMEOUT=50;~PROTOCOL=grpc");
      OtlpSink sink = OtlpSink.to(collector.url()).environment(variables).build();
      assertThatThrownBy(() -> sink.ended(SampleReports.passed()))
          .hasMessageEndingWith("no answer within 50 ms");
    }
  }

  private static Map<String, String> parse(String text) {
    Map<String, String> variables = new HashMap<>();
    for (String variable : text.replace("~", "OTEL_EXPORTER_OTLP_").split(";", -1)) {
      String[] pair = variable.split("=", 2);
      variables.put(pair[0], pair[1]);
    }
    return variables;
  }
}
