package io.orcastrike.cli.option;

import io.orcastrike.core.ProtocolTiming;
import io.orcastrike.core.Swarm;
import io.orcastrike.redis.RedisAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that say where leader and drones meet. */
public final class SwarmOptions {
  @Option(
      names = "--on",
      paramLabel = "ADDRESS",
      converter = RedisAddressConverter.class,
      description =
          "Where the swarm meets: redis://host:6379, redis+srv://_redis._tcp.name,"
              + " redis-sentinel://host:26379,…#name or redis-cluster://host:6379,…; rediss for"
              + " TLS. The password comes from"
              + " ORCA_REDIS_PASSWORD or ORCA_REDIS_PASSWORD_FILE, the user from ORCA_REDIS_USER.")
  @Nullable
  public RedisAddress on;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "Keep apart from other swarms on the same server; \"default\" by default.")
  public String namespace = Swarm.DEFAULT_NAMESPACE;

  @Option(
      names = "--trust-certificates",
      paramLabel = "FILE",
      description = "The certificates, in PEM, to trust with TLS instead of the JVM's own.")
  @Nullable
  public Path certificates;

  @Option(names = "--time-scale", hidden = true, description = "Of the protocol's waits, in tests.")
  double timeScale = 1;

  public ProtocolTiming timing() {
    return timeScale == 1 ? ProtocolTiming.SWARM : ProtocolTiming.SWARM.scaled(timeScale);
  }

  /** Returns the flags that lead to the same swarm; who connects there is told by no flag. */
  public String flags() {
    return Flags.of(this, new SwarmOptions());
  }
}
