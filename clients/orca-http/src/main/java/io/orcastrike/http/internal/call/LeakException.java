package io.orcastrike.http.internal.call;

import io.orcastrike.api.RequirementException;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.session.Marks;

/** Thrown when a response holds the mark of another owner. */
public final class LeakException extends RequirementException implements ResponseDetails {
  private static final long serialVersionUID = 1;

  private final transient Marks.Leak leak;
  private final transient Reply reply;

  LeakException(Marks.Leak leak, Reply reply) {
    super("%s, but %s (%s)".formatted(LeakNames.CHECK, leak.describe(), reply.request().call()));
    this.leak = leak;
    this.reply = reply;
  }

  Marks.Leak leak() {
    return leak;
  }

  Reply reply() {
    return reply;
  }

  @Override
  public int status() {
    return reply.status();
  }

  /** Returns no text, because the response holds someone's private data. */
  @Override
  public String responseText() {
    return "";
  }
}
