package io.orcastrike.importer;

import static io.orcastrike.importer.HostileTexts.wellFormed;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.orcastrike.importer.Dialogue.Message;
import io.orcastrike.importer.RequestLog.Request;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server's own record shows that hostile text arrives unchanged, or else the import has reported
 * the difference. {@link #encodings} defines the placeholders.
 */
@Tag("slow")
class HostileReplayTest {
  private static final String FIELDS =
      """
      $W /a/$P?$Q=$Q&flag | Accept: $T | X-$T: $T | User-Agent: $T
      200
      PUT /b/$U?$U=$U | $JSON | {"$J": ["$J", {"a": "$J"}]}
      200
      PUT /c | Content-Type: text/$T | <a>$T</a>
      200
      PUT /d | $FORM | $U=$U&b=$U
      200
      PUT /e | $FORM | a=$T&flag
      200
      PUT /f | Content-Type: multipart/form-data; boundary=B | $M
      200
      """;

  /** The text surrounds values that are new in each session {@code $S}. */
  private static final String CORRELATED =
      """
      GET /
      200 | Content-Type: text/html; charset=UTF-8 | <title>$H</title><form></form>\
      <form id='$H' method=post action=/in><input type=hidden name='h$H' value=Hidden-$S>\
      <input name=user><input type=password name=password><input name='t$H'></form>\
      <meta name='$H' content=Meta-$S><p>$H v=Text-$S;</p>
      POST /in | $FORM | h$F=Hidden-$S&user=u$F&password=hunter&t$F=$F
      200 | $JSON | {"a": {"$J": "$J"}, "token": "Json-$S"}
      PUT /a | $JSON | {"$J": ["Json-$S", "Meta-$S", "$J"]}
      200
      PUT /b?$U=Json-$S&flag | Content-Type: text/plain | $T Text-$S $T Meta-$S $T
      200
      """;

  private static final String CURL =
      """
      curl -g --path-as-is -X $W $O/a/$P'?'$Q -A $T -H X-Note:$L -b a=$T -e $T --data-raw '<'$T
      curl $O/b --url-query q=$T --data-urlencode d=$T
      curl $O/c --form-string $N=$T -F 'f=a;type=a/b;filename='$G
      """;

  @TempDir Path folder;
  @AutoClose final RequestLog server = new RequestLog();

  HostileReplayTest() throws IOException {}

  private interface Importer {
    TestFromRecording of(String text, String type) throws IOException;
  }

  List<String> texts() {
    return HostileTexts.all();
  }

  @Test
  void sendsTextOfEveryField() throws Exception {
    assertReplays(FIELDS, FIELDS);
  }

  @Test
  void sendsTextOfFieldsThatAreRecordedOneByOne() throws Exception {
    assertReplays(
        """
        PUT /a | $FORM | params=[{"name": "a $K", "value": "a $K"}]
        200
        PUT /b | Content-Type: multipart/form-data | params=[{"name": "$K", "value": "$K"}, \
        {"name": "f", "fileName": "$K", "contentType": "a/b", "value": "$K"}]
        200
        """,
        """
        PUT /a | a+$V=a+$V
        200
        PUT /b | $M
        200
        """);
  }

  @Test
  void sendsTextAroundValuesOfTheNewSession() throws Exception {
    assertReplays(CORRELATED, CORRELATED);
  }

  @Test
  void sendsTextOfCurlArguments() throws Exception {
    assertReplays(
        (text, type) -> {
          Map<String, String> words = new HashMap<>(encodings(inShell(text), ""));
          words.put("O", "http://" + server.authority());
          words.replaceAll((_, value) -> "'" + value.replace("'", "'\\''") + "'");
          return TestFromRecording.ofCurl(Dialogue.fill(CURL, words), type, folder);
        },
        text ->
            Dialogue.parse(
                """
                $W /a/$P?$Q | User-Agent: $T | X-Note: $L | Cookie: a=$T | Referer: $T | <$T
                200
                POST /b?q=$C | d=$C
                200
                POST /c | $B
                200
                """,
                encodings(inShell(text), "")));
  }

  private static String inShell(String text) {
    return wellFormed(text).replace("\0", "");
  }

  private void assertReplays(String recorded, String expected) throws Exception {
    assertReplays(
        (text, type) -> {
          Dialogue dialogue = Dialogue.parse(recorded, encodings(text, "0123456789abcdef"));
          Path har = dialogue.save(folder.resolve("a.har"), "http://" + server.authority());
          return TestFromRecording.ofHar(har, type, List.of(), false);
        },
        text -> Dialogue.parse(expected, encodings(wellFormed(text), "9876543210fedcba")));
  }

  private void assertReplays(Importer importer, Function<String, Dialogue> expected)
      throws Exception {
    List<String> texts = new ArrayList<>(texts());
    texts.replaceAll(text -> "(" + text + ")"); // a server strips the spaces around a header
    List<TestFromRecording> tests = new ArrayList<>();
    for (String text : texts) {
      tests.add(importer.of(text, "Test" + tests.size()));
    }
    CompiledTests compiled = CompiledTests.of(tests, folder);
    for (int i = 0; i < texts.size(); i++) {
      List<Message> messages = expected.apply(texts.get(i)).messages();
      server.answerWith(
          IntStream.range(0, messages.size() / 2)
              .mapToObj(call -> messages.get(2 * call + 1))
              .toList());
      compiled.run(i, Map.of(), _ -> "hunter");
      List<Request> arrived = server.take();
      Judge judge = new Judge(tests.get(i));
      assertThat(arrived).hasSize(messages.size() / 2);
      for (int call = 0; call < arrived.size(); call++) {
        judge.compare(messages.get(2 * call), arrived.get(call));
      }
    }
  }

  /** Compares requests as bytes, which are written as one character each. */
  private record Judge(TestFromRecording test) {
    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

    void compare(Message expected, Request arrived) {
      String[] head = bytes(expected.head()).split(" ", 2);
      String[] line = arrived.line().split(" ", -1);
      assertSame(line[0], head[0], "the method");
      assertSame(line[1], head[1], "a URL");
      expected.headers().forEach((name, value) -> compare(name, value, arrived));
      String[] type = arrived.headers().getOrDefault("content-type", "").split("boundary=", 2);
      assertThat(type.length == 2 ? arrived.body().replace(type[1], "B") : arrived.body())
          .as(this::describe)
          .isEqualTo(bytes(expected.body()));
    }

    private void compare(String name, String value, Request arrived) {
      String recorded = decoded(bytes(name)).toLowerCase(Locale.ROOT);
      String sent =
          arrived.headers().keySet().stream()
              .filter(each -> decoded(each).toLowerCase(Locale.ROOT).equals(recorded))
              .findFirst()
              .orElseThrow(() -> new AssertionError("missing header " + name + describe()));
      if (!sent.equalsIgnoreCase(name)) {
        assertReported("the name of a header");
      }
      // A HAR has the text of a header, which is ISO-8859-1 if possible; curl is given bytes.
      String text = arrived.headers().get(sent).replaceFirst("boundary=orca-.*", "boundary=B");
      boolean isLatin =
          ISO_8859_1.newEncoder().canEncode(value) && !decoded(text).equals(decoded(bytes(value)));
      assertSame(text, isLatin ? value : bytes(value), "the header");
    }

    private void assertSame(String arrived, String expected, String place) {
      if (!arrived.equals(expected)) {
        assertThat(decoded(arrived)).as(this::describe).isEqualTo(decoded(expected));
        assertReported(place);
      }
    }

    private void assertReported(String place) {
      assertThat(test.differences())
          .as(this::describe)
          .anyMatch(each -> each.contains("illegal in " + place));
    }

    private String describe() {
      return "seed %s:%n%.5000s".formatted(HostileTexts.SEED, test.source());
    }

    private static String decoded(String text) {
      return ESCAPE
          .matcher(text)
          .replaceAll(
              hex ->
                  Matcher.quoteReplacement(Character.toString(Integer.parseInt(hex.group(1), 16))));
    }

    private static String bytes(String text) {
      return new String(text.getBytes(UTF_8), ISO_8859_1);
    }
  }

  /** Returns a text as each place must have it, without the characters that would end the place. */
  private static Map<String, String> encodings(String text, String session) {
    String inPage = wellFormed(text).replace("\0", "").replaceAll("\r\n?|\n", "\r\n");
    String inForm = URLEncoder.encode(wellFormed(text), UTF_8);
    String part = "--B\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n%s\r\n";
    String file = "; filename=\"%s\"\r\nContent-Type: a/b";
    String curlName = text.replace("=", "");
    String curlFile = text.replace(";", "");
    Map<String, String> places = new HashMap<>();
    places.put("S", session);
    places.put("T", text);
    places.put("W", text.replace(" ", "")); // method
    places.put("P", text.replaceAll("[?#]", "")); // path
    places.put("Q", text.replace("#", "")); // query
    places.put("L", text.replaceAll("[\r\n]", "")); // line
    places.put("N", curlName);
    places.put("G", curlFile);
    places.put("J", json(text));
    places.put("K", json(wellFormed(text)));
    places.put(
        "H",
        inPage
            .replace("&", "&amp;")
            .replace("'", "&#39;")
            .replace("<", "&lt;")
            .replace("\r", "&#13;"));
    places.put("F", URLEncoder.encode(inPage, UTF_8)); // as a browser submits it
    places.put("V", inForm);
    places.put("U", inForm.replace("+", "%20"));
    places.put("C", inForm.replace("*", "%2A").replace("%7E", "~")); // as curl encodes it
    places.put(
        "M",
        part.formatted(quoted(text), "", text)
            + part.formatted("f", file.formatted(quoted(text)), text)
            + "--B--\r\n");
    places.put(
        "B",
        part.formatted(quoted(curlName), "", text)
            + part.formatted("f", file.formatted(quoted(curlFile)), "a")
            + "--B--\r\n");
    return places;
  }

  private static String json(String text) {
    return new String(JsonStringEncoder.getInstance().quoteAsString(text));
  }

  /** Escapes a name in a multipart form, as the HTML standard says. */
  private static String quoted(String name) {
    return name.replace("\"", "%22").replace("\r", "%0D").replace("\n", "%0A");
  }
}
