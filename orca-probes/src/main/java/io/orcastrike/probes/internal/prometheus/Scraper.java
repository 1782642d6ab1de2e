package io.orcastrike.probes.internal.prometheus;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.orcastrike.core.internal.net.ConnectionError;
import io.orcastrike.spi.Probe.Recorder;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Scrapes one page during one run, with one request at a time. */
public final class Scraper implements AutoCloseable {
  /** How long a run waits for the first scrape, and for the last. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** More than a recorder keeps. */
  private static final int MAX_SEEN = 1_000;

  private static final String CHECK_TARGET =
      "check that the target is up, and the URL's scheme and port";
  private static final String NO_ANSWER =
      "no answer in time; if the target is saturated, serve its metrics on a port of their own"
          + " (management.server.port in Spring Boot)";

  private final Endpoint endpoint;
  private final Recorder recorder;
  private final Duration interval;
  private final Duration timeout;
  private final List<SeriesSelector> selectors;
  private final Set<String> metrics = new HashSet<>(Readings.KNOWN);
  private final HttpClient client;
  private final CountDownLatch tried = new CountDownLatch(1);
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Thread.ofVirtual().name("orca-metrics").unstarted(this::run);

  // Used by that thread only.
  private final List<SeriesSelector> unseen;
  private final Set<String> seen = new HashSet<>();
  private Instant started = Instant.EPOCH;
  private @Nullable Scrape previous;
  private boolean hasGap;
  private int successes;
  private int failures;
  private String failure = NO_ANSWER;

  /**
   * Creates a scraper.
   *
   * @param named the author's series, besides those of the thresholds
   * @param timeout for a whole page
   */
  public Scraper(
      Endpoint endpoint,
      List<SeriesSelector> named,
      Recorder recorder,
      Duration interval,
      Duration timeout) {
    this.endpoint = endpoint;
    this.recorder = recorder;
    this.interval = interval;
    this.timeout = timeout;
    unseen = new ArrayList<>(named);
    selectors = new ArrayList<>();
    recorder.required().forEach(this::require);
    selectors.addAll(named);
    selectors.forEach(selector -> metrics.add(selector.metric()));
    client = endpoint.newClient();
  }

  private void require(String name) {
    try {
      selectors.add(SeriesSelector.of(name));
    } catch (IllegalArgumentException e) {
      // It may be another probe's. If not, the threshold reports that it has no data.
    }
  }

  /** Starts scraping, and waits briefly for the first page, from which counters count. */
  public void start() throws InterruptedException {
    thread.start();
    try {
      tried.await(PATIENCE.toNanos(), NANOSECONDS);
    } catch (InterruptedException e) {
      thread.interrupt();
      throw e;
    }
  }

  /** Scrapes once more, to cover the end of the load, and reports what was missed. */
  @Override
  public void close() {
    closing.countDown();
    try {
      if (!thread.join(PATIENCE)) {
        thread.interrupt();
        thread.join(PATIENCE);
      }
    } catch (InterruptedException e) {
      thread.interrupt();
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      long due = System.nanoTime();
      do {
        scrape();
        tried.countDown();
        // After a late answer, the next period must still be long enough for a steady rate.
        due = Math.max(due + interval.toNanos(), System.nanoTime() + interval.toNanos() / 2);
      } while (!closing.await(due - System.nanoTime(), NANOSECONDS));
      if (successes > 0) {
        scrape();
      }
    } catch (InterruptedException e) {
      if (successes > 0) {
        failed(NO_ANSWER);
      }
      Thread.currentThread().interrupt();
    } finally {
      client.shutdownNow();
      warn();
    }
  }

  private void scrape() throws InterruptedException {
    // The client's own timeout would not cover the body.
    FutureTask<Scrape> request = new FutureTask<>(() -> endpoint.scrape(client, metrics));
    Thread.ofVirtual().name("orca-metrics-request").start(request);
    try {
      record(request.get(timeout.toNanos(), NANOSECONDS));
    } catch (TimeoutException e) {
      failed(NO_ANSWER);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      if (successes == 0 && cause instanceof ConnectException) {
        failure = explain(cause); // not counted: the test may start its target later
      } else if (successes == 0 || closing.getCount() > 0) { // and stop it after the load
        failed(explain(cause));
      }
    } finally {
      request.cancel(true);
    }
  }

  private void failed(String reason) {
    failures++;
    failure = reason;
    hasGap = true;
  }

  private void record(Scrape scrape) {
    Scrape earlier = previous;
    if (earlier != null && scrape.isRestartedSince(earlier)) {
      recorder.warn(
          "different processes answered, so rates have gaps; unless the target"
              + " restarted, use the address of each instance instead of a load balancer's");
      earlier = null;
    }
    Instant to = scrape.time();
    started = previous == null ? to : started;
    Instant since = earlier == null ? to.minus(interval) : earlier.time();
    // A counter remembers what happened while scrapes failed, but a gauge does not.
    Instant sampledSince = hasGap ? to.minus(interval) : since;
    for (Readings.Reading reading : Readings.of(endpoint.source(), scrape, earlier, selectors)) {
      if (isNew(reading) && reading.isRate() && earlier != null) {
        // Many counters appear on the page only with their first event.
        recorder.set(reading.metric(), started, since, 0);
      }
      if (!Double.isNaN(reading.value())) {
        recorder.set(
            reading.metric(), reading.isRate() ? since : sampledSince, to, reading.value());
      }
    }
    unseen.removeIf(selector -> !scrape.page().series(selector).isEmpty());
    previous = scrape;
    hasGap = false;
    successes++;
  }

  private boolean isNew(Readings.Reading reading) {
    return seen.size() < MAX_SEEN && seen.add(reading.metric().name());
  }

  private void warn() {
    if (successes == 0) {
      recorder.warn("no metrics: " + failure);
      return;
    }
    if (failures > 0) {
      recorder.warn(
          String.format(
              Locale.ROOT,
              "%,d of %,d scrapes failed: %s",
              failures,
              failures + successes,
              failure));
    }
    if (!unseen.isEmpty()) {
      List<String> names = unseen.stream().map(SeriesSelector::text).toList();
      recorder.warn(
          "the page has no series %s; compare the names and labels with the page"
              .formatted(String.join(", ", names)));
    } else if (seen.isEmpty()) {
      recorder.warn(
          "the page has none of Micrometer's well-known series; name others with --metrics-series"
              + " (in code: series)");
    }
  }

  private static String explain(Throwable error) {
    if (error instanceof Endpoint.UnusableAnswerException) {
      return String.valueOf(error.getMessage());
    }
    return ConnectionError.of(error)
        .map(connection -> connection.text() + "; " + remedy(connection.kind()))
        .orElseGet(() -> "the request failed (%s); %s".formatted(error, CHECK_TARGET));
  }

  private static String remedy(ConnectionError.Kind kind) {
    return switch (kind) {
      case UNKNOWN_HOST -> "check that the leader can resolve it";
      case CANNOT_CONNECT, CONNECT_TIMEOUT -> "check that the leader can reach this host and port";
      case TLS ->
          "check that the port uses TLS, and trust a private CA with --metrics-certificates (in"
              + " code: trusting)";
      case READ_TIMEOUT, BROKEN -> CHECK_TARGET;
    };
  }
}
