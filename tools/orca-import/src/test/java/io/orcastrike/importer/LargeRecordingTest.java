package io.orcastrike.importer;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Work that grows with the square of these inputs would take many minutes. */
@Tag("machine")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LargeRecordingTest {
  @TempDir Path folder;

  /** Each {@code #} is numbered. The first count is accepted, and javac refuses the second. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "GET /a?b=# | X-A: # | X-B: # | X-C: #\\n200\\n ~ 900 ~ 2000",
        "PUT /a | $FORM | a=#&b=#&c=#&d=#&e=#\\n200\\n ~ 350 ~ 1000"
      })
  void compilesOrRejectsManyCalls(String call, int accepted, int refused) throws IOException {
    String lines = call.replace("\\n", "\n");
    CompiledTests.of(List.of(imported(repeated(lines, accepted))), folder);
    assertTooLarge(repeated(lines, refused));
  }

  @Test
  void rejectsManyRepetitionsThatAreNoPoll() {
    assertTooLarge("GET /job\n200 | $JSON | {\"done\": false}\n".repeat(30_000));
  }

  @Test
  void compilesOrRejectsManyHeaders() throws IOException {
    CompiledTests.of(List.of(imported("GET /" + repeated(" | X-#: a", 298) + "\n200")), folder);
    assertTooLarge("GET /" + repeated(" | X-#: a", 2_000) + "\n200");
  }

  @Test
  void sendsManyFields() throws Exception {
    String fields = repeated("a#=b&", 5_000) + "c=d";
    try (RequestLog server = new RequestLog()) {
      TestFromRecording test = imported("PUT /?%s | $FORM | %1$s\n200".formatted(fields));
      CompiledTests.of(List.of(test), folder)
          .run(0, Map.of("target", "http://" + server.authority()), _ -> "");
      assertThat(server.take())
          .singleElement()
          .extracting(RequestLog.Request::line, RequestLog.Request::body)
          .containsExactly("PUT /?" + fields + " HTTP/1.1", fields);
    }
  }

  @Test
  void compilesLongNamesAndManyVariablesInOneText() throws IOException {
    String name = "a".repeat(70_000);
    String lines =
        """
        POST /a
        200 | $JSON | {"a": "Json-0123456789abcdef"}
        PUT /b | X-%s-Token: a | Content-Type: text/plain | %s
        200
        """
            .formatted(name, "Json-0123456789abcdef ".repeat(2_000));
    CompiledTests.of(List.of(imported(lines)), folder);
  }

  @Test
  void findsIdAfterLargeResponses() throws IOException {
    String lines =
        """
        POST /list
        200 | $JSON | [%s{}]
        POST /deep
        200 | $JSON | %s
        POST /digits
        200 | Content-Type: text/plain | %s!
        POST /page
        200 | $HTML | %s<a href='%s'></a>%s
        POST /orders
        201 | $JSON | {"id": 7654321}
        GET /orders/7654321
        200
        """
            .formatted(
                repeated("{\"id\": #}, ", 50_000),
                ("{\"" + "k".repeat(1_000) + "\":").repeat(900)
                    + "["
                    + "1,".repeat(50_000)
                    + "1]"
                    + "}".repeat(900),
                "1".repeat(500_000),
                repeated("<input name=a# value=#>", 10_000),
                "/a/1".repeat(50_000),
                "<div>".repeat(20_000));
    assertThat(imported(lines).source()).contains("get(\"/orders/{id}\", orderId)");
  }

  private void assertTooLarge(String lines) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> imported(lines))
        .withMessageContaining("for one Java method");
  }

  private static String repeated(String text, int times) {
    return IntStream.range(0, times)
        .mapToObj(i -> text.replace("#", String.valueOf(i)))
        .collect(joining());
  }

  private TestFromRecording imported(String lines) throws IOException {
    Path har = Dialogue.parse(lines, Map.of()).save(folder.resolve("a.har"), "http://a");
    return TestFromRecording.ofHar(har, "Test0", List.of(), false);
  }
}
