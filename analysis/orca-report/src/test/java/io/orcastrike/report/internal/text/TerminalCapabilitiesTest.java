package io.orcastrike.report.internal.text;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TerminalCapabilitiesTest {
  private static final TerminalCapabilities FULL = new TerminalCapabilities(true, true, true);

  @Test
  void enablesFeaturesOnlyOnTerminal() {
    assertThat(TerminalCapabilities.of(Map.of("TERM", "xterm"), true, UTF_8)).isEqualTo(FULL);
    assertThat(TerminalCapabilities.of(Map.of(), false, UTF_8))
        .isEqualTo(new TerminalCapabilities(false, false, true));
  }

  @Test
  void fallsBackToAscii() {
    assertThat(TerminalCapabilities.of(Map.of(), true, US_ASCII))
        .isEqualTo(new TerminalCapabilities(true, true, false));
  }

  @Test
  void treatsDumbTerminalAndCiAsNonInteractive() {
    assertThat(TerminalCapabilities.of(Map.of("TERM", "dumb"), true, UTF_8).terminal()).isFalse();
    assertThat(TerminalCapabilities.of(Map.of("CI", "true"), true, UTF_8).terminal()).isFalse();
    assertThat(TerminalCapabilities.of(Map.of("CI", "true"), true, UTF_8).color()).isFalse();
  }

  @Test
  void prefersNoColorOverForcedColor() {
    assertThat(TerminalCapabilities.of(Map.of("NO_COLOR", "1"), true, UTF_8))
        .isEqualTo(new TerminalCapabilities(true, false, true));
    assertThat(TerminalCapabilities.of(Map.of("NO_COLOR", ""), true, UTF_8)).isEqualTo(FULL);
    assertThat(
            TerminalCapabilities.of(Map.of("FORCE_COLOR", "1", "CI", "true"), false, UTF_8).color())
        .isTrue();
    assertThat(TerminalCapabilities.of(Map.of("FORCE_COLOR", "0"), false, UTF_8).color()).isFalse();
    assertThat(
            TerminalCapabilities.of(Map.of("FORCE_COLOR", "1", "NO_COLOR", "1"), true, UTF_8)
                .color())
        .isFalse();
  }
}
