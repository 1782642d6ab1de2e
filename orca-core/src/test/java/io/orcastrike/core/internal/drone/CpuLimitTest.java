package io.orcastrike.core.internal.drone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuLimitTest {
  @TempDir Path folder;

  @Test
  void readsVersion2InAContainer() throws IOException {
    write("self", "0::/");
    write("cpu.max", "25000 100000");
    assertThat(read()).hasValue(0.25);
    write("cpu.max", "max 100000");
    assertThat(read()).isEmpty();
  }

  @Test
  void readsVersion1WhereTheGroupIsMountedAsTheRoot() throws IOException {
    write("self", "3:cpuset:/other\n2:cpu,cpuacct:/docker/7f3a\n0::/");
    write("cpu/cpu.cfs_period_us", "50000");
    write("cpu/cpu.cfs_quota_us", "75000");
    assertThat(read()).hasValue(1.5);
    write("cpu/cpu.cfs_quota_us", "-1");
    assertThat(read()).isEmpty();
  }

  @Test
  void takesTheLowestLimitOfTheGroupAndItsAncestors() throws IOException {
    write("self", "0::/load.slice/orca.service");
    write("load.slice/orca.service/cpu.max", "200000 100000");
    assertThat(read()).hasValue(2);
    write("load.slice/cpu.max", "50000 100000");
    assertThat(read()).hasValue(0.5);
  }

  @Test
  void findsNoLimitWithoutControlGroups() {
    assertThat(read()).isEmpty();
  }

  private OptionalDouble read() {
    return CpuLimit.read(folder.resolve("self"), folder);
  }

  private void write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text + "\n");
  }
}
