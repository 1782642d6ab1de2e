package io.orcastrike.report.internal.html;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.orcastrike.api.internal.Waits;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Serves a live page on the loopback interface: the page, its updates as server-sent events, and
 * requests to stop or abort the run.
 *
 * <p>Safe for use by many threads.
 */
public final class LiveServer implements AutoCloseable {
  private static final int MAX_PAGES = 20;
  private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(5);
  private static final Duration HAND_OVER = Duration.ofSeconds(2);

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Semaphore pages = new Semaphore(MAX_PAGES);
  private final LiveState state;
  private final LiveAccess access;
  private volatile Optional<Buttons> buttons = Optional.empty();

  private record Buttons(Consumer<String> stop, Consumer<String> abort) {}

  public LiveServer(int port, LiveState state) throws IOException {
    this.state = state;
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
    access = new LiveAccess(server.getAddress().getPort());
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    // Start from a virtual thread, so that the server's thread inherits daemon status.
    CompletableFuture.runAsync(server::start, threads).join();
  }

  /** Returns the URL. The token is in the fragment, which browsers do not send to servers. */
  public String address() {
    return "http://127.0.0.1:%s/#%s".formatted(server.getAddress().getPort(), access.token());
  }

  public void attach(Consumer<String> stop, Consumer<String> abort) {
    buttons = Optional.of(new Buttons(stop, abort));
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      harden(exchange.getResponseHeaders());
      Optional<String> refused = access.refusedAddress(exchange.getRequestHeaders());
      if (refused.isPresent()) {
        answer(exchange, 403, refused.get());
        return;
      }
      switch (exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath()) {
        case "GET /" -> page(exchange);
        case "GET /events" -> ifAllowed(exchange, this::events);
        case "POST /stop" -> ifAllowed(exchange, this::stop);
        case "POST /abort" -> ifAllowed(exchange, this::abort);
        default -> answer(exchange, 404, "not found");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // shutting down
    }
  }

  private static void harden(Headers headers) {
    headers.set("Cache-Control", "no-store");
    headers.set("Content-Security-Policy", "frame-ancestors 'none'");
    headers.set("Cross-Origin-Resource-Policy", "same-origin");
    headers.set("Referrer-Policy", "no-referrer");
    headers.set("X-Content-Type-Options", "nosniff");
  }

  private interface Handler {
    void handle(HttpExchange exchange) throws IOException, InterruptedException;
  }

  private void ifAllowed(HttpExchange exchange, Handler handler)
      throws IOException, InterruptedException {
    Optional<String> refused = access.refusedToken(exchange.getRequestHeaders());
    if (refused.isPresent()) {
      answer(exchange, 403, refused.get());
    } else {
      handler.handle(exchange);
    }
  }

  private static void page(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
    send(exchange, 200, PageFrame.html());
  }

  /** Streams updates. A slow page skips some, since each message has the full state. */
  private void events(HttpExchange exchange) throws IOException, InterruptedException {
    if (!pages.tryAcquire()) {
      answer(exchange, 503, "too many open pages (limit %s); close one".formatted(MAX_PAGES));
      return;
    }
    try (exchange) { // ends the stream before the release lets the server stop
      exchange.getResponseHeaders().set("Content-Type", "text/event-stream; charset=utf-8");
      exchange.sendResponseHeaders(200, 0);
      OutputStream out = exchange.getResponseBody();
      long seen = -1;
      boolean isLast = false;
      while (!isLast) {
        Optional<LiveMessage> message = state.next(seen, SIGN_OF_LIFE);
        if (message.isEmpty() && state.isClosed()) {
          return;
        }
        String event = message.map(next -> "data: " + next.json()).orElse(": keep-alive");
        out.write((event + "\n\n").getBytes(StandardCharsets.US_ASCII));
        out.flush();
        seen = message.map(LiveMessage::version).orElse(seen);
        isLast = message.isPresent() && message.get().isLast();
      }
    } finally {
      pages.release();
    }
  }

  private void stop(HttpExchange exchange) throws IOException {
    end(
        exchange,
        attached -> attached.stop().accept("stopped from the live page"),
        "stopping: waiting for running iterations");
  }

  private void abort(HttpExchange exchange) throws IOException {
    end(
        exchange,
        attached -> attached.abort().accept("aborted from the live page"),
        "aborting: interrupting running iterations");
  }

  private void end(HttpExchange exchange, Consumer<Buttons> press, String text) throws IOException {
    Optional<Buttons> attached = buttons;
    if (attached.isEmpty()) {
      answer(exchange, 409, "the run has not started yet");
      return;
    }
    press.accept(attached.get());
    answer(exchange, 202, text);
  }

  private static void answer(HttpExchange exchange, int status, String text) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
    send(exchange, status, text);
  }

  private static void send(HttpExchange exchange, int status, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  /** Waits briefly for open pages to receive the last update, then stops the server. */
  @Override
  public void close() throws InterruptedException {
    state.close();
    try {
      boolean allClosed =
          Waits.inSlices(
              HAND_OVER, nanos -> pages.tryAcquire(MAX_PAGES, nanos, TimeUnit.NANOSECONDS));
      if (allClosed) {
        pages.release(MAX_PAGES);
      }
    } finally {
      server.stop(0);
      threads.shutdownNow();
    }
  }
}
