package io.orcastrike.core.internal.drone;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/**
 * Reads the CPU limit of this process from Linux's control groups, version 1 or 2. The JDK's API
 * has it only rounded up to whole processors.
 */
public final class CpuLimit {
  /** Without a limit, the quota is "max" or -1. */
  private static final Pattern QUOTA_AND_PERIOD = Pattern.compile("([1-9][0-9]*) ([1-9][0-9]*)");

  private CpuLimit() {}

  /** Returns the limit in processors, such as 0.25; empty if there is none. */
  public static OptionalDouble read() {
    return read(Path.of("/proc/self/cgroup"), Path.of("/sys/fs/cgroup"));
  }

  /**
   * Returns the lowest limit of the process's group and its ancestors. That includes the root,
   * where a container sees its own group, whatever its name.
   */
  static OptionalDouble read(Path membership, Path mount) {
    DoubleStream.Builder limits = DoubleStream.builder();
    for (String line : text(membership).lines().toList()) {
      String[] fields = line.split(":", 3); // id, controllers (none in version 2), group
      if (fields.length == 3
          && (fields[1].isEmpty() || List.of(fields[1].split(",", -1)).contains("cpu"))) {
        Path group = fields[1].isEmpty() ? mount : mount.resolve("cpu");
        for (String name : fields[2].split("/", -1)) { // the first is empty
          group = group.resolve(name);
          of(group).ifPresent(limits);
        }
      }
    }
    return limits.build().min();
  }

  private static OptionalDouble of(Path group) {
    String max = text(group.resolve("cpu.max"));
    if (max.isEmpty()) {
      max =
          text(group.resolve("cpu.cfs_quota_us")) + " " + text(group.resolve("cpu.cfs_period_us"));
    }
    Matcher limit = QUOTA_AND_PERIOD.matcher(max);
    return limit.matches()
        ? OptionalDouble.of(Double.parseDouble(limit.group(1)) / Double.parseDouble(limit.group(2)))
        : OptionalDouble.empty();
  }

  private static String text(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException _) {
      return ""; // not Linux, or not this version
    }
  }
}
