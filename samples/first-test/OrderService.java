import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;

/** A service for OrderTest to call. Start it with {@code java OrderService.java [PORT]}. */
public class OrderService {
  private static final AtomicInteger LAST_ID = new AtomicInteger();

  public static void main(String[] args) throws IOException {
    // Answer without delay, as production servers do.
    System.setProperty("sun.net.httpserver.nodelay", "true");

    int port = args.length == 0 ? 8080 : Integer.parseInt(args[0]);
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    HttpServer server = HttpServer.create(address, 1_000);
    server.createContext("/orders", OrderService::handle);
    server.start();
    System.out.println("Taking orders at http://localhost:" + server.getAddress().getPort());
  }

  /** Answers {@code POST /orders} with a new id, and {@code GET /orders/ID} with that id. */
  private static void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      int id =
          exchange.getRequestMethod().equals("POST")
              ? LAST_ID.incrementAndGet()
              : Integer.parseInt(path.substring(path.lastIndexOf('/') + 1));
      byte[] body = ("{\"id\": " + id + "}").getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
