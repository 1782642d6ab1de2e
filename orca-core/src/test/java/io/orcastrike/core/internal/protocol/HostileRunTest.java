package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.RandomCases;
import org.junit.jupiter.api.Test;

/** Tests a leader against a malicious drone. */
class HostileRunTest {
  private static final int SEEDS = RandomCases.times(65);

  @Test
  void hostileDroneCorruptsOnlyItsOwnResults() {
    int went = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      try {
        went += new HostileRun(seed).run() ? 1 : 0;
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
    assertThat(went).isGreaterThan(SEEDS / 2);
  }
}
