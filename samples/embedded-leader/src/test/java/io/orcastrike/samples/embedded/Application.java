package io.orcastrike.samples.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.fixtures.FreePort;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** The application on a port of its own, as somebody with curl sees it. */
final class Application implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final ObjectMapper json = new ObjectMapper();
  private final HttpClient client = HttpClient.newHttpClient();
  private final String address;
  private final Runnable shutDown;
  private final Runnable end;

  private Application(int port, Runnable shutDown, Runnable end) {
    this.address = "http://127.0.0.1:" + port;
    this.shutDown = shutDown;
    this.end = end;
  }

  /** Starts it in this JVM. */
  static Application start(String... settings) throws IOException {
    int port = FreePort.find();
    ConfigurableApplicationContext context =
        SpringApplication.run(
            EmbeddedLeader.class, arguments(port, settings).toArray(String[]::new));
    return new Application(port, context::close, context::close);
  }

  /** Starts it with {@code java -jar}. */
  static Application fromJar(String... settings) throws IOException {
    int port = FreePort.find();
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(
            List.of(java, "-XX:TieredStopAtLevel=1", "-jar", "target/embedded-leader.jar"));
    command.addAll(arguments(port, settings));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    BufferedReader log = process.inputReader();
    assertThat(
            log.lines()
                .peek(System.out::println)
                .anyMatch(line -> line.contains("Started EmbeddedLeader")))
        .as("started")
        .isTrue();
    Thread.ofPlatform().daemon().start(() -> log.lines().forEach(System.out::println));
    ProcessHandle handle = process.toHandle();
    return new Application(port, handle::destroy, handle::destroyForcibly);
  }

  private static List<String> arguments(int port, String... settings) {
    List<String> arguments = new ArrayList<>(List.of(settings));
    arguments.add("--server.port=" + port);
    arguments.add("--server.tomcat.basedir=target/tomcat");
    return arguments;
  }

  /** Starts a run, and returns its id. */
  String begin(String request) throws Exception {
    HttpResponse<String> started = post("/runs", request);
    assertThat(started.statusCode()).as(started.body()).isEqualTo(201);
    String id = json(started).get("id").asText();
    assertThat(started.headers().firstValue("Location")).hasValue("/runs/" + id);
    return id;
  }

  /** Opens a response that is still being written. */
  Stream<String> lines(String path) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(address + path)).build();
    return client.send(request, HttpResponse.BodyHandlers.ofLines()).body();
  }

  HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(URI.create(address + path)));
  }

  HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(URI.create(address + path))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return client.send(request.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString());
  }

  JsonNode json(HttpResponse<String> response) throws IOException {
    return json.readTree(response.body());
  }

  JsonNode json(Path file) throws IOException {
    return json.readTree(file.toFile());
  }

  /** Asks for a run, again and again, until it stands as expected. */
  JsonNode await(String id, Predicate<JsonNode> expected) throws Exception {
    long until = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      JsonNode run = json(get("/runs/" + id));
      if (expected.test(run)) {
        return run;
      }
      if (System.nanoTime() > until) {
        throw new AssertionError("the run stands at " + run);
      }
      Thread.onSpinWait();
    }
  }

  /** Begins a graceful shutdown; a process gets SIGTERM. */
  void shutDown() {
    shutDown.run();
  }

  @Override
  public void close() {
    end.run();
    client.close();
  }
}
