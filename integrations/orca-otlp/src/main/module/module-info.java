/** Exports a run's metrics to an OpenTelemetry collector. */
@SuppressWarnings("requires-automatic") // OpenTelemetry has names and no descriptors
module io.orcastrike.otlp {
  requires transitive io.orcastrike.core;
  requires io.opentelemetry.api;
  requires io.opentelemetry.common;
  requires io.opentelemetry.exporter.otlp;
  requires io.opentelemetry.sdk.common;
  requires io.opentelemetry.sdk.metrics;
  requires static org.jspecify;

  exports io.orcastrike.otlp;
}
