package io.orcastrike.otlp;

import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporterBuilder;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.common.export.MessageWriter;
import io.orcastrike.core.internal.net.ConnectionError;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Wraps an exporter's sender to record the status of the response, which the exporter itself
 * reports only in an internal exception. It keeps the collector's text, which may quote a
 * credential, from the exporter's log. Senders are public since OpenTelemetry 1.59. With an older
 * version, such as that of Spring Boot 3.5, it does neither.
 *
 * <p>Safe for use by many threads.
 */
final class StatusRecorder {
  static final int UNKNOWN = 0;

  private volatile int status = UNKNOWN;

  /** Records the responses of the exporter that is being built. */
  void attachTo(OtlpHttpMetricExporterBuilder exporter) {
    if (hasPublicSenders()) {
      new RecordingLoader().attachTo(exporter);
    }
  }

  /** Returns the status of the response after all retries, or {@link #UNKNOWN}. */
  int status() {
    return status;
  }

  private static boolean hasPublicSenders() {
    try {
      Class.forName("io.opentelemetry.sdk.common.export.HttpSenderProvider");
      return true;
    } catch (ClassNotFoundException _) {
      return false;
    }
  }

  /** Holds the uses of the newer types, so that they are loaded only if they exist. */
  private final class RecordingLoader implements ComponentLoader {
    private final ComponentLoader components =
        ComponentLoader.forClassLoader(StatusRecorder.class.getClassLoader());

    void attachTo(OtlpHttpMetricExporterBuilder exporter) {
      exporter.setComponentLoader(this);
    }

    @Override
    public <T> Iterable<T> load(Class<T> type) {
      List<T> found = ComponentLoader.loadList(components, type);
      if (!found.isEmpty() && found.getFirst() instanceof HttpSenderProvider provider) {
        HttpSenderProvider recording = config -> recording(provider.createSender(config));
        return List.of(type.cast(recording));
      }
      return found;
    }

    private HttpSender recording(HttpSender sender) {
      return new HttpSender() {
        @Override
        public void send(
            MessageWriter body, Consumer<HttpResponse> onResponse, Consumer<Throwable> onError) {
          sender.send(
              body,
              response -> {
                status = response.getStatusCode();
                onResponse.accept(new BareResponse(status));
              },
              error ->
                  onError.accept(
                      error instanceof IOException && ConnectionError.of(error).isEmpty()
                          ? new IOException("invalid HTTP response")
                          : error));
        }

        @Override
        public CompletableResultCode shutdown() {
          return sender.shutdown();
        }
      };
    }
  }

  private record BareResponse(int getStatusCode) implements HttpResponse {
    @Override
    public String getStatusMessage() {
      return "";
    }

    @Override
    public byte[] getResponseBody() {
      return new byte[0];
    }
  }
}
