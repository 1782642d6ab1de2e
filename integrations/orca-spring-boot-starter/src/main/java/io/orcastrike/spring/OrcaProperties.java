package io.orcastrike.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code orca}. IDEs show their descriptions, which are therefore plain text.
 *
 * @param redis Address of the Redis server on which the drones wait, such as redis://host:6379.
 *     Without it, the application generates the load itself.
 * @param redisUser Redis user that the password belongs to. By default, Redis's default user.
 * @param redisPassword Redis password. It replaces a login in the address.
 * @param trustCertificates PEM file with the certificates to trust for Redis, instead of the JVM's.
 * @param namespace Name that separates swarms on one Redis server.
 * @param signWith Private key file with which messages to the drones are signed.
 * @param quorumWithin How long a run waits for its drones, and for Redis.
 * @param folder Folder for journals and result files, with a subfolder for each run. By default, no
 *     files are written.
 * @param secretsFolder Folder with a file for each secret that tests may read in this application.
 * @param maxRuns How many runs may be active at once.
 * @param keptRuns How many ended runs stay in memory. Each holds its report, often several
 *     megabytes.
 * @param shutdownTimeout How long runs may take to end when the application shuts down, before they
 *     are aborted.
 * @param maven Where tests come from.
 */
@ConfigurationProperties(prefix = "orca", ignoreUnknownFields = false)
record OrcaProperties(
    @Nullable String redis,
    @Nullable String redisUser,
    @Nullable String redisPassword,
    @Nullable Path trustCertificates,
    @DefaultValue("default") String namespace,
    @Nullable Path signWith,
    @DefaultValue("60s") Duration quorumWithin,
    @Nullable Path folder,
    @Nullable Path secretsFolder,
    @DefaultValue("10") int maxRuns,
    @DefaultValue("5") int keptRuns,
    @DefaultValue("15s") Duration shutdownTimeout,
    @DefaultValue Maven maven) {

  OrcaProperties {
    if (maxRuns < 1) {
      throw new IllegalArgumentException("orca.max-runs must be at least 1, was " + maxRuns);
    }
    if (keptRuns < 0) {
      throw new IllegalArgumentException("orca.kept-runs must not be negative, was " + keptRuns);
    }
    if (redisUser != null && redisPassword == null) {
      throw new IllegalArgumentException("orca.redis-user needs orca.redis-password");
    }
    requireSeconds("orca.quorum-within", quorumWithin);
    requireSeconds("orca.shutdown-timeout", shutdownTimeout);
  }

  /** Spring reads a number without a unit as milliseconds, which nobody means here. */
  private static void requireSeconds(String name, Duration value) {
    if (value.toSeconds() < 1) {
      throw new IllegalArgumentException(
          "%s must be at least 1s, was %sms".formatted(name, value.toMillis()));
    }
  }

  /** Omits the values, since addresses may contain passwords too. */
  @Override
  public String toString() {
    return "OrcaProperties";
  }

  /**
   * The properties of the Maven loader.
   *
   * @param allow Maven groups whose tests may run, including their subgroups. By default, none.
   * @param repositories URLs of repositories by their IDs, searched before those in Maven's
   *     settings. A login belongs in the settings, under the same ID.
   * @param snapshots Whether tests and their libraries may be snapshots.
   * @param settings Maven settings file. By default, ~/.m2/settings.xml.
   * @param localRepository Folder for downloads. By default, Maven's own.
   * @param offline Whether to use only the local repository.
   */
  record Maven(
      @DefaultValue List<String> allow,
      @DefaultValue Map<String, String> repositories,
      boolean snapshots,
      @Nullable Path settings,
      @Nullable Path localRepository,
      boolean offline) {}
}
