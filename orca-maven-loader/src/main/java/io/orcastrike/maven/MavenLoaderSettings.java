package io.orcastrike.maven;

import io.orcastrike.spi.Clock;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The settings of a loader.
 *
 * @param repositories urls by their ids, in the order in which they are asked
 * @param settings empty for Maven's own, if any
 * @param localRepository empty for the one in the settings
 * @param allowed the allowed groups, including subgroups
 * @param all whether every group is allowed
 * @param timeout the read timeout
 * @param deadline the time limit for a resolution
 * @param maxBytes the download limit for a resolution
 */
@RecordBuilder
record MavenLoaderSettings(
    Map<String, String> repositories,
    Optional<Path> settings,
    Optional<Path> localRepository,
    boolean offline,
    boolean snapshots,
    List<String> allowed,
    boolean all,
    Duration timeout,
    Duration deadline,
    long maxBytes,
    Consumer<String> progress,
    Clock clock) {
  private static final Duration MAX_TO_CONNECT = Duration.ofSeconds(10);

  int connectMillis() {
    return (int) (timeout.compareTo(MAX_TO_CONNECT) < 0 ? timeout : MAX_TO_CONNECT).toMillis();
  }

  int requestMillis() {
    return (int) timeout.toMillis();
  }
}
