package io.orcastrike.http.internal.call;

import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.http.internal.exchange.Reply;
import java.io.IOException;

/** A failure that is reported with the status and the text of a reply. */
public abstract class ReplyException extends IOException implements ResponseDetails {
  private static final long serialVersionUID = 1;

  private final transient Reply reply;

  protected ReplyException(String message, Reply reply) {
    super(message);
    this.reply = reply;
  }

  @Override
  public final int status() {
    return reply.status();
  }

  @Override
  public final String responseText() {
    return reply.responseText();
  }
}
