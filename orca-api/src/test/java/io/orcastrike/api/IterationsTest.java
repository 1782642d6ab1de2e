package io.orcastrike.api;

import static io.orcastrike.api.LoadProfile.iterations;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class IterationsTest {

  @Test
  void defaultsToOneUserAndTenMinuteLimit() {
    assertThat(iterations(100).users()).isEqualTo(1);
    assertThat(iterations(100).duration()).isEqualTo(ofMinutes(10));
  }

  @Test
  void extendsDefaultLimitByRampUpAndPacing() {
    assertThat(iterations(100).users(10).pacing(ofMinutes(2)).rampUp(ofMinutes(5)).duration())
        .isEqualTo(ofMinutes(35));
  }

  @Test
  void keepsSettingsInAnyCallOrder() {
    Iterations profile =
        iterations(100)
            .maxDuration(ofMinutes(30))
            .grace(ofSeconds(2))
            .warmUp(ofSeconds(1))
            .pacing(ofSeconds(3))
            .newSessionPerIteration()
            .rampUp(ofSeconds(4))
            .users(8);

    assertThat(profile)
        .isEqualTo(
            new Profiles.IterationsData(
                100,
                8,
                ofSeconds(4),
                ofSeconds(3),
                true,
                new Profiles.BoundsData(
                    Optional.of(ofMinutes(30)), Optional.of(ofSeconds(2)), ofSeconds(1))));
    assertThat(profile.duration()).isEqualTo(ofMinutes(30));
  }
}
