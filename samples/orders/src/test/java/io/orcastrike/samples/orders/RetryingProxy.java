package io.orcastrike.samples.orders;

import io.orcastrike.http.RunningServer;
import java.net.URI;
import java.nio.file.Path;

/** An nginx that sends a POST a second time if the service answers with status 503. */
final class RetryingProxy {
  private RetryingProxy() {}

  static RunningServer start(OrderService service, Path folder) throws Exception {
    String server = "server %s max_fails=0;".formatted(URI.create(service.url()).getAuthority());
    return RunningServer.nginx(
        folder,
        "upstream orders { %s %s }".formatted(server, server),
        "location / { proxy_pass http://orders; proxy_next_upstream http_503 non_idempotent; }");
  }
}
