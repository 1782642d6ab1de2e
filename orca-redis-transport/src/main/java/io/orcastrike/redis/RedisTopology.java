package io.orcastrike.redis;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The kind of Redis deployment at an address, and its hosts. */
sealed interface RedisTopology {
  int PORT = 6379;
  int SENTINEL_PORT = 26_379;

  /** One server. */
  record Standalone(HostAndPort host) implements RedisTopology {
    @Override
    public String toString() {
      return "://" + host;
    }
  }

  /** The servers in the DNS SRV records of a service. The first is preferred. */
  record Service(ServiceName name) implements RedisTopology {
    @Override
    public String toString() {
      return "+srv://" + name;
    }
  }

  /** A named master, found through any of these sentinels. */
  record Sentinels(List<HostAndPort> hosts, String master) implements RedisTopology {
    @Override
    public String toString() {
      return "-sentinel://" + joined(hosts) + "#" + master;
    }
  }

  /** A cluster that these servers belong to. */
  record Cluster(List<HostAndPort> hosts) implements RedisTopology {
    @Override
    public String toString() {
      return "-cluster://" + joined(hosts);
    }
  }

  /**
   * Parses a topology.
   *
   * @param kind the part of an address between {@code redis} and the colon
   * @param master the part after its {@code #}, for sentinels only
   * @return empty if the input is invalid
   */
  static Optional<RedisTopology> of(@Nullable String kind, String names, @Nullable String master) {
    if (kind != null && kind.equals("-sentinel")) {
      return master == null
          ? Optional.empty()
          : hosts(names, SENTINEL_PORT).map(hosts -> new Sentinels(hosts, master));
    }
    if (master != null) {
      return Optional.empty();
    }
    if (kind == null) {
      return HostAndPort.of(names, PORT).map(Standalone::new);
    }
    return kind.equals("+srv")
        ? ServiceName.of(names).map(Service::new)
        : hosts(names, PORT).map(Cluster::new);
  }

  private static Optional<List<HostAndPort>> hosts(String names, int defaultPort) {
    List<Optional<HostAndPort>> read =
        Arrays.stream(names.split(",", -1)).map(text -> HostAndPort.of(text, defaultPort)).toList();
    return read.stream().allMatch(Optional::isPresent)
        ? Optional.of(read.stream().flatMap(Optional::stream).toList())
        : Optional.empty();
  }

  private static String joined(List<HostAndPort> hosts) {
    return hosts.stream().map(HostAndPort::toString).collect(Collectors.joining(","));
  }
}
