package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a recording contains must stay text in the generated test. */
@Tag("slow")
class HostileRecordingTest {
  /**
   * The text is {@code $T}. It is escaped for JSON in {@code $J}, for HTML in {@code $H} and for a
   * URL in {@code $U}. {@code $W} has no spaces, {@code $L} no line breaks, and {@code $A} only
   * what a host may have. The user's name starts like a formula, so that every text stays in the
   * source instead of going into the data file.
   */
  private static final String VISIT =
      """
      GET http://a$A/$L?flag&$L=$L | Accept: $T | Accept-Language: $T | User-Agent: $T
      200 | $HTML | <title>$H</title><form id='$H' method=post action=/in><input name=user>\
      <input type=password name='p$H'><input type=checkbox name='c$H' checked><input name='t$H'>\
      <button>a</button><button>$H</button></form><script>v$T=Script-0123456789;</script>
      POST http://a$A/in | $FORM | Accept: $T | Accept-Language: $T | user=-$U&p$U=$U&t$U=t$U
      302 | Location: /done/$U?$U=$U
      GET http://a$A/done/$U?$U=$U | Accept: $T | Accept-Language: $T
      200 | $JSON | X-$T: Header-0123456789 | {"$J": "Json-0123456789"}
      $W http://a$A/a | Accept: $T | Accept-Language: $T | X-$T: $T | Sec-$L: a | Cookie: $T=$T
      404
      PUT http://a$A/b | $JSON | Accept: $T | Accept-Language: $T | {"$J": ["$J"]}
      200
      PUT http://a$A/c | $JSON | Accept: $T | Accept-Language: $T | \
      {"$J": ["Json-0123456789", "Header-0123456789", "Script-0123456789", "Unknown-0123456789"]}
      200
      PUT http://a$A/d | Content-Type: text/$T | Accept: $T | Accept-Language: $T | <a>$T</a>
      200
      PUT http://a$A/e | $FORM | Accept: $T | Accept-Language: $T | a=$T&flag
      200
      GET http://a$A/job | Accept: $T | Accept-Language: $T
      200 | $JSON | {"$J": false}
      GET http://a$A/job | Accept: $T | Accept-Language: $T
      200 | $JSON | {"$J": true}
      GET http://b.a$A/ | Accept: $T | Accept-Language: $T | Authorization: $W token
      200 | $HTML
      """;

  /** The text names a made-up id, a time, a script's cookie and calls that are sent together. */
  private static final String SINGLE_PAGE =
      """
      POST http://a/in
      200 | $JSON | {"token": "Json-0123456789abcdef"}
      GET http://a/(a)$U | _at: 10-90 | Cookie: a=$U%20Json-0123456789abcdef
      200 | ETag: $U
      POST http://a/orders?$U=1797847200020&b=1797843600 | _at: 20-90 | $JSON | \
      {"$J id": "f081f74e-eed0-4382-88e5-42059f516123"}
      201 | $JSON | {"id": "f081f74e-eed0-4382-88e5-42059f516123"}
      GET http://a/(a)$U | _at: 100-110 | If-None-Match: $U
      304
      """;

  private static final String UPLOAD =
      """
      POST http://a/ | Content-Type: multipart/form-data; boundary=b | $M
      200
      """;

  /** {@code $L}, {@code $R} and {@code $F} lack the separators of their options. */
  private static final String CURL =
      """
      curl -g -X $T 'http://a/'$T'?flag&'$T -A $T -H X-Note:$L -b a=$T --resolve a:80:$R --data-raw '<'$T
      curl http://a/ --form-string $T=$T -F f=@$F';filename=a' --url-query +flag --url-query q=$T
      """;

  @TempDir Path folder;

  private interface Importer {
    TestFromRecording of(String text, String type) throws IOException;
  }

  @Test
  void textAnywhereInHarStaysText() throws IOException {
    assertStaysText((text, type) -> importHar(Dialogue.parse(VISIT, encodings(text)), type));
  }

  @Test
  void textInSinglePageApplicationStaysText() throws IOException {
    assertStaysText(
        (text, type) -> {
          TestFromRecording test = importHar(Dialogue.parse(SINGLE_PAGE, encodings(text)), type);
          assertThat(test.source())
              .contains("inParallel", "randomUUID", "Instant", "\"Cookie\"", "If-None-Match");
          return test;
        });
  }

  @Test
  void textInUploadStaysText() throws IOException {
    assertStaysText(
        (text, type) -> {
          String name = text.replaceAll("[\"\r]", "");
          return importHar(upload(name, name, text), type);
        });
  }

  @Test
  void textInCurlArgumentsStaysText() throws IOException {
    assertStaysText(
        (text, type) -> {
          String word =
              "'" + HostileTexts.wellFormed(text).replace("\0", "").replace("'", "'\\''") + "'";
          Map<String, String> words =
              Map.of(
                  "T", word,
                  "L", word.replaceAll("[\r\n]", ""),
                  "R", word.replace(",", ""),
                  "F", word.replaceAll("[,;]", ""));
          return TestFromRecording.ofCurl(Dialogue.fill(CURL, words), type, folder);
        });
  }

  @Test
  void sendsHeadersThatLookLikeCodeAsRecorded() throws IOException {
    String code = "*/).open(drone); injected(); //";
    Dialogue dialogue =
        Dialogue.parse(
            "GET http://a/* | Accept: $A | Accept-Language: $B\n200",
            Map.of("A", "$BODY", "B", code));

    assertThat(ParsedSource.of(List.of(importHar(dialogue, "ATest").source())).getFirst().texts())
        .containsSubsequence("Accept", "$BODY", "Accept-Language", code, "/*");
  }

  @Test
  void unpairedSurrogateDoesNotEndComment() throws IOException {
    List<String> sources = new ArrayList<>();
    String attack = Character.MIN_HIGH_SURROGATE + "\\u000a int injected; //";
    for (String name : List.of("harmless", attack)) {
      Dialogue dialogue = Dialogue.parse("GET http://a/ | Sec-$N: a\n200", Map.of("N", name));
      sources.add(importHar(dialogue, "Test" + sources.size()).source());
    }

    List<ParsedSource> parsed = ParsedSource.of(sources);
    assertThat(parsed.getLast().structure()).isEqualTo(parsed.getFirst().structure());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/etc/passwd", "../../passwd", "C:\\Users\\passwd", "C:passwd"})
  void uploadsOnlyFilesOfTheWorkingDirectory(String fileName) throws IOException {
    TestFromRecording test = importHar(upload("a", fileName, ""), "ATest");

    assertThat(test.source()).containsOnlyOnce("Path.of(").contains("Path.of(\"passwd\")");
    assertThat(test.differences()).containsExactly("POST /: the test needs the file passwd");
  }

  @ParameterizedTest
  @ValueSource(strings = {"A {} class B", "../A", "a.B", "class", ""})
  void rejectsInvalidClassName(String type) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestFromRecording.ofCurl("curl http://a/", type))
        .withMessage("type must be a class name, was " + type);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://ann:hunter2@[/",
        "http://a b/?key=hunter2",
        "http://ann:hunter2@/",
        "http://a^/hunter2"
      })
  void doesNotQuoteInvalidUrl(String url) {
    assertThatIOException()
        .isThrownBy(() -> importHar(Dialogue.parse("GET $U\n200", Map.of("U", url)), "ATest"))
        .withMessageStartingWith("log.entries[0]: ")
        .withMessageContaining("URL")
        .withNoCause()
        .withMessageNotContaining("hunter2");
  }

  @Test
  void doesNotQuoteInvalidJson() throws IOException {
    Path har = Files.writeString(folder.resolve("a.har"), "{\n\"password\": hunter2}");
    assertThatIOException()
        .isThrownBy(() -> TestFromRecording.ofHar(har, "ATest", List.of(), false))
        .withMessageMatching("invalid JSON at line 2, column \\d+");
  }

  @Test
  void takesAnyLoginFromUrl() throws IOException {
    TestFromRecording test =
        importHar(Dialogue.parse("GET http://ann:hunter^2@a_b/\n200", Map.of()), "ATest");
    assertThat(test.source()).contains("basicAuth(", "\"http://a_b\"").doesNotContain("hunter");
  }

  @Test
  void reportsWhatCannotBeSent() throws IOException {
    Dialogue dialogue =
        Dialogue.parse(
            "PUT http://a$A/ | X-A: $T\n302 | Location: //[", Map.of("A", "$", "T", "\ud800"));
    assertThat(importHar(dialogue, "ATest").differences())
        .containsExactly(
            "the test needs a valid host instead of http://a$",
            "PUT /: unpaired surrogates are sent as U+FFFD");
  }

  private static void assertStaysText(Importer importer) throws IOException {
    List<String> sources = new ArrayList<>();
    for (String text : HostileTexts.all()) {
      // The frame keeps length and first and last character from changing how a text is sent.
      sources.add(importer.of("(a) ".repeat(15) + text + "!", "Test" + sources.size()).source());
    }

    List<ParsedSource> parsed = ParsedSource.of(sources);
    for (int i = 0; i < sources.size(); i++) {
      assertThat(parsed.get(i).structure())
          .as("seed %s:%n%s", HostileTexts.SEED, sources.get(i))
          .isEqualTo(parsed.getFirst().structure());
      assertThat(sources.get(i))
          .doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Zl}&&[^\n]]")
          .doesNotContainPattern("(?m)^\\s*//[A-Z]");
    }
  }

  private static Map<String, String> encodings(String text) {
    return Map.of(
        "T", text,
        "J", new String(JsonStringEncoder.getInstance().quoteAsString(text)),
        "H", text.replace("&", "&amp;").replace("'", "&#39;").replace("\r", "&#13;"),
        "U", URLEncoder.encode(HostileTexts.wellFormed(text).replace("\0", "\uFFFD"), UTF_8),
        "W", text.replace(" ", ""),
        "L", text.replaceAll("\\R", ""),
        "A", text.replaceAll("[^\\w$*!'(),;+\u202eö]", ""));
  }

  private static Dialogue upload(String name, String fileName, String content) {
    String part = "--b\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n%s\r\n";
    String file = "; filename=\"%s\"\r\nContent-Type: %s".formatted(fileName, name);
    String body =
        part.formatted(name, "", content) + part.formatted(name, file, content) + "--b--\r\n";
    return Dialogue.parse(UPLOAD, Map.of("M", body));
  }

  private TestFromRecording importHar(Dialogue dialogue, String type) throws IOException {
    return TestFromRecording.ofHar(
        dialogue.save(folder.resolve("visit.har"), ""), type, List.of(), false);
  }
}
