package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Script;
import io.orcastrike.junit.LoadTestRunner;
import io.orcastrike.report.ResultFiles;
import java.io.BufferedReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests behaviour that can be observed only in a separate process. */
@Tag("machine")
@Timeout(60)
class ProcessTest {
  private static final String LONG =
      """
      return Plan.named("long")
          .load("many", users(1).hold(java.time.Duration.ofMinutes(5)))
          .scenario("wait", it -> { %s })
          .build();
      """;

  @TempDir Path folder;

  @Test
  void separatesTestOutputFromResult() throws Exception {
    Process process =
        start(
            "Prints",
            Sources.body("Prints", "System.out.println(\"printed by the test\");"),
            "--json");
    assertThat(out(process)).startsWith("{").doesNotContain("printed by the test");
    assertThat(process.waitFor()).isZero();
    assertThat(Files.readString(folder.resolve("err"))).contains("printed by the test");
  }

  @Test
  void reportsNotCompletedWhenTestExits() throws Exception {
    Process process = start("Exits", Sources.body("Exits", "System.exit(0);"));
    assertThat(out(process)).startsWith("NOT COMPLETED").contains("System.exit");
    assertThat(process.waitFor()).isEqualTo(5);
  }

  @Test
  void reportsNotCompletedWhenTestExitsBeforeRun() throws Exception {
    Process process = start("Early", Sources.test("Early", "System.exit(0); return null;"));
    assertThat(out(process)).isEmpty();
    assertThat(process.waitFor()).isEqualTo(5);
    assertThat(Files.readString(folder.resolve("err")))
        .contains("the test called System.exit")
        .contains("where: Early.java:5, Early.plan");
  }

  @Test
  void writesFullResultOnSigterm() throws Exception {
    Process process =
        start(
            "Long",
            Sources.test(
                "Long",
                LONG.formatted(
                    "it.step(\"nap\", () -> {}); it.pause(java.time.Duration.ofMillis(50));")));
    awaitStart(process);
    signal(process, "TERM");
    assertThat(out(process)).startsWith("TERMINATED  ").contains("report.html");
    assertThat(process.waitFor()).isEqualTo(143);
  }

  @Test
  void endsSearchWithPartialResultOnSigterm() throws Exception {
    Files.writeString(
        folder.resolve("Found.java"),
        Sources.test(
            "Found",
            """
            return Plan.named("found")
                .load("calls", arrivalRate(perSecond(50)).hold(java.time.Duration.ofMinutes(1)))
                .scenario("call", it -> {})
                .threshold(Metric.errorRate().below(0.01))
                .build();
            """));
    Process process =
        begin("find", "Found.java", "--hold", "500ms", "--settle", "2s", "--max-lag", "10s");
    awaitLine(process, "Trial 1 passed at 50 arrivals a second");
    signal(process, "TERM");
    assertThat(out(process))
        .startsWith("UNFINISHED  found can serve at least 50 arrivals a second")
        .contains("report.html");
    assertThat(process.waitFor()).isEqualTo(143);
  }

  /** By SIGTERM: a shell has what it starts in the background ignore SIGINT. */
  @Test
  void abortsOnSecondSignal() throws Exception {
    Process process =
        start("Stuck", Sources.test("Stuck", LONG.formatted("Thread.sleep(600_000);")));
    awaitStart(process);
    signal(process, "TERM");
    awaitLine(process, "stopping");
    signal(process, "TERM");
    assertThat(out(process)).startsWith("TERMINATED  ");
    assertThat(process.waitFor()).isEqualTo(143);
    assertThat(folder.resolve("err")).content().contains("aborting");
  }

  @Test
  void writesTheResultOfAJUnitTestOnSigterm() throws Exception {
    List<String> command = SwarmProcess.command(List.of());
    command.set(command.indexOf(Main.class.getName()), Cancelled.class.getName());
    Process process = launch(command);
    awaitLine(process, "hanging");
    signal(process, "TERM");
    assertThat(out(process)).containsOnlyOnce("tearDown");
    assertThat(process.waitFor()).isEqualTo(143);
    assertThat(folder.resolve("result.json")).content().contains("TERMINATED");
  }

  /** Runs a test as JUnit does. */
  public static final class Cancelled {
    public static void main(String[] arguments) throws InterruptedException {
      Orca.Builder run =
          Orca.test(
              () ->
                  new LoadTest() {
                    @Override
                    public Plan plan(Parameters parameters) {
                      return Script.plan(
                          LoadProfile.iterations(1),
                          it -> {
                            System.err.println("hanging");
                            Script.waitForever(it);
                          });
                    }

                    @Override
                    public void tearDown(Parameters parameters, Map<String, String> values) {
                      System.out.println("tearDown");
                    }
                  });
      LoadTestRunner.run(run.results(ResultFiles.in(Path.of("."))));
    }
  }

  @Test
  void namesAFeederFileThatDoesNotFitInTheHeap() throws Exception {
    try (RandomAccessFile file = new RandomAccessFile(folder.resolve("big.csv").toFile(), "rw")) {
      file.setLength(150 << 20);
    }
    Process process = start("Big", Sources.feeding("Big", "big.csv"));
    assertThat(process.waitFor()).isEqualTo(2);
    assertThat(folder.resolve("err"))
        .content()
        .contains("\"big.csv\" does not fit in the heap of 12", "-Xmx");
  }

  @Test
  void exitsDespiteLeakedThreads() throws Exception {
    Process process =
        start(
            "Leaves",
            Sources.body(
                "Leaves",
                "new Thread(() -> { try { Thread.sleep(600_000); } catch (InterruptedException e)"
                    + " {} }).start();"));
    assertThat(out(process)).contains("small");
    assertThat(process.waitFor()).isZero();
  }

  private Process start(String name, String source, String... flags) throws Exception {
    Files.writeString(folder.resolve(name + ".java"), source);
    List<String> arguments = new ArrayList<>(List.of("run", name + ".java"));
    arguments.addAll(List.of("--max-lag", "1m")); // however busy the machine is
    arguments.addAll(List.of(flags));
    return begin(arguments.toArray(String[]::new));
  }

  private Process begin(String... arguments) throws Exception {
    return launch(SwarmProcess.command(List.of(arguments)));
  }

  private Process launch(List<String> command) throws Exception {
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectError(folder.resolve("err").toFile())
        .start();
  }

  private void awaitStart(Process process) throws Exception {
    awaitLine(process, "run=");
  }

  /** Waits until a line stands on the error stream, looking as often as it takes. */
  private void awaitLine(Process process, String begin) throws Exception {
    while (Files.readAllLines(folder.resolve("err")).stream().noneMatch(l -> l.startsWith(begin))) {
      assertThat(process.waitFor(20, TimeUnit.MILLISECONDS)).describedAs("ended").isFalse();
    }
  }

  private static void signal(Process process, String name) throws Exception {
    new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
  }

  private static String out(Process process) throws Exception {
    try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
      StringBuilder text = new StringBuilder();
      reader.lines().forEach(line -> text.append(line).append('\n'));
      return TestConsole.unwrapped(text.toString());
    }
  }
}
