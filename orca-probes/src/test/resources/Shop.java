import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A target for Java 17 and newer that has every fault at once, beside threads that only idle. It
 * prints the port of its slow database, and ends with its standard input.
 */
public class Shop {
  static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  static final ExecutorService WORKERS = Executors.newCachedThreadPool();
  static volatile long sink;

  public static void main(String[] arguments) throws Exception {
    ServerSocket database = new ServerSocket(0, 50, LOOPBACK);
    loop(1, () -> answerSlowly(database.accept()));
    HttpServer payments = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    payments.setExecutor(WORKERS);
    payments.createContext("/", exchange -> {
      Payments.authorize();
      exchange.sendResponseHeaders(204, -1);
      exchange.close();
    });
    payments.start();
    Stock stock = new Stock();
    ConnectionPool pool = new ConnectionPool();
    HttpClient client = HttpClient.newHttpClient();
    URI uri = URI.create("http://127.0.0.1:" + payments.getAddress().getPort());
    loop(5, stock::reserve);
    loop(5, Ledger::book);
    loop(5, pool::getConnection);
    loop(4, () -> pay(client, uri));
    loop(4, () -> query(database.getLocalPort()));
    loop(1, () -> sink = Hasher.hash());
    idle(arguments.length > 0);
    System.out.println(database.getLocalPort());
    System.in.read();
    System.exit(0);
  }

  static void idle(boolean virtual) throws Exception {
    BlockingQueue<String> mail = new LinkedBlockingQueue<>();
    loop(5, () -> mail.poll(100, TimeUnit.MILLISECONDS));
    loop(1, () -> {
      Thread.sleep(700);
      System.gc();
      return null;
    });
    Executors.newScheduledThreadPool(4)
        .scheduleAtFixedRate(Payments::authorize, 0, 100, TimeUnit.MILLISECONDS);
    if (virtual) {
      ExecutorService threads =
          (ExecutorService) Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
      loop(1, () -> threads.submit(Hasher::hash).get());
    }
  }

  static Object pay(HttpClient client, URI uri) throws Exception {
    return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding());
  }

  static Object query(int port) throws IOException {
    try (Socket socket = new Socket(LOOPBACK, port)) {
      return socket.getInputStream().read();
    }
  }

  /** Waits for a request that never comes, as on a connection that is kept alive. */
  static Object answerSlowly(Socket socket) {
    return WORKERS.submit(() -> {
      try (socket) {
        socket.setSoTimeout(300);
        return socket.getInputStream().read();
      }
    });
  }

  static void loop(int threads, Callable<?> work) {
    for (int i = 0; i < threads; i++) {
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
}

class Payments {
  static void authorize() {
    try {
      Thread.sleep(100);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

class Stock {
  Object reserve() throws InterruptedException {
    synchronized (this) {
      Thread.sleep(20);
    }
    Thread.sleep(0, 1);
    return null;
  }
}

class Ledger {
  static final ReentrantLock LOCK = new ReentrantLock(true);

  static Object book() throws InterruptedException {
    LOCK.lock();
    try {
      Thread.sleep(20);
      return null;
    } finally {
      LOCK.unlock();
    }
  }
}

class ConnectionPool {
  final Semaphore free = new Semaphore(2, true);

  Object getConnection() throws InterruptedException {
    free.acquire();
    Thread.sleep(20);
    free.release();
    return null;
  }
}

class Hasher {
  static long hash() {
    long hash = 1;
    for (int i = 0; i < 100_000; i++) {
      hash = Mixer.mix(hash) + Rotor.turn(hash);
    }
    return hash;
  }
}

class Mixer {
  static long mix(long value) {
    for (int i = 0; i < 50 + (value & 1); i++) {
      value = value * 31 + (value >>> 7);
    }
    return value;
  }
}

class Rotor {
  static long turn(long value) {
    for (int i = 0; i < 50 + (value & 1); i++) {
      value = value * 33 + (value >>> 9);
    }
    return value;
  }
}
