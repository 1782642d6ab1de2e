package io.orcastrike.http.internal.call;

import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.http.internal.exchange.BodyHandler;
import io.orcastrike.http.internal.exchange.Reply;
import java.io.IOException;

/** Takes the response of a step. Only an event stream needs more than to read the body. */
@FunctionalInterface
public interface Receiver extends BodyHandler {
  /** Throws if a reply whose status is accepted is of no use. */
  default void require(Reply reply) throws IOException {}

  /** Runs the exchange, and records it as the request. */
  default void record(ClientRequest request, Action exchange) throws Exception {
    request.run(
        () -> {
          exchange.run();
          return true;
        });
  }
}
