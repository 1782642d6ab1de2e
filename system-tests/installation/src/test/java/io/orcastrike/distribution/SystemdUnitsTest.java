package io.orcastrike.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the units with systemd's own tools. */
@Tag("machine")
class SystemdUnitsTest {
  private static final double MAX_EXPOSED = 2.5;
  private static final Pattern EXPOSURE = Pattern.compile("exposure level for .*: (\\d+\\.\\d+)");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"orca-drone@.service", "orca-leader@.service"})
  void passesSystemdVerification(String unit) throws Exception {
    Result result = verify(unit, text(unit));
    assertThat(result.output()).isEmpty();
    assertThat(result.exitCode()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"orca-drone@.service", "orca-leader@.service"})
  void verificationDetectsInvalidUnit(String unit) throws Exception {
    String misspelled = text(unit).replace("ProtectClock=yes", "ProtectClok=yes");
    assertThat(verify(unit, misspelled).output()).contains("ProtectClok");
  }

  @ParameterizedTest
  @ValueSource(strings = {"orca-drone@.service", "orca-leader@.service"})
  void hasLowExposureScore(String unit) throws Exception {
    assertThat(exposure(unit, text(unit))).isLessThanOrEqualTo(MAX_EXPOSED);
  }

  @Test
  void exposureScoreRisesWithoutHardening() throws Exception {
    String open = text("orca-drone@.service").replaceAll("(?m)^(DynamicUser|User|Protect).*$", "");
    assertThat(exposure("orca-drone@.service", open)).isGreaterThan(MAX_EXPOSED);
  }

  private Result verify(String unit, String text) throws Exception {
    return Programs.run(
        List.of("systemd-analyze", "verify", "--man=no", write(unit, text).toString()));
  }

  private double exposure(String unit, String text) throws Exception {
    Path file = write(unit, text);
    Result result =
        Programs.run(
            List.of(
                "systemd-analyze", "security", "--offline=true", "--no-pager", file.toString()));
    Matcher level = EXPOSURE.matcher(result.output());
    assertThat(level.find()).as(result.output()).isTrue();
    return Double.parseDouble(level.group(1));
  }

  private Path write(String unit, String text) throws IOException {
    return Files.writeString(folder.resolve(unit), text);
  }

  /** Returns a unit that starts this build, as systemd looks whether there is such a program. */
  private static String text(String unit) throws Exception {
    return Files.readString(Checkout.file("distribution/systemd").resolve(unit))
        .replace("/opt/orca/orca", Installation.launcher());
  }
}
