package example;

import io.orcastrike.http.FirstUse;
import io.orcastrike.http.Http;
import io.orcastrike.testkit.FakeIteration;

/** Calls a URL over HTTP/2. */
public final class FirstCall implements FirstUse.Code {
  @Override
  public void run(String url) throws Exception {
    try (Http http = Http.to(url).http2().sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      http.user(it).get("/");
    }
  }
}
