package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeIteration;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class HttpCallTest {
  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;

  @TempDir Path folder;

  HttpCallTest() throws IOException {
    target = new Target();
    http = Protocol.to(target.url()).sharedConnections(5).maxBody(100_000).open();
    user = http.user(it);
  }

  @AfterEach
  void close() throws Exception {
    http.close();
    it.close();
    target.close();
  }

  @Test
  void addsHeadersAndReplacesDefaults() throws Exception {
    user.request()
        .header("X-Id", "7")
        .header("X-Id", "8")
        .header("user-agent", "mine")
        .header("Host", "virtual.example")
        .get("/");

    assertThat(target.last().header("X-Id")).isEqualTo("7|8");
    assertThat(target.last().header("User-Agent")).isEqualTo("mine");
    assertThat(target.last().header("Host")).isEqualTo("virtual.example");
    assertThat(target.last().header("Accept-Encoding")).isEqualTo("gzip");
  }

  @Test
  void doesNotAskForGzipWithARange() throws Exception {
    user.request().header("range", "bytes=0-9").get("/");
    assertThat(target.last().headers()).doesNotContainKey("Accept-Encoding");

    user.header("Range", "bytes=0-9");
    user.get("/");
    assertThat(target.last().headers()).doesNotContainKey("Accept-Encoding");
  }

  @Test
  void keepsTheAuthorsAcceptEncodingWithARange() throws Exception {
    user.request().header("Range", "bytes=0-9").header("Accept-Encoding", "gzip").get("/");
    assertThat(target.last().header("Accept-Encoding")).isEqualTo("gzip");

    user.header("Accept-Encoding", "gzip");
    user.request().header("Range", "bytes=0-9").get("/");
    assertThat(target.last().header("Accept-Encoding")).isEqualTo("gzip");
  }

  @Test
  void sendsOneContentTypeIfASetOfHeadersFollowsTheBody() throws Exception {
    user.request().json("{}").headers(Map.of("content-type", "a/b", "X-Id", "7")).post("/");

    assertThat(target.last().header("Content-Type")).isEqualTo("a/b");
    assertThat(target.last().header("X-Id")).isEqualTo("7");
  }

  @Test
  void keepsTheConnectionIfAHeaderAsksForIt() throws Exception {
    Map<String, String> recorded = Map.of("Connection", "keep-alive");
    try (Http browser = Protocol.to(target.url()).sharedConnections(1).headers(recorded).open()) {
      browser.user(it).request().headers(recorded).get("/");
      browser.user(it).get("/");
    }

    assertThat(target.last().from()).isEqualTo(target.asked().getFirst().from());
  }

  @Test
  void closesTheConnectionIfThatIsAskedForAfterASetOfHeaders() throws Exception {
    Map<String, String> recorded = Map.of("Connection", "keep-alive");
    user.request().headers(recorded).header("Connection", "close").get("/");
    user.get("/");

    assertThat(target.last().from()).isNotEqualTo(target.asked().getFirst().from());
  }

  @Test
  void rejectsHeadersThatTheClientManages() {
    for (String name : new String[] {"content-length", "Transfer-Encoding", "Connection"}) {
      assertThatThrownBy(() -> user.request().header(name, "5"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage("header %s is managed by the client and cannot be set".formatted(name));
    }
  }

  @Test
  void preventsRequestInjection() {
    assertThatThrownBy(() -> user.get("/\r\nGET /admin"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> user.request().send("GET / HTTP/1.1\r\n", "/"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("method must be letters");
    assertThat(target.asked()).isEmpty();
  }

  @Test
  void appendsQueryParameters() throws Exception {
    user.request().query("q", "a b&c").query("n", 7).get("/search");
    user.request().query("b", 2).get("/search?a={a}", 1);

    assertThat(target.asked())
        .extracting(Target.Asked::path)
        .containsExactly("/search?q=a%20b%26c&n=7", "/search?a=1&b=2");
  }

  @Test
  void appendsRawQueryWithoutAllowingInjection() throws Exception {
    user.request().rawQuery("wsdl&city=K%F6ln").query("n", 7).get("/");
    user.request().rawQuery("a b\r\n#ö").get("/");

    assertThat(target.asked())
        .extracting(Target.Asked::path)
        .containsExactly("/?wsdl&city=K%F6ln&n=7", "/?a%20b%0D%0A%23%C3%B6");
  }

  @Test
  void sendsBodiesWithTypeAndLength() throws Exception {
    Path file = Files.writeString(folder.resolve("f.txt"), "from a file");
    user.request().form("user", "a b", "n", 1).post("/");
    user.request().form(Map.of("x", "ü")).post("/");
    user.request().json("{\"raw\":1}").put("/");
    user.request().json(Map.of("a", List.of(1, "b"))).post("/");
    user.request().json(List.of(true)).post("/");
    user.request().body("bytes".getBytes(UTF_8), "text/plain").patch("/");
    user.request().body(file, "text/x-file").post("/");
    user.request().header("Content-Type", "application/problem+json").json("{}").post("/");

    assertThat(target.asked())
        .extracting(asked -> asked.header("Content-Type") + " " + asked.body())
        .containsExactly(
            "application/x-www-form-urlencoded user=a+b&n=1",
            "application/x-www-form-urlencoded x=%C3%BC",
            "application/json {\"raw\":1}",
            "application/json {\"a\":[1,\"b\"]}",
            "application/json [true]",
            "text/plain bytes",
            "text/x-file from a file",
            "application/problem+json {}");
    assertThat(target.asked())
        .allSatisfy(
            asked ->
                assertThat(asked.header("Content-Length")).isEqualTo("" + asked.content().length));
  }

  @Test
  void sendsMultipartForm() throws Exception {
    user.request()
        .multipart(Part.field("a", "1"), Part.file("f", "f.bin", new byte[] {7}, "x/y"))
        .post("/");

    String type = target.last().header("Content-Type");
    assertThat(type).startsWith("multipart/form-data; boundary=orca-");
    assertThat(target.last().body())
        .startsWith("--" + type.substring(type.indexOf('=') + 1) + "\r\n")
        .contains("filename=\"f.bin\"");
  }

  @Test
  void setsTheBoundaryInTheCallsOwnContentType() throws Exception {
    user.request()
        .header("Content-Type", "multipart/related")
        .multipart(Part.field("a", "1"))
        .post("/");
    assertThat(target.last().header("Content-Type"))
        .isEqualTo("multipart/related; boundary=" + sentBoundary());

    user.request()
        .multipart(Part.field("a", "1"))
        .header("content-type", "multipart/mixed; boundary=\"recorded\"; type=x")
        .post("/");
    assertThat(target.last().header("Content-Type"))
        .isEqualTo("multipart/mixed; type=x; boundary=" + sentBoundary());
  }

  private String sentBoundary() {
    return target.last().body().lines().findFirst().orElseThrow().substring(2);
  }

  @Test
  void streamsABodyInChunks() throws Exception {
    user.request()
        .body(
            out -> {
              for (int i = 0; i < 1_000; i++) {
                out.write(("line " + i + "\n").getBytes(UTF_8));
              }
            },
            "text/plain")
        .post("/");

    assertThat(target.last().header("Transfer-Encoding"))
        .isEqualTo(Protocol.HTTP2 ? null : "chunked");
    assertThat(target.last().body().lines()).hasSize(1_000).last().isEqualTo("line 999");
  }

  @Test
  void sendsZeroContentLengthWithoutBody() throws Exception {
    user.post("/");

    assertThat(target.last().header("Content-Length")).isEqualTo("0");
  }

  @Test
  void reconnectsOnceAfterForgettingConnections() throws Exception {
    try (Http own = Protocol.to(target.url()).connectionsPerUser(1).open()) {
      own.user(it).get("/");
      own.user(it).forgetConnections();
      own.user(it).get("/");
      own.user(it).get("/");
    }
    List<Integer> ports = target.asked().stream().map(Target.Asked::from).toList();
    assertThat(ports.get(1)).isNotEqualTo(ports.get(0)).isEqualTo(ports.get(2));
  }

  @Test
  void refusesToForgetSharedConnections() {
    try (Http shared = Protocol.to(target.url()).sharedConnections(1).open()) {
      assertThatThrownBy(shared.user(it)::forgetConnections)
          .hasMessageContaining("connectionsPerUser");
    }
  }

  @Test
  void rejectsSecondBody() {
    assertThatThrownBy(() -> user.request().json("{}").form("a", 1))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("request body is already set");
  }

  @Test
  void failsStepOnUnacceptedStatus() throws Exception {
    target.on("/gone", exchange -> Target.answer(exchange, 410, "no"));

    assertThatThrownBy(() -> user.step("gone").get("/gone/{id}", 3))
        .isInstanceOf(HttpStatusException.class)
        .hasMessage("http 410 from GET /gone/{id}");
    assertThat(it.failedSteps()).containsExactly("gone");
    assertThat(it.steps()).contains("gone > first byte", "gone > body");
    assertThat(user.step("known").acceptStatus(404, 410).get("/gone").status()).isEqualTo(410);
    assertThat(it.failedSteps()).containsExactly("gone");
  }

  @Test
  void acceptsTheStatusesOfSeveralCallsAndStillPassesOthersBelow400() throws Exception {
    target.on("/gone", exchange -> Target.answer(exchange, 404, "no"));

    user.request().acceptStatus(404).acceptStatus(410).get("/gone");
    user.request().acceptStatus(201).get("/");

    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void acceptsARequiredStatusButNotACheckedOne() throws Exception {
    target.on("/account", exchange -> Target.answer(exchange, 401, "who?"));

    user.step("required").require(HttpCheck.status(401)).get("/account");
    assertThatThrownBy(() -> user.step("open").require(HttpCheck.status(401, 403)).get("/"))
        .hasMessage("required: status, expected 401 or 403, was 200");
    assertThatThrownBy(() -> user.step("checked").check(HttpCheck.status(401)).get("/account"))
        .isInstanceOf(HttpStatusException.class);

    assertThat(it.failedSteps()).containsExactly("open", "checked");
  }

  @Test
  void rejectsAPageInPlaceOfEventsEvenIfItsStatusIsRequired() {
    assertThatThrownBy(() -> user.request().require(HttpCheck.status(200)).events("GET", "/"))
        .hasMessageStartingWith("expected text/event-stream");
  }

  @Test
  void acceptsEventsWhereNoContentIsAlsoAccepted() throws Exception {
    target.on(
        "/news",
        exchange ->
            Target.answer(exchange, 200, "data: a\n\n", "Content-Type", "text/event-stream"));

    try (EventStream news = user.step("news").acceptStatus(204).events("GET", "/news")) {
      assertThat(news.next().data()).isEqualTo("a");
    }

    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void endsACallAfterItsOwnTimeout() throws Exception {
    CompletableFuture<Void> released = new CompletableFuture<>();
    target.on("/held", _ -> released.join());
    Duration brief = Duration.ofMillis(50);

    try {
      assertThatThrownBy(() -> user.request().timeout(brief).get("/held"))
          .hasMessageStartingWith("call timed out after 50 ms: ");
      assertThat(user.get("/").status()).isEqualTo(200);
    } finally {
      released.complete(null);
    }
  }

  @Test
  void letsACallWaitLongerThanTheClientWould() throws Exception {
    Duration brief = Duration.ofMillis(1);
    CompletableFuture<Void> released = new CompletableFuture<>();
    target.on(
        "/report",
        exchange -> {
          released.completeOnTimeout(null, 100, TimeUnit.MILLISECONDS).join(); // a slow target
          Target.answer(exchange, 200, "done");
        });

    try (Http hasty =
        Protocol.to(target.url())
            .sharedConnections(1)
            .firstByteTimeout(brief)
            .callTimeout(brief)
            .open()) {
      Response report = hasty.user(it).request().timeout(Duration.ofMinutes(1)).get("/report");

      assertThat(report.text()).isEqualTo("done");
    }
  }

  @Test
  void countsChecksOnFailingStatus() throws Exception {
    target.on("/bad", exchange -> Target.answer(exchange, 500, "oops"));

    user.request().check(HttpCheck.status(200), HttpCheck.bodyContains("hello")).get("/");
    assertThat(it.failedChecks()).isEmpty();
    assertThatThrownBy(() -> user.request().check(HttpCheck.status(200)).get("/bad"))
        .isInstanceOf(HttpStatusException.class);

    assertThat(it.checks())
        .containsExactly("GET /: status", "GET /: body contains", "GET /bad: status");
    assertThat(it.failedChecks()).containsExactly("GET /bad: status");
  }

  @Test
  void failsStepOnUnmetRequirement() throws Exception {
    user.step("good").require(HttpCheck.status(200)).get("/");

    assertThatThrownBy(
            () ->
                user.step("bad")
                    .require(HttpCheck.header("Content-Type", "text/html"), HttpCheck.status(200))
                    .get("/"))
        .isInstanceOf(io.orcastrike.api.RequirementException.class)
        .hasMessage("required: header Content-Type, expected text/html, was missing");
    assertThat(it.failedSteps()).containsExactly("bad");
    assertThat(it.checks()).containsExactly("good: status", "bad: header Content-Type");
  }

  @Test
  void decompressesBody() throws Exception {
    target.on(
        "/z",
        exchange ->
            Target.answer(exchange, 200, gzip("x".repeat(99_000)), "Content-Encoding", "gzip"));

    assertThat(user.get("/z").text()).hasSize(99_000).matches("x+");
    assertThat(user.head("/z").text()).isEmpty();
  }

  @Test
  void failsStepIfBodyIsEvidentlyUndecodable() throws Exception {
    for (String encoding : List.of("zstd", "gzip")) {
      String path = "/" + encoding;
      target.on(path, exchange -> Target.answer(exchange, 200, "x", "Content-Encoding", encoding));

      assertThatThrownBy(() -> user.get(path)).hasMessageContaining(encoding);
      user.head(path);
      user.step("discarded").discardBody().get(path);
    }

    assertThat(it.failedSteps()).containsExactly("GET /zstd", "GET /gzip");
  }

  @Test
  void readsTextAndJsonInDeclaredCharset() throws Exception {
    byte[] latin = "{\"name\":\"caf\u00e9\"}".getBytes(ISO_8859_1);
    target.on(
        "/latin",
        exchange ->
            Target.answer(
                exchange, 200, latin, "Content-Type", "application/json; charset=ISO-8859-1"));

    Response response = user.get("/latin");

    assertThat(response.text()).isEqualTo("{\"name\":\"caf\u00e9\"}");
    assertThat(response.json("/name")).hasValue("caf\u00e9");
  }

  @Test
  void appliesBodyLimitAfterDecompression() throws Exception {
    target.on("/long", exchange -> Target.answer(exchange, 200, "y".repeat(100_001)));
    target.on(
        "/bomb",
        exchange ->
            Target.answer(exchange, 200, gzip("x".repeat(5_000_000)), "Content-Encoding", "gzip"));

    for (String path : new String[] {"/long", "/bomb"}) {
      assertThatThrownBy(() -> user.request().require(HttpCheck.bodyContains("x")).get(path))
          .isInstanceOf(IOException.class)
          .hasMessage(
              "response body exceeds 100,000 bytes: use streaming(...), discardBody() or maxBody(...) (GET %s)"
                  .formatted(path));
    }
    assertThatThrownBy(user.get("/bomb")::text).hasMessageContaining("exceeds 100,000 bytes");
  }

  @Test
  void failsForADamagedCompressedBodyOnlyIfItIsRead() throws Exception {
    byte[] whole = gzip("<p>{}".repeat(1_000));
    byte[] garbled = whole.clone();
    garbled[whole.length - 6] ^= 1; // in the checksum

    for (byte[] body : List.of(garbled, Arrays.copyOf(whole, whole.length - 12))) {
      String path = "/" + body.length;
      target.on(path, exchange -> Target.answer(exchange, 200, body, "Content-Encoding", "gzip"));
      Response unread = user.request().require(HttpCheck.status(200)).get(path);

      List<ThrowingCallable> reads =
          List.of(
              unread::text,
              unread::page,
              () -> unread.json("/a"),
              () -> unread.json(Map.class),
              () -> user.request().check(HttpCheck.pageLacks(".error")).get(path),
              () -> user.step("required").require(HttpCheck.bodyContains("p")).get(path));
      assertThat(reads)
          .allSatisfy(read -> assertThatThrownBy(read).hasMessageContaining("cannot decode gzip"));
    }
    assertThat(it.failedSteps()).containsExactly("required", "required");
  }

  @Test
  void failsForAnUnreadCompressedBodyThatIsCutOffWithItsConnection() throws Exception {
    byte[] whole = gzip("x".repeat(1_000));
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Http plain =
            Http.to("http://127.0.0.1:" + server.getLocalPort()).sharedConnections(1).open()) {
      FutureTask<Response> call = new FutureTask<>(() -> plain.unmeasured().get("/"));
      FutureTask<Response> step = new FutureTask<>(() -> plain.user(it).get("/"));
      for (FutureTask<Response> each : List.of(call, step)) {
        Thread.startVirtualThread(each);
        try (Socket client = server.accept()) {
          OutputStream out = client.getOutputStream();
          out.write("HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\n\r\n".getBytes(UTF_8));
          out.write(whole, 0, whole.length - 12);
          client.shutdownOutput();

          assertThatThrownBy(each::get).hasMessageContaining("cannot decode gzip");
        }
      }
    }
    assertThat(it.failedSteps()).containsExactly("GET /");
  }

  @Test
  void acceptsBodyExactlyAtLimit() throws Exception {
    target.on("/limit", exchange -> Target.answer(exchange, 200, "y".repeat(100_000)));
    target.on(
        "/zlimit",
        exchange ->
            Target.answer(exchange, 200, gzip("x".repeat(100_000)), "Content-Encoding", "gzip"));

    assertThat(user.get("/limit").body()).hasSize(100_000);
    assertThat(user.get("/zlimit").body()).hasSize(100_000);
  }

  @Test
  void discardsABodyOfAnyLength() throws Exception {
    target.on("/long", exchange -> Target.answer(exchange, 200, "y".repeat(500_000)));

    Response response = user.request().discardBody().get("/long");

    assertThat(it.steps()).contains("GET /long > body");
    assertThatThrownBy(response::body)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageEndingWith("(GET /long)");
    user.get("/");
    assertThat(target.asked()).extracting(Target.Asked::from).containsOnly(target.last().from());
  }

  @Test
  void streamsDecodedBodyWithinStep() throws Exception {
    target.on(
        "/z",
        exchange ->
            Target.answer(exchange, 200, gzip("x".repeat(300_000)), "Content-Encoding", "gzip"));
    List<Integer> read = new ArrayList<>();

    user.step("z").streaming(body -> read.add(body.readAllBytes().length)).get("/z");

    assertThat(read).containsExactly(300_000);
    assertThat(it.steps()).containsExactly("z", "z > connect", "z > first byte", "z > body");
  }

  @Test
  void streamsOnlyAcceptedResponses() {
    target.on("/bad", exchange -> Target.answer(exchange, 500, "oops"));
    List<Integer> read = new ArrayList<>();

    assertThatThrownBy(() -> user.request().streaming(body -> read.add(body.read())).get("/bad"))
        .isInstanceOf(HttpStatusException.class);
    assertThat(read).isEmpty();
  }

  @Test
  void readsTextInContentTypeCharset() throws Exception {
    target.on(
        "/utf16",
        exchange ->
            Target.answer(
                exchange,
                200,
                "ü".getBytes(UTF_16LE),
                "Content-Type",
                "text/plain; Charset=\"UTF-16LE\""));
    target.on(
        "/odd",
        exchange -> Target.answer(exchange, 200, "ü", "Content-Type", "text/plain;charset=odd?"));

    assertThat(user.get("/utf16").text()).isEqualTo("ü");
    assertThat(user.get("/odd").text()).isEqualTo("ü");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          windows-1252 | text/html                     | ''
          windows-1252 | text/html; charset=ISO-8859-1 | ''
          ISO-8859-15  | text/html                     | <META Charset=iso-8859-15>
          ISO-8859-15  | text/plain                    | <meta charset=iso-8859-15>
          ISO-8859-15  | text/html                     | <meta http-equiv=Content-Type content="text/html; charset=latin9">
          ISO-8859-15  | text/xml                      | <?xml version="1.0" encoding="ISO-8859-15"?>
          UTF-16BE     | text/html; charset=koi8-r     | \uFEFF
          UTF-8        | text/html; charset=koi8-r     | \uFEFF
          UTF-8        | text/html; charset=utf-8      | <meta charset=koi8-r>
          UTF-8        | text/html                     | <!-- <meta charset=koi8-r> -->
          UTF-8        | text/html                     | <meta name=about content="charset=koi8-r">
          UTF-8        | text/plain                    | Write <meta charset=koi8-r>
          UTF-8        | text/html                     | ''
          UTF-8        | text/html                     | A damaged \uFFFD
          windows-1252 | text/html                     | CAFÉ’s bytes are valid UTF-8
          """)
  void readsTextAndPageInOneCharset(String charset, String type, String start) throws Exception {
    byte[] body = (start + "<p>Grüße, 5 €</p>").getBytes(charset);
    target.on("/page", exchange -> Target.answer(exchange, 200, body, "Content-Type", type));

    Response response = user.request().require(HttpCheck.bodyContains("Grüße, 5 €")).get("/page");

    assertThat(response.text()).isEqualTo(start.replace("\uFEFF", "") + "<p>Grüße, 5 €</p>");
    assertThat(response.page().text("p")).isEqualTo("Grüße, 5 €");
    for (String part : List.of("ß", "Ã", "\u009f", "â", "\uFEFF", "\uFFFD", "?", "\uD83D", "")) {
      assertThat(HttpCheck.bodyContains(part).passes(response))
          .as(part)
          .isEqualTo(response.text().contains(part));
    }
  }

  @Test
  void keepsExpectedValuesOutOfTheNamesOfChecks() throws Exception {
    for (String value : List.of("a", "b")) {
      user.step("s")
          .check(
              HttpCheck.header("Vary", value),
              HttpCheck.bodyContains(value),
              HttpCheck.bodyMatches(value),
              HttpCheck.pageLacks(value),
              HttpCheck.redirectedTo("/" + value),
              HttpCheck.json("/name", value))
          .get("/");
    }

    assertThat(it.checks())
        .containsOnly(
            "s: header Vary",
            "s: body contains",
            "s: body matches",
            "s: page lacks",
            "s: redirected",
            "s: json /name");
  }

  @Test
  void tellsChecksOfOneKindApartAndNotesWhyTheyFailed() throws Exception {
    user.step("s")
        .require(HttpCheck.bodyContains("hello"))
        .check(HttpCheck.bodyContains("tea"), HttpCheck.that("created", HttpCheck.status(201)))
        .get("/");

    assertThat(it.events())
        .filteredOn(IterationEvent.Check.class::isInstance)
        .containsExactly(
            new IterationEvent.Check("s: body contains", true, ""),
            new IterationEvent.Check(
                "s: body contains #2", false, "expected tea, was not found in 5 bytes"),
            new IterationEvent.Check("created", false, "expected 201, was 200"));
  }

  @Test
  void acceptsARequiredStatusThatHasAName() throws Exception {
    target.on("/account", exchange -> Target.answer(exchange, 401, ""));

    user.request().require(HttpCheck.that("locked", HttpCheck.status(401))).get("/account");

    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void checksJson() throws Exception {
    target.on("/json", exchange -> Target.answer(exchange, 200, "{\"total\": 42, \"a\": [1]}"));
    target.on("/html", exchange -> Target.answer(exchange, 200, "<html>"));

    user.request()
        .check(
            HttpCheck.json("/total", 42),
            HttpCheck.json("/a", List.of(1)),
            HttpCheck.json("/total", 43),
            HttpCheck.that("open", response -> response.json("/open").isPresent()))
        .get("/json");
    assertThat(it.failedChecks()).containsExactly("GET /json: json /total #2", "open");

    user.request().check(HttpCheck.json("/total", 42)).get("/html");
    assertThatThrownBy(() -> user.request().require(HttpCheck.json("/total", 42)).get("/html"))
        .message()
        .startsWith("required: json /total, expected 42, invalid JSON body: Unexpected character");
    assertThat(it.failedChecks()).hasSize(4);
  }

  @Test
  void comparesJsonByTypeAndValue() throws Exception {
    record Item(String id, double price) {}
    String body = "{\"price\": 1.50, \"id\": \"1\"}";
    target.on("/json", exchange -> Target.answer(exchange, 200, body));
    Response response = user.get("/json");

    assertThat(HttpCheck.json("/id", "1").passes(response)).isTrue();
    assertThat(HttpCheck.json("", new Item("1", 1.5)).passes(response)).isTrue();
    assertThat(HttpCheck.json("/price", "1.50").passes(response)).isFalse();
    assertThat(HttpCheck.json("/id", 1).passes(response)).isFalse();
    assertThat(HttpCheck.json("/id", 1).found(response)).isEqualTo("expected 1, was \"1\"");
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }
}
