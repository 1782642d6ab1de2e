package io.orcastrike.cli.doctor;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.redis.RedisAcl;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.redis.RedisProbe;
import io.orcastrike.redis.RedisProbe.ServerClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that a Redis server is fit for a swarm, with one check per property. */
record RedisChecks(RedisAddress address, RedisAcl.Role role, String namespace) implements Check {
  private static final int PINGS = 50;
  private static final int CLOCKS = 5;
  private static final Pattern PUBSUB = Pattern.compile("pubsub (\\d+) (\\d+) (\\d+)");

  /** The default of Redis, which will do for a hundred drones. */
  private static final long ENOUGH_BUFFER = 32L << 20;

  private static final Duration VISIBLE_SKEW = Duration.ofSeconds(1);
  private static final String SYNCHRONIZE =
      "synchronize the clocks of both machines: chronyc tracking";

  /** Slower round trips delay messages and clock comparison. */
  private static final Duration SLOW = Duration.ofMillis(50);

  /** A quarter of the delay that counts as a loss. */
  private static final Duration STALLED = Duration.ofMillis(500);

  @Override
  public List<CheckOutcome> run() {
    List<CheckOutcome> found = new ArrayList<>();
    try (RedisProbe probe = RedisProbe.connect(address)) {
      found.add(CheckOutcome.ok("redis", "%s, version %s".formatted(address, probe.version())));
      found.add(roundTrip(probe.roundTrips(PINGS)));
      found.add(rights(role, namespace, probe.forbidden(role, namespace)));
      found.add(clock(probe.clock(CLOCKS)));
      found.add(persistence(probe.info("persistence"), probe.setting("save")));
      found.add(buffers(probe.setting("client-output-buffer-limit")));
    } catch (IOException e) {
      found.add(
          CheckOutcome.trouble(
              "redis",
              String.valueOf(e.getMessage()),
              address.diagnosticCommand()
                  + "; see docs/operating/redis.md for addresses, users and TLS"));
    }
    return found;
  }

  /**
   * How far behind a subscriber may fall before the Redis ends its connection.
   *
   * @param limits the setting {@code client-output-buffer-limit}; empty if access is denied
   */
  static CheckOutcome buffers(Optional<String> limits) {
    Matcher parts = PUBSUB.matcher(limits.orElse(""));
    if (!parts.find()) {
      return CheckOutcome.ok("buffers", "unknown (no permission for CONFIG); the default is 32 MB");
    }
    long hard = Long.parseLong(parts.group(1));
    String figure =
        "%s per subscriber, or %s for %s s"
            .formatted(size(hard), size(Long.parseLong(parts.group(2))), parts.group(3));
    return hard == 0 || hard >= ENOUGH_BUFFER
        ? CheckOutcome.ok("buffers", figure)
        : CheckOutcome.warning(
            "buffers", figure, "CONFIG SET client-output-buffer-limit \"pubsub 128mb 32mb 60\"");
  }

  private static String size(long bytes) {
    return bytes == 0 ? "unlimited" : String.format(Locale.ROOT, "%,d MB", bytes >> 20);
  }

  /**
   * Checks this machine's clock against that of Redis. Drones work despite a wrong clock, but a
   * leader's clock dates its result and orders its run among others.
   *
   * @param clock empty if access is denied
   */
  static CheckOutcome clock(Optional<ServerClock> clock) {
    if (clock.isEmpty()) {
      return CheckOutcome.ok("clock", "unknown (no permission for TIME)");
    }
    Duration off = clock.get().ahead().abs();
    String figure =
        "%s ms %s Redis, accurate to %s ms"
            .formatted(
                Formats.millis(off.toNanos() / 1e3),
                clock.get().ahead().isNegative() ? "ahead of" : "behind",
                Formats.millis(clock.get().within().toNanos() / 1e3));
    Duration surely = off.minus(clock.get().within());
    if (surely.compareTo(VISIBLE_SKEW) <= 0) {
      return CheckOutcome.ok("clock", figure);
    }
    return CheckOutcome.warning(
        "clock", figure, SYNCHRONIZE + "; timestamps in results will be off");
  }

  /**
   * Checks whether Redis persists to disk. That can stall it, and a swarm does not need it.
   *
   * @param info the section {@code persistence}; empty if access is denied
   * @param save its setting of that name
   */
  static CheckOutcome persistence(Optional<List<String>> info, Optional<String> save) {
    if (info.isEmpty()) {
      return CheckOutcome.ok(
          "persistence",
          "unknown (no permission for INFO); should be off, see docs/operating/redis.md");
    }
    boolean appends = info.get().contains("aof_enabled:1");
    boolean snapshots = save.filter(times -> !times.isBlank()).isPresent();
    if (!appends && !snapshots) {
      return CheckOutcome.ok(
          "persistence",
          save.isPresent() ? "off" : "no append-only file; no permission to read the save setting");
    }
    return CheckOutcome.warning(
        "persistence",
        appends ? "append-only file" : "snapshots, save " + save.orElse(""),
        "disable it unless other clients need it: CONFIG SET save \"\" and appendonly no; a"
            + " dedicated Redis is better");
  }

  /**
   * Checks that a Redis user has its role's permissions.
   *
   * @param forbidden the missing permissions
   */
  static CheckOutcome rights(RedisAcl.Role role, String namespace, List<String> forbidden) {
    String name = role.name().toLowerCase(Locale.ROOT);
    if (forbidden.isEmpty()) {
      return CheckOutcome.ok(
          "rights", "sufficient for a %s in namespace \"%s\"".formatted(name, namespace));
    }
    return CheckOutcome.trouble(
        "rights",
        "this user may not " + String.join(", ", forbidden),
        "orca acl --role %s --namespace %s prints the required rule".formatted(name, namespace));
  }

  /** How long a Redis takes to answer. */
  static CheckOutcome roundTrip(List<Duration> times) {
    List<Duration> sorted = times.stream().sorted().toList();
    Duration median = sorted.get(sorted.size() / 2);
    Duration max = sorted.getLast();
    String figure =
        "median %s ms, max %s ms, %s samples"
            .formatted(
                Formats.millis(median.toNanos() / 1e3),
                Formats.millis(max.toNanos() / 1e3),
                sorted.size());
    if (median.compareTo(SLOW) <= 0 && max.compareTo(STALLED) <= 0) {
      return CheckOutcome.ok("round trip", figure);
    }
    return CheckOutcome.warning(
        "round trip", figure, "use a closer or less busy Redis: redis-cli --latency, SLOWLOG GET");
  }
}
