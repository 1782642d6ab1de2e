package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import io.orcastrike.http.JsonCodec;
import io.orcastrike.http2.internal.WebSocketChannel;
import java.io.ByteArrayOutputStream;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The frame format of STOMP 1.2. A WebSocket message may hold several frames, or part of one.
 *
 * <p>Used by one thread.
 */
final class StompCodec {
  private static final String SPECIAL = "\\:\n\r";
  private static final String ESCAPES = "\\cnr";
  private static final String GOODBYE = "orca-disconnect";
  private static final int UNDECLARED = -1;

  private final Connection connection;
  private final JsonCodec json;

  private PartialFrame partial = new PartialFrame();

  StompCodec(Connection connection, JsonCodec json) {
    this.connection = connection;
    this.json = json;
  }

  /** Returns the last frame. Its receipt is answered with the close frame. */
  static byte[] disconnect() {
    return ("DISCONNECT\nreceipt:" + GOODBYE + "\n\n\0").getBytes(UTF_8);
  }

  static byte[] encode(StompFrame frame) {
    StringBuilder head = new StringBuilder(frame.command()).append('\n');
    frame
        .headers()
        .forEach(
            (name, value) -> {
              if (frame.is("CONNECT")) {
                head.append(unescapedHeader(name, value));
              } else {
                head.append(escape(name)).append(':').append(escape(value)).append('\n');
              }
            });
    byte[] start = head.append('\n').toString().getBytes(UTF_8);
    byte[] body = frame.body();
    byte[] all = Arrays.copyOf(start, start.length + body.length + 1);
    System.arraycopy(body, 0, all, start.length, body.length);
    return all;
  }

  private static String unescapedHeader(String name, String value) {
    if (name.contains(":") || (name + value).chars().anyMatch(c -> c == '\n' || c == '\r')) {
      throw new IllegalArgumentException(
          "CONNECT header %s cannot contain a line break, nor a colon in its name".formatted(name));
    }
    return name + ":" + value + "\n";
  }

  private static String escape(String text) {
    return text.replace("\\", "\\\\").replace(":", "\\c").replace("\n", "\\n").replace("\r", "\\r");
  }

  private static String unescape(String text) throws ProtocolException {
    StringBuilder plain = new StringBuilder(text.length());
    int from = 0;
    for (int at; (at = text.indexOf('\\', from)) >= 0; from = at + 2) {
      int known = at + 1 < text.length() ? ESCAPES.indexOf(text.charAt(at + 1)) : -1;
      if (known < 0) {
        throw new ProtocolException("undefined escape in a header");
      }
      plain.append(text, from, at).append(SPECIAL.charAt(known));
    }
    return plain.append(text, from, text.length()).toString();
  }

  void receive(Object content, long arrived) {
    byte[] bytes = content instanceof String text ? text.getBytes(UTF_8) : (byte[]) content;
    try {
      for (int at = 0; at < bytes.length && !connection.isEnded(); ) {
        at = partial.read(bytes, at);
        if (partial.size > connection.settings.maxMessage()) {
          connection.tooBig();
        } else if (partial.isComplete) {
          handle(
              new StompFrame(partial.command, partial.headers, partial.part.toByteArray(), json),
              arrived);
          partial = new PartialFrame();
        }
      }
    } catch (ProtocolException e) {
      connection.invalid(
          WebSocketChannel.PROTOCOL_ERROR,
          "STOMP frame",
          String.valueOf(e.getMessage()),
          WebSocket.show(content));
    }
  }

  private void handle(StompFrame frame, long arrived) {
    if (frame.is("ERROR")) {
      connection.stompError(frame);
    } else if (frame.isReceipt(GOODBYE)) {
      connection.channel.sendLast(null);
    } else {
      connection.listeners.deliver(new Message<>(frame, partial.size, arrived));
    }
  }

  /** A frame that is being read. Each byte is looked at once, however the frame is split. */
  private static final class PartialFrame {
    /** The current line, or the body. */
    final ByteArrayOutputStream part = new ByteArrayOutputStream();

    final Map<String, String> headers = new LinkedHashMap<>();
    String command = "";
    long size;
    boolean isComplete;
    private boolean inBody;
    private int bodyLength = UNDECLARED;

    /** Reads at most to the end of the current line or the body, and returns the next index. */
    int read(byte[] bytes, int from) throws ProtocolException {
      int end = endOfPart(bytes, from);
      part.write(bytes, from, end - from);
      size += end - from;
      if (end == bytes.length) {
        return end;
      }
      size++;
      if (!inBody) {
        String line = part.toString(UTF_8);
        part.reset();
        addLine(line.endsWith("\r") ? line.substring(0, line.length() - 1) : line);
      } else if (bytes[end] == 0) {
        isComplete = true;
      } else {
        throw new ProtocolException("the body is longer than its content-length");
      }
      return end + 1;
    }

    private int endOfPart(byte[] bytes, int from) {
      if (bodyLength != UNDECLARED) {
        return from + Math.min(bodyLength - part.size(), bytes.length - from);
      }
      int end = from;
      while (end < bytes.length && bytes[end] != (inBody ? '\0' : '\n')) {
        end++;
      }
      return end;
    }

    private void addLine(String line) throws ProtocolException {
      if (command.isEmpty()) {
        command = line;
        size = line.isEmpty() ? 0 : size; // an empty line is a heartbeat
      } else if (line.isEmpty()) {
        String declared = headers.get("content-length");
        bodyLength = declared == null ? UNDECLARED : length(declared);
        inBody = true;
      } else {
        addHeader(line);
      }
    }

    private void addHeader(String line) throws ProtocolException {
      int colon = line.indexOf(':');
      if (colon < 0) {
        throw new ProtocolException("header without a colon");
      }
      String name = line.substring(0, colon);
      String value = line.substring(colon + 1);
      boolean isEscaped = !command.equals("CONNECTED");
      headers.putIfAbsent(isEscaped ? unescape(name) : name, isEscaped ? unescape(value) : value);
    }
  }

  private static int length(String declared) throws ProtocolException {
    try {
      int length = Integer.parseInt(declared.strip());
      if (length >= 0) {
        return length;
      }
    } catch (NumberFormatException _) {
      // reported below
    }
    throw new ProtocolException("invalid content-length: " + declared);
  }
}
