package io.orcastrike.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.importer.internal.read.Field;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A visit must ask the server for what the browser asked for, with new values where it made them
 * up.
 */
@Tag("slow")
class SinglePageTest {
  private static final String ID = "f081f74e-eed0-4382-88e5-42059f516123";
  private static final Pattern UUID = Pattern.compile("[0-9a-f-]{36}");
  private static final long NOW = Dialogue.START.toEpochMilli();

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /orders | $JSON | {\"orderId\":\"$U\"}\n201 | $JSON | {\"orderId\":\"$U\"}",
        "POST /orders | $JSON | {\"id\":\"$U\"}\n201",
        "POST /orders | $FORM | order_uuid=$U\n201",
        "POST /checkout | $JSON | {\"orderId\":\"$U\"}\n201 | Location: /orders/$U",
        "POST /pay | $JSON | {\"idempotencyKey\":\"$U\"}\n201",
        "OPTIONS /orders/$U\n204\nPUT /orders/$U | $JSON | {\"id\":\"$U\"}\n201"
      })
  void makesUpAnIdInEachVisitAndUsesItAgain(String write) throws Exception {
    TestFromRecording test = imported(write + "\nGET /bills/$U.pdf?order=$U\n200");

    List<String> log = visit(test, 2);

    assertThat(log).hasSize(4).noneMatch(line -> line.contains(ID));
    assertThat(uuids(log.subList(0, 2)))
        .hasSize(1)
        .doesNotContainAnyElementsOf(uuids(log.subList(2, 4)));
    assertThat(marks(test)).contains("ids that are new in each visit");
  }

  @Test
  void makesUpAnIdThatIsConfirmedWithStatus200() throws Exception {
    assertThat(imported("POST /notes | $JSON | {\"id\":\"$U\"}\n200 | $JSON | [\"$U\"]").source())
        .doesNotContain(ID);
  }

  @Test
  void makesUpAnIdForEachThing() throws Exception {
    String other = ID.replace("f081", "aaaa");

    List<String> log =
        visit(imported("PUT /notes/$U\n201\nPUT /notes/%s\n201".formatted(other)), 1);

    assertThat(uuids(log)).hasSize(2).doesNotContain(ID, other);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /events | $JSON | {\"projectId\":\"$U\"}\n201 | $JSON | {\"projectId\":\"$U\"}",
        "POST /comments | $JSON | {\"parentCommentId\":\"$U\"}\n201",
        "POST /orders | $JSON | {\"shop\":{\"id\":\"$U\"}}\n201",
        "POST /orders/cancel | $JSON | {\"orderId\":\"$U\"}\n200 | $JSON | {\"orderId\":\"$U\"}",
        "POST /orders | $JSON | {\"orderId\":\"$U\"}\n200 | $JSON | {}",
        "POST /orders | $JSON | {\"orderId\":\"$U\"}\n409 | $JSON | {\"orderId\":\"$U\"}",
        "POST /track | $JSON | {\"id\":\"$U\"}\n200 | $JSON | {\"id\":\"$U\"}",
        "POST /events | Content-Type: text/plain | project $U\n201",
        "POST /subprojects | $JSON | {\"projectId\":\"$U\"}\n201",
        "POST /favorites | $JSON | {\"id\":\"$U\"}\n201 | $JSON | {\"id\":17}",
        "PUT /orders/$U\n200",
        "GET /projects/$U\n404\nPUT /projects/$U\n201",
        "GET /app.js\n200 | const project = '$U'\nPOST /projects | $JSON | {\"id\":\"$U\"}\n201"
      })
  void keepsAndMarksAnyOtherUuid(String dialogue) throws Exception {
    TestFromRecording test = imported(dialogue);

    assertThat(test.source()).contains(ID).doesNotContain("randomUUID");
    assertThat(marks(test)).contains("hard-coded values");
  }

  @Test
  void movesTheTimesOfAQueryWithTheClock() throws Exception {
    long seconds = NOW / 1_000;
    TestFromRecording test =
        imported(
            """
            GET /chart?from=%s&to=%s&phone=%s&_=%s
            200
            GET /logs?since=2026-12-21T09:59:00.000Z&until=%s000000&at=%s.000
            200
            GET /news?%s
            200
            GET /day?from=%s
            200
            """
                .formatted(
                    seconds - 3_600,
                    seconds,
                    seconds - 9_999,
                    NOW,
                    NOW,
                    seconds,
                    NOW - 2,
                    NOW - 3_600_000));

    long before = System.currentTimeMillis();
    List<String> log = visit(test, 1);
    long after = System.currentTimeMillis();

    long now = Long.parseLong(parameter(log.get(0), "_"));
    assertThat(now).isBetween(before, after);
    assertThat(log.get(0))
        .isEqualTo(
            "GET /chart?from=%s&to=%s&phone=%s&_=%s 200",
            now / 1_000 - 3_600, now / 1_000, seconds - 9_999, now);
    long later = Long.parseLong(parameter(log.get(1), "at").replace(".", ""));
    assertThat(later).isBetween(now, after);
    assertThat(parameter(log.get(1), "until")).isEqualTo(later + "000000");
    assertThat(Instant.parse(parameter(log.get(1), "since")).toEpochMilli())
        .isEqualTo(later - 60_000);
    assertThat(Long.parseLong(log.get(2).split("[? ]", -1)[2])).isBetween(later, after);
    assertThat(log.get(3)).isEqualTo("GET /day?from=%s 200", NOW - 3_600_000);
    assertThat(test.differences())
        .containsExactly("times that move with the clock: _, at, from, since, to, until, value");
  }

  @Test
  void repeatsAMadeUpValueWhereTheBrowserDid() throws Exception {
    String dialogue =
        """
        PUT /drafts?name=%1$s | Idempotency-Key: $U
        201
        PUT /drafts/%1$s | _at: 100-110 | Idempotency-Key: $U
        201
        """;
    TestFromRecording test = imported(dialogue.formatted(NOW));

    List<String> log = visit(test, 1);

    assertThat(log.getLast())
        .isEqualTo("PUT /drafts/%s 201", parameter(log.getFirst(), "name"))
        .doesNotContain("" + NOW);
    assertThat(test.source()).containsOnlyOnce("randomUUID").doesNotContain(ID);
  }

  @Test
  void waitsForAJobThatIsAskedForWithACacheBuster() throws Exception {
    String dialogue =
        """
        GET /job?_=%s
        200 | $JSON | {"state":"running"}
        GET /job?_=%s | _at: 100-110
        200 | $JSON | {"state":"done"}
        """;

    assertThat(visit(imported(dialogue.formatted(NOW, NOW + 100)), 1))
        .hasSize(4)
        .doesNotHaveDuplicates();
  }

  @Test
  void tracesATokenInBase64WithinACookie() throws Exception {
    String dialogue =
        "POST /session\n"
            + "200 | $JSON | {\"token\":\"a+$S/b==\"}\n"
            + "GET /me | Cookie: auth=Bearer%20a%2B$S%2Fb%3D%3D\n"
            + "200";

    assertThat(visit(imported(dialogue), 1))
        .endsWith("GET /me 200 auth=Bearer%20newToken%2F9876543210abcdef");
  }

  @Test
  void leavesOutACookieThatHasASecretBesideATracedId() throws Exception {
    TestFromRecording test =
        imported("GET /me\n200 | $JSON | {\"id\":\"$U\"}\nGET /cart | Cookie: remember=$U:$S\n200");

    assertThat(test.source()).doesNotContain("0ldSession");
    assertThat(test.differences()).singleElement().asString().endsWith(": remember");
  }

  @Test
  void keepsTimesThatAreIdsOrPositions() throws Exception {
    String dialogue =
        """
        POST /todos | $JSON | {"id":%1$s}
        204
        DELETE /todos?id=%1$s
        204
        GET /messages?ts=1700000000
        200 | $JSON | {"hasMore":true}
        GET /messages?ts=1690000000
        200 | $JSON | {"hasMore":false}
        """;

    assertThat(imported(dialogue.formatted(NOW)).source()).doesNotContain("Instant", "poll");
  }

  @Test
  void guessesThatScriptsSendTheTokenIfTheExportLacksCredentials() throws Exception {
    TestFromRecording test =
        imported(
            """
            POST /session
            200 | $JSON | {"token":"$S"}
            POST /settings | Sec-Fetch-Mode: cors
            204
            GET /help | Sec-Fetch-Mode: navigate
            200
            """);

    assertThat(test.source()).containsOnlyOnce(".bearer(token)");
    assertThat(test.differences()).anyMatch(each -> each.startsWith("Authorization is a guess"));
  }

  @Test
  void takesATimeFromTheResponseThatHadIt() throws Exception {
    String dialogue = "GET /feed\n200 | $JSON | {\"next\":%s}\nGET /feed?after=%s\n200";

    assertThat(imported(dialogue.formatted(NOW, NOW)).source())
        .contains("json(\"/next\")")
        .doesNotContain("Instant");
  }

  @Test
  void sendsWhatACacheAnsweredOnlyIfItIsNowhereElse() throws Exception {
    TestFromRecording test =
        imported(
            """
            GET /settings
            200
            GET /settings | _by: cache
            200
            GET /menu | _by: cache
            200
            GET /menu | _by: cache-storage
            200
            GET /news
            200
            GET /news
            200
            GET /gone
            0
            """);

    assertThat(visit(test, 1))
        .containsExactly("GET /settings 200", "GET /menu 200", "GET /news 200", "GET /news 200");
    assertThat(test.leftOut())
        .isEqualTo(Map.of("calls that a cache answered", 2, "requests that got no response", 1));
    assertThat(test.differences())
        .containsExactly("GET /menu: a cache answered it; the test sends it once");
  }

  @Test
  void asksWhetherACopyIsStillValidAsTheBrowserDid() throws Exception {
    TestFromRecording test =
        imported(
            """
            GET /catalog
            200 | $JSON | ETag: "old" | {"token":"$S"}
            GET /catalog | If-None-Match: "old"
            304 | $JSON | ETag: "old" | {"token":"$S"}
            GET /stock?with=$S | If-None-Match: "older"
            304
            """);

    assertThat(visit(test, 1))
        .containsExactly(
            "GET /catalog 200",
            "GET /catalog 304",
            "GET /stock?with=newToken%2F9876543210abcdef 200");
    assertThat(test.differences())
        .anyMatch(each -> each.startsWith("GET /stock: the browser got 304"));
  }

  @Test
  void waitsForAJobWhoseUnchangedStateGot304() throws Exception {
    TestFromRecording test =
        imported(
            """
            GET /job
            200 | $JSON | ETag: "a" | {"state":"running"}
            GET /job | If-None-Match: "a"
            304
            GET /job | If-None-Match: "a"
            200 | $JSON | {"state":"done"}
            """);

    assertThat(visit(test, 1)).hasSize(4).containsOnly("GET /job 200");
  }

  @Test
  void sendsEachCallThroughAServiceWorkerOnce() throws Exception {
    TestFromRecording test =
        imported(
            """
            POST /orders | _at: 0-90 | _by: worker | $JSON | {"item":1}
            201 | $JSON | {"id":$N}
            POST /orders | _at: 10-80 | X-Shop: north | $JSON | {"item":1}
            201
            POST /orders | _at: 100-190 | _by: worker | $JSON | {"item":1}
            201
            POST /orders | _at: 110-180
            201
            GET /orders/$N | _at: 200-210 | _by: cache-storage
            200
            GET /orders/$N | _at: 220-290
            200
            GET /orders/$N | _at: 300-310 | _by: worker
            200
            POST /notes | _at: 400-410 | _by: worker | $JSON | {"queued":1}
            202
            POST /notes | _at: 60000-60100 | $JSON | {"queued":1}
            201
            """);

    assertThat(visit(test, 1))
        .containsExactly(
            "POST /orders 201 {\"item\":1}",
            "POST /orders 201 {\"item\":1}",
            "GET /orders/5 200",
            "POST /notes 201 {\"queued\":1}");
    assertThat(test.source()).contains("north");
  }

  @Test
  void keepsTheCallsOfAWorkerWhoseOwnRequestsAreNotRecorded() throws Exception {
    TestFromRecording test =
        imported("GET /news | _by: network\n200\nGET /news | _by: worker\n200");

    assertThat(test.calls()).isEqualTo(2);
    assertThat(test.differences()).singleElement().asString().contains("service worker");
  }

  @Test
  void sendsTheCookiesInWhichAScriptPutsAToken() throws Exception {
    TestFromRecording test =
        imported(
            """
            POST /session | Cookie: theme=dark
            200 | $JSON | {"token":"$S"}
            GET /plain | Cookie: theme=dark; auth=$S
            200
            GET /encoded | Cookie: auth=Bearer%20$S
            200
            GET /logged-out | Cookie: theme=dark
            200
            """);

    assertThat(visit(test, 1))
        .containsExactly(
            "POST /session 200",
            "GET /plain 200 auth=" + SinglePageService.TOKEN,
            "GET /encoded 200 auth=Bearer%20newToken%2F9876543210abcdef",
            "GET /logged-out 200");
    assertThat(test.differences())
        .containsExactly("cookies left out, since no response set them: theme");
    assertThat(test.secrets()).isEmpty();
  }

  @Test
  void sendsCallsTogetherThatAllBeganBeforeAnyEnded() throws Exception {
    TestFromRecording test =
        imported(
            """
            OPTIONS /widgets/a | _at: 0-5
            204
            GET /widgets/a | _at: 0-300
            200
            GET /widgets/b | _at: 10-100
            200 | $JSON | {"token":"$S"}
            GET /widgets/c | _at: 99-200
            200
            GET /next | _at: 100-400 | Cookie: auth=$S
            200
            """);

    assertThat(visit(test, 1))
        .containsOnly(
            "GET /widgets/a 200",
            "GET /widgets/b 200",
            "GET /widgets/c 200",
            "GET /next 200 auth=" + SinglePageService.TOKEN)
        .hasSize(4)
        .last()
        .asString()
        .startsWith("GET /next");
    assertThat(test.leftOut()).containsEntry("preflights (OPTIONS)", 1);
    assertThat(test.differences())
        .containsExactly("calls that wait for an earlier one, which they overlapped: 1");
  }

  @Test
  void sendsACallAfterTheOnlyResponseThatHasItsValue() throws Exception {
    String overlapping =
        """
        GET /me | _at: 10-100
        200 | $JSON | {"token":"$S"}
        GET /inbox?for=$S | _at: 20-100
        200
        """;

    assertThat(visit(imported(overlapping), 1)).last().asString().contains("newToken");
    assertThat(imported("POST /session\n200 | $JSON | {\"token\":\"$S\"}\n" + overlapping).source())
        .contains("inParallel");
  }

  private TestFromRecording imported(String dialogue) throws IOException {
    Map<String, String> values = Map.of("S", "0ldSession0123456", "N", "417", "U", ID);
    Path har =
        Dialogue.parse(dialogue, values)
            .save(folder.resolve("visit.har"), "http://recorded.example");
    return TestFromRecording.ofHar(har, "Test0", List.of(), false);
  }

  /** Returns the server's log of so many visits. */
  private List<String> visit(TestFromRecording test, int times) throws Exception {
    CompiledTests compiled = CompiledTests.of(List.of(test), folder);
    try (SinglePageService service = new SinglePageService()) {
      for (int i = 0; i < times; i++) {
        compiled.run(0, Map.of("target", service.url()), name -> name);
      }
      return service.log();
    }
  }

  private static String marks(TestFromRecording test) {
    return String.join("\n", TestFromRecording.describeRecordedValues("Test0.java", test.source()));
  }

  private static List<String> uuids(List<String> log) {
    return UUID.matcher(String.join("\n", log))
        .results()
        .map(MatchResult::group)
        .distinct()
        .toList();
  }

  private static String parameter(String line, String name) {
    return Field.decode(line.replaceFirst(".*[?&]" + name + "=([^& ]*).*", "$1"));
  }
}
