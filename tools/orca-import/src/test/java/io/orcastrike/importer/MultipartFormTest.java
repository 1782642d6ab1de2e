package io.orcastrike.importer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.importer.Dialogue.Message;
import io.orcastrike.importer.RequestLog.Request;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A page is saved at revision 32. When the test is replayed, the page has revision 33. */
class MultipartFormTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MULTIPART = "enctype=multipart/form-data";
  private static final String PARAMS =
      """
      [{"name": "revision", "value": "32"}, {"name": "intro", "value": "at 32\\r\\n"},
       {"name": "text", "value": "new"},
       {"name": "photo", "fileName": "tea.png", "contentType": "image/png", "value": "(binary)"},
       {"name": "other", "fileName": "", "contentType": "application/octet-stream"},
       {"name": "save", "value": "Save"}]
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "0, true", "0.5, true"})
  void submitsFormHoweverItWasRecorded(double shareOfText, boolean hasParams) throws Exception {
    String text = body(32, 32, "");
    ObjectNode recorded = JSON.createObjectNode();
    recorded.put("text", text.substring(0, (int) (shareOfText * text.length())));
    recorded.set("params", JSON.readTree(hasParams ? PARAMS : "[]"));

    assertThat(replay(MULTIPART, recorded)).isEqualTo(body(33, 33, "pixels"));
  }

  @Test
  void submitsFormAsThePageHasItIfRecordingLacksBody() throws Exception {
    assertThat(replay(MULTIPART, JSON.createObjectNode()))
        .contains("name=\"revision\"\r\n\r\n33\r\n", "name=\"text\"\r\n\r\nold\r\n");
    assertThat(TestFromRecording.ofHar(folder.resolve("a.har"), "A", List.of(), false).source())
        .contains("// not in the recording: body of POST /save", "attach(…)");
  }

  @Test
  void keepsEncodingOfScriptThatSendsPlainFormAsMultipart() throws Exception {
    ObjectNode recorded = JSON.createObjectNode().put("text", body(32, 32, ""));

    assertThat(replay("", recorded)).isEqualTo(body(33, 32, "pixels"));
  }

  private static String page(String encoding, int revision) {
    return """
    <form method=post action=/save %s><input type=hidden name=revision value=%s>
    <textarea name=intro>at %2$s
    </textarea><textarea name=text>old</textarea><input type=file name=photo>
    <input type=file name=other><input type=submit name=preview value=Preview>
    <input type=submit name=save value=Save></form>
    """
        .formatted(encoding, revision);
  }

  private static String body(int revision, int inIntro, String photo) {
    String part = "--B\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n%s\r\n";
    String file = "; filename=\"%s\"\r\nContent-Type: %s";
    return part.formatted("revision", "", revision)
        + part.formatted("intro", "", "at " + inIntro + "\r\n")
        + part.formatted("text", "", "new")
        + part.formatted("photo", file.formatted("tea.png", "image/png"), photo)
        + part.formatted("other", file.formatted("", "application/octet-stream"), "")
        + part.formatted("save", "", "Save")
        + "--B--\r\n";
  }

  /** Returns the body that the server receives. */
  private String replay(String encoding, ObjectNode postData) throws Exception {
    Path har =
        Dialogue.parse(
                """
                GET /edit
                200 | $HTML | $A
                POST /save | Content-Type: multipart/form-data; boundary=B | Content-Length: 600
                200
                """,
                Map.of("A", page(encoding, 32)))
            .save(folder.resolve("a.har"), "http://recorded.example");
    ObjectNode root = (ObjectNode) JSON.readTree(har.toFile());
    root.withObject("/log/entries/1/request").set("postData", postData);
    JSON.writeValue(har.toFile(), root);
    Files.writeString(folder.resolve("tea.png"), "pixels");

    TestFromRecording test = TestFromRecording.ofHar(har, "Test0", List.of(), false);
    try (RequestLog server = new RequestLog()) {
      server.answerWith(
          List.of(new Message("200", Map.of("Content-Type", "text/html"), page(encoding, 33))));
      CompiledTests.of(List.of(test), folder)
          .run(0, Map.of("target", "http://" + server.authority()), _ -> "");
      Request save = server.take().getLast();
      String type = save.headers().getOrDefault("content-type", "");
      return save.body().replace(type.replaceFirst(".*boundary=", ""), "B");
    }
  }
}
