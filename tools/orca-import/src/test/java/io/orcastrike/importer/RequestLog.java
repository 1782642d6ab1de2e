package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.importer.Dialogue.Message;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server that keeps requests as they arrive, even those that the JDK's server would reject. */
final class RequestLog implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final Queue<Message> answers = new ConcurrentLinkedQueue<>();

  /** A request, with one character per byte and header names in lower case. */
  record Request(String line, Map<String, String> headers, String body) {}

  RequestLog() throws IOException {
    Thread.startVirtualThread(this::serve);
  }

  String authority() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** Gives these answers to the next requests, and afterwards empty ones again. */
  void answerWith(List<Message> responses) {
    answers.clear();
    answers.addAll(responses);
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
        Message empty =
            request.line().contains("/moved")
                ? new Message("307", Map.of("Location", "/new"), "")
                : new Message("200", Map.of(), "");
        write(client, Objects.requireNonNullElse(answers.poll(), empty));
      } catch (IOException _) {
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

  private static void write(Socket client, Message response) throws IOException {
    StringBuilder text = new StringBuilder("HTTP/1.1 " + response.head() + " Status\r\n");
    response.headers().forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
    text.append("Connection: close\r\nContent-Length: " + response.body().getBytes(UTF_8).length);
    client.getOutputStream().write((text + "\r\n\r\n" + response.body()).getBytes(UTF_8));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
