package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.orcastrike.importer.Dialogue.Message;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records a {@link Dialogue} with one session, id and password, and replays it with others: the
 * test must send what a browser would send then.
 */
@Tag("slow")
class ReplayTest {
  @TempDir Path folder;

  @Test
  void expectsEachRedirectToALoginPage() throws Exception {
    String source =
        replay(
            """
            GET /account
            302 | Location: /gate
            GET /gate
            200 | $HTML | <form method=post action=/in><input type=password name=kennwort></form>
            POST /in | $FORM | kennwort=$P
            200 | $HTML | hello
            GET /admin
            302 | Location: /staff
            GET /staff
            200 | $HTML | <form method=post action=/staff><input type=password name=pin></form>
            """);

    assertThat(source).contains("acceptStatus(302", "redirectedTo(\"/staff\")");
  }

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
  void readsUserFromColumnWithSeparatorInItsName() throws Exception {
    replay("POST /in | $FORM | form%7Cuser=ann&password=$P\n200");
  }

  @Test
  void writesSharedHeadersOnce() throws Exception {
    String call = "GET /a | Authorization: Bearer $S | Tenant: shop\n200\n";

    assertThat(replay("POST /token\n200 | $S\n" + call.repeat(3))).containsOnlyOnce("Tenant");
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
            GET /Items(1$N)/card$2$N?ids=1$N,2$N&q=%C3%A4+in%20(2$N)&row_2$N=x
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
        .contains("step(\"note.create\")", "step(\"remove\")", "json(\"/deleted\", 1)")
        .contains("redirectedTo(\"/index.php?do=list&last\")", "arrivalRate(perSecond(rate))")
        .containsOnlyOnce("\"/job\"")
        .containsOnlyOnce("\"/file\"")
        .doesNotContain("recorded value", "newest of a list");
  }

  @Test
  void followsIdInElementWithPrefix() throws Exception {
    replay(
        """
        POST /notes
        200 | $HTML | <fb:like href=/notes/$N></fb:like>
        GET /notes/$N
        200
        """);
  }

  @Test
  void takesLinkForLinkAlthoughFormHasItsPath() throws Exception {
    String search =
        "<form action=/index.php><input name=search><input type=hidden name=title"
            + " value=Search></form>";
    String source =
        replay(
            """
            GET /
            200 | $HTML | %1$s<a href='/index.php?title=Tea&amp;action=edit'>Edit</a>
            GET /index.php?title=Tea&action=edit
            200 | $HTML | %1$s<a href='?search=milk&amp;title=Search#top'>Milk</a>
            GET /index.php?search=milk&title=Search
            200 | $HTML | %1$s
            GET /index.php?title=Typed
            200 | $HTML | %1$s
            GET /index.php?search=sugar&title=Search
            200
            """
                .formatted(search));

    assertThat(source).containsOnlyOnce(".submit(").contains(".with(\"search\", \"sugar\")");
  }

  @Test
  void readsLinkFromPageIfItsValuesMayChange() throws Exception {
    String source =
        replay(
            """
            GET /
            200 | $HTML | <a href='/w?title=Milk&amp;rev=3'></a><a href='/w?title=Tea_(hot)&amp;rev=$N#top'></a>
            GET /w?title=Tea_(hot)&rev=$N
            200 | $HTML | <a href='./topic/$N;jsessionid=$S?page=2'></a><a href='./topic/$N?page=3'></a>
            GET /topic/$N;jsessionid=$S?page=2
            200 | $HTML | <a href='/out?token=t$N&amp;to=/home'></a>
            GET /out?token=t$N&to=/home
            200 | $HTML | <a href='/in?next=a&amp;n$S=1'></a>
            GET /in?next=a&n$S=1
            200
            """);

    assertThat(source).contains("step(\"GET /w\")").doesNotContain("recorded value");
  }

  @Test
  void keepsOnlyTheNumberThatTellsLinksApart() throws Exception {
    String source =
        replay(
            """
            GET /
            200 | $HTML | <a href='/w?rev=$N&amp;section=1'></a><a href='/w?rev=$N&amp;section=2'></a>
            GET /w?rev=$N&section=2
            200 | $HTML | <a href='/items/7?token=a$S'></a><a href='/items/8?token=b$S'></a>
            GET /items/8?token=b$S
            200
            """);

    assertThat(source)
        .contains("8 (from the w page) in GET /items/8")
        .doesNotContain("newest of a list");
  }

  @Test
  void takesSingleHiddenVersionForNoList() throws Exception {
    String source =
        replay(
            """
            POST /save
            200 | $HTML | <form><input type=hidden name=rev value=$N></form>
            POST /comment | $FORM | rev=$N
            200
            """);

    assertThat(source).doesNotContain("newest of a list", "users(1)");
  }

  @Test
  void takesTextFieldBeforePasswordForUserName() throws Exception {
    String source =
        replay(
            """
            GET /
            200 | $HTML | <form method=post action=/in><input name=realm><input name=u>\
            <input type=hidden name=do value=in><input type=password name=p><input name=note></form>
            POST /in | $FORM | realm=home&u=ann&do=in&p=$P&note=hi
            200
            """);

    assertThat(source).containsOnlyOnce("it.row(users)").contains("it.row(users).text(\"u\")");
  }

  @Test
  void prefersCreatedIdToOnlyLinkOfList() throws Exception {
    String source =
        replay(
            """
            POST /notes
            201 | $JSON | {"id": $N}
            GET /notes
            200 | $HTML | <a href='/notes/$N?tab=2'></a>
            GET /notes/$N?tab=2
            200
            """);

    assertThat(source).contains("\"/notes/{id}\", noteId");
  }

  @Test
  void readsHiddenFieldThatScriptSends() throws Exception {
    replay(
        """
        GET /
        200 | $HTML | <form><input type=hidden name='page[rev]' value=$N></form>
        POST /api | $FORM | page%5Brev%5D=$N&text=new
        200
        """);
  }

  private String replay(String dialogue) throws Exception {
    Path har =
        Dialogue.recorded(dialogue).save(folder.resolve("visit.har"), "http://recorded.example");
    TestFromRecording test = TestFromRecording.ofHar(har, "Test0", List.of(), false);
    String source = test.source();
    assertThat(source).doesNotContain("0ldSession", "hunter");
    // A comment may name a recorded request, but the code must not use its ids.
    assertThat(source.lines().filter(line -> !line.strip().startsWith("//")))
        .noneMatch(line -> line.contains("417"));
    assertThat(test.secrets()).isSubsetOf("password");

    List<Message> expected =
        Dialogue.parse(dialogue, Map.of("S", "newSession9876543", "N", "5", "P", "sesame"))
            .messages();
    List<Message> seen = new CopyOnWriteArrayList<>();
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", exchange -> respond(exchange, expected, seen));
    server.start();
    try {
      String target = "http://127.0.0.1:" + server.getAddress().getPort();
      CompiledTests.of(List.of(test), folder).run(0, Map.of("target", target), _ -> "sesame");
    } finally {
      server.stop(0);
    }
    assertThat(seen).as("%s", source).containsExactlyElementsOf(expected);
    return source;
  }

  private static void respond(HttpExchange exchange, List<Message> expected, List<Message> seen)
      throws IOException {
    Map<String, String> headers = new LinkedHashMap<>(expected.get(seen.size()).headers());
    headers.replaceAll((name, _) -> exchange.getRequestHeaders().getFirst(name));
    String head = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    seen.add(
        new Message(head, headers, new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
    Message response = expected.get(seen.size());
    seen.add(response);
    response.headers().forEach(exchange.getResponseHeaders()::add);
    exchange.sendResponseHeaders(
        Integer.parseInt(response.head()), response.body().isEmpty() ? -1 : 0);
    exchange.getResponseBody().write(response.body().getBytes(UTF_8));
    exchange.close();
  }
}
