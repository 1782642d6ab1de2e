package io.orcastrike.samples.diagnosis;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** The client of a payment service, and a stand-in for that service, which blocks no thread. */
@Component
final class Payments implements AutoCloseable {
  private final HttpServer service =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 500);
  private final RestClient client;
  private volatile Duration delay = Duration.ZERO;

  Payments() throws IOException {
    service.createContext(
        "/",
        exchange ->
            CompletableFuture.delayedExecutor(delay.toMillis(), MILLISECONDS, Runnable::run)
                .execute(() -> accept(exchange)));
    service.start();
    var requests = new SimpleClientHttpRequestFactory();
    requests.setConnectTimeout(Duration.ofSeconds(10));
    requests.setReadTimeout(Duration.ofSeconds(10));
    String url = "http://localhost:" + service.getAddress().getPort();
    client = RestClient.builder().requestFactory(requests).baseUrl(url).build();
  }

  void charge(int amount) {
    client.put().uri("/charges/{amount}", amount).retrieve().toBodilessEntity();
  }

  void answerAfter(Duration time) {
    delay = time;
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
