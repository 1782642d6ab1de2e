package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Await;
import io.orcastrike.fixtures.DocPage;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the guide's rolling deployment of two Node.js servers behind a real HAProxy. */
@Tag("machine")
@Timeout(180)
class DeploymentTest {
  private static final Pattern PORT = Pattern.compile("\\b(?:808[012]|9999)\\b");

  /** Kills an instance, unless it is the first start, and returns once the new one listens. */
  private static final String RESTART =
      """
      #!/bin/bash
      cd "$(dirname "$0")"
      case $1 in a) port=8081 ;; b) port=8082 ;; esac
      listens() { (: >/dev/tcp/127.0.0.1/$port) 2>/dev/null; }
      [ ! -f $1.pid ] || kill -9 $(cat $1.pid)
      for _ in {1..500}; do listens || break; sleep 0.02; done
      node -e "require('http').createServer((_, response) => setTimeout(() => response.end('{}'), 300))
          .listen($port, '127.0.0.1')" >/dev/null 2>&1 &
      echo $! >$1.pid
      for _ in {1..500}; do listens && exit; sleep 0.02; done
      exit 1
      """;

  private final Map<String, String> ports = new HashMap<>();

  @TempDir Path folder;
  private DocPage guide;
  private Process haproxy;

  @BeforeEach
  void startServers() throws Exception {
    guide = DocPage.read("docs/guides/recovery.md");
    Path restart = write("restart", RESTART);
    assertThat(restart.toFile().setExecutable(true)).isTrue();
    for (String instance : List.of("a", "b")) {
      assertThat(new ProcessBuilder(restart.toString(), instance).start().waitFor()).isZero();
    }
    haproxy =
        new ProcessBuilder("haproxy", "-f", write("haproxy.cfg", guide.block("listen ")).toString())
            .redirectOutput(folder.resolve("haproxy.log").toFile())
            .start();
    Await.until(() -> listens(ports.get("9999")));
  }

  @AfterEach
  void stopServers() throws Exception {
    for (String instance : List.of("a", "b")) {
      long pid = Long.parseLong(Files.readString(folder.resolve(instance + ".pid")).strip());
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }
    assertThat(haproxy.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void passesWithDraining() throws IOException {
    RunReport report = run(guide.block("class DeployTest"));

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat("PASSED  " + report.loadAnswer().headline())
        .isEqualTo(guide.lineFrom("PASSED  shop"));
    assertThat(logged()).hasSize(700).allMatch(line -> line.contains(" 200 "));
  }

  @Test
  void failsWithoutDrainingOnTheFailuresThatTheProxyLogged() throws IOException {
    RunReport report = run(guide.block("class DeployTest").replaceAll(".*\"drain\".*\n", ""));

    Stats deployment = report.disruptions().getFirst().excused();
    long failed = logged().stream().filter(line -> !line.matches("(\\S+ ){5}200 .*")).count();
    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(deployment.failed()).isPositive().isEqualTo(failed);
    assertThat(report.loadAnswer().headline())
        .startsWith(
            "shop had errors during \"deploy\": \"order\" failed %s of %s times"
                .formatted(failed, deployment.count()));
  }

  private RunReport run(String source) throws IOException {
    write("DeployTest.java", source.replace("./restart", folder.resolve("restart").toString()));
    TestConsole console = new TestConsole().in(folder).toleratingLag();

    int exitCode = console.run("run", "DeployTest.java", "--out=out");

    assertThat(exitCode).as(console.out() + console.err()).isIn(0, 99);
    return ResultJson.read(folder.resolve("out/result.json")).report();
  }

  /** Writes a file with free ports in place of the guide's. */
  private Path write(String name, String text) throws IOException {
    return Files.writeString(
        folder.resolve(name),
        PORT.matcher(text.replace("localhost", "127.0.0.1"))
            .replaceAll(port -> ports.computeIfAbsent(port.group(), _ -> "" + FreePort.find())));
  }

  private List<String> logged() {
    try {
      return Files.readAllLines(folder.resolve("haproxy.log")).stream()
          .filter(line -> line.contains("POST /orders"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean listens(String port) {
    try (var _ = new Socket("127.0.0.1", Integer.parseInt(port))) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
