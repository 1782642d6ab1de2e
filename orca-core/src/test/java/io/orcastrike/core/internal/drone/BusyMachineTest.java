package io.orcastrike.core.internal.drone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BusyMachineTest {
  private Path stat;
  private BusyMachine machine;
  private long user;
  private long idle;

  @BeforeEach
  void beginWatching(@TempDir Path folder) throws IOException {
    stat = folder.resolve("stat");
    write();
    machine = new BusyMachine(new MachineCpu(stat)::sample);
  }

  @Test
  void reportsTheMeanOfTheMeasuredLoad() throws IOException {
    second(false, 10);
    second(true, 100);
    second(true, 88);

    assertThat(machine.busyShare()).hasValueCloseTo(0.94, within(1e-9));
  }

  @Test
  void ignoresAMachineWithIdleProcessors() throws IOException {
    second(false, 100);
    second(true, 100);
    second(true, 70);

    assertThat(machine.busyShare()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "the end of a ramp, 55, 5, 0, true",
    "a peak, 95, 10, 95, true",
    "a hiccup, 20, 4, 6, false",
    "a short job in a long run, 100, 10, 100, false",
    "a cold start, 0, 12, 18, false"
  })
  void reportsOnlyALastingPeak(String what, int before, int full, int after, boolean isReported)
      throws IOException {
    for (int i = -before; i < full + after; i++) {
      second(true, i >= 0 && i < full ? 100 : 40);
    }

    assertThat(machine.busyShare().orElse(0)).as(what).isEqualTo(isReported ? 1 : 0);
  }

  @Test
  void leavesOutSecondsWithoutFigures() throws IOException {
    second(true, 100);
    machine.sample(true); // the counters stand still
    Files.writeString(stat, "cpu  hidden\n");
    machine.sample(true);

    assertThat(machine.busyShare()).hasValue(1);
  }

  private void second(boolean isMeasured, int busyPercent) throws IOException {
    user += 2 * busyPercent;
    idle += 100 - busyPercent;
    write();
    machine.sample(isMeasured);
  }

  /** Half of the idle time is spent waiting for I/O, and all of the user time in a guest. */
  private void write() throws IOException {
    Files.writeString(
        stat,
        "cpu  %1$s 0 0 %2$s %2$s 0 0 0 %1$s 0\ncpu0 1 2 3 4 5 6 7 8 9 0\n".formatted(user, idle));
  }
}
