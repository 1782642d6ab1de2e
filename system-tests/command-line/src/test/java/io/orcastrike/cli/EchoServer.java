package io.orcastrike.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A target, proxy, STOMP broker, metrics page and OTLP collector on one port. It records all it
 * receives, and quotes it in its errors as a careless server would.
 */
final class EchoServer implements AutoCloseable {
  private static final String ISSUE = "/issue/";

  private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();

  /** The path is without origin and query. */
  private record Request(String path, String head, String body) {}

  EchoServer() throws IOException {
    Thread.ofVirtual().start(this::accept);
  }

  String url() {
    return "http://127.0.0.1:" + listening.getLocalPort();
  }

  /** Returns everything received. */
  String received() {
    return requests.stream().map(Request::toString).collect(Collectors.joining("\n"));
  }

  /** Returns the bodies sent to a path. */
  String bodies(String path) {
    return requests.stream()
        .filter(request -> request.path().equals(path))
        .map(Request::body)
        .collect(Collectors.joining("\n"));
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listening.accept();
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException _) {
      // closed
    }
  }

  private void serve(Socket client) {
    try (client) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      OutputStream out = client.getOutputStream();
      Request request = read(in);
      requests.add(request);
      if (request.path().startsWith(ISSUE)) {
        String token = Markers.of(request.path().substring(ISSUE.length())) + "/+=";
        answer(out, 200, "application/json", "{\"token\": \"%s\"}".formatted(token));
        return;
      }
      switch (request.path()) {
        case "/stomp" -> rejectLogin(request, in, out);
        case "/redirect" ->
            out.write(
                "HTTP/1.1 302 -\r\nLocation: %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                    .formatted(find("X-To: (.*)", request.head()))
                    .getBytes(ISO_8859_1));
        case "/session" ->
            out.write(
                "HTTP/1.1 204 -\r\nSet-Cookie: visit=%s\r\nConnection: close\r\n\r\n"
                    .formatted(Markers.of("session"))
                    .getBytes(ISO_8859_1));
        case "/bare" -> { // without the names that give the values away
          String values =
              find("Cookie: (.*)", request.head()) + " " + request.body().replace("password", "x");
          answer(out, 422, "text/html", "<html><p>Too common: " + values.replace("&", "&amp;"));
        }
        case "/metrics" -> answer(out, 200, "text/plain", "process_cpu_usage 0.5\n");
        case "/v1/metrics" -> answer(out, 200, "application/x-protobuf", "");
        case "/orders" -> answer(out, 200, "application/json", request.body());
        case "/login/plain" -> answer(out, 200, "text/plain", Markers.of("plaintoken"));
        case "/login/quote" ->
            answer(out, 200, "text/plain", "\" {\"sid\": \"%s\"}".formatted(Markers.of("sid")));
        case "/page" ->
            answer(out, 200, "text/html", "<img src='/gone/%s'>".formatted(request.body()));
        default -> answer(out, 401, "text/plain", request.head() + request.body());
      }
    } catch (IOException | NoSuchAlgorithmException _) {
      // the client has gone
    }
  }

  private static Request read(DataInputStream in) throws IOException {
    StringBuilder lines = new StringBuilder();
    while (lines.indexOf("\r\n\r\n") < 0) {
      lines.append((char) in.readUnsignedByte());
    }
    String head = lines.toString();
    byte[] body = in.readNBytes(Integer.parseInt("0" + find("Content-Length: (\\d+)", head)));
    return new Request(
        find(" (?:http://[^/]*)?([^? ]*)", head), head, new String(body, ISO_8859_1));
  }

  private static String find(String regex, String text) {
    Matcher found = Pattern.compile("(?i)" + regex).matcher(text);
    return found.find() ? found.group(1) : "";
  }

  private static void answer(OutputStream out, int status, String type, String body)
      throws IOException {
    String head = "HTTP/1.1 %s -\r\nContent-Type: %s\r\nContent-Length: %s\r\nConnection: close";
    out.write(
        (head.formatted(status, type, body.length()) + "\r\n\r\n" + body).getBytes(ISO_8859_1));
  }

  /** Accepts a WebSocket (RFC 6455), and answers its first frame with a STOMP error. */
  private void rejectLogin(Request request, DataInputStream in, OutputStream out)
      throws IOException, NoSuchAlgorithmException {
    String key = find("Sec-WebSocket-Key: (\\S+)", request.head());
    byte[] hash =
        MessageDigest.getInstance("SHA-1")
            .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(ISO_8859_1));
    String head =
        "HTTP/1.1 101 -\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ";
    out.write((head + Base64.getEncoder().encodeToString(hash) + "\r\n\r\n").getBytes(ISO_8859_1));

    int length = in.readUnsignedShort() & 0x7f;
    byte[] frame = new byte[length == 126 ? in.readUnsignedShort() : length];
    byte[] mask = in.readNBytes(4);
    for (int i = 0; i < frame.length; i++) {
      frame[i] = (byte) (in.readByte() ^ mask[i % 4]);
    }
    String connect = new String(frame, ISO_8859_1);
    requests.add(new Request(request.path(), "", connect));

    String error = "ERROR\nmessage:wrong %s\n\n\0".formatted(find("passcode:(.*)", connect));
    out.write(("\u0081" + (char) error.length() + error).getBytes(ISO_8859_1));
    in.read(); // until the client has read it
  }

  @Override
  public void close() throws IOException {
    listening.close();
  }
}
