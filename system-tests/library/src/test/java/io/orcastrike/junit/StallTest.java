package io.orcastrike.junit;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A target that responds at once, except for one stall of 2 s in a 20 s run. A request that arrives
 * x s into the stall waits 2 s - x, so a tenth of the requests wait between 0 and 2 s, evenly
 * spread. Thus 5% of all responses take over 1 s, 1% take over 1.8 s, and the longest takes 2 s.
 */
@Timeout(120)
class StallTest {
  private static final int RATE = 1_000;
  private static final int SECONDS = 20;
  private static final StubScript SCRIPT =
      StubScript.after(Duration.ZERO).stalling(Duration.ofSeconds(8), Duration.ofSeconds(2));

  /** The clock waits for each arrival, so the run ends only if arrivals go on during the stall. */
  @Test
  void measuresFullLengthOfStall() throws Exception {
    RunReport report =
        new Lockstep()
            .runCalls(
                Truth.rate(100, Duration.ofSeconds(20)),
                number -> number >= 800 && number < 1_000 ? (1_000 - number) * 10 : 0,
                _ -> true);

    assertThat(report).passed().isComplete().isBalanced().hasNoErrors();
    assertThat(report).droppedIterations().isZero();
    assertThat(report).succeededIterations().isEqualTo(2_000);
    // Times have three digits.
    assertThat(report).iterations().p90().isZero();
    assertThat(report).iterations().p95().isBetween(ofMillis(1_000), ofMillis(1_001));
    assertThat(report).iterations().p99().isBetween(ofMillis(1_800), ofMillis(1_802));
    assertThat(report).iterations().max().isBetween(ofMillis(2_000), ofMillis(2_002));
  }

  /**
   * With real sockets in real time, so it needs an otherwise idle machine. At the end of the stall
   * 2,000 replies come at once, and that burst delays the 95th percentile by up to 0.25 s.
   */
  @Test
  @Tag("long")
  void keepsRateThroughStallInRealTime() throws Exception {
    try (StubServer server = StubServer.start(SCRIPT, Clock.system());
        StubClient client = new StubClient(server)) {
      var load = Truth.rate(RATE, Duration.ofSeconds(SECONDS));

      RunReport report = LoadTestRunner.run(Truth.run(Truth.calls(load, client).build()));

      List<StubServer.Request> log = server.log();
      publish(report, log);
      assertThat(report).passed().isComplete().isBalanced().hasNoErrors();
      assertThat(report).droppedIterations().isZero();
      assertThat(report).plannedIterations().isEqualTo(RATE * SECONDS).isEqualTo(log.size());
      assertArrivalsGoOn(log);
      Distribution times = report.measured().timesMicros();
      assertThat(times.percentile(95).orElseThrow() / 1e6).as("p95, s").isBetween(0.98, 1.25);
      assertThat(times.percentile(99).orElseThrow() / 1e6)
          .as("p99, s")
          .isCloseTo(1.8, withinPercentage(2));
      assertThat(times.max().orElseThrow() / 1e6).as("max, s").isCloseTo(2.0, withinPercentage(2));
      assertThat(report).iterations().p50().isLessThan(Duration.ofMillis(5));
    }
  }

  /** 1,000/s planned are 1,000/s arriving, during the stall, too: nobody waits for a reply. */
  private static void assertArrivalsGoOn(List<StubServer.Request> log) {
    // From the second second on, since the first request waits while its classes are loaded.
    int last = log.size() - 1;
    double seconds = (Truth.elapsedNanos(log, last) - Truth.elapsedNanos(log, RATE)) / 1e9;
    assertThat((last - RATE) / seconds)
        .as("arrivals a second")
        .isCloseTo(RATE, withinPercentage(0.1));
    assertThat(arrivalsBySecond(log).subList(0, SECONDS))
        .as("arrivals by second")
        .allSatisfy(count -> assertThat(count).isCloseTo(RATE, withinPercentage(10)));
  }

  /** How many arrived in each whole second since the first. */
  private static List<Long> arrivalsBySecond(List<StubServer.Request> log) {
    Map<Long, Long> counts =
        log.stream()
            .map(request -> (request.arrivedNanos() - log.get(0).arrivedNanos()) / 1_000_000_000L)
            .collect(
                Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
    return List.copyOf(counts.values());
  }

  private static void publish(RunReport report, List<StubServer.Request> log) {
    Distribution times = report.measured().timesMicros();
    Figures.state(
        "times, ms",
        String.format(
            Locale.ROOT,
            "p50 %.2f, p95 %.1f, p99 %.1f, max %.1f",
            times.percentile(50).orElseThrow() / 1e3,
            times.percentile(95).orElseThrow() / 1e3,
            times.percentile(99).orElseThrow() / 1e3,
            times.max().orElseThrow() / 1e3));
    Figures.state("arrivals by second at the server", arrivalsBySecond(log).toString());
    report
        .drones()
        .forEach(
            drone ->
                Figures.state(
                    "lag of %s, ms".formatted(drone.name()),
                    String.format(
                        Locale.ROOT,
                        "p50 %.3f, p99 %.3f, max %.1f; processor up to %.0f%%",
                        drone.lagMicros().percentile(50).orElse(0) / 1e3,
                        drone.lagMicros().percentile(99).orElse(0) / 1e3,
                        drone.lagMicros().max().orElse(0) / 1e3,
                        100 * drone.health().orElseThrow().cpuShare())));
  }
}
