package io.orcastrike.cli;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.http.Http;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class HttpRequestLogTest {
  private final List<String> served = new CopyOnWriteArrayList<>();

  private static final class Items implements LoadTest {
    private Http http;

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("items")
          .load("load", iterations(6))
          .scenario(
              "get",
              it ->
                  http.user(it)
                      .request()
                      .body(new byte[(int) it.number() * 9_000], "text/plain")
                      .post("/items?page={page}", it.number()))
          .build();
    }

    @Override
    public void prepare(DroneContext drone) {
      http = Http.to(drone.parameters().text("url")).sharedConnections(1).open(drone);
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    int status = served.size() == 2 ? 503 : 200;
    int bytes = 100 + served.size();
    int read = exchange.getRequestBody().readAllBytes().length;
    String url =
        "http://" + exchange.getRequestHeaders().getFirst("Host") + exchange.getRequestURI();
    served.add(status + " " + (status == 200) + " " + bytes + " " + read + " " + url);
    try (exchange) {
      exchange.sendResponseHeaders(status, bytes);
      exchange.getResponseBody().write(new byte[bytes]);
    }
  }

  @Test
  void rowsAgreeWithServer(@TempDir Path folder) throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::serve);
    server.start();
    RunReport report;
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort();
      report = Orca.test(Items::new).parameter("url", url).requestLog(folder).start().await();
    } finally {
      server.stop(0);
    }

    Path file = folder.resolve("requests-" + report.info().runId() + "-1.csv");
    assertThat(Files.readAllLines(file).stream().skip(1).map(row -> row.split(",", -1)))
        .map(row -> String.join(" ", row[3], row[7], row[9], row[10], row[13]))
        .hasSize(6)
        .isEqualTo(served);
  }
}
