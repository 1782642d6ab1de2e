package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** The server of a single-page application, whose log is what a test is judged by. */
final class SinglePageService implements AutoCloseable {
  static final String TOKEN = "newToken/9876543210abcdef";

  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final AtomicInteger polls = new AtomicInteger();

  /** No widget is served until three are asked for at once. */
  private final CountDownLatch widgets = new CountDownLatch(3);

  SinglePageService() throws IOException {
    server.createContext("/", this::serve);
    server.setExecutor(threads);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns a line for each request: its method, target, status, cookies and body. */
  List<String> log() {
    return List.copyOf(log);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String path = exchange.getRequestURI().getPath();
      int status = status(exchange, path);
      List<String> cookies = exchange.getRequestHeaders().getOrDefault("Cookie", List.of());
      log.add(
          "%s %s %s %s %s"
              .formatted(
                  exchange.getRequestMethod(),
                  exchange.getRequestURI(),
                  status,
                  String.join("", cookies),
                  body)
              .replaceAll(" +", " ")
              .strip());
      String answer =
          path.equals("/job")
              ? "{\"state\":\"%s\"}".formatted(polls.incrementAndGet() < 4 ? "running" : "done")
              : "{\"token\":\"%s\",\"id\":5}".formatted(TOKEN);
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.getResponseHeaders().add("ETag", "\"new\"");
      exchange.sendResponseHeaders(status, status == 304 ? -1 : 0);
      if (status != 304) {
        exchange.getResponseBody().write(answer.getBytes(UTF_8));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private int status(HttpExchange exchange, String path) throws InterruptedException {
    if (path.startsWith("/widgets/")) {
      widgets.countDown();
      return widgets.await(10, SECONDS) ? 200 : 503;
    }
    if ("\"new\"".equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
      return 304;
    }
    return exchange.getRequestMethod().equals("GET") || path.equals("/session") ? 200 : 201;
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
