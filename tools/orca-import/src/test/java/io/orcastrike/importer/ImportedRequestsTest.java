package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.importer.RequestLog.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares what imported tests send with what curl sends, or a browser has sent. */
class ImportedRequestsTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int COMMANDS = 250;

  @TempDir Path folder;

  @Test
  @Tag("machine")
  void sendsWhatCurlSends() throws Exception {
    try (RequestLog server = new RequestLog()) {
      CurlCommands generator = new CurlCommands(SEED, server.authority(), folder);
      List<String> commands = Stream.generate(generator::next).limit(COMMANDS).toList();
      List<TestFromRecording> tests = new ArrayList<>();
      for (String command : commands) {
        tests.add(TestFromRecording.ofCurl(command, "Test" + tests.size(), folder));
      }
      CompiledTests compiled = CompiledTests.of(tests, folder);

      SoftAssertions softly = new SoftAssertions();
      for (int i = 0; i < COMMANDS; i++) {
        runInBash(commands.get(i));
        // With --get, some versions of curl write %c3 and others %C3.
        boolean ignoresHexCase = commands.get(i).matches("(?s).*(-G|--get) -d.*");
        List<Request> expected = comparable(server.take(), ignoresHexCase);
        compiled.run(i, Map.of(), ImportedRequestsTest::secret);
        softly
            .assertThat(comparable(server.take(), ignoresHexCase))
            .as("%s%n%s", commands.get(i), tests.get(i).source())
            .isNotEmpty()
            .isEqualTo(expected);
        softly
            .assertThat(tests.get(i).source())
            .doesNotContain(CurlCommands.PASSWORD, CurlCommands.KEY);
      }
      softly.assertAll();
    }
  }

  @Test
  void sendsWhatTheBrowserSent() throws Exception {
    try (RequestLog server = new RequestLog()) {
      TestFromRecording test =
          importHar(
              server,
              """
              /a?wsdl&city=K%F6ln&f[a]={1|2} ~ text/plain ~ "text": "hi\\n"
              /b ~ application/x-www-form-urlencoded ~ "params": [{"name": "a b", "value": "x%26y"}]
              /c ~ multipart/form-data; boundary=b ~ "params": [{"name": "note", "value": "fragile"}]
              /d ~ text/xml; charset=ISO-8859-1 ~ "text": "<a>Köln</a>"
              /e ~ image/png ~ "text": "AP8KIg==", "encoding": "base64"
              /f ~ application/json"}, {"name": "Content-Encoding", "value": "gzip ~ "text": "[1]"
              /g ~ text/plain"}, {"name": "Content-Length", "value": "9 ~ "text": ""
              """);
      CompiledTests.of(List.of(test), folder).run(0, Map.of(), ImportedRequestsTest::secret);

      List<Request> sent = comparable(server.take(), false);
      assertThat(sent.getFirst().line()).isEqualTo("POST /a?wsdl&city=K%F6ln&f[a]={1|2} HTTP/1.1");
      assertThat(sent)
          .extracting(Request::body)
          .containsExactly(
              "hi\n",
              "a+b=x%26y",
              "--B\r\nContent-Disposition: form-data; name=\"note\"\r\n\r\nfragile\r\n--B--\r\n",
              "<a>Köln</a>",
              new String(new byte[] {0, -1, '\n', '"'}, ISO_8859_1),
              "[1]",
              "");
      assertThat(sent)
          .extracting(Request::headers)
          .allSatisfy(
              headers ->
                  assertThat(headers)
                      .containsEntry("accept", "text/html")
                      .doesNotContainKey("content-encoding"));
      assertThat(test.differences())
          .containsExactly(
              "headers left out: referer",
              "cookies left out, since no response set them: consent",
              "POST /f: the body is sent uncompressed, without Content-Encoding",
              "POST /g: the body has 0 bytes, but 9 were sent");
    }
  }

  /** Each line has a path, a content type and the fields of {@code postData}. */
  private TestFromRecording importHar(RequestLog server, String lines) throws IOException {
    String entry =
        """
        {"startedDateTime": "2026-01-01T10:00:00Z", "response": {"status": 200},
         "request": {"method": "POST", "url": "http://%s%s", "headers": [
           {"name": "Accept", "value": "text/html"}, {"name": "Referer", "value": "http://a/"},
           {"name": "Cookie", "value": "consent=1"}, {"name": "Content-Type", "value": "%s"}],
           "postData": {%s}}}
        """;
    List<String> entries =
        lines
            .lines()
            .map(line -> line.split(" ~ ", -1))
            .map(parts -> entry.formatted(server.authority(), parts[0], parts[1], parts[2]))
            .toList();
    Path har =
        Files.writeString(folder.resolve("a.har"), "{\"log\": {\"entries\": " + entries + "}}");
    return TestFromRecording.ofHar(har, "Test0", List.of(), false);
  }

  /** Removes the deliberate differences, which docs/guides/record.md lists. */
  private static List<Request> comparable(List<Request> requests, boolean ignoresHexCase) {
    List<Request> comparable = new ArrayList<>();
    for (Request request : requests) {
      Map<String, String> headers = new TreeMap<>(request.headers());
      headers.keySet().removeAll(List.of("accept-encoding", "content-length", "expect"));
      headers.computeIfPresent(
          "user-agent", (_, value) -> value.replaceFirst("^(curl|orca)/.*", ""));
      String body = request.body();
      String[] type = headers.getOrDefault("content-type", "").split("boundary=", 2);
      if (type.length == 2) {
        headers.put("content-type", type[0]);
        body = body.replace("--" + type[1], "--B");
      }
      String line =
          Pattern.compile("%\\p{XDigit}{2}")
              .matcher(request.line())
              .replaceAll(hex -> ignoresHexCase ? hex.group().toUpperCase(Locale.ROOT) : "$0");
      comparable.add(new Request(line, headers, body));
    }
    return comparable;
  }

  private void runInBash(String command) throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    ProcessBuilder bash =
        new ProcessBuilder("bash", Files.writeString(folder.resolve("command"), command).toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    bash.environment().keySet().retainAll(List.of("PATH"));
    bash.environment().putAll(Map.of("LC_ALL", "C.UTF-8", "HOME", folder.toString()));
    Process process = bash.start();
    try {
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("%s", command).isTrue();
      assertThat(process.exitValue()).as("%s%n%s", command, Files.readString(output)).isZero();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static String secret(String name) {
    return name.startsWith("password") ? CurlCommands.PASSWORD : CurlCommands.KEY;
  }
}
