package io.orcastrike.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is generated for a recorded {@link Dialogue}. {@link ReplayTest} also runs it. */
class TestFromRecordingTest {
  @TempDir Path folder;

  @Test
  void limitsTimesAndErrors() throws Exception {
    record("GET /\n200", "http://a");
    String fromCurl = TestFromRecording.ofCurl("curl http://a/", "ATest").source();

    assertThat(List.of(source(false), fromCurl))
        .allSatisfy(
            source ->
                assertThat(source)
                    .contains(
                        ".threshold(p95().eachRequest().below(ofSeconds(1)))",
                        ".threshold(errorRate().below(0.01))"));
  }

  @Test
  void doesNotCorrelateUnrelatedNumbers() throws Exception {
    record("POST /orders\n201 | $JSON | {\"id\": 1}\nGET /users/1?page=1&f={a}^\n200", "http://a");

    assertThat(source(false))
        .contains(".rawQuery(\"page=1&f={a}^\")", ".get(\"/users/{id}\", \"1\")");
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
  void namesDifferentWritesToOneAddressDifferently() throws Exception {
    record(
        """
        POST /cart | $FORM | source=add
        200 | $JSON | {}
        POST /cart | $FORM | source=save
        200 | $JSON | {}
        POST /cart?handler=empty
        200 | $JSON | {}
        POST /cart | $FORM | source=save
        200 | $JSON | {}
        POST /orders.xhtml | $JSON | {"node": 4}
        200 | $JSON | {}
        POST /orders.xhtml | $JSON | {"node": 5}
        200 | $JSON | {}
        PATCH /profile | $JSON | {"name": "Ann"}
        200 | $JSON | {}
        PATCH /profile | $JSON | {"closed": true}
        200 | $JSON | {}
        """,
        "http://a");

    assertThat(steps())
        .containsExactly(
            "POST /cart (2)",
            "POST /cart (3)",
            "POST /cart (2)",
            "create order",
            "create order (2)",
            "update profile",
            "update profile (2)");
  }

  @Test
  void keepsOneNameForOneActionWithOtherData() throws Exception {
    record(
        """
        POST /orders | $FORM | item=tea
        201 | $JSON | {}
        POST /orders | $FORM | item=milk
        201 | $JSON | {}
        PUT /cart | $FORM | item=tea
        200 | $JSON | {}
        PUT /cart | $FORM | item=milk
        200 | $JSON | {}
        POST /tasks/1/close | $FORM | why=done
        200 | $JSON | {}
        POST /tasks/2/close | $FORM | why=old
        200 | $JSON | {}
        POST /graphql | $JSON | {"operationName": "Buy", "variables": {"item": "tea"}}
        200 | $JSON | {}
        POST /graphql | $JSON | {"operationName": "Buy", "variables": {"item": "milk"}}
        200 | $JSON | {}
        """,
        "http://a");

    assertThat(steps()).containsOnly("create order", "update cart", "close task", "Buy");
  }

  @Test
  void keepsKeyInPathOutOfNumberedName() {
    String post = "curl https://a/bot123456:AAHdqTcvCH1vGWJxfSeofSAs0K5PALDsaw/send -d text=";

    assertThat(TestFromRecording.ofCurl(post + "a\n" + post + "b", "ATest").source())
        .contains("/send (2)\")")
        .doesNotContain("AAHdq");
  }

  @Test
  void listsWritesThatWouldPassWithAnErrorOfStatus200() throws Exception {
    record(
        """
        POST /click
        200 | Content-Type: text/xml | <changes/>
        POST /checked
        200 | $JSON | {"ok": true}
        POST /created
        201 | $JSON | {}
        POST /moved
        302 | Location: /read
        GET /read
        200 | $JSON | {}
        GET /other
        200 | $JSON | {}
        """,
        "http://a");

    assertThat(TestFromRecording.describeRecordedValues("A.java", source(false)))
        .satisfiesExactly(
            heading -> assertThat(heading).startsWith("writes whose content nothing checks"),
            write -> assertThat(write).endsWith("  POST /click"));
  }

  private List<String> steps() throws IOException {
    return Pattern.compile("\\.step\\(\"(.*?)\"")
        .matcher(source(false))
        .results()
        .map(each -> each.group(1))
        .toList();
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
                + "    // recorded value, also in an earlier response:"
                + " 2 (from the home page) in GET /users/2/orders/1\n"
                + "    user.get(\"/users/{id}/orders/{id}\", \"2\", orderId)",
            "// recorded value, perhaps created by the visit: 1 in GET /bills/1",
            "// recorded value, not found in any response: 9 in GET /shops/9");
  }

  @Test
  void listsWhatItHardCodesFromEarlierResponses() throws Exception {
    record(
        """
        GET /shop
        200 | $HTML | <a href=/items/7></a><a href=/items/8></a><p data-revision=32>No. 90817</p>
        GET /items/7;jsessionid=$S
        200 | $JSON | {"version": 1, "slug": "green-tea", "at": "2026-01-01 10:00"}
        PUT /a | $JSON | {"version": 1, "slug": "green-tea", "base": 32, "since": "2026-01-01 10:00"}
        200
        PUT /b | Content-Type: text/xml | <a>for 90817</a>
        200
        GET /v2/no-90817
        200
        """,
        "http://a");

    assertThat(seenValues())
        .containsExactly(
            "7 (from the shop page) in GET /items/7",
            "version (from the item response) of PUT /a",
            "slug (from the item response) of PUT /a",
            "base (from the shop page) of PUT /a",
            "since (from the item response) of PUT /a",
            "a value (from the shop page) in PUT /b",
            "no-90817 (from the shop page) in GET /v2/no-90817");
  }

  @Test
  void listsAVersionOfZero() throws Exception {
    record(
        """
        GET /item
        200 | $JSON | {"version": 0, "hidden": 0}
        PUT /a | $JSON | {"version": 0, "hidden": 0}
        200
        """,
        "http://a");

    assertThat(seenValues()).containsExactly("version (from the item response) of PUT /a");
  }

  @Test
  void marksTheIdOfALinkUnlessItIsThatOfItsPage() throws Exception {
    record(
        """
        GET /items
        200 | $HTML | <a href=/items/42/edit></a>
        GET /items/42/edit
        200 | $HTML | <a href=/items/42/delete></a>
        GET /items/42/delete
        200
        """,
        "http://a");

    assertThat(source(false).lines().filter(line -> line.contains("newest of a list")))
        .singleElement()
        .asString()
        .endsWith("42 in GET /items/42/edit");
  }

  @Test
  void givesDifferentRequestsDifferentStepNames() throws Exception {
    record(
        """
        GET /wiki?do=edit
        200
        POST /wiki?do=edit
        200
        GET /blog?do=edit
        200
        GET /wiki?do=edit
        200
        """,
        "http://a");

    assertThat(source(false))
        .containsSubsequence(
            "step(\"edit\")", "step(\"edit (POST)\")", "step(\"edit 2\")", "step(\"edit\")");
  }

  @Test
  void marksMissingBodyThatNoFormExplains() throws Exception {
    record(
        "POST /up | Content-Type: multipart/form-data; boundary=B | Content-Length: 90\n200",
        "http://a");

    assertThat(source(false))
        .contains("// not in the recording: body of POST /up", ".multipart()")
        .doesNotContain("boundary");
  }

  @Test
  void doesNotListCoincidencesOrWhatTheUserTyped() throws Exception {
    record(
        """
        GET /?q=model3000
        200 | $HTML | model3000, 12 hits, 2026 <img width=20><a href='/?page=2&new=1&sort=name'></a>
        GET /?page=2&new=1&sort=name&q=model3000
        200
        POST /a | $JSON | {"quantity": 2, "age": 20, "street": 12, "floor": 2, "note": "in 2026"}
        200
        """,
        "http://a");

    assertThat(seenValues()).isEmpty();
  }

  @Test
  void boundsEachListOfMarks() {
    String source = "// recorded value, also in an earlier response: a\n".repeat(100);

    assertThat(TestFromRecording.describeRecordedValues("A.java", source))
        .hasSize(32)
        .endsWith("  and 70 more, marked in A.java");
  }

  private Stream<String> seenValues() throws IOException {
    return source(false)
        .lines()
        .filter(line -> line.contains("also in an earlier response"))
        .map(line -> line.replaceFirst(".*?: ", ""));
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
            ".require(status(200), notRedirected(), json(\"/ok\", true), NO_JSON_ERRORS)",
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
            ".restrictTo(target, loginHost, apiHost)",
            "(apiHost + \"/stock\")",
            ".acceptStatus(302 ")
        .containsSubsequence(
            "Plan plan(",
            "target = parameters.text(\"target\", \"http://shop.test\");",
            "apiHost = parameters.text(\"apiHost\", \"http://api.test\");",
            "void prepare(")
        .doesNotContain("ads.test", "bank.test");
  }

  @Test
  void givesLongVisitsTimeToFinish() throws Exception {
    record("GET /a\n200\nGET /b\n200", "http://a");
    Path har = folder.resolve("visit.har");
    Files.writeString(har, Files.readString(har).replaceFirst("10:00:00", "09:58:48"));

    assertThat(source(false))
        .contains("pause(ofSeconds(72))", "\"duration\", ofSeconds(150)")
        .doesNotContain("grace(");

    Files.writeString(har, Files.readString(har).replaceFirst("09:58:48", "09:54:48"));
    assertThat(source(false)).contains("\"duration\", ofSeconds(630)", "grace(ofSeconds(690))");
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

  @Test
  void writesRepeatedLongAcceptOnce() throws Exception {
    String accept = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
    record("GET /\n200\n" + "GET /a | Accept: %s\n200\n".formatted(accept).repeat(2), "http://a");

    assertThat(source(false)).containsOnlyOnce(accept).contains(".header(\"Accept\", ACCEPT)");
  }

  @Test
  void listsOnlyMarksThatAreComments() {
    String mark = "// recorded value, not found in any response: ";
    String source = "  " + mark + "a\n  send(\"" + mark + "b\");";

    assertThat(TestFromRecording.describeRecordedValues("A.java", source))
        .containsExactly("hard-coded values (not found in any response)", "  A.java:1  a");
  }

  private void record(String dialogue, String origin) throws IOException {
    Dialogue.recorded(dialogue).save(folder.resolve("visit.har"), origin);
  }

  private String source(boolean withResources) throws IOException {
    return TestFromRecording.ofHar(folder.resolve("visit.har"), "ATest", List.of(), withResources)
        .source();
  }
}
