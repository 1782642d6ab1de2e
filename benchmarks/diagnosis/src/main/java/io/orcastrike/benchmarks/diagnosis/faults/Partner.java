package io.orcastrike.benchmarks.diagnosis.faults;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** The client of another service, and a stand-in for that service, which blocks no thread. */
public final class Partner implements AutoCloseable {
  private final HttpServer service = HttpServer.create(new InetSocketAddress("localhost", 0), 500);
  private final RestClient client;

  Partner() throws IOException {
    service.createContext(
        "/",
        exchange -> {
          long delay = Long.parseLong(exchange.getRequestURI().getQuery());
          CompletableFuture.delayedExecutor(delay, MILLISECONDS, Runnable::run)
              .execute(() -> accept(exchange));
        });
    service.start();
    String url = "http://localhost:" + service.getAddress().getPort();
    var requests = new SimpleClientHttpRequestFactory();
    client = RestClient.builder().requestFactory(requests).baseUrl(url).build();
  }

  /** Sends a request, which the service answers after the given time. */
  public void call(String what, Duration time) {
    client.get().uri("/{what}?{millis}", what, time.toMillis()).retrieve().toBodilessEntity();
  }

  private static void accept(HttpExchange exchange) {
    try (exchange) {
      exchange.sendResponseHeaders(204, -1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    service.stop(0);
  }
}
