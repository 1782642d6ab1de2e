package io.orcastrike.otlp;

import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.util.List;
import java.util.function.Consumer;

/**
 * Wraps an exporter's sender to record the status of the response, which the exporter itself
 * reports only in an internal exception.
 *
 * <p>Safe for use by many threads.
 */
final class StatusRecorder implements ComponentLoader {
  static final int NO_RESPONSE = 0;

  private final ComponentLoader components =
      ComponentLoader.forClassLoader(StatusRecorder.class.getClassLoader());
  private volatile int status = NO_RESPONSE;

  /** Returns the status of the response after all retries, or {@link #NO_RESPONSE}. */
  int status() {
    return status;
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
        Consumer<HttpResponse> recorder = response -> status = response.getStatusCode();
        sender.send(body, recorder.andThen(onResponse), onError);
      }

      @Override
      public CompletableResultCode shutdown() {
        return sender.shutdown();
      }
    };
  }
}
