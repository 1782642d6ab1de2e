package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.RandomCases;
import org.junit.jupiter.api.Test;

/** Fuzzes the codec with malicious input. */
class CodecFuzzTest {
  private static final int INPUTS = RandomCases.times(6_500);

  @Test
  void decodesOrRejectsHostileInputInBoundedMemory() {
    CodecFuzz fuzz = new CodecFuzz();
    fuzz.run(0, INPUTS);
    // Enough must get in, or only the outermost layer was tried.
    assertThat(fuzz.read()).isBetween(INPUTS / 20L, INPUTS * 19L / 20);
  }
}
