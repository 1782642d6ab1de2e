package io.orcastrike.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.importer.TestFromRecording;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Records a dialogue with one session, id and password, and replays it with others: the test must
 * send what a browser would send then. A line is a request or a response, with headers and a body
 * after each " | ".
 */
class TestFromRecordingTest {
  @TempDir Path folder;

  @Test
  void fillsFormsAsRecorded() throws Exception {
    String source =
        replay(
            """
            GET /
            200 | $HTML | <form id='a:b' method=post action='/in;jsessionid=$S'><input name=j_username>\
            <input type=password name=kennwort></form>
            POST /in;jsessionid=$S | $FORM | j_username=ann&kennwort=$P
            200 | $HTML | <form method=post action=/cart><input type=hidden name=item value=a$S></form>\
            <form method=post action=/cart><input type=hidden name=item value=b$S>\
            <input type=checkbox name=tag value=x><input type=checkbox name=tag value=y>\
            <textarea name=note></textarea><button name=drop></button><button name=buy></button></form>
            POST /cart | $FORM | item=b$S&tag=x&tag=y&note=one%0D%0Atwo&buy=
            302 | Location: /cart/$N
            GET /cart/$N
            200 | $HTML | thanks
            GET /cart/$N/bill?with=a&with=b
            200
            """);

    assertThat(source).contains("it.row(users).text(\"j_username\")").doesNotContain("\"item\"");
  }

  @Test
  void sendsCheckboxesAsRecorded() throws Exception {
    String source =
        replay(
            """
            GET /
            200 | $HTML | <form method=post action=/save><input type=checkbox name=news checked>\
            <input type=checkbox name=size value=s checked><input type=checkbox name=size value=m checked>\
            <input type=checkbox name=size value=l>\
            <input type=checkbox name=tag value=x checked><input type=checkbox name=tag value=y checked>\
            <input type=hidden name=ok value=0><input type=checkbox name=ok value=1>\
            <input type=hidden name=off value=0><input type=checkbox name=off value=1 checked>\
            <input type=checkbox name=net value=true><input type=hidden name=net value=false></form>
            POST /save | $FORM | size=s&size=m&size=l&tag=y&ok=0&ok=1&off=0&net=true&net=false
            200
            """);

    assertThat(source).contains(".without(\"news\")");
  }

  @Test
  void supportsBodyLongerThanStringLiteralLimit() throws Exception {
    String text = "an orca: 🐋 ".repeat(8_000);
    replay(
        """
        POST /notes | Content-Type: application/json | {"text":"%s","password":"$P"}
        200
        POST /notes | Content-Type: text/plain | %s
        200
        """
            .formatted(text, text));
  }

  @Test
  void correlatesValuesInAnyLocationAndEncoding() throws Exception {
    replay(
        """
        GET /
        200 | $HTML | Set-Cookie: XSRF-TOKEN=c$S%3D | <p data-crumb='d$S&#43;'><a href='/a?k=none'>\
        <a href='/b?at=t$S&k=e$S%2F'><a href='/c?k=e$S%2F'><script>f({"nonce":"f$S\\/"})</script>
        GET /c?k=e$S%2F&n=f$S%2F | Jenkins-Crumb: d$S+ | Cookie: XSRF-TOKEN=c$S%3D | X-XSRF-TOKEN: c$S=
        302 | Location: /app#state=1&code=g$S
        GET /app
        200 | $HTML | app
        POST /token | $FORM | code=g$S&token_type_hint=any
        200 | $JSON | {"token": "h$S\\u003d", "files": [{"id": "i$S"}]}
        PROPFIND /files/i$S
        200
        POST /orders | Authorization: Token h$S=
        201 | $JSON | {"count": $N, "id": $N}
        PUT /orders/$N | $JSON | {"order_id":$N,"note":null,"off":"5%","q":"{ file(id: \\"i$S\\") }"}
        201 | Location: /bills/j$S
        GET /bills/j$S
        200
        """);
  }

  @Test
  void replacesPasswordWithSecretInAnyBody() throws Exception {
    replay(
        """
        POST /a | $JSON | {"email":"ann","password":"$P","otp":null,"a":"","b":"\\"","c":"$S"}
        200
        POST /b | Content-Type: text/xml | <in><w:Password Type="text">$P</w:Password></in>
        200
        POST /c | $JSON | {"query":"mutation { logIn(password: \\"$P\\") }"}
        200
        GET /d?pwd=$P
        200
        """
            .replace("$S", "long, ".repeat(30)));
  }

  @Test
  void writesSharedHeadersOnce() throws Exception {
    String call = "GET /a | Authorization: Bearer $S | Tenant: shop\n200\n";

    assertThat(replay("POST /token\n200 | $S\n" + call.repeat(3))).containsOnlyOnce("Tenant");
  }

  @Test
  void doesNotCorrelateUnrelatedNumbers() throws Exception {
    record("POST /orders\n201 | $JSON | {\"id\": 1}\nGET /users/1?page=1&f={a}^\n200", "http://a");

    assertThat(source(false))
        .contains(".rawQuery(\"page=1&f={a}^\")", ".get(\"/users/{id}\", \"1\")");
  }

  @Test
  void followsCreatedIdsWhereverTheyAppear() throws Exception {
    String source =
        replay(
            """
            POST /lists/new | $FORM | name=home
            302 | Location: /lists/$N;jsessionid=AB12
            GET /lists/$N;jsessionid=AB12
            200 | $HTML | list
            POST /lists/$N/items | $FORM | name=milk
            200 | $HTML | <a href='items/2/edit'></a><a href='items/1$N/edit'></a>
            GET /lists/$N/items/1$N/edit
            200 | $HTML | item
            POST /tickets | $FORM | title=help
            200 | $JSON | {"redirect":"\\/tickets\\/2$N#comment-3$N"}
            PUT /comments/3$N.json | $JSON | {"ticket":2$N,"list":"/lists/$N","count":2}
            204
            POST /notes | Content-Type: text/xml | <note><ticketId>2$N</ticketId></note>
            204
            GET /notes?itemIds=2%2C1$N
            200 | $JSON | [{"id":4$N},{"id":3}]
            DELETE /notes/4$N
            204
            POST /tags | $FORM | name=red
            200 | $HTML | <form method=post action='/tags/drop?id=3'><input name=why></form>\
            <form method=post action='/tags/drop?id=5$N'><input name=why>\
            <button name=back></button><button formaction='/tags/drop?id=5$N&now'>Now</button></form>
            POST /tags/drop?id=5$N&now | $FORM | why=old
            201 | Location: /reports/R-$N
            GET /reports/R-$N
            200
            """);

    assertThat(source)
        .contains("String listId = firstId(createdList.uri()", "user.step(\"delete note\")")
        .contains("id=\" + tagId + \"']", "// newest of a list, perhaps of another visit: noteId")
        .contains(".load(\"visitors\", users(1)", "user.forgetCookies()")
        .doesNotContain("not found in any response");
  }

  @Test
  void followsWhatWritesIntroducedAsWholeTokens() throws Exception {
    String source =
        replay(
            """
            POST /rpc | $JSON | {"jsonrpc":"2.0","id":1,"method":"note.create"}
            200 | $JSON | {"jsonrpc":"2.0","id":1,"result":1$N}
            POST /cards
            200 | $HTML | <li id=card-2$N>milk</li>
            GET /Items(1$N)?ids=1$N,2$N&q=%C3%A4+in%20(2$N)&row_2$N=x
            200 | ETag: "$N"
            PUT /a | If-Match: "$N" | $JSON | {"at":{"1$N":2},"params":[2$N],"filter":"n in (1$N)"}
            200 | $JSON | {"deleted":1}
            POST /b | $FORM | qty%5B2$N%5D=3&pw=$P
            204
            GET /index.php?do=remove&line=2$N
            302 | Location: /index.php?do=list&last=2$N
            GET /index.php?do=list&last=2$N
            200
            GET /job
            200 | $JSON | {"at":1,"state":"queued"}
            GET /job
            200 | $JSON | {"at":2,"state":"running"}
            GET /job
            200 | $JSON | {"at":3,"state":"done"}
            GET /file
            404
            GET /file
            200
            """);

    assertThat(source)
        .contains("step(\"note.create\")", "step(\"remove\")", "json(\"/deleted\", \"1\")")
        .contains("redirectedTo(\"/index.php?do=list&last\")", "arrivalRate(perSecond(rate))")
        .containsOnlyOnce("\"/job\"")
        .containsOnlyOnce("\"/file\"")
        .doesNotContain("recorded value", "newest of a list");
  }

  @Test
  void marksWhatWritesReturnedUnlessItIsFollowed() throws Exception {
    record(
        """
        POST /a
        200 | $JSON | {"result": 4, "message": "saved as 815"}
        POST /b | $JSON | {"filter":"n in (4, 815, 8150, 1.815)"}
        200
        """,
        "http://a");

    assertThat(source(false).lines().filter(line -> line.contains("recorded value")))
        .map(line -> line.replaceFirst(".*perhaps created by the visit: ", ""))
        .containsExactly("4 in POST /b", "815 in POST /b");
  }

  @Test
  void tellsShortIdsApartByWhatTheyIdentify() throws Exception {
    record(
        """
        GET /
        200 | $HTML | <a href=/users/1></a><a href=/users/2></a>
        POST /orders
        201 | $JSON | {"id": 1}
        POST /orders
        201 | $JSON | {"id": 2}
        GET /orders/2
        200
        GET /users/2/orders/1
        200
        GET /bills/1
        200
        GET /shops/9
        200
        """,
        "http://a");

    assertThat(source(false))
        .containsSubsequence(
            "String orderId = createdOrder.json(\"/id\")",
            "String secondOrderId = secondCreatedOrder.json(\"/id\")",
            "\"/orders/{id}\", secondOrderId);\n"
                + "    user.get(\"/users/{id}/orders/{id}\", \"2\", orderId)",
            "// recorded value, perhaps created by the visit: 1 in GET /bills/1",
            "// recorded value, not found in any response: 9 in GET /shops/9");
  }

  @Test
  void requiresRecordedOutcomeOfEachWrite() throws Exception {
    record(
        """
        GET /
        200 | $HTML | <form method=post action=/a><input name=n></form>\
        <form method=post action=/b><input name=n><button name=x></button><button>Go</button></form>
        POST /a | $FORM | n=1
        303 | Location: /done/7?saved=1
        GET /done/7?saved=1
        200 | $HTML | done
        POST /b | $FORM | n=2
        200 | $HTML | thanks
        POST /c
        200 | $JSON | {"ok": true, "data": {}}
        DELETE /d
        409
        """,
        "http://a");

    assertThat(source(false))
        .containsSubsequence(
            ".require(redirectedTo(\"/done/{id}?saved\"))",
            ".require(status(200), notRedirected(), pageLacks(\"[name='n']\"))",
            ".press(\"Go\")",
            ".require(status(200), notRedirected(), json(\"/ok\", \"true\"), NO_JSON_ERRORS)",
            ".require(status(409))");
  }

  @Test
  void leavesOutThirdPartiesAndNamesOtherHosts() throws Exception {
    record(
        """
        GET http://shop.test/
        200 | $HTML
        GET http://ads.test/frame
        200 | $HTML
        GET http://login.test/in
        200 | $HTML | <input type=password name=pw>
        POST http://login.test/in | $FORM | pw=$P
        204
        POST http://shop.test/pay
        302 | Location: http://bank.test/pay
        GET http://bank.test/pay
        200 | $HTML
        GET http://api.test/stock
        200 | $JSON | {}
        """,
        "");

    TestFromRecording test =
        TestFromRecording.ofHar(folder.resolve("visit.har"), "ATest", List.of("api.test"), false);

    assertThat(test.leftOut()).containsOnlyKeys("calls to ads.test", "calls to bank.test");
    assertThat(test.hosts())
        .isEqualTo(Map.of("loginHost", "http://login.test", "apiHost", "http://api.test"));
    assertThat(test.source())
        .contains(
            ".restrictTo(target, loginHost, apiHost)", "(apiHost + \"/stock\")", ".status(302 ")
        .doesNotContain("ads.test", "bank.test");
  }

  @Test
  void givesLongVisitsTimeToFinish() throws Exception {
    record("GET /a\n200\nGET /b\n200", "http://a");
    Path har = folder.resolve("visit.har");
    Files.writeString(har, Files.readString(har).replaceFirst("10:00:00", "09:58:48"));

    assertThat(source(false))
        .contains("pause(ofSeconds(72))", "\"duration\", ofSeconds(150)", "grace(ofSeconds(210))");
  }

  @Test
  void readsCsrfCookieStrippedByChrome() throws Exception {
    record("GET /\n200 | $HTML\nPOST /a | X-XSRF-TOKEN: abcd1234\n200", "http://a");

    assertThat(source(false)).contains("user.cookie(\"XSRF-TOKEN\")");
  }

  @Test
  void loadsResourcesOnRequestAndSkipsStreams() throws Exception {
    record("GET /\n200 | $HTML\nGET /news\n200 | Content-Type: text/event-stream", "http://a");

    assertThat(source(true)).contains(".withResources().get(\"/\")").doesNotContain("/news");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://a/ -u ann:hunter2",
        "http://ann:hunter2@a/",
        "http://a/ -b session=hunter2",
        "http://a/ -H 'apikey: hunter2'",
        "http://a/ -d 'user[pass]=hunter2'",
        "http://a/ -H 'content-type: application/json' -d '{\"pin\": {\"value\": \"hunter2\"}}'",
        "http://a/ -H 'content-type: multipart/form-data; boundary=b' --data-raw $'--b\\r\\n"
            + "Content-Disposition: form-data; name=\"pw\"\\r\\n\\r\\nhunter2\\r\\n--b--\\r\\n'"
      })
  void replacesCurlCredentialsWithSecrets(String arguments) {
    TestFromRecording test = TestFromRecording.ofCurl("curl " + arguments, "ATest");

    assertThat(test.secrets()).hasSize(1);
    assertThat(test.source() + test.users()).doesNotContain("hunter2");
  }

  private record Message(String head, Map<String, String> headers, String body) {
    static Message parse(String line) {
      String[] parts =
          line.replace("$HTML", "Content-Type: text/html")
              .replace("$JSON", "Content-Type: application/json")
              .replace("$FORM", "Content-Type: application/x-www-form-urlencoded")
              .split(" \\| ", -1);
      Map<String, String> headers = new LinkedHashMap<>();
      String body = "";
      for (String part : List.of(parts).subList(1, parts.length)) {
        if (part.matches("[\\w-]+: .*")) {
          headers.put(part.split(": ", 2)[0], part.split(": ", 2)[1]);
        } else {
          body = part;
        }
      }
      return new Message(parts[0], headers, body);
    }

    ObjectNode addTo(ObjectNode entry, String name, String bodyName) {
      ObjectNode node = entry.putObject(name);
      ArrayNode all = node.putArray("headers");
      headers.forEach((key, value) -> all.addObject().put("name", key).put("value", value));
      node.putObject(bodyName).put("text", body);
      return node;
    }
  }

  private static List<Message> messages(String dialogue, String session, String id, String secret) {
    String text = dialogue.replace("$S", session).replace("$N", id).replace("$P", secret);
    return text.lines().map(Message::parse).toList();
  }

  private void record(String dialogue, String url) throws IOException {
    List<Message> messages = messages(dialogue, "0ldSession0123456", "417", "hunter");
    ObjectNode har = new ObjectMapper().createObjectNode();
    ArrayNode entries = har.putObject("log").putArray("entries");
    for (int i = 0; i < messages.size(); i += 2) {
      ObjectNode entry = entries.addObject().put("startedDateTime", "2026-12-21T10:00:00Z");
      String[] head = messages.get(i).head().split(" ", 2);
      messages
          .get(i)
          .addTo(entry, "request", "postData")
          .put("method", head[0])
          .put("url", url + head[1]);
      Message response = messages.get(i + 1);
      response.addTo(entry, "response", "content").put("status", response.head());
    }
    Files.writeString(folder.resolve("visit.har"), har.toString());
  }

  private String source(boolean withResources) throws IOException {
    return TestFromRecording.ofHar(folder.resolve("visit.har"), "ATest", List.of(), withResources)
        .source();
  }

  private String replay(String dialogue) throws IOException {
    record(dialogue, "http://recorded.example");
    TestConsole console = new TestConsole().in(folder).with("ORCA_SECRET_PASSWORD", "sesame");
    assertThat(console.run("import", "visit.har")).as(console.err()).isZero();
    String source = Files.readString(folder.resolve("VisitTest.java"));
    assertThat(source).doesNotContain("0ldSession", "hunter");
    // A comment may name a recorded request, but the code must not use its ids.
    assertThat(source.lines().filter(line -> !line.strip().startsWith("//")))
        .noneMatch(line -> line.contains("417"));

    List<Message> expected = messages(dialogue, "newSession9876543", "5", "sesame");
    List<Message> seen = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> respond(exchange, expected, seen));
    server.start();
    try {
      String target = "target=http://localhost:" + server.getAddress().getPort();
      TestConsole check = console.again();
      assertThat(check.run("check", "--once", "VisitTest.java", "--param", target))
          .as("%s%s%s", source, check.out(), check.err())
          .isZero();
    } finally {
      server.stop(0);
    }
    assertThat(seen).as("%s", source).containsExactlyElementsOf(expected);
    return source;
  }

  private static void respond(HttpExchange exchange, List<Message> expected, List<Message> seen)
      throws IOException {
    Map<String, String> headers = new LinkedHashMap<>(expected.get(seen.size()).headers());
    headers.replaceAll((name, value) -> exchange.getRequestHeaders().getFirst(name));
    String head = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    seen.add(
        new Message(head, headers, new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
    Message response = expected.get(seen.size());
    seen.add(response);
    response.headers().forEach(exchange.getResponseHeaders()::add);
    exchange.sendResponseHeaders(Integer.parseInt(response.head()), 0);
    exchange.getResponseBody().write(response.body().getBytes(UTF_8));
    exchange.close();
  }
}
