package io.orcastrike.http.websocket;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.client.ResponseDetails;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when a socket has ended. Reports group these errors by close code. */
@Experimental
public final class WebSocketException extends IOException implements ResponseDetails {
  private static final long serialVersionUID = 1;

  /** The close code. */
  private final int code;

  /** What the server sent. */
  private final String received;

  WebSocketException(String message, int code, String received, @Nullable Throwable cause) {
    super(message, cause);
    this.code = code;
    this.received = received;
  }

  /**
   * Returns the close code of RFC 6455, such as 1006 for a lost connection, or 0 if the client gave
   * up for a reason that has none, such as a full buffer.
   */
  @Override
  public int status() {
    return code;
  }

  /** Returns the STOMP {@code ERROR} frame that ended the socket, or an empty string. */
  @Override
  public String responseText() {
    return received;
  }
}
