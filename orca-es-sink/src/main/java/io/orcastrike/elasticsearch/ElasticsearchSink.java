package io.orcastrike.elasticsearch;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.IntervalSink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends results to Elasticsearch during a run; see docs/guides/elasticsearch.md. Document ids are
 * deterministic, so resending from this sink or a later one creates no duplicates.
 *
 * <p>Use one sink per run. Any thread may call {@link #delivery}.
 */
public final class ElasticsearchSink implements IntervalSink {
  private static final Logger LOG = LoggerFactory.getLogger(ElasticsearchSink.class);

  /** A sink that starts this long after the load is assumed to be replaying the run. */
  private static final Duration LATE = Duration.ofSeconds(60);

  private final Builder settings;
  private final DeliveryTracker counts = new DeliveryTracker();
  private @Nullable ElasticsearchConnection connection;
  private @Nullable BulkBuffer outbox;
  private @Nullable EventDocuments events;
  private @Nullable IntervalDocuments intervals;

  private ElasticsearchSink(Builder settings) {
    this.settings = settings;
  }

  /** Returns a builder for a sink that sends results to a server. */
  public static Builder to(ElasticsearchAddress server) {
    return new Builder(server);
  }

  @Override
  public String name() {
    return "elasticsearch";
  }

  @Override
  public boolean isRequired() {
    return settings.required;
  }

  @Override
  public void check() throws IOException {
    try (ElasticsearchConnection asking = ElasticsearchConnection.to(settings.server)) {
      asking.requireTemplates(counts::unchecked);
    } catch (IOException | RuntimeException e) {
      throw ErrorExplainer.exception(settings.server, e);
    }
  }

  @Override
  public void started(RunInfo info) throws IOException, InterruptedException {
    RunDocuments run = new RunDocuments(info, settings.streams);
    events = new EventDocuments(run);
    intervals = new IntervalDocuments(run);
    open(info).add(List.of(events.started()));
  }

  private BulkBuffer open(RunInfo info) throws IOException {
    connection = ElasticsearchConnection.to(settings.server);
    DuplicateFilter known = new DuplicateFilter(connection, settings.streams);
    Instant now = Instant.EPOCH.plusNanos(settings.clock.wallNanos());
    if (info.startedAt().plus(LATE).isBefore(now)) {
      known.ask();
    }
    DeadLetterFile refusals =
        new DeadLetterFile(settings.folder.map(ofRun -> ofRun.apply(info.runId())));
    BulkSender sender =
        new BulkSender(settings.server, connection, known, counts, refusals, settings.pause);
    outbox = new BulkBuffer(sender);
    return outbox;
  }

  @Override
  public void progressed(Progress progress) throws InterruptedException {
    if (outbox != null && events != null) {
      outbox.add(events.since(progress));
      outbox.send();
    }
  }

  @Override
  public void recorded(RecordedInterval interval) throws InterruptedException {
    if (outbox != null && intervals != null) {
      outbox.add(intervals.of(interval));
    }
  }

  @Override
  public void ended(RunReport report) throws IOException, InterruptedException {
    RunDocuments run = new RunDocuments(report.info(), settings.streams);
    // If the load never began, nothing is open yet.
    BulkBuffer last = outbox == null ? open(report.info()) : outbox;
    EventDocuments eventDocuments = events == null ? new EventDocuments(run) : events;
    last.add(new SummaryDocuments(run, report).all());
    last.add(eventDocuments.ended(report));
    for (TargetSeries series : report.targetSeries()) {
      last.add(TargetDocuments.of(run, series));
    }
    last.send();
    counts.ended();
  }

  @Override
  public void concluded(RunOutcome outcome) throws InterruptedException {
    if (outbox != null) {
      RunDocuments run = new RunDocuments(outcome.report().info(), settings.streams);
      outbox.add(List.of(new SummaryDocuments(run, outcome.report()).concluded(outcome)));
      outbox.add(List.of(new EventDocuments(run).concluded(outcome)));
      boolean wasComplete = delivery().complete();
      outbox.send();
      if (wasComplete && !delivery().complete()) {
        LOG.warn("{}", delivery().description()); // too late for the run's own warnings
      }
    }
  }

  @Override
  public Delivery delivery() {
    return counts.delivery(name());
  }

  @Override
  public void close() throws IOException {
    if (connection != null) {
      connection.close();
    }
  }

  /** Configures a sink. */
  public static final class Builder {
    private final ElasticsearchAddress server;
    private DataStreams streams = new DataStreams("default");
    private Optional<Function<String, Path>> folder = Optional.empty();
    private boolean required;
    private Clock clock = Clock.system();
    private BulkSender.Pause pause = backoff -> Thread.sleep(backoff.next());

    private Builder(ElasticsearchAddress server) {
      this.server = server;
    }

    /**
     * Sets the last part of the data streams' names, {@code default} by default.
     *
     * @throws IllegalArgumentException if Elasticsearch does not allow it
     */
    public Builder namespace(String namespace) {
      streams = new DataStreams(namespace);
      return this;
    }

    /** Sets the folder for permanently rejected documents, as a function of the run's id. */
    public Builder folder(Function<String, Path> ofRun) {
      folder = Optional.of(ofRun);
      return this;
    }

    /** Sets whether a run is complete only if all results are delivered. */
    public Builder required(boolean value) {
      required = value;
      return this;
    }

    /** Replaces the system clock. */
    @Experimental
    public Builder clock(Clock clock) {
      this.clock = clock;
      return this;
    }

    /** Replaces the wait between attempts. */
    Builder pause(BulkSender.Pause pause) {
      this.pause = pause;
      return this;
    }

    /** Creates the sink. */
    public ElasticsearchSink build() {
      return new ElasticsearchSink(this);
    }
  }
}
