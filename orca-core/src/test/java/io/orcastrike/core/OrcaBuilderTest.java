package io.orcastrike.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OrcaBuilderTest {
  private final Orca.Builder builder =
      Orca.test(
          address -> {
            throw new AssertionError("no run starts");
          },
          "shop");

  @Test
  void copyHasTheSettingsAndChangesByItself() {
    builder
        .drones(2, 5)
        .parameter("port", 80)
        .tag("build", "7")
        .seed(1)
        .scale(2)
        .pauseScale(0)
        .only("pay")
        .note("first")
        .maxLag(Duration.ofSeconds(1))
        .maxDuration(Duration.ofMinutes(1))
        .folder(Path.of("out"));

    Orca.Builder copy = builder.copy();

    assertThat(copy).usingRecursiveComparison().isEqualTo(builder);
    copy.parameter("host", "other");
    assertThat(builder.parameters).containsOnlyKeys("port");
  }

  @Test
  void rejectsAMaximumOfDronesBelowTheMinimum() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.drones(3, 2))
        .withMessage("maximum of drones must be between 3 and 1,000, was 2");
  }
}
