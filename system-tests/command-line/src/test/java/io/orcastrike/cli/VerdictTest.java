package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verdicts and exit codes of runs whose figures leave no doubt about the outcome. */
@Tag("slow")
class VerdictTest {
  @TempDir Path folder;
  private TestConsole console;

  @BeforeEach
  void makeConsole() {
    console = new TestConsole().in(folder);
  }

  private int run(String load, String body, String thresholds, String... options) throws Exception {
    Files.writeString(
        folder.resolve("Clear.java"),
        """
        import static io.orcastrike.api.LoadProfile.*;
        import static io.orcastrike.api.Metric.*;
        import static io.orcastrike.api.Rate.perSecond;
        import static java.time.Duration.*;
        import io.orcastrike.api.*;

        public final class Clear implements LoadTest {
          public Plan plan(Parameters parameters) {
            return Plan.named("clear")
                .load("buyers", %s)
                .scenario("buy", it -> { %s })
                %s
                .build();
          }
        }
        """
            .formatted(load, body, thresholds));
    String[] command = {"run", "Clear.java", "--max-lag", "1m", "--out", "out"};
    String[] all = new String[command.length + options.length];
    System.arraycopy(command, 0, all, 0, command.length);
    System.arraycopy(options, 0, all, command.length, options.length);
    return console.run(all);
  }

  @Test
  void abortsByReadmeThresholdWhenTargetIsDown() throws Exception {
    int exit =
        run(
            "arrivalRate(perSecond(12)).hold(ofMinutes(10))",
            "throw new java.io.IOException(\"down\");",
            ".threshold(errorRate().below(0.01).over(ofSeconds(5)).abort())");

    assertThat(exit).isEqualTo(99);
    assertThat(report().faults(Fault.EndedByThreshold.class)).hasSize(1);
    assertThat(failedLimits())
        .extracting(ThresholdResult::expression)
        .contains("errorRate < 1% over 5 s or abort");
  }

  @Test
  void failsWhenArrivalsAreDropped() throws Exception {
    int exit =
        run(
            "arrivalRate(perSecond(40)).hold(ofSeconds(1)).maxInFlight(2,"
                + " ArrivalRate.WhenFull.DROP)",
            "it.pause(ofMillis(400));",
            "");

    assertThat(exit).isEqualTo(99);
    assertThat(failedLimits())
        .extracting(ThresholdResult::kind)
        .containsExactly(Threshold.Kind.DROPPED);
  }

  @Test
  void hasNoVerdictWhenNothingWasMeasured() throws Exception {
    int exit =
        run(
            "arrivalRate(perSecond(20)).hold(ofSeconds(30)).warmUp(ofSeconds(20))",
            "",
            "",
            "--max-duration",
            "1s");

    assertThat(exit).isEqualTo(98);
    assertThat(console.out()).contains("nothing was measured");
  }

  @Test
  void doesNotBlameTargetForFileDescriptorExhaustion() throws Exception {
    int exit =
        run(
            "iterations(40)",
            "if (it.number() % 2 == 0) throw new java.net.SocketException(\"Too many open"
                + " files\");",
            ".threshold(errorRate().below(0.01))");

    assertThat(exit).isEqualTo(98);
    assertThat(console.out())
        .startsWith("INVALID")
        .containsSubsequence("ran out of open files 20 times", "Next", "(ulimit -n)");
  }

  @Test
  void doesNotFailIterationsPausedAtEndOfLoad() throws Exception {
    int exit =
        run(
            "users(2).hold(ofSeconds(2)).grace(ZERO)",
            "it.step(\"call\", () -> {}); if (it.number() >= 4) it.pause(ofMinutes(1));",
            ".threshold(errorRate().below(0.01))");

    assertThat(exit).isZero();
    assertThat(console.out()).startsWith("PASSED");
    assertThat(report().iterationTotals().interrupted()).isEqualTo(2);
  }

  @Test
  void blamesTheTestForUsersWhoLoopForEver() throws Exception {
    int exit =
        run(
            "users(3).hold(ofSeconds(2)).grace(ZERO)",
            "while (true) { it.step(\"call\", () -> {}); it.pause(ofMillis(100)); }",
            ".threshold(errorRate().below(0.01))");

    assertThat(exit).isEqualTo(98);
    assertThat(console.out()).startsWith("INCONCLUSIVE").contains("while (it.isActive())");
    assertThat(report().iterationTotals().interrupted()).isEqualTo(3);
  }

  private RunReport report() throws Exception {
    return ResultJson.read(folder.resolve("out/result.json")).report();
  }

  private List<ThresholdResult> failedLimits() throws Exception {
    return report().thresholds().stream()
        .filter(each -> each.state() == ThresholdResult.State.FAILED)
        .toList();
  }
}
