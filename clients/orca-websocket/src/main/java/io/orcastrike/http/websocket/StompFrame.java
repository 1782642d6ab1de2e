package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.http.JsonCodec;
import io.orcastrike.http.JsonText;
import java.util.Map;
import java.util.Optional;

/**
 * A STOMP frame, whose body can be read as JSON.
 *
 * <p>Immutable.
 */
@Experimental
public final class StompFrame extends JsonText {
  private final String command;
  private final Map<String, String> headers;
  private final byte[] body;

  StompFrame(String command, Map<String, String> headers, byte[] body, JsonCodec codec) {
    super(codec);
    this.command = command;
    this.headers = headers;
    this.body = body;
  }

  /** Returns the unescaped value of a header, the first if it is repeated. Case matters. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  /** Returns the header {@code destination}, or an empty string. */
  public String destination() {
    return headers.getOrDefault("destination", "");
  }

  /** Returns the body, decoded as UTF-8. */
  @Override
  public String text() {
    return new String(body, UTF_8);
  }

  /** Returns a copy of the body. */
  public byte[] body() {
    return body.clone();
  }

  String command() {
    return command;
  }

  Map<String, String> headers() {
    return headers;
  }

  boolean is(String name) {
    return command.equals(name);
  }

  boolean isReceipt(String id) {
    return is("RECEIPT") && id.equals(headers.get("receipt-id"));
  }

  /** Returns the frame as text, with credentials masked. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(command).append('\n');
    headers.forEach(
        (name, value) ->
            text.append(name + ":" + (Tokens.isName(name) ? Tokens.MASK : value) + "\n"));
    return text.append('\n').append(text()).toString();
  }
}
