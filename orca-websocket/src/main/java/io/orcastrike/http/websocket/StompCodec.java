package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import io.orcastrike.http.JsonCodec;
import io.orcastrike.http2.internal.WebSocketChannel;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The frame format of STOMP 1.2. A WebSocket message may hold several frames, or part of one.
 *
 * <p>Used by one thread.
 */
final class StompCodec {
  private static final String SPECIAL = "\\:\n\r";
  private static final String ESCAPES = "\\cnr";
  private static final String GOODBYE = "orca-disconnect";
  private static final byte[] EMPTY = {};

  private final Connection connection;
  private final JsonCodec json;

  /** Unparsed from the position on. */
  private byte[] pending = EMPTY;

  private int position;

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
    pending = Arrays.copyOfRange(pending, position, pending.length + bytes.length);
    System.arraycopy(bytes, 0, pending, pending.length - bytes.length, bytes.length);
    position = 0;
    try {
      while (skipHeartbeats() && !connection.isEnded()) {
        int start = position;
        StompFrame frame = parse();
        int length = (frame == null ? pending.length : position) - start;
        if (length > connection.settings.maxMessage()) {
          connection.tooBig();
        } else if (frame == null) {
          position = start;
          return;
        } else if (frame.is("ERROR")) {
          connection.stompError(frame);
        } else if (frame.isReceipt(GOODBYE)) {
          connection.channel.sendLast(null);
        } else {
          connection.listeners.deliver(new Message<>(frame, length, arrived));
        }
      }
      pending = EMPTY;
      position = 0;
    } catch (ProtocolException e) {
      connection.invalid(
          WebSocketChannel.PROTOCOL_ERROR,
          "STOMP frame",
          String.valueOf(e.getMessage()),
          WebSocket.show(content));
    }
  }

  private boolean skipHeartbeats() {
    while (position < pending.length && (pending[position] == '\n' || pending[position] == '\r')) {
      position++;
    }
    return position < pending.length;
  }

  /** Returns how many bytes precede the next such byte; -1 if there is none. */
  private int bytesBefore(char wanted) {
    for (int at = position; at < pending.length; at++) {
      if (pending[at] == wanted) {
        return at - position;
      }
    }
    return -1;
  }

  /** Reads a frame; null if it is incomplete. */
  private @Nullable StompFrame parse() throws ProtocolException {
    String command = line();
    if (command == null) {
      return null;
    }
    Map<String, String> headers = new LinkedHashMap<>();
    boolean isEscaped = !command.equals("CONNECTED");
    for (String line = line(); line != null; line = line()) {
      if (line.isEmpty()) {
        byte[] body = body(headers.get("content-length"));
        return body == null ? null : new StompFrame(command, headers, body, json);
      }
      int colon = line.indexOf(':');
      if (colon < 0) {
        throw new ProtocolException("header without a colon");
      }
      String name = line.substring(0, colon);
      String value = line.substring(colon + 1);
      headers.putIfAbsent(isEscaped ? unescape(name) : name, isEscaped ? unescape(value) : value);
    }
    return null;
  }

  private @Nullable String line() {
    int length = bytesBefore('\n');
    if (length < 0) {
      return null;
    }
    String line = new String(pending, position, length, UTF_8);
    position += length + 1;
    return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
  }

  private byte @Nullable [] body(@Nullable String declared) throws ProtocolException {
    int length = declared == null ? bytesBefore('\0') : length(declared);
    if (length < 0 || pending.length - position <= length) {
      return null;
    }
    byte[] body = Arrays.copyOfRange(pending, position, position + length);
    position += length;
    if (pending[position++] != 0) {
      throw new ProtocolException("the body is longer than its content-length");
    }
    return body;
  }

  private static int length(String declared) throws ProtocolException {
    try {
      int length = Integer.parseInt(declared.strip());
      if (length >= 0) {
        return length;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw new ProtocolException("invalid content-length: " + declared);
  }
}
