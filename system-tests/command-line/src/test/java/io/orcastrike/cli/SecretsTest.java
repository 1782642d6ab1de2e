package io.orcastrike.cli;

import static io.grpc.Metadata.ASCII_STRING_MARSHALLER;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.orcastrike.elasticsearch.FaultyElasticsearch;
import io.orcastrike.fixtures.DocPage;
import io.orcastrike.redis.RedisServer;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The promise of SECURITY.md as a whole: with a different marker in each place where a secret or a
 * credential enters, no output holds any. See also {@link CredentialsInErrorsTest}.
 */
@Tag("machine")
@Timeout(180)
class SecretsTest {
  private static final Path PLANTED = Path.of("src/test/resources/secrets/Planted.java");

  @TempDir Path folder;
  private final Map<String, String> environment = new HashMap<>();
  private EchoServer server;

  /** Each word in quotes becomes a secret. Its end is changed by percent-encoding. */
  @BeforeEach
  void plantSecrets() throws IOException {
    server = new EchoServer();
    Pattern.compile("\"([a-z]+)\"")
        .matcher(Files.readString(Files.copy(PLANTED, folder.resolve("Planted.java"))))
        .results()
        .map(word -> word.group(1))
        .forEach(
            place ->
                environment.put(
                    "ORCA_SECRET_" + place.toUpperCase(Locale.ROOT),
                    Markers.of(place) + " /+0123456789"));
    environment.put("ORCA_PARAM_url", server.url());
    environment.put("ORCA_PARAM_out", folder.resolve("out").toString());
  }

  @AfterEach
  void stopServer() throws IOException {
    server.close();
  }

  @Test
  void swarmRunRevealsNothing() throws Exception {
    String password = Markers.of("redis");
    try (RedisServer redis = RedisServer.start("--requirepass", password);
        FaultyElasticsearch elasticsearch = FaultyElasticsearch.start();
        Socket listener = new Socket(InetAddress.getLoopbackAddress(), redis.port())) {
      FutureTask<String> messages = listen(listener, password);
      environment.putAll(
          Map.of(
              "ORCA_ON",
              "redis://:%s@%s".formatted(password, redis.hostAndPort()),
              "ORCA_SINK",
              "elasticsearch:" + elasticsearch.url(),
              "ORCA_MAX_LAG",
              "1m",
              "ORCA_ES_USER",
              "ann",
              "ORCA_ES_PASSWORD",
              Markers.of("elasticsearch"),
              "ORCA_METRICS",
              server.url() + "/metrics?token=" + Markers.of("metricsquery"),
              "ORCA_METRICS_TOKEN",
              Markers.of("metrics"),
              "ORCA_OTLP",
              server.url() + "?token=" + Markers.of("otlpquery"),
              "OTEL_EXPORTER_OTLP_HEADERS",
              "api-key=" + Markers.of("otlp")));
      try (SwarmProcess drone = start("drone --accept-inline --runs 1 --request-log requests -v");
          SwarmProcess leader = start("lead Planted.java --quorum 1 --out out -v")) {
        drone.awaitText("is preparing");
        assertThat(leader.awaitEnd()).as(leader.err()).isEqualTo(99);
        drone.awaitEnd();
      }
      listener.shutdownOutput();

      Map<String, String> outputs = Markers.files(folder);
      outputs.put("transport", messages.get());
      outputs.put("elasticsearch", elasticsearch.documents().toString());
      outputs.put("otlp", server.bodies("/v1/metrics"));
      for (String command : List.of("lead Planted.java --show-config", "doctor -v", "report out")) {
        outputs.put(command, run(command));
      }

      Markers.assertNoneIn(outputs);
      assertThat(Markers.in(server.received() + elasticsearch.authorizations()))
          .contains("header", "query", "path", "bearer", "basic", "form", "proxy", "resource")
          .contains("json", "oauth", "socket", "stomp")
          .contains("inheader", "inquery", "astext", "ownbearer", "ownheader")
          .contains("elasticsearch", "metrics", "metricsquery", "otlp", "otlpquery");
      for (String name :
          List.of(
              "out/result.json",
              "out/report.html",
              "out/kept-journal",
              "transport",
              "elasticsearch",
              "otlp")) {
        assertThat(outputs.get(name)).as(name).contains("GET /orders?api_key=***");
      }
      assertThat(outputs.get("lead.out"))
          .contains("--metrics " + server.url() + "/metrics ", "GET /keys/***");
      assertThat(outputs.get("drone.err")).contains(" DEBUG ");
      assertThat(outputs.get("out/result.json"))
          .containsPattern("closing the state of .* failed: IllegalStateException: with \\*{3}")
          .contains("closing a resource of Planted failed: IllegalStateException: with ***");
    }
  }

  @Test
  void localRunRevealsNothing() throws IOException {
    environment.put("ORCA_METRICS", server.url() + "/denied?token=" + Markers.of("metricsquery"));
    environment.put("ORCA_JVM_USER", "ann");
    environment.put("ORCA_JVM_PASSWORD", Markers.of("jvm"));
    environment.put("ORCA_DATABASE_USER", "ann");
    environment.put("ORCA_DATABASE_PASSWORD", Markers.of("database"));
    environment.put("ORCA_OTLP", server.url() + "/denied?token=" + Markers.of("otlpquery"));

    String printed =
        run(
            "run Planted.java --max-lag 1m --out out --http-log log --request-log requests --jvm"
                + " 127.0.0.1:1 -v --database jdbc:postgresql://127.0.0.1:1/shop?password="
                + Markers.of("databasequery"));

    Map<String, String> outputs = Markers.files(folder);
    outputs.put("run", printed);
    for (String url :
        List.of("//ann:%s@db/shop", "//db/shop;password=%s", "//db/shop?password=%s")) {
      String option = " --database jdbc:postgresql:" + url.formatted(Markers.of("databaseurl"));
      outputs.put("database " + outputs.size(), run("run Planted.java --show-config" + option));
    }
    assertThat(printed).contains("--database jdbc:postgresql://127.0.0.1:1/shop");
    outputs.put("once", run("check Planted.java --once -v"));
    outputs.put("again", run("check Planted.java --from out --iteration load:1 -v"));
    Markers.assertNoneIn(outputs);
    assertThat(outputs.get("out/result.json"))
        .contains("POST /login/plain", "POST /login/quote", "(not shown for a login)")
        .contains("GET /denied?pass=***", "no JSON value at");
    assertThat(outputs)
        .anySatisfy(
            (name, text) -> {
              assertThat(name).endsWith(".csv");
              assertThat(text).contains("/orders?api_key=***");
            });
    // The run's tables have no room for a successful request, unless it happens to be slow.
    assertThat(printed).contains("GET /keys/***");
    assertThat(List.of("out/result.json", "once", "again", "log"))
        .map(outputs::get)
        .allSatisfy(output -> assertThat(output).contains("GET /orders?api_key=***"));
  }

  @Test
  void quotedSecretsAndTokensAreMaskedWhole() throws IOException {
    Files.copy(PLANTED.resolveSibling("Quoted.java"), folder.resolve("Quoted.java"));
    Map.of("SEMICOLON", ";", "QUESTION", "?", "HASH", "#")
        .forEach(
            (place, sign) ->
                environment.put(
                    "ORCA_SECRET_" + place,
                    Markers.of("before" + place) + sign + Markers.of("after" + place)));

    String printed =
        run("run Quoted.java --max-lag 1m --out out --http-log log --request-log requests");

    Map<String, String> outputs = Markers.files(folder);
    outputs.put("run", printed);
    outputs.put("once", run("check Quoted.java --once -v"));
    Markers.assertNoneIn(outputs);
    assertThat(List.of("out/result.json", "once", "log"))
        .map(outputs::get)
        .allSatisfy(
            output ->
                assertThat(output)
                    .contains("X: api_key=***", "GET /named?api_key=***", "wrong ***")
                    .contains(
                        "/semicolon/***", "/question/***", "/hash/***", "library rejects ***"));
    assertThat(outputs.get("out/result.json")).contains("left with ***");
  }

  @Test
  void parametersAndRepeatedPasswordsAreMasked() throws IOException {
    String options = plantParameters();

    String printed = run("run Unmarked.java --http-log log --request-log requests" + options);

    Map<String, String> outputs = Markers.files(folder);
    outputs.put("run", printed);
    for (String command :
        List.of(
            "check Unmarked.java --once -v --config settings.yaml --param api-key="
                + Markers.of("flag")
                + " --param pw=test",
            "run Unmarked.java --show-config" + options,
            "run Unmarked.java --parm password=" + Markers.of("typo"))) {
      outputs.put("command " + outputs.size(), run(command));
    }
    assertMasked(outputs);
    assertThat(printed).contains("(your command, with --seed").doesNotContain("--param");
    assertThat(outputs.get("log")).contains("Cookie: visit=***", "POST /orders");
    assertThat(run("check Unmarked.java --from out --iteration load:1"))
        .contains("parameter \"api-key\" must be given again");
  }

  @Test
  void parametersAndRepeatedPasswordsAreMaskedOnASwarm() throws Exception {
    String options = plantParameters();
    try (RedisServer redis = RedisServer.start();
        FaultyElasticsearch elasticsearch = FaultyElasticsearch.start()) {
      environment.put("ORCA_ON", "redis://" + redis.hostAndPort());
      environment.put("ORCA_SINK", "elasticsearch:" + elasticsearch.url());
      environment.put("ORCA_OTLP", server.url());
      try (SwarmProcess drone = start("drone --accept-inline --runs 1 --request-log requests -v");
          SwarmProcess leader = start("lead Unmarked.java --quorum 1" + options)) {
        assertThat(leader.awaitEnd()).as(leader.err()).isEqualTo(99);
        drone.awaitEnd();
      }

      Map<String, String> outputs = Markers.files(folder);
      outputs.put("elasticsearch", elasticsearch.documents().toString());
      outputs.put("otlp", server.bodies("/v1/metrics"));
      assertMasked(outputs);
    }
  }

  /** Sets secret parameters in each way, and returns the options of a run that has them all. */
  private String plantParameters() throws IOException {
    Files.copy(PLANTED.resolveSibling("Unmarked.java"), folder.resolve("Unmarked.java"));
    Files.writeString(folder.resolve("settings.yaml"), "param:\n  token: " + Markers.of("file"));
    environment.put("ORCA_PARAM_DB_PASSWORD", Markers.of("variable"));
    environment.put("GITHUB_STEP_SUMMARY", folder.resolve("job.md").toString());
    return " --max-lag 1m --out out --baseline kept -v --config settings.yaml --param pw=test"
        + " --param max-tokens=200 --param api-key="
        + Markers.of("flag");
  }

  private void assertMasked(Map<String, String> outputs) {
    outputs.keySet().removeAll(List.of("Unmarked.java", "settings.yaml"));
    Markers.assertNoneIn(outputs);
    assertThat(outputs).containsKeys("job.md", "out/kept-journal");
    assertThat(Markers.in(server.received()))
        .contains("flag", "query", "json", "form", "part", "session");
    assertThat(outputs.get("out/result.json"))
        .contains("test login", "GET /keys/***", "Too common: visit=***", "with *** and ***")
        .containsPattern("\"max-tokens\" ?: ?\"200\"")
        .doesNotContain("pw=test");
    assertThat(outputs.get("out/report.html")).doesNotContain("--param");
  }

  @Test
  void whatAGrpcServerQuotesIsMaskedWhole() throws IOException {
    String libraries = DocPage.read("docs/guides/grpc.md").imports();
    Files.writeString(
        folder.resolve("Rejected.java"),
        libraries + Files.readString(PLANTED.resolveSibling("Rejected.java")));
    Server grpc =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(
                ServerServiceDefinition.builder(HealthGrpc.SERVICE_NAME)
                    .addMethod(HealthGrpc.getCheckMethod(), SecretsTest::reject)
                    .build())
            .build()
            .start();
    try {
      environment.put("ORCA_PARAM_target", "127.0.0.1:" + grpc.getPort());
      environment.put("ORCA_SECRET_LOGIN", Markers.of("before") + "@/" + Markers.of("after"));

      String printed =
          run("run Rejected.java --max-lag 1m --out out --http-log log --request-log requests");

      Map<String, String> outputs = Markers.files(folder);
      outputs.put("run", printed);
      outputs.put("once", run("check Rejected.java --once -v"));
      Markers.assertNoneIn(outputs);
      for (String name : List.of("out/result.json", "once", "log")) {
        assertThat(outputs.get(name))
            .as("%s after %s", name, printed)
            .contains("rejected Bearer ***", "x-source: db://***@host");
      }
    } finally {
      grpc.shutdownNow();
    }
  }

  /** Quotes a call's token, and returns its headers as trailers. */
  private static <Q, A> ServerCall.Listener<Q> reject(ServerCall<Q, A> call, Metadata headers) {
    String token = headers.get(Metadata.Key.of("authorization", ASCII_STRING_MARSHALLER));
    call.close(Status.UNAUTHENTICATED.withDescription("rejected " + token), headers);
    return new ServerCall.Listener<>() {};
  }

  @ParameterizedTest
  @CsvSource({
    "check, plan, Suppressed: java.lang.Error: ***",
    "run, plan, Caused by: java.lang.Error: ***",
    "find --from 1 --to 2, plan, IllegalStateException: with ***",
    "run, target, 'or host:port, was \"***\"'",
    "check, name, a name in the plan contains a secret",
    "run, threshold, in a threshold write *** for the secret",
    "run, setUp, setUp failed: IllegalStateException: with ***",
    "run, setUpLogin, 'setUp failed: IllegalStateException: {\"token\": \"***\"}'",
    "check --once, prepareLogin, 'IllegalStateException: {\"token\": \"***\"}'",
    "run, value, setUp returned a secret",
    "run, prepare, prepare failed: IllegalStateException: with ***"
  })
  void failingTestRevealsNothing(String command, String method, String error) throws IOException {
    String printed = run(command + " Planted.java -v --param fail=" + method);

    Markers.assertNoneIn(Map.of("terminal", printed));
    Markers.assertNoneIn(Markers.files(folder));
    assertThat(printed).contains(error);
  }

  /** A Redis that does not know a command quotes its arguments. */
  @ParameterizedTest
  @CsvSource({
    "--requirepass other, rejected the user name or password",
    "--rename-command AUTH a --rename-command HELLO b, unknown command"
  })
  void rejectedRedisLoginRevealsNothing(String options, String error) throws Exception {
    try (RedisServer redis = RedisServer.start(options.split(" "))) {
      environment.put("ORCA_REDIS_PASSWORD", Markers.of("redis"));
      try (SwarmProcess drone = start("drone -v --on redis://" + redis.hostAndPort())) {
        drone.awaitEnd();

        Markers.assertNoneIn(Markers.files(folder));
        assertThat(drone.err()).contains(error);
      }
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void kubernetesObjectsRevealNothing() throws Exception {
    Path kubectl = Files.createDirectory(folder.resolve("bin")).resolve("kubectl");
    Files.writeString(
        kubectl,
        """
        #!/bin/sh
        if [ $1 = get ]; then echo 'Error from server (Forbidden)' >&2; exit 1; fi
        cat >>objects && echo {}
        """);
    assertThat(kubectl.toFile().setExecutable(true)).isTrue();
    environment.put("PATH", kubectl.getParent() + File.pathSeparator + System.getenv("PATH"));
    environment.put("ORCA_METRICS", "http://shop/metrics");
    environment.put("ORCA_METRICS_TOKEN", Markers.of("metrics"));

    try (SwarmProcess run = start("kubernetes run Planted.java -v")) {
      run.awaitEnd();
    }

    Map<String, String> outputs = Markers.files(folder);
    Markers.assertNoneIn(outputs);
    assertThat(outputs.get("objects")).contains("\"Job\"", "\"ConfigMap\"", "http://shop/metrics");
  }

  /** Starts a process whose output goes to files that are named after its command. */
  private SwarmProcess start(String command) throws Exception {
    List<String> words = List.of(command.split(" "));
    return SwarmProcess.start(folder, words.getFirst(), environment, words);
  }

  /** Runs a command in this process, and returns all that it printed. */
  private String run(String command) {
    TestConsole console = new TestConsole().in(folder);
    environment.forEach(console::with);
    console.run(command.split(" "));
    return console.out() + console.err();
  }

  /** Collects the messages of all channels, until the socket's output is shut down. */
  private static FutureTask<String> listen(Socket redis, String password) throws IOException {
    redis
        .getOutputStream()
        .write("AUTH %s\r\nPSUBSCRIBE *\r\n".formatted(password).getBytes(ISO_8859_1));
    FutureTask<String> messages =
        new FutureTask<>(() -> new String(redis.getInputStream().readAllBytes(), ISO_8859_1));
    Thread.ofVirtual().start(messages);
    return messages;
  }
}
