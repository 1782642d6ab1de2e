package io.orcastrike.junit;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Numbers of a report against the log of a server whose latency is programmed. */
@Timeout(120)
class TruthTest {
  private static final int RATE = 400;
  private static final Duration LENGTH = Duration.ofSeconds(6);
  private static final double[] PERCENTS = {10, 50, 75, 90, 95, 99};

  /** HdrHistogram keeps three digits; microseconds are cut off. */
  private static final double DIGITS = 0.001;

  /** 10 to 60 ms, evenly, in an order that looks random. */
  private static final StubScript SCRIPT =
      (number, elapsed) ->
          StubScript.Reply.after(Duration.ofNanos(10_000_000 + number * 7_919 % 5_000 * 10_000));

  @Test
  void countsAndPercentilesMatchServerLog() throws Exception {
    Patience.untilUndisturbed(() -> measure());
  }

  private static void measure() throws Exception {
    try (StubServer server = StubServer.start(SCRIPT);
        StubClient client = new StubClient(server)) {
      var load = Truth.rate(RATE, LENGTH).grace(Duration.ofSeconds(5));

      RunReport report = LoadTestRunner.run(Truth.run(Truth.calls(load, client).build()));

      List<StubServer.Request> log = server.log();
      assertThat(report).passed().isComplete().isBalanced().hasNoErrors();
      assertThat(report).planned().isEqualTo(RATE * LENGTH.toSeconds()).isEqualTo(log.size());
      assertThat(report).iterations().count().isEqualTo(log.size());
      assertThat(report).step("get").count().isEqualTo(log.size());
      compare(report, log, client.calls());
    }
  }

  private static void compare(
      RunReport report, List<StubServer.Request> log, List<StubClient.Call> calls) {
    long[] server = Truth.serverNanos(log);
    long[] client = Truth.clientNanos(calls);
    long[] overhead = Truth.overheadNanos(log, calls);
    Figures.state(
        "client overhead, us",
        String.format(
            Locale.ROOT,
            "p50 %.0f, p90 %.0f, p99 %.0f, max %.0f",
            Truth.micros(overhead, 50),
            Truth.micros(overhead, 90),
            Truth.micros(overhead, 99),
            Truth.micros(overhead, 100)));
    Distribution orca =
        report
            .find(new SeriesKey("load", "call", "get", IterationOutcome.SUCCEEDED, false))
            .orElseThrow()
            .judged();
    for (double percent : PERCENTS) {
      double truth = Truth.micros(server, percent);
      double clients = Truth.micros(client, percent) - truth;
      double error = orca.percentile(percent).orElseThrow() - truth - clients;
      Figures.state(
          String.format(Locale.ROOT, "p%.0f, us", percent),
          String.format(
              Locale.ROOT,
              "server %.0f, client %.0f more, orca %.0f more: %.3f%%",
              truth,
              clients,
              error,
              100 * error / truth));
      assertThat(orca.percentile(percent).orElseThrow())
          .as("p%s, server %.0f us, client's own %.0f us", percent, truth, clients)
          .isBetween(
              (long) (truth * (1 - DIGITS)) - 1, (long) ((truth + clients) * (1 + DIGITS)) + 1);
    }
  }
}
