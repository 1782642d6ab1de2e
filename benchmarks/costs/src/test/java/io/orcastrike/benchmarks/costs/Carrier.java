package io.orcastrike.benchmarks.costs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;

/** The store's downstream service, which gives every request the same rate. */
record Carrier(HttpServer server) implements AutoCloseable {
  private static final byte[] RATE =
      "{\"service\":\"standard\",\"cents\":495,\"days\":3}".getBytes(UTF_8);

  static Carrier start() throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true"); // or each call waits for an ACK
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/rates", Carrier::answer);
    server.start();
    return new Carrier(server);
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, RATE.length);
      exchange.getResponseBody().write(RATE);
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
