package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A proxy whose URL has a password, in a parameter or in the environment. */
@Tag("machine")
@Timeout(120)
class ProxyRunTest {
  private static final String SOURCE =
      """
      import io.orcastrike.api.*;
      import io.orcastrike.http.*;
      import java.nio.file.*;

      public class Proxied implements LoadTest {
        String proxy;
        Http http;

        public Plan plan(Parameters parameters) {
          proxy = parameters.text("proxy", "");
          Path out = Path.of(parameters.text("out"));
          return Plan.named("proxied")
              .load("load", LoadProfile.iterations(2).users(2))
              .scenario("visit", it -> {
                try {
                  http.user(it).get("/");
                } catch (Exception e) {
                  throw new IllegalStateException("failed through " + proxy);
                }
              })
              .finalCheck("journal", run -> Files.copy(out.resolve("private/journal"), out.resolve("kept")))
              .build();
        }

        public void prepare(DroneContext drone) {
          HttpBuilder client = Http.to("http://shop.invalid").sharedConnections(1);
          http = (proxy.isEmpty() ? client : client.proxy(proxy)).open(drone);
        }
      }
      """;

  @TempDir Path folder;

  @BeforeEach
  void writeTest() throws Exception {
    Files.writeString(folder.resolve("Proxied.java"), SOURCE);
  }

  @Test
  void onlyDronesSeeThePasswordInAParameter() throws Exception {
    try (EchoServer server = new EchoServer()) {
      String proxy = server.url().replace("//", "//ann:" + Markers.of("proxy") + "@");
      String param = " --param proxy=" + proxy;
      String repeat = "check Proxied.java --from out --iteration load:1";

      String printed = run("run Proxied.java -v --drones 2 --max-lag 1m --out out" + param);

      Map<String, String> outputs = Markers.files(folder);
      outputs.put("run", printed);
      outputs.put("config", run("run Proxied.java --show-config" + param));
      outputs.put("again", run(repeat + param));
      Markers.assertNoneIn(outputs);
      assertThat(
              List.of("run", "config", "again", "out/result.json", "out/report.html", "out/kept"))
          .allSatisfy(name -> assertThat(outputs.get(name)).as(name).contains("http://***@"));
      assertThat(Markers.in(server.received())).containsExactly("proxy");
      assertThat(outputs.get("again")).doesNotContain("differs from the run's");
      assertThat(run(repeat)).contains("parameter \"proxy\" must be given again");
    }
  }

  @Test
  void namesTheSettingIfOnlyTheEnvironmentHasAProxy() throws Exception {
    Map<String, String> environment =
        Map.of(
            "HTTPS_PROXY",
            "http://ann:%s@127.0.0.1:3128".formatted(Markers.of("proxy")),
            "ORCA_PARAM_out",
            "out");
    List<String> command = List.of("check", "Proxied.java", "--once");
    try (SwarmProcess check = SwarmProcess.start(folder, "check", environment, command)) {
      check.awaitEnd();
    }

    Map<String, String> outputs = Markers.files(folder);
    Markers.assertNoneIn(outputs);
    assertThat(outputs.get("check.out"))
        .contains("unknown host: shop.invalid; call proxy(...) to use HTTPS_PROXY");
  }

  private String run(String command) {
    TestConsole console = new TestConsole().in(folder);
    console.with("ORCA_PARAM_out", folder.resolve("out").toString()).run(command.split(" "));
    return console.out() + console.err();
  }
}
