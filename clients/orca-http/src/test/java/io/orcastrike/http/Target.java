package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.reverseOrder;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;

/** A loopback server that records its requests. */
final class Target implements AutoCloseable {
  private final Map<String, HttpHandler> handlers = new ConcurrentSkipListMap<>(reverseOrder());
  private final TestServer server;
  private final String url;
  private final List<Asked> asked = new CopyOnWriteArrayList<>();

  /** A request, its header fields in lower case. */
  record Asked(
      String method, String path, Map<String, List<String>> headers, byte[] content, int from) {
    String header(String name) {
      return headers.containsKey(name) ? String.join("|", headers.get(name)) : null;
    }

    String body() {
      return new String(content, UTF_8);
    }
  }

  Target() throws IOException {
    this(null, "http://127.0.0.1:");
  }

  private Target(SSLContext tls, String url) throws IOException {
    on("/", exchange -> answer(exchange, 200, "hello"));
    this.server = TestServer.start(address(), tls, this::handle);
    this.url = url + server.port();
  }

  /** Starts one that speaks TLS, as the host {@code localhost}. */
  static Target secure(SSLContext context) throws IOException {
    return new Target(context, "https://localhost:");
  }

  private static InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  /** Answers what is below a path so. */
  Target on(String path, HttpHandler handler) {
    handlers.put(path, handler);
    return this;
  }

  private void handle(HttpExchange exchange) throws IOException {
    Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(exchange.getRequestHeaders());
    asked.add(
        new Asked(
            exchange.getRequestMethod(),
            exchange.getRequestURI().toString(),
            headers,
            exchange.getRequestBody().readAllBytes(),
            exchange.getRemoteAddress().getPort()));
    String path = exchange.getRequestURI().getPath();
    String longest = handlers.keySet().stream().filter(path::startsWith).findFirst().orElse("/");
    try (exchange) {
      handlers.get(longest).handle(exchange);
    }
  }

  static void answer(HttpExchange exchange, int status, String body, String... header)
      throws IOException {
    answer(exchange, status, body.getBytes(UTF_8), header);
  }

  static void answer(HttpExchange exchange, int status, byte[] body, String... header)
      throws IOException {
    for (int i = 0; i < header.length; i += 2) {
      exchange
          .getResponseHeaders()
          .add(header[i], new String(header[i + 1].getBytes(UTF_8), ISO_8859_1));
    }
    boolean isEmpty = body.length == 0 || exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(status, isEmpty ? -1 : body.length);
    if (!isEmpty) {
      exchange.getResponseBody().write(body);
    }
  }

  String url() {
    return url;
  }

  List<Asked> asked() {
    return List.copyOf(asked);
  }

  Asked last() {
    return asked.getLast();
  }

  @Override
  public void close() {
    server.close();
  }
}
