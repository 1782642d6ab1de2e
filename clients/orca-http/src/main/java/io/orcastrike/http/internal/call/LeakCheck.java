package io.orcastrike.http.internal.call;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.internal.exchange.BodyHandler;
import io.orcastrike.http.internal.exchange.Exchange;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.session.Marks;
import io.orcastrike.http.internal.session.Session;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;

/** Fails a request whose response holds the mark of another owner. */
record LeakCheck(Exchange next, Marks marks, Iteration iteration) implements Exchange {
  /** Wraps an exchange, if the session looks for leaks. */
  static Exchange around(Exchange next, Session session) {
    Optional<Marks> marks = session.marks();
    return marks.isEmpty() ? next : new LeakCheck(next, marks.get(), session.iteration());
  }

  @Override
  public Reply send(Request request, BodyHandler handler) throws IOException, InterruptedException {
    Reply reply =
        next.send(
            request,
            response -> {
              try {
                return handler.read(response);
              } catch (IOException e) { // the headers count even if the body cannot be read
                check(new Reply(request, response.status(), response.head(), null));
                throw e;
              }
            });
    check(reply);
    return reply;
  }

  private void check(Reply reply) {
    Optional<Marks.Leak> leak =
        marks.check(iteration, Objects.requireNonNull(reply.head()), reply.body());
    if (leak.isPresent()) {
      throw new LeakException(leak.get(), reply);
    }
  }
}
