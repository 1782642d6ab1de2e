package io.orcastrike.cli.doctor;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.drone.CpuLimit;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;

/** Checks this machine and its JVM. */
final class MachineChecks implements Check {
  private static final long MEGABYTE = 1 << 20;
  private static final long MIN_HEAP = 200 * MEGABYTE;

  /** The heap's share; sockets, stacks and the JVM need the rest. */
  private static final double MAX_SHARE = 0.9;

  /** Each iteration in flight may hold a socket; 10,000 are in flight at most by default. */
  private static final long ENOUGH_FILES = 16_384;

  private static final long MIN_FILES = 1_024;
  private static final String RAISE_LIMIT =
      "raise it: ulimit -Hn 65536 in a shell, LimitNOFILE=65536 in a systemd unit, --ulimit"
          + " nofile=65536 for a container";

  private static final int ENOUGH_PORTS = 20_000;

  private static final long ENOUGH_BYTES = 400L << 20;

  /** For the classes of a small test. */
  private static final long MIN_BYTES = 16L << 20;

  private static final String ELSEWHERE =
      "choose another folder with ORCA_JAVA_OPTS=-Djava.io.tmpdir=…";

  @Override
  public List<CheckOutcome> run() {
    Runtime runtime = Runtime.getRuntime();
    long memory = 0;
    long files = -1;
    if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
      memory = system.getTotalMemorySize();
      files =
          system instanceof UnixOperatingSystemMXBean unix ? unix.getMaxFileDescriptorCount() : -1;
    }
    return List.of(
        CheckOutcome.ok("java", Runtime.version().toString()),
        processors(runtime.availableProcessors(), CpuLimit.read()),
        memory(runtime.maxMemory(), memory),
        openFiles(files),
        ports(line("/proc/sys/net/ipv4/ip_local_port_range")),
        temporaryFolder(Path.of(System.getProperty("java.io.tmpdir", "/tmp"))));
  }

  private static Optional<String> line(String file) {
    try {
      return Files.readAllLines(Path.of(file)).stream().findFirst();
    } catch (IOException _) {
      return Optional.empty(); // not Linux
    }
  }

  /**
   * Checks the available memory.
   *
   * @param heap the maximum heap size, in bytes
   * @param memory of the machine or container
   */
  static CheckOutcome memory(long heap, long memory) {
    String figure =
        String.format(Locale.ROOT, "%,d MB, max heap %,d MB", memory / MEGABYTE, heap / MEGABYTE);
    if (heap < MIN_HEAP) {
      return CheckOutcome.warning(
          "memory", figure, "add memory, or raise the heap size with ORCA_JAVA_OPTS=-Xmx…");
    }
    return heap <= memory * MAX_SHARE
        ? CheckOutcome.ok("memory", figure)
        : CheckOutcome.warning(
            "memory", figure, "leave 10% for sockets and stacks: ORCA_JAVA_OPTS=-Xmx…");
  }

  /**
   * How many files and sockets the process may have open.
   *
   * @param limit that holds for this process; below 0: unknown
   */
  static CheckOutcome openFiles(long limit) {
    if (limit < 0) {
      return CheckOutcome.ok("open files", "unknown on this system");
    }
    String figure = String.format(Locale.ROOT, "limit %,d", limit);
    if (limit >= ENOUGH_FILES) {
      return CheckOutcome.ok("open files", figure);
    }
    return limit < MIN_FILES
        ? CheckOutcome.trouble("open files", figure, RAISE_LIMIT)
        : CheckOutcome.warning("open files", figure, RAISE_LIMIT);
  }

  /**
   * Checks the number of ports for outgoing connections.
   *
   * @param range the system's {@code ip_local_port_range}: the first and the last
   */
  static CheckOutcome ports(Optional<String> range) {
    String[] ends = range.orElse("").strip().split("\\s+", -1);
    if (ends.length != 2 || !ends[0].matches("\\d{1,5}") || !ends[1].matches("\\d{1,5}")) {
      return CheckOutcome.ok("ports", "unknown on this system");
    }
    int count = Integer.parseInt(ends[1]) - Integer.parseInt(ends[0]) + 1;
    String figure = String.format(Locale.ROOT, "%,d per target address", count);
    return count >= ENOUGH_PORTS
        ? CheckOutcome.ok("ports", figure)
        : CheckOutcome.warning(
            "ports",
            figure,
            "a closed connection holds its port for a minute: sysctl -w"
                + " net.ipv4.ip_local_port_range=\"10240 65535\"");
  }

  /**
   * Checks the available CPU.
   *
   * @param processors the count the JVM sees
   * @param quota the container's limit, in processors
   */
  static CheckOutcome processors(int processors, OptionalDouble quota) {
    String figure =
        processors + (quota.isPresent() ? ", CPU quota " + Formats.exact(quota.getAsDouble()) : "");
    if (quota.orElse(processors) < processors) {
      return CheckOutcome.warning(
          "processors",
          figure,
          "CPU throttling pauses all threads and delays the load: assign whole CPUs, or use a"
              + " CPU weight instead of a quota");
    }
    return processors > 1
        ? CheckOutcome.ok("processors", figure)
        : CheckOutcome.warning(
            "processors",
            figure,
            "use at least two CPUs per drone: with one, garbage collection delays the load");
  }

  /** Checks that there is room for the temporary files of tests. */
  static CheckOutcome temporaryFolder(Path folder) {
    try {
      Path file = Files.createTempFile(folder, "orca-doctor", "");
      Files.delete(file);
      return freeSpace(folder, Files.getFileStore(folder).getUsableSpace());
    } catch (IOException _) {
      return CheckOutcome.trouble("temporary files", "cannot write to " + folder, ELSEWHERE);
    }
  }

  static CheckOutcome freeSpace(Path folder, long free) {
    String figure = String.format(Locale.ROOT, "%s, %,d MB free", folder, free >> 20);
    if (free >= ENOUGH_BYTES) {
      return CheckOutcome.ok("temporary files", figure);
    }
    String remedy = "tests and their libraries are unpacked there: free up space, or " + ELSEWHERE;
    return free < MIN_BYTES
        ? CheckOutcome.trouble("temporary files", figure, remedy)
        : CheckOutcome.warning("temporary files", figure, remedy);
  }
}
