package io.orcastrike.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.micrometer.MicrometerSink;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.spi.ForwardingSink;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Serves a run's metrics for Prometheus to scrape. Starts before the run. */
final class PrometheusEndpoint implements AutoCloseable {
  /** Long enough for one more scrape at a typical interval. */
  private static final Duration LAST_READING = Duration.ofSeconds(20);

  private static final int MAX_AT_ONCE = 4;
  private static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Semaphore readers = new Semaphore(MAX_AT_ONCE);
  private final CountDownLatch finalScrape = new CountDownLatch(1);
  private volatile boolean isRead;
  private volatile boolean isOver;
  private final HttpServer server;

  private PrometheusEndpoint(InetSocketAddress address) throws IOException {
    server = HttpServer.create(address, 0);
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  /** Opens the endpoint and prints its URL. */
  static PrometheusEndpoint open(Console console, InetSocketAddress address) throws CliException {
    try {
      PrometheusEndpoint page = new PrometheusEndpoint(address);
      console.screen().line("metrics: " + page.address());
      return page;
    } catch (IOException e) {
      throw CliException.of(
          "cannot start the Prometheus endpoint: " + e.getMessage(),
          address.getHostString() + ":" + address.getPort(),
          "the port is in use, or the address is not local",
          "--prometheus 0, which picks a free port");
    }
  }

  private String address() {
    InetSocketAddress at = server.getAddress();
    String host = at.getAddress().getHostAddress();
    return "http://%s:%s/metrics"
        .formatted(host.indexOf(':') < 0 ? host : "[" + host + "]", at.getPort());
  }

  /** Creates the sink for the endpoint's single run. */
  ResultSink sink() {
    return new CompletionSink(MicrometerSink.to(registry));
  }

  /** Notes when the meters are final. */
  private final class CompletionSink extends ForwardingSink {
    CompletionSink(ResultSink meters) {
      super(meters);
    }

    @Override
    public String name() {
      return "prometheus";
    }

    @Override
    public void concluded(RunOutcome outcome) throws Exception {
      super.concluded(outcome);
      isOver = true;
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean isMetrics =
          exchange.getRequestMethod().equals("GET")
              && exchange.getRequestURI().getPath().equals("/metrics");
      if (isForeign(exchange.getRequestHeaders().getFirst("Host"))) {
        answer(exchange, 403, "unexpected host; use the URL that the run printed\n");
      } else if (!isMetrics) {
        answer(exchange, 404, "not found; use GET /metrics\n");
      } else if (readers.tryAcquire()) {
        try {
          read(exchange);
        } finally {
          readers.release();
        }
      } else {
        answer(exchange, 503, "too many concurrent requests (limit %s)\n".formatted(MAX_AT_ONCE));
      }
    }
  }

  /** Detects an unexpected Host header on loopback, to prevent DNS rebinding. */
  private boolean isForeign(@Nullable String host) {
    InetSocketAddress at = server.getAddress();
    return at.getAddress().isLoopbackAddress()
        && !("localhost:" + at.getPort()).equals(host)
        && !address().equals("http://%s/metrics".formatted(host));
  }

  private void read(HttpExchange exchange) throws IOException {
    boolean isLast = isOver;
    isRead = true;
    answer(exchange, 200, registry.scrape(TYPE));
    if (isLast) {
      finalScrape.countDown();
    }
  }

  private static void answer(HttpExchange exchange, int status, String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", TYPE);
    exchange.sendResponseHeaders(status, bytes.length);
    // Flushed here, because the server may stop as soon as the final scrape is counted.
    try (OutputStream body = exchange.getResponseBody()) {
      body.write(bytes);
    }
  }

  /** Stops the server. If it has been scraped, first waits briefly for a final scrape. */
  @Override
  public void close() throws InterruptedException {
    try {
      if (isRead && isOver) {
        var _ = finalScrape.await(LAST_READING.toMillis(), TimeUnit.MILLISECONDS);
      }
    } finally {
      server.stop(0);
      threads.shutdownNow();
      registry.close();
    }
  }
}
