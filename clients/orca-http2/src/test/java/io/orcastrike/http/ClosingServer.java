package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * A socket server that closes idle connections, crashes on request, and logs what it does. The body
 * of a request is its id, followed by {@code crash MILLIS} if the server is to handle it and drop
 * the connection that much later.
 */
final class ClosingServer implements AutoCloseable {
  /** The body of each request that was handled. */
  final List<String> handled = new CopyOnWriteArrayList<>();

  final AtomicInteger connections = new AtomicInteger();

  private final Setup setup;
  private final ServerSocket server;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /**
   * How the server behaves.
   *
   * @param idleMillis 0 to keep connections for ever
   * @param announces whether it sends {@code Keep-Alive}, or in HTTP/2 a GOAWAY before the close
   * @param delayMillis how long its close of an idle connection is on the way
   */
  record Setup(
      boolean isHttp2, boolean isTls, int idleMillis, boolean announces, int delayMillis) {}

  /** One connection, in either protocol. */
  private interface Line {
    String request() throws IOException;

    void answer() throws IOException;

    default void announceClose() throws IOException {}
  }

  ClosingServer(Setup setup, SSLContext tls) throws IOException {
    this.setup = setup;
    InetAddress loopback = InetAddress.getLoopbackAddress();
    server =
        setup.isTls
            ? tls.getServerSocketFactory().createServerSocket(0, 0, loopback)
            : new ServerSocket(0, 0, loopback);
    threads.submit(
        () -> {
          while (true) {
            Socket socket = server.accept();
            connections.incrementAndGet();
            open.add(socket);
            threads.submit(() -> serve(socket));
          }
        });
  }

  HttpBuilder client() {
    String url = (setup.isTls ? "https" : "http") + "://127.0.0.1:" + server.getLocalPort();
    HttpBuilder builder = setup.isTls ? Http.to(url).trustAll() : Http.to(url);
    return setup.isHttp2 ? builder.http2() : builder;
  }

  /** Closes all connections, as a restart does. */
  void dropConnections() throws IOException {
    for (Socket socket : open) {
      socket.close();
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    dropConnections();
    threads.shutdownNow();
    threads.close();
  }

  private Void serve(Socket socket) throws IOException, InterruptedException {
    try (socket) {
      socket.setTcpNoDelay(true);
      Line line = setup.isHttp2 ? http2(socket) : http1(socket);
      try {
        while (handle(line.request())) {
          line.answer();
          socket.setSoTimeout(setup.idleMillis);
        }
      } catch (SocketTimeoutException _) {
        Thread.sleep(setup.delayMillis);
        line.announceClose();
      }
    } finally {
      open.remove(socket);
    }
    return null;
  }

  /** Returns false after a crash. */
  private boolean handle(String body) throws InterruptedException {
    handled.add(body);
    String[] parts = body.split(" crash ", -1);
    if (parts.length > 1) {
      Thread.sleep(Long.parseLong(parts[1]));
    }
    return parts.length == 1;
  }

  private Line http1(Socket socket) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    String keepAlive =
        setup.announces
            ? "Keep-Alive: timeout=%s, max=100\r\n".formatted(setup.idleMillis / 1000)
            : "";
    return new Line() {
      @Override
      public String request() throws IOException {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          if (line.isEmpty()) {
            return in.readLine();
          }
        }
        throw new EOFException();
      }

      @Override
      public void answer() throws IOException {
        String head = "HTTP/1.1 200 OK\r\n" + keepAlive + "Content-Length: 0\r\n\r\n";
        socket.getOutputStream().write(head.getBytes(ISO_8859_1));
      }
    };
  }

  private Line http2(Socket socket) throws IOException {
    if (socket instanceof SSLSocket tls) {
      tls.setHandshakeApplicationProtocolSelector((_, _) -> "h2");
    }
    FrameServer.Peer peer = new FrameServer.Peer(socket, 0);
    peer.exchangeSettings(100);
    return new Line() {
      private int stream;

      @Override
      public String request() throws IOException {
        FrameServer.Request request = peer.request();
        stream = request.stream();
        return request.body().strip();
      }

      @Override
      public void answer() throws IOException {
        peer.answer(stream, "");
      }

      @Override
      public void announceClose() throws IOException {
        if (setup.announces) {
          peer.goAway(stream);
        }
      }
    };
  }
}
