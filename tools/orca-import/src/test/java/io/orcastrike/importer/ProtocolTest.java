package io.orcastrike.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtocolTest {
  @ParameterizedTest
  @CsvSource({
    "--http2 https://a/, true",
    "--http2-prior-knowledge http://a/, true",
    "--http2 --http1.1 https://a/, false",
    "https://a/, false",
    "https://a/ https://a/2 --next --http2 https://b/, false"
  })
  void speaksHttp2IfCurlDoesToTheTarget(String arguments, boolean http2) {
    String source = TestFromRecording.ofCurl("curl " + arguments, "ATest").source();
    assertThat(source.contains(".http2()")).isEqualTo(http2);
  }

  @ParameterizedTest
  @CsvSource({
    "h2, true",
    "HTTP/2, true",
    "http/2.0, true",
    "h3, true",
    "HTTP/1.1, false",
    "'', false"
  })
  void speaksHttp2IfTheRecordingDid(String version, boolean http2, @TempDir Path folder)
      throws Exception {
    Path har =
        Files.writeString(
            folder.resolve("visit.har"),
            """
            {"log": {"entries": [{"startedDateTime": "2026-01-01T00:00:00Z",
              "request": {"method": "GET", "url": "https://a/", "httpVersion": "%s"},
              "response": {"status": 200, "content": {"mimeType": "text/html"}}}]}}
            """
                .formatted(version));
    String source = TestFromRecording.ofHar(har, "ATest", List.of(), false).source();
    assertThat(source.contains(".http2()")).isEqualTo(http2);
    assertThat(source.contains("HTTP/3")).isEqualTo(version.equals("h3"));
  }
}
