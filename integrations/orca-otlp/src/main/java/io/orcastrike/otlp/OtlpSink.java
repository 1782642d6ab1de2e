package io.orcastrike.otlp;

import static io.opentelemetry.sdk.metrics.data.MetricDataType.EXPONENTIAL_HISTOGRAM;

import io.opentelemetry.sdk.metrics.data.MetricData;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Resources;
import io.orcastrike.core.internal.export.CommonMetrics;
import io.orcastrike.core.internal.loader.MinimumVersion;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Pushes a run's metrics by OTLP over HTTP, every ten seconds and when the run has ended; see
 * docs/guides/opentelemetry.md. If a push fails, the run gets a warning and keeps its verdict, and
 * the next push makes up for it. Use one sink per run.
 *
 * <pre>{@code
 * Orca.test(ShopTest::new).sink(OtlpSink.to("http://collector:4318").build()).start();
 * }</pre>
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class OtlpSink implements ResultSink {
  static final String PATH = "/v1/metrics";

  private static final Duration PERIOD = Duration.ofSeconds(10);

  /** Histograms are left out once so many pushes in a row were accepted only without them. */
  private static final int MAX_REFUSALS = 3;

  private final Collector collector;
  private final Map<String, String> attributes;
  private final boolean delta;
  private final Set<String> pushedThresholds = new HashSet<>();
  private @Nullable RunInfo info;
  private Duration lastAttempt = Duration.ZERO;
  private LastPush accepted = LastPush.START;
  private int refusals;
  private boolean tookHistograms;

  private OtlpSink(Builder builder) {
    this.collector =
        new Collector(builder.url, Map.copyOf(builder.headers), builder.gzip, builder.timeout);
    this.attributes = Map.copyOf(builder.attributes);
    this.delta = builder.delta;
  }

  /**
   * Returns a builder for a sink that exports to a collector.
   *
   * @param url such as {@code http://collector:4318}; {@code /v1/metrics} is appended unless the
   *     path ends with it
   * @throws IllegalArgumentException if it is not an HTTP URL, or contains credentials
   */
  public static Builder to(String url) {
    return new Builder(withPath(parse("the collector's URL", url)));
  }

  /**
   * Returns a builder configured by the standard {@code OTEL_} variables. It is empty unless they
   * name an endpoint or the exporter {@code otlp}, or if they disable metrics.
   *
   * @param variables usually {@link System#getenv()}
   * @throws IllegalArgumentException if a variable is invalid, or asks for another protocol than
   *     {@code http/protobuf}
   */
  public static Optional<Builder> fromEnvironment(Map<String, String> variables) {
    return new Variables(variables).endpoint().map(url -> new Builder(url).environment(variables));
  }

  /** Returns a Grafana dashboard, as JSON, for these metrics under Prometheus's names. */
  public static String grafanaDashboard() {
    return Resources.text("grafana.json", OtlpSink.class::getResourceAsStream);
  }

  /** Parses a URL. Errors do not repeat it, since it may hold a secret. */
  static URI parse(String what, String text) {
    String rule = what + " must look like http://collector:4318";
    try {
      URI url = new URI(text);
      if (url.getRawUserInfo() != null) {
        throw new IllegalArgumentException(
            what + " must not contain credentials; put them in OTEL_EXPORTER_OTLP_HEADERS");
      }
      boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
      if (!isHttp || url.getHost() == null || url.getPort() > 65_535) {
        throw new IllegalArgumentException(rule);
      }
      return url;
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(rule + ": " + e.getReason());
    }
  }

  static URI withPath(URI base) {
    String path = base.getRawPath().replaceFirst("(" + PATH + ")?/*$", "") + PATH;
    String query = base.getRawQuery() == null ? "" : "?" + base.getRawQuery();
    return URI.create(base.getScheme() + "://" + base.getRawAuthority() + path + query);
  }

  @Override
  public String name() {
    return "otlp";
  }

  @Override
  public boolean keepsRunState() {
    return true;
  }

  @Override
  public void started(RunInfo info) {
    this.info = info;
  }

  /**
   * Pushes the metrics so far, if ten seconds of the run have passed since the last attempt. While
   * it waits for the collector, the leader drops progress updates, so nothing piles up.
   *
   * @throws IOException if the collector did not accept them in time
   */
  @Override
  public void progressed(Progress progress) throws IOException, InterruptedException {
    if (info != null && progress.elapsed().toSeconds() >= lastAttempt.plus(PERIOD).toSeconds()) {
      boolean isContiguous = wasAccepted();
      lastAttempt = progress.elapsed();
      MetricSet metrics = newPush(info, lastAttempt);
      RunMetrics.write(progress, metrics);
      progress.thresholds().forEach(threshold -> pushedThresholds.add(threshold.expression()));
      push(collector.within(PERIOD), metrics.toList(isContiguous), 1);
      accepted = metrics.totals();
    }
  }

  /**
   * Pushes the final metrics.
   *
   * @throws IOException if the collector did not accept them within the timeout, or accepted all
   *     but the histograms
   */
  @Override
  public void ended(RunReport report) throws IOException, InterruptedException {
    boolean isContiguous = wasAccepted();
    // Pushes go on after the load has ended, and receivers need the final points to be the latest.
    lastAttempt = Collections.max(List.of(report.elapsed(), lastAttempt.plusSeconds(1)));
    MetricSet metrics = newPush(report.info(), lastAttempt);
    RunMetrics.write(report, metrics);
    push(collector, metrics.toList(isContiguous), 2); // no later push makes up for this one
    accepted = metrics.totals();
    if (refusals > 0) {
      throw new IOException(
          "the collector accepted the counts and gauges, but not the histograms"
              + (tookHistograms
                  ? " of the final push"
                  : "; Prometheus 3.7 and older need --enable-feature=native-histograms for"
                      + " those"));
    }
  }

  /**
   * Sends the metrics, and if they are rejected, all but the histograms. Prometheus 3.7 and older
   * reject a whole push for one histogram, with the same status as for an internal error.
   */
  private void push(Collector to, List<MetricData> metrics, int attempts)
      throws IOException, InterruptedException {
    List<MetricData> rest =
        metrics.stream().filter(each -> each.getType() != EXPONENTIAL_HISTOGRAM).toList();
    for (int i = 0; i < attempts && refusals < MAX_REFUSALS; i++) {
      try {
        to.send(metrics);
        refusals = 0;
        tookHistograms |= rest.size() < metrics.size();
        return;
      } catch (Collector.RejectedException e) {
        // A later push would not make up for the histograms of a delta.
        if (delta || rest.size() == metrics.size()) {
          throw e;
        }
      }
    }
    to.send(rest);
    refusals++;
  }

  /**
   * Pushes the verdict, unless the collector has just failed to accept the final metrics.
   *
   * @throws IOException if the collector did not accept it in time
   */
  @Override
  public void concluded(RunOutcome outcome) throws IOException, InterruptedException {
    if (wasAccepted()) {
      MetricSet metrics = emptyPush(outcome.report().info(), lastAttempt);
      CommonMetrics.write(outcome, metrics);
      collector.within(PERIOD).send(metrics.toList(true));
    }
  }

  private boolean wasAccepted() {
    return accepted.elapsed().equals(lastAttempt);
  }

  private MetricSet emptyPush(RunInfo run, Duration time) {
    return new MetricSet(run, RunMetrics.resource(run, attributes), time, accepted, delta);
  }

  private MetricSet newPush(RunInfo run, Duration time) {
    MetricSet metrics = emptyPush(run, time);
    // A default threshold is listed only while it fails, but a receiver keeps its last state.
    pushedThresholds.forEach(expression -> CommonMetrics.clearThreshold(expression, metrics));
    return metrics;
  }

  /** Configures a sink. Later calls override earlier ones. Not thread-safe. */
  @Experimental
  public static final class Builder {
    /** The leader waits 60 s for a sink, which may first have to finish an earlier push. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(45);

    private static final Pattern HEADER_NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");
    private static final Pattern HEADER_VALUE = Pattern.compile("[\\t -~]*");

    private final URI url;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> attributes = new HashMap<>();
    private Duration timeout = Duration.ofSeconds(10);
    private boolean gzip;
    private boolean delta;

    private Builder(URI url) {
      MinimumVersion.OPENTELEMETRY.require();
      this.url = url;
    }

    /**
     * Takes headers, timeout, compression, temporality and resource attributes from the standard
     * {@code OTEL_} variables. Those that choose the exporter, endpoint and protocol are ignored.
     *
     * @throws IllegalArgumentException if a variable is invalid
     */
    public Builder environment(Map<String, String> variables) {
      new Variables(variables).applyTo(this);
      return this;
    }

    /**
     * Sets a request header. Its value never appears in a message.
     *
     * @throws IllegalArgumentException if HTTP does not allow the name or value
     */
    public Builder header(String name, String value) {
      if (!HEADER_NAME.matcher(name).matches() || !HEADER_VALUE.matcher(value).matches()) {
        throw new IllegalArgumentException(
            "a header must have a name without spaces or colons, and a value in printable ASCII");
      }
      headers.put(name, value);
      return this;
    }

    /**
     * Sets a resource attribute, such as {@code service.name}.
     *
     * @throws IllegalArgumentException unless the name has 1 to 255 printable ASCII characters
     */
    public Builder attribute(String name, String value) {
      if (!name.matches("[ -~]{1,255}")) {
        throw new IllegalArgumentException(
            "name must be 1 to 255 printable ASCII characters, was \"%s\"".formatted(name));
      }
      attributes.put(name, value);
      return this;
    }

    /**
     * Sets how long a request may take, including retries; 10 s by default. Zero, and anything
     * above 45 s, means 45 s. Only the final metrics get more than 10 s.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public Builder timeout(Duration value) {
      if (value.isNegative()) {
        throw new IllegalArgumentException("timeout must not be negative, was " + value);
      }
      timeout = value.isZero() || value.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : value;
      return this;
    }

    /** Sets whether the request is compressed; by default it is not. */
    public Builder gzip(boolean value) {
      gzip = value;
      return this;
    }

    /**
     * Sets whether sums and histograms hold only what is new since the last push that the collector
     * accepted; by default they are cumulative.
     */
    public Builder delta(boolean value) {
      delta = value;
      return this;
    }

    /** Creates a sink for one run. */
    public OtlpSink build() {
      return new OtlpSink(this);
    }
  }
}
