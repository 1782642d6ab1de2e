package io.orcastrike.http.internal.warmup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.orcastrike.http.internal.wire.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocket;

/**
 * A server on loopback that answers each request without a body with the same hundred bytes. Its
 * clients are to be closed before it.
 *
 * <p>Safe for use by many threads.
 */
public final class EchoServer implements AutoCloseable {
  /** The length of a response body. */
  public static final int LENGTH = 100;

  private static final int MAX_HEAD = 8 * 1024;
  private static final byte[] END_OF_HEAD = "\r\n\r\n".getBytes(US_ASCII);

  /** Responses per connection, limited so that connecting is warmed up too. */
  private static final int ANSWERS = 32;

  private static final byte[] ANSWER = answer("");
  private static final byte[] LAST_ANSWER = answer("Connection: close\r\n");

  private final ServerSocket server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /** Starts a server; a secure one has a certificate that nobody trusts. */
  public EchoServer(boolean secure) throws IOException {
    ServerSocketFactory sockets =
        secure ? SelfSigned.context().getServerSocketFactory() : ServerSocketFactory.getDefault();
    server = sockets.createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    threads.execute(this::accept);
  }

  private static byte[] answer(String field) {
    String head = "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: ";
    return (head + LENGTH + "\r\n" + field + "\r\n" + "x".repeat(LENGTH)).getBytes(US_ASCII);
  }

  public Origin origin() {
    return new Origin(
        server instanceof SSLServerSocket,
        server.getInetAddress().getHostAddress(),
        server.getLocalPort());
  }

  /** Stops listening and closes the remaining connections. */
  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
    threads.close();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        try {
          threads.execute(() -> answer(socket));
        } catch (RejectedExecutionException _) {
          socket.close(); // accepted while closing
        }
      } catch (IOException _) {
        return; // closed
      }
    }
  }

  private void answer(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      InputStream in = socket.getInputStream();
      byte[] head = new byte[MAX_HEAD];
      int to = 0;
      for (int answers = 0; answers < ANSWERS; ) {
        int count = in.read(head, to, head.length - to);
        if (count <= 0) {
          return; // hung up, or head too long
        }
        to += count;
        if (isWhole(head, to)) {
          answers++;
          to = 0;
          socket.getOutputStream().write(answers < ANSWERS ? ANSWER : LAST_ANSWER);
        }
      }
    } catch (IOException _) {
      // hung up
    }
  }

  /** Tells whether a request ends at this offset. Clients do not pipeline. */
  private static boolean isWhole(byte[] head, int to) {
    int from = to - END_OF_HEAD.length;
    return from >= 0 && Arrays.equals(head, from, to, END_OF_HEAD, 0, END_OF_HEAD.length);
  }
}
