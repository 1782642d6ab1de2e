package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.Examples;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.Progress;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiveBlockTest {
  private static final TerminalCapabilities UNICODE = new TerminalCapabilities(true, false, true);
  private static final TerminalCapabilities ASCII = new TerminalCapabilities(true, false, false);

  @ParameterizedTest
  @ValueSource(ints = {40, 80, 120, 200})
  void neverGetsWiderThanTheTerminal(int width) {
    for (TerminalCapabilities capabilities : List.of(UNICODE, ASCII)) {
      assertThat(LiveBlock.lines(Examples.INFO, Examples.crowded(), capabilities, width))
          .hasSizeLessThanOrEqualTo(14)
          .allMatch(line -> TerminalText.columns(line) <= width);
    }
  }

  @Test
  void stopsTheClockAtThePlannedTimeWhileFinishing() {
    assertThat(LiveBlock.lines(Examples.INFO, Examples.finishing(), UNICODE, 80).getFirst())
        .contains("05:00 / 05:00  finishing");
  }

  @Test
  void saysWhatItWaitsForAfterTheLoad() {
    assertThat(LiveBlock.lines(Examples.INFO, Examples.finishing(), UNICODE, 80).get(1))
        .isEqualTo("load      ended; waiting up to 09:54 for 412 iterations (Ctrl-C to stop)");
  }

  @Test
  void suggestsStoppingOnlyIfThatShortensTheWait() {
    assertThat(load(Duration.ofSeconds(30))).endsWith("waiting up to 00:30 for 412 iterations");
    assertThat(load(Duration.ZERO)).endsWith("waiting for the last requests");
  }

  private static String load(Duration graceLeft) {
    Progress progress =
        ProgressData.toBuilder(Examples.finishing()).graceLeft(Optional.of(graceLeft)).build();
    return LiveBlock.lines(Examples.INFO, progress, UNICODE, 80).get(1);
  }

  @Test
  void showsLatencyBeforeAnyIterationHasEnded() {
    Progress plain = Examples.progress();
    Progress early =
        ProgressData.toBuilder(plain)
            .measured(StatsData.run(List.of(StatsData.scenario("s", plain.measured().requests()))))
            .build();

    assertThat(LiveBlock.lines(Examples.INFO, early, UNICODE, 80))
        .anyMatch(line -> line.matches("latency +p50 .* max 96.1 ms"));
  }

  @Test
  void showsNoRatesWhileVerifying() {
    Progress verifying =
        ProgressData.toBuilder(Examples.progress()).state(Progress.State.VERIFYING).build();
    List<String> lines = LiveBlock.lines(Examples.INFO, verifying, UNICODE, 80);
    assertThat(lines.get(0)).endsWith("  verifying");
    assertThat(lines.get(1)).isEqualTo("load      ended; verifying what the target has stored");
  }

  @Test
  void showsHowLongALedgerStillSettles() {
    Progress settling =
        ProgressData.toBuilder(Examples.progress())
            .state(Progress.State.VERIFYING)
            .settling(Optional.of(Duration.ofSeconds(75)))
            .build();
    assertThat(LiveBlock.lines(Examples.INFO, settling, UNICODE, 80).get(1))
        .isEqualTo("load      ended; waiting 01:15 for late duplicates");
  }

  @Test
  void truncatesOverflow() {
    List<String> lines = LiveBlock.lines(Examples.INFO, Examples.progress(), UNICODE, 80);
    assertThat(lines.get(3))
        .isEqualTo("latency   p50 20.8   p95 81.7   p99 93.2   p99.9 95.7   max 96.1 ms");
    assertThat(lines.get(lines.size() - 1)).endsWith("→ as planned").hasSizeLessThanOrEqualTo(80);
  }

  @Test
  void fallsBackToAscii() {
    assertThat(LiveBlock.lines(Examples.INFO, Examples.crowded(), ASCII, 120))
        .allSatisfy(line -> assertThat(line).isASCII());
  }

  @Test
  void showsWhyRunIsInvalid() {
    List<String> lines = LiveBlock.lines(Examples.INFO, Examples.crowded(), UNICODE, 120);
    assertThat(lines).anyMatch(line -> line.endsWith("→ not as planned"));
    assertThat(lines.get(lines.size() - 1)).startsWith("          ").endsWith("   +2 more");
  }

  @Test
  void sanitizesEscapeSequencesFromTarget() {
    assertThat(String.join("", LiveBlock.lines(Examples.INFO, Examples.crowded(), UNICODE, 200)))
        .doesNotContain("\u001b");
  }
}
