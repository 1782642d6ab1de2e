package io.orcastrike.http.internal.call;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.internal.exchange.BodyHandler;
import io.orcastrike.http.internal.exchange.Exchange;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.session.Marks;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.session.StreamSearch;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Fails a request whose response holds the mark of another owner. */
record LeakCheck(Exchange next, Marks marks, Iteration iteration, @Nullable StreamSearch streamed)
    implements Exchange {
  /**
   * Wraps an exchange, if the session looks for leaks.
   *
   * @param streamed watches the body if the test streams it
   */
  static Exchange around(Exchange next, Session session, @Nullable StreamSearch streamed) {
    Optional<Marks> marks = session.marks();
    return marks.isEmpty() ? next : new LeakCheck(next, marks.get(), session.iteration(), streamed);
  }

  @Override
  public Reply send(Request request, BodyHandler handler) throws IOException, InterruptedException {
    Reply reply =
        next.send(
            request,
            response -> {
              try {
                return handler.read(response);
              } catch (IOException | RuntimeException e) { // what was read until then counts
                check(new Reply(request, response.status(), response.head(), null));
                throw e;
              }
            });
    check(reply);
    return reply;
  }

  private void check(Reply reply) {
    Optional<Marks.Leak> leak =
        marks.check(iteration, Objects.requireNonNull(reply.head()), reply.body(), streamed);
    if (leak.isPresent()) {
      throw new LeakException(leak.get(), reply);
    }
  }
}
