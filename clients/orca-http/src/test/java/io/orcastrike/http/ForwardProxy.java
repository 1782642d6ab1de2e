package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A forward proxy for tests. Each connection goes to one destination, and every request head is
 * recorded.
 */
final class ForwardProxy implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<String> heads = new CopyOnWriteArrayList<>();
  private final String login;

  /**
   * Starts one.
   *
   * @param login the value of {@code Proxy-Authorization} that it wants; or empty
   */
  ForwardProxy(String login) throws IOException {
    this.login = login;
    threads.execute(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  List<String> heads() {
    return heads;
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        threads.execute(() -> serve(client));
      } catch (IOException _) {
        return; // closed
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
      String head = head(client.getInputStream());
      heads.add(head);
      if (!login.isEmpty() && !head.contains("Proxy-Authorization: " + login + "\r\n")) {
        client.getOutputStream().write("HTTP/1.1 407 No\r\n\r\n".getBytes(ISO_8859_1));
        return;
      }
      String[] line = head.split(" ", 3);
      boolean isTunnel = line[0].equals("CONNECT");
      URI to = URI.create(isTunnel ? "https://" + line[1] : line[1]);
      try (Socket origin = new Socket(to.getHost(), to.getPort())) {
        if (isTunnel) {
          client.getOutputStream().write("HTTP/1.1 200 Yes\r\n\r\n".getBytes(ISO_8859_1));
        } else {
          String own = "%s %s %s".formatted(line[0], to.getRawPath(), line[2]);
          origin.getOutputStream().write(own.getBytes(ISO_8859_1));
        }
        threads.execute(() -> copy(client, origin));
        copy(origin, client);
      }
    } catch (IOException _) {
      // hung up
    }
  }

  static String head(InputStream in) throws IOException {
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    while (!head.toString(ISO_8859_1).endsWith("\r\n\r\n")) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("hung up");
      }
      head.write(next);
    }
    return head.toString(ISO_8859_1);
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
      to.shutdownOutput();
    } catch (IOException _) {
      // one of them hung up
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
    threads.close();
  }
}
