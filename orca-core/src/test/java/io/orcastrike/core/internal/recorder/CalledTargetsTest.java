package io.orcastrike.core.internal.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Target;
import org.junit.jupiter.api.Test;

class CalledTargetsTest {
  private final CalledTargets targets = new CalledTargets();

  @Test
  void keepsTheFirstTenDistinctOrigins() {
    for (int i = 0; i < 100; i++) {
      targets.add("https://host" + i / 2);
    }
    assertThat(targets.names(text -> text))
        .hasSize(10)
        .startsWith("https://host0")
        .endsWith("https://host9");
  }

  @Test
  void showsNoSecretsControlCharactersOrLongNames() {
    targets.add("https://ann:s3cret@shop.example/s3cret?key=s3cret");
    targets.add("https://tenant.example");
    targets.add("https://a\nb");
    targets.add("https://" + "b".repeat(1_000));
    assertThat(targets.names(text -> text.replace("tenant", "***")))
        .hasSize(3)
        .allSatisfy(
            name -> assertThat(name).doesNotContain("s3cret", "tenant", "\n").hasSizeLessThan(310));
  }

  @Test
  void recognizesDeclaredTargetByHostAndPort() {
    targets.add("***");
    targets.add("https://shop.example");
    assertThat(targets.includes(new Target("shop.example", 443))).isTrue();
    assertThat(targets.includes(new Target("shop.example", 80))).isFalse();
  }
}
