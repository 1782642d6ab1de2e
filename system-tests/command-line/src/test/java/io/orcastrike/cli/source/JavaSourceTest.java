package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.cli.Sources;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.core.loader.InlineBundleLoader;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.http.Http;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a single-file test can use without declaring it. */
@Timeout(60)
@Tag("slow")
class JavaSourceTest {
  private static final String CALLS =
      """
      import static io.orcastrike.api.LoadProfile.iterations;

      import io.orcastrike.api.*;
      import io.orcastrike.http.*;

      public class Calls implements LoadTest {
        private Http http;

        public Plan plan(Parameters p) {
          return Plan.named("calls")
              .load("few", iterations(6).users(2))
              .scenario("call", it -> http.user(it).step("page").get("/items/{item}", it.number()))
              .threshold(Metric.errorRate().below(0.5))
              .build();
        }

        public void prepare(DroneContext drone) {
          http = Http.to(drone.parameters().text("target")).sharedConnections(2).open(drone);
        }
      }
      """;

  @TempDir Path folder;

  @Test
  void providesOrcaHttpImplicitly() throws Exception {
    Files.writeString(folder.resolve("Calls.java"), CALLS);
    try (StubServer target = StubServer.start(StubScript.after(Duration.ZERO))) {
      run("Calls.java", target);
      assertThat(target.log()).hasSize(6);
    }
    assertThat(folder.resolve("out/result.json")).content().contains("page > first byte");
    assertThat(lock()).containsExactly("Calls.java");
  }

  @Test
  void acceptsOrcaHttpAsDependency() throws Exception {
    Files.writeString(
        folder.resolve("Calls.java"),
        "//DEPS io.orcastrike:orca-api:9, io.orcastrike:orca-http:9\n" + CALLS);
    try (StubServer target = StubServer.start(StubScript.after(Duration.ZERO))) {
      run("Calls.java", target);
    }
  }

  @Test
  void providesHttp2AndSaysThatTheTargetLacksIt() throws Exception {
    Files.writeString(
        folder.resolve("Calls.java"),
        "//DEPS io.orcastrike:orca-http2:9\n" + CALLS.replace(".open(", ".http2().open("));
    try (StubServer target = StubServer.start(StubScript.after(Duration.ZERO))) {
      new TestConsole()
          .in(folder)
          .run("run", "Calls.java", "--out", "out", "--param", "target=" + target.address());
    }
    assertThat(folder.resolve("out/result.json"))
        .content()
        .contains("does not speak HTTP/2")
        .containsPattern("\"setup\" : \\{\\s+\"protocol\"");
  }

  @Test
  void usesHostOrcaHttpWhenSentInline() throws Exception {
    Path source = Files.writeString(folder.resolve("Calls.java"), CALLS);
    InlineBundle packed = packed(source);

    try (TestBundle found =
            InlineBundleLoader.of(packed, LibraryResolver.NONE).find(packed.address().toString());
        LoadedBundle loaded = found.open()) {
      assertThat(loaded.classLoader().loadClass("io.orcastrike.http.Http")).isSameAs(Http.class);
      assertThatThrownBy(() -> loaded.classLoader().loadClass("org.jsoup.Jsoup"))
          .isInstanceOf(ClassNotFoundException.class);
    }
  }

  @Test
  void bundlesDeclaredFiles() throws Exception {
    Files.createDirectories(folder.resolve("data"));
    Files.writeString(folder.resolve("data/rows.csv"), "name\nann\n");
    Files.writeString(folder.resolve("other.csv"), "name\nbob\n");
    Path source =
        Files.writeString(folder.resolve("Rows.java"), Sources.feeding("Rows", "data/rows.csv"));
    InlineBundle packed = packed(source);

    try (TestBundle found =
            InlineBundleLoader.of(packed, LibraryResolver.NONE).find(packed.address().toString());
        LoadedBundle loaded = found.open()) {
      assertThat(loaded.classLoader().getResourceAsStream("data/rows.csv"))
          .hasContent("name\nann\n");
      assertThat(loaded.classLoader().getResource("other.csv")).isNull();
    }
  }

  private static InlineBundle packed(Path source) throws Exception {
    return new JavaSource(source, MavenLoader.builder().build()).compile().pack(Optional.empty());
  }

  private void run(String test, StubServer target) {
    TestConsole console = new TestConsole().in(folder);
    String url = target == null ? "http://none" : target.address();
    int exitCode =
        console.run("run", test, "--out", "out", "--max-lag", "10s", "--param", "target=" + url);
    assertThat(exitCode).as(console.err() + console.out()).isZero();
  }

  private Iterable<String> lock() throws Exception {
    return new ObjectMapper()
        .readTree(folder.resolve("out/result.json").toFile())
        .at("/info/lock")
        .findValuesAsText("name");
  }
}
