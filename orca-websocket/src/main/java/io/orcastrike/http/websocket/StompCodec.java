package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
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
final class StompCodec implements Connection.Receiver {
  private static final String SPECIAL = "\\:\n\r";
  private static final String ESCAPES = "\\cnr";

  private final Connection connection;
  private ByteBuf pending = Unpooled.EMPTY_BUFFER;

  StompCodec(Connection connection) {
    this.connection = connection;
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

  @Override
  public void receive(Object content, int size, long arrived) {
    byte[] bytes = content instanceof String text ? text.getBytes(UTF_8) : (byte[]) content;
    pending =
        pending.isReadable()
            ? Unpooled.copiedBuffer(ByteBufUtil.getBytes(pending), bytes)
            : Unpooled.wrappedBuffer(bytes);
    try {
      while (skipHeartbeats() && !connection.isEnded()) {
        int start = pending.readerIndex();
        StompFrame frame = parse();
        int length = (frame == null ? pending.writerIndex() : pending.readerIndex()) - start;
        if (length > connection.settings.maxMessage()) {
          connection.tooBig();
        } else if (frame == null) {
          pending.readerIndex(start);
          return;
        } else if (frame.is("ERROR")) {
          String why = frame.header("message").orElse("no message");
          connection.end(0, "closed after a STOMP ERROR: " + why, frame.toString());
        } else {
          connection.deliver(frame, length, arrived);
        }
      }
      pending = Unpooled.EMPTY_BUFFER;
    } catch (ProtocolException e) {
      connection.end(
          Connection.PROTOCOL_ERROR,
          "closed because the server sent an invalid STOMP frame: " + e.getMessage(),
          Inbox.text(content));
    }
  }

  private boolean skipHeartbeats() {
    int start = pending.forEachByte(each -> each == '\n' || each == '\r');
    pending.readerIndex(start < 0 ? pending.writerIndex() : start);
    return start >= 0;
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
        return body == null ? null : new StompFrame(command, headers, body);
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
    int length = pending.bytesBefore((byte) '\n');
    if (length < 0) {
      return null;
    }
    String line = pending.readCharSequence(length, UTF_8).toString();
    pending.skipBytes(1);
    return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
  }

  private byte @Nullable [] body(@Nullable String declared) throws ProtocolException {
    int length = declared == null ? pending.bytesBefore((byte) 0) : length(declared);
    if (length < 0 || pending.readableBytes() <= length) {
      return null;
    }
    byte[] body = new byte[length];
    if (pending.readBytes(body).readByte() != 0) {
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
