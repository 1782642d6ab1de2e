package io.orcastrike.otlp;

import io.orcastrike.api.internal.PercentEncoding;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The environment variables of the OpenTelemetry specification. An empty one counts as unset. */
final class Variables {
  private static final String GENERAL = "OTEL_EXPORTER_OTLP_";
  private static final String METRICS = GENERAL + "METRICS_";

  private final Map<String, String> all;

  Variables(Map<String, String> all) {
    this.all = all;
  }

  /** Returns where metrics are to be exported, if at all. */
  Optional<URI> endpoint() {
    String exporters = word("OTEL_METRICS_EXPORTER");
    String name = exporter("ENDPOINT");
    boolean isWanted =
        exporters.isEmpty()
            ? !value(name).isEmpty()
            : List.of(exporters.split("\\s*,\\s*")).contains("otlp");
    if (!isWanted || word("OTEL_SDK_DISABLED").equals("true")) {
      return Optional.empty();
    }
    choice(exporter("PROTOCOL"), "http/protobuf");
    URI url = OtlpSink.parse(name, value(name).isEmpty() ? "http://localhost:4318" : value(name));
    return Optional.of(name.startsWith(METRICS) ? url : OtlpSink.withPath(url));
  }

  /** Applies all but the endpoint. */
  void applyTo(OtlpSink.Builder sink) {
    pairs(exporter("HEADERS"), sink::header);
    pairs("OTEL_RESOURCE_ATTRIBUTES", sink::attribute);
    if (!value("OTEL_SERVICE_NAME").isEmpty()) {
      sink.attribute("service.name", value("OTEL_SERVICE_NAME"));
    }
    millis(exporter("TIMEOUT")).ifPresent(sink::timeout);
    choice(exporter("COMPRESSION"), "gzip", "none")
        .ifPresent(method -> sink.gzip(method.equals("gzip")));
    choice(METRICS + "TEMPORALITY_PREFERENCE", "cumulative", "delta", "lowmemory")
        .ifPresent(preference -> sink.delta(!preference.equals("cumulative")));
  }

  /** Returns the name of the variable for metrics if it is set, or else that for all signals. */
  private String exporter(String setting) {
    return value(METRICS + setting).isEmpty() ? GENERAL + setting : METRICS + setting;
  }

  private String value(String name) {
    return all.getOrDefault(name, "").strip();
  }

  private String word(String name) {
    return value(name).toLowerCase(Locale.ROOT);
  }

  private Optional<String> choice(String name, String... supported) {
    String word = word(name);
    if (!word.isEmpty() && !List.of(supported).contains(word)) {
      throw new IllegalArgumentException(
          "%s=%s is not supported; use %s".formatted(name, word, String.join(" or ", supported)));
    }
    return Optional.of(word).filter(text -> !text.isEmpty());
  }

  private Optional<Duration> millis(String name) {
    String text = value(name);
    if (!text.matches("\\d{0,12}")) {
      throw new IllegalArgumentException(
          "%s must be a number of milliseconds, was \"%s\"".formatted(name, text));
    }
    return text.isEmpty() ? Optional.empty() : Optional.of(Duration.ofMillis(Long.parseLong(text)));
  }

  /** Reads {@code a=1,b=2}. Errors repeat no part of it, since it may hold secrets. */
  private void pairs(String name, BiConsumer<String, String> taker) {
    String[] entries = value(name).split(",", -1);
    for (int i = 0; i < entries.length; i++) {
      String[] pair = entries[i].split("=", 2);
      try {
        if (pair.length == 2 && !pair[0].isBlank()) {
          taker.accept(decode(pair[0]), decode(pair[1]));
        } else if (!entries[i].isBlank()) {
          throw invalidEntry(name, i);
        }
      } catch (IllegalArgumentException _) {
        throw invalidEntry(name, i);
      }
    }
  }

  private static IllegalArgumentException invalidEntry(String name, int index) {
    return new IllegalArgumentException(
        "%s: entry %s is invalid; write name=value,name=value with percent-encoded values"
            .formatted(name, index + 1));
  }

  /** A plus is itself, as in Base64. */
  private static String decode(String text) {
    return PercentEncoding.decode(text.strip(), StandardCharsets.UTF_8);
  }
}
