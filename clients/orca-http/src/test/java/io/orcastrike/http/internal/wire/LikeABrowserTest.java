package io.orcastrike.http.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.http.Http;
import io.orcastrike.http.HttpUser;
import io.orcastrike.testkit.FakeIteration;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the whole client against server quirks that browsers tolerate. */
@Timeout(60)
@Tag("slow")
class LikeABrowserTest {
  /** The last chunk comes when the client has had all before it. */
  @Test
  void readsACompressedBodyToItsEnd() throws Exception {
    String zeros = "\0".repeat(100);
    try (ScriptedServer server =
            new ScriptedServer(
                line -> {
                  while (!line.head().isEmpty()) {
                    line.send(
                        "HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\n"
                            + "Transfer-Encoding: chunked\r\n\r\n");
                    for (String data : new String[] {gzip("A"), gzip("B"), zeros}) {
                      line.send("%x\r\n%s\r\n".formatted(data.length(), data));
                    }
                    line.send("0\r\n\r\n");
                  }
                });
        Http http = Http.to(server.url()).sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      HttpUser user = http.user(it);
      for (int i = 0; i < 20; i++) {
        assertThat(user.get("/").text()).hasSize(6_000);
        user.request()
            .streaming(body -> assertThat(body.readAllBytes()).hasSize(6_000))
            .get("/streamed");
      }
      assertThat(server.connections()).isEqualTo(1);
    }
  }

  private static String gzip(String letter) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(letter.repeat(3_000).getBytes(ISO_8859_1));
    }
    return packed.toString(ISO_8859_1);
  }

  @Test
  void checksConnectionBeforeNonRepeatableRequest(@TempDir Path folder) throws Exception {
    SSLContext tls = new Certificates(folder, "dns:localhost").context();
    try (ScriptedServer plain = new ScriptedServer(ScriptedServer.Line::serveOnce);
        ScriptedServer secure = ScriptedServer.secure(tls, ScriptedServer.Line::serveOnce);
        FakeIteration it = new FakeIteration()) {
      for (ScriptedServer server : new ScriptedServer[] {plain, secure}) {
        try (Http http = Http.to(server.url()).tls(tls).sharedConnections(1).open()) {
          for (int i = 0; i < 20; i++) {
            assertThat(http.user(it).post("/").text()).isEqualTo("ok");
            server.awaitEnd();
          }
        }
      }
    }
  }

  @Test
  void sendsServerNameForDotlessHost(@TempDir Path folder) throws Exception {
    SSLContext tls = new Certificates(folder, "dns:localhost").context();
    Queue<String> hosts = new ConcurrentLinkedQueue<>();
    try (ScriptedServer server =
            ScriptedServer.secure(
                tls,
                line -> {
                  line.serveOnce();
                  hosts.add(line.hosts());
                });
        Http http = Http.to(server.url()).tls(tls).sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      http.user(it).get("/");
      server.awaitEnd();

      assertThat(hosts).singleElement().asString().contains("localhost");
    }
  }
}
