package io.orcastrike.probes.internal.prometheus;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.net.ConnectionError;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.spi.Probe.Recorder;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Scrapes one page during one run, with one request at a time. */
public final class Scraper implements AutoCloseable {
  /** How long a run waits for the first scrape, and for the last. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final String CHECK_TARGET =
      "check that the target is up, and the URL's scheme and port";
  private static final String NO_ANSWER =
      "no answer in time; if the target is saturated, serve its metrics on a port of their own"
          + " (management.server.port in Spring Boot)";

  private final MetricsEndpoint endpoint;
  private final Recorder recorder;
  private final Duration interval;
  private final Duration timeout;
  private final HttpClient client;
  private final CountDownLatch tried = new CountDownLatch(1);
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Thread.ofVirtual().name("orca-metrics").unstarted(this::run);

  // Used by that thread only.
  private final PageRecorder pages;
  private boolean endsWithLineBreak;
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
      MetricsEndpoint endpoint,
      List<SeriesSelector> named,
      Recorder recorder,
      Duration interval,
      Duration timeout) {
    this.endpoint = endpoint;
    this.recorder = recorder;
    this.interval = interval;
    this.timeout = timeout;
    pages = new PageRecorder(endpoint.source(), named, recorder, interval);
    client = endpoint.newClient();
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
      if (!thread.join(PATIENCE.plus(interval))) {
        thread.interrupt();
        thread.join(PATIENCE);
      }
    } catch (InterruptedException _) {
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
        NANOSECONDS.sleep(due - System.nanoTime()); // a short period would give an erratic rate
        scrape();
      }
    } catch (InterruptedException _) {
      if (successes > 0) {
        failed(NO_ANSWER);
      }
      Thread.currentThread().interrupt();
    } finally {
      client.shutdownNow();
      end();
    }
  }

  private void scrape() throws InterruptedException {
    // The client's own timeout would not cover the body.
    Thread.Builder request = Thread.ofVirtual().name("orca-metrics-request");
    try {
      record(TimeLimit.call(request, timeout, () -> endpoint.scrape(client, pages::isWanted)));
    } catch (TimeoutException _) {
      failed(NO_ANSWER);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      if (successes == 0 && cause instanceof ConnectException) {
        failure = explain(cause); // not counted: the test may start its target later
      } else if (successes == 0 || closing.getCount() > 0) { // and stop it after the load
        failed(explain(cause));
      }
      if (cause instanceof ConnectException) {
        pages.interrupt();
      }
    }
  }

  private void failed(String reason) {
    failures++;
    failure = reason;
    pages.missed();
  }

  /** The format demands a final line break, but not all exporters write one. */
  private void record(Scrape scrape) {
    if (endsWithLineBreak && !scrape.page().endsWithLineBreak()) {
      failed("the page was cut off; see the log of the target, and of any proxy before it");
      return;
    }
    if (!endsWithLineBreak && scrape.page().endsWithLineBreak()) {
      endsWithLineBreak = true;
      pages.interrupt(); // an earlier page may have ended within a number
    }
    pages.add(scrape);
    successes++;
  }

  private void end() {
    if (successes == 0) {
      recorder.warn("no metrics: " + failure);
      return;
    }
    if (failures > 0) {
      recorder.warn(
          "%s of %s scrapes failed: %s"
              .formatted(Formats.count(failures), Formats.count(failures + successes), failure));
    }
    pages.end();
  }

  private static String explain(Throwable error) {
    if (error instanceof MetricsEndpoint.UnusableAnswerException) {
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
