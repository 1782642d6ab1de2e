package io.orcastrike.junit;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Compares a report's figures with the log of a server whose latency is scripted. */
@Timeout(120)
@ExtendWith(OutputOnFailure.class)
@Tag("slow")
class TruthTest {
  private static final int RATE = 400;
  private static final Duration LENGTH = Duration.ofSeconds(3);

  /** HdrHistogram keeps three digits; microseconds are cut off. */
  private static final double DIGITS = 0.001;

  /** 10 to 60 ms, evenly, in an order that looks random. */
  private static final StubScript SCRIPT =
      (number, _) ->
          StubScript.Reply.after(Duration.ofNanos(10_000_000 + number * 7_919 % 5_000 * 10_000));

  private final Clock clock = new FreezeProofClock();
  private final Queue<Long> aroundSteps = new ConcurrentLinkedQueue<>();

  /**
   * The server's time of a request lies within the client's, that within the step's, and that
   * within the time around the step. So every percentile has this order too, whatever the delays.
   */
  @Test
  void countsAndPercentilesMatchServerLog() throws Exception {
    StubScript script = SCRIPT.stalling(Duration.ofSeconds(1), Duration.ofMillis(300));
    try (StubServer server = StubServer.start(script, clock);
        StubClient client = new StubClient(server)) {
      Plan plan =
          Plan.named("truth")
              .load("load", Truth.rate(RATE, LENGTH))
              .scenario("call", it -> call(it, client))
              .build();

      RunReport report =
          LoadTestRunner.run(Truth.runAnywhere(plan).clock(clock).jvmWarmUp(JvmWarmUp.CODE));

      List<StubServer.Request> log = server.log();
      assertThat(report).passed().isComplete().isBalanced().hasNoErrors();
      assertThat(report)
          .plannedIterations()
          .isEqualTo(RATE * LENGTH.toSeconds())
          .isEqualTo(log.size());
      assertThat(report).iterations().count().isEqualTo(log.size());
      assertThat(report).step("get").count().isEqualTo(log.size());
      compare(report, Truth.serverNanos(log), Truth.clientNanos(client.calls()));
    }
  }

  private void call(Iteration it, StubClient client) throws Exception {
    it.step("start", () -> {}); // an arrival's first request would also include a late start
    long begin = clock.nanos();
    it.step("get", client::call);
    aroundSteps.add(clock.nanos() - begin);
  }

  private void compare(RunReport report, long[] server, long[] client) {
    long[] around = aroundSteps.stream().mapToLong(Long::longValue).sorted().toArray();
    Distribution orca = report.measured().step("get").timesMicros();
    for (int percent = 1; percent <= 100; percent++) {
      double inside = Truth.micros(client, percent);
      double outside = Truth.micros(around, percent);
      assertThat(Truth.micros(server, percent)).as("p%s", percent).isLessThanOrEqualTo(inside);
      assertThat(orca.percentile(percent).orElseThrow())
          .as("p%s", percent)
          .isBetween((long) inside, (long) (outside * (1 + DIGITS)) + 1);
    }
    assertThat(orca.percentile(50).orElseThrow())
        .as("p50, of which Orca's own work is at most 1 ms")
        .isLessThanOrEqualTo((long) Truth.micros(client, 50) + 1_000);
    Figures.state(
        "p50, us",
        String.format(
            Locale.ROOT,
            "server %.0f, client %.0f, orca %d, around the step %.0f",
            Truth.micros(server, 50),
            Truth.micros(client, 50),
            orca.percentile(50).orElseThrow(),
            Truth.micros(around, 50)));
  }
}
