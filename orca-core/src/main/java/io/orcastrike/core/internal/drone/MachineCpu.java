package io.orcastrike.core.internal.drone;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * Measures how busy all processors of the machine are, whichever of them this process may use. On
 * Linux it reads {@code /proc/stat}, because in a container the JDK's figure is the container's.
 *
 * <p>Used by one thread at a time.
 */
final class MachineCpu {
  /** The columns up to "steal". Those of guests, which follow, are part of the others. */
  private static final int COLUMNS = 8;

  private static final int IDLE = 3;
  private static final int WAITING_FOR_IO = 4;

  private final Path stat;
  private Optional<Ticks> last;

  private record Ticks(long idle, long all) {
    OptionalDouble busySince(Ticks before) {
      return all > before.all
          ? OptionalDouble.of(
              Math.clamp(1 - (double) (idle - before.idle) / (all - before.all), 0, 1))
          : OptionalDouble.empty();
    }
  }

  MachineCpu(Path stat) {
    this.stat = stat;
    last = read();
  }

  /** Returns the busy share since the last call or the start, 0 to 1; empty if it is unknown. */
  OptionalDouble sample() {
    if (!Files.exists(stat)) {
      double load = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
      return load >= 0 ? OptionalDouble.of(load) : OptionalDouble.empty();
    }
    Optional<Ticks> before = last;
    last = read();
    return before
        .flatMap(from -> last.map(to -> to.busySince(from)))
        .orElse(OptionalDouble.empty());
  }

  private Optional<Ticks> read() {
    try (Stream<String> lines = Files.lines(stat)) {
      long[] ticks =
          lines
              .limit(1)
              .flatMap(line -> Stream.of(line.split(" +", -1)))
              .skip(1)
              .limit(COLUMNS)
              .mapToLong(Long::parseLong)
              .toArray();
      return ticks.length < COLUMNS
          ? Optional.empty()
          : Optional.of(new Ticks(ticks[IDLE] + ticks[WAITING_FOR_IO], Arrays.stream(ticks).sum()));
    } catch (IOException | UncheckedIOException | NumberFormatException _) {
      return Optional.empty(); // a sandbox may hide the figures
    }
  }
}
