import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/**
 * A target for Java 17 and newer whose requests wait for a lock, beside a thread that collects
 * garbage. It prints a line when it has started, and exits when its standard input is closed.
 */
public class Shop {
  public static void main(String[] arguments) throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    Stock stock = new Stock();
    server.createContext("/", exchange -> {
      stock.reserve();
      exchange.sendResponseHeaders(204, -1);
      exchange.close();
    });
    server.start();
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getAddress().getPort())).build();
    for (int i = 0; i < 3; i++) {
      loop(() -> client.send(request, HttpResponse.BodyHandlers.discarding()));
    }
    loop(() -> {
      Thread.sleep(700);
      System.gc();
      return null;
    });
    System.out.println();
    System.in.read();
    System.exit(0);
  }

  static void loop(Callable<?> work) {
    new Thread(() -> {
      try {
        while (true) {
          work.call();
        }
      } catch (Exception e) {
        e.printStackTrace();
      }
    }).start();
  }
}

class Stock {
  synchronized void reserve() {
    try {
      Thread.sleep(50);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
