package io.orcastrike.cli.soak;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.SoakPlan;
import io.orcastrike.cli.Main;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real leader, journal and sinks on a small heap, through a long run in simulated time. */
class SoakTest {
  private static final String HEAP = "-Xmx256m";

  @TempDir private Path folder;

  /** What an hour cost the leader's thread, and the live heap after it. */
  private record Hour(long millis, long allocatedMegabytes, long heapMegabytes) {
    static Hour of(String line) {
      long[] figures = Arrays.stream(line.split(" ")).skip(1).mapToLong(Long::parseLong).toArray();
      return new Hour(figures[0], figures[1], figures[2]);
    }
  }

  /** The last limit of intervals is reached after two hours. */
  @Test
  @Tag("machine")
  void keepsEverythingBeyondEveryLimitOfIntervals() throws Exception {
    soak(7_300, 1, 4_321);
  }

  @Test
  @Tag("long")
  void leadsDayWithoutGrowing() throws Exception {
    List<Hour> hours = soak(86_400, 10, 18 * 3_600 + 1_234);

    Hour second = hours.get(1);
    Hour last = hours.get(23);
    assertThat(last.allocatedMegabytes()).isLessThan(second.allocatedMegabytes() * 11 / 10);
    // Processor time varies with the other work of a shared machine.
    assertThat(last.millis()).isLessThan(second.millis() * 3 / 2);
    assertThat(last.heapMegabytes()).isLessThan(second.heapMegabytes() + 20);
  }

  private List<Hour> soak(int seconds, int steps, int stall) throws Exception {
    String printed = java(SoakRun.class, test(), "" + seconds, "" + steps, "" + stall);
    RunReport report = ResultJson.read(folder.resolve("run/result.json")).report();
    long iterations = (long) seconds * SoakPlan.DRONES * SoakPlan.RATE;

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.iterationTotals().ended()).isEqualTo(iterations);
    assertThat(
            ResultJson.readConclusion(folder.resolve("run/result.json"))
                .deliveries()
                .sinks()
                .getFirst()
                .text())
        .isEqualTo(Long.toString(iterations));
    assertThat(report.ledgers().getFirst().found().orElseThrow())
        .isEqualTo(iterations / SoakPlan.WRITE_EVERY);
    assertShowsStall(report, stall);
    assertOpensInBrowser(folder.resolve("run/report.html"));

    java(Main.class, "report", "died");
    RunReport recovered = ResultJson.read(folder.resolve("died/result.json")).report();
    assertThat(recovered.iterationTotals()).isEqualTo(report.iterationTotals());
    assertThat(recovered.timeline()).isEqualTo(report.timeline());
    assertThat(recovered.findings()).isEqualTo(report.findings());

    assertThat(java(Main.class, "compare", "run", "run")).contains("NO CLEAR CHANGE", "p95");
    return printed.lines().filter(line -> line.startsWith("hour ")).map(Hour::of).toList();
  }

  private static void assertShowsStall(RunReport report, int stall) {
    int end = stall + SoakRun.STALL_SECONDS;
    assertThat(report.timeline())
        .filteredOn(interval -> interval.iterationTimesMicros().max().orElse(0) >= 5_000_000)
        .singleElement()
        .matches(interval -> interval.fromSecond() <= end && end < interval.toSecond());
    assertThat(report.findings().getFirst().text()).contains("paused for garbage collection");
  }

  private void assertOpensInBrowser(Path page) throws Exception {
    assertThat(Files.size(page)).isLessThan(5_000_000);
    String drawn =
        run(
            List.of(
                "chromium",
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-background-networking",
                "--user-data-dir=" + folder.resolve("browser"),
                "--dump-dom",
                page.toUri().toString()),
            Duration.ofMinutes(3));
    assertThat(drawn.contains("class=\"drawn live\"")).as("the charts are drawn").isTrue();
  }

  /** Returns the path of a jar that holds the plan. */
  private String test() throws Exception {
    String name = SoakPlan.class.getName().replace('.', '/') + ".class";
    Path jar = folder.resolve("soak.jar");
    try (InputStream content = SoakPlan.class.getResourceAsStream("/" + name);
        JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry(name));
      content.transferTo(out);
    }
    return jar.toString();
  }

  private String java(Class<?> main, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(HEAP, "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(arguments));
    return run(command, Duration.ofHours(1));
  }

  /** Runs a program, which must succeed, and returns what it printed. */
  private String run(List<String> command, Duration patience) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("TMPDIR", folder.toString()); // Chromium leaves a folder there
    Process process = builder.start();
    try {
      assertThat(process.waitFor(patience.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isZero();
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
