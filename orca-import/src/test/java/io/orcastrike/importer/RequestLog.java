package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server that keeps requests as they arrive, even those that the JDK's server would reject. */
final class RequestLog implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
  private final List<Request> requests = new CopyOnWriteArrayList<>();

  /** A request, with one character per byte and header names in lower case. */
  record Request(String line, Map<String, String> headers, String body) {}

  RequestLog() throws IOException {
    Thread.startVirtualThread(this::serve);
  }

  String authority() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** Returns the requests since the last call. */
  List<Request> take() {
    List<Request> taken = List.copyOf(requests);
    requests.clear();
    return taken;
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.setSoTimeout(30_000);
        Request request = read(client);
        requests.add(request);
        boolean redirects = request.line().contains("/moved");
        write(client, redirects ? "307 Moved\r\nLocation: /new" : "200 OK");
      } catch (IOException e) {
        // The server is closed, or the test reports the missing request.
      }
    }
  }

  private static Request read(Socket client) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
    String line = in.readLine();
    Map<String, String> headers = new TreeMap<>();
    for (String next = in.readLine(); next != null && !next.isEmpty(); next = in.readLine()) {
      String[] field = next.split(":", 2);
      headers.merge(
          field[0].toLowerCase(Locale.ROOT), field[1].trim(), (a, b) -> (a + ", " + b).trim());
    }
    if (headers.containsKey("expect")) {
      client.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
    }
    StringBuilder body = new StringBuilder();
    for (int i = Integer.parseInt(headers.getOrDefault("content-length", "0")); i > 0; i--) {
      body.append((char) in.read());
    }
    return new Request(String.valueOf(line), headers, body.toString());
  }

  private static void write(Socket client, String status) throws IOException {
    String head = "HTTP/1.1 " + status + "\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
    client.getOutputStream().write(head.getBytes(ISO_8859_1));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
