package io.orcastrike.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.EventStream;
import io.orcastrike.http.HttpUser;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * An HTTP call that is accepted at once, and a wait for its result on a feed. The user then listens
 * to the feed for longer than a request may take.
 */
final class FeedColumn extends JettyColumn {
  private final Map<String, Response> feedsByToken = new ConcurrentHashMap<>();

  FeedColumn() {
    super(true);
  }

  @Override
  public boolean has(Behaviour row) {
    return row == Behaviour.ANSWERS_LATE || row == Behaviour.HAS_LONG_FEEDS;
  }

  @Override
  public void call(Iteration it, String request) throws Exception {
    HttpUser user = http.user(it);
    try (EventStream feed = user.step("feed").header(TOKEN, token(it)).events("GET", "/feed")) {
      feed.step(request)
          .timeout(timeout)
          .after(() -> user.step("ask").header(TOKEN, token(it)).post("/" + request))
          .await(_ -> true);
      feed.endAfter(Service.SLOW);
      while (feed.hasNext()) {
        feed.next();
      }
    }
  }

  @Override
  void serve(String name, Request request, Response response, Callback done) throws Exception {
    String token = request.getHeaders().get(TOKEN);
    if (name.equals("feed")) {
      feedsByToken.put(token, response);
      response.getHeaders().put("Content-Type", "text/event-stream");
      write(response, ":\n\n");
    } else {
      response.setStatus(202);
      Content.Sink.write(response, true, UTF_8.encode("accepted"));
      service.call(name);
      write(feedsByToken.get(token), "data: ok\n\n");
      done.succeeded();
    }
  }

  /** Jetty rejects a write until the one before it has returned. */
  private synchronized void write(Response feed, String text) throws Exception {
    Content.Sink.write(feed, false, UTF_8.encode(text));
  }

  @Override
  public String toString() {
    return "a wait on a feed";
  }
}
