package io.orcastrike.redis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A DNS SRV record (RFC 2782).
 *
 * @param priority lower values are tried first
 * @param weight the share of first attempts among those of the same priority
 */
record SrvRecord(int priority, int weight, HostAndPort host) {

  /**
   * Reads what JNDI returns: priority, weight, port and name.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static SrvRecord of(String text) {
    String[] parts = text.split(" ", -1);
    if (parts.length != 4) {
      throw new IllegalArgumentException(
          "SRV record must have four fields, was \"%s\"".formatted(text));
    }
    HostAndPort host =
        new HostAndPort(parts[3].replaceFirst("\\.$", ""), Integer.parseInt(parts[2]));
    return new SrvRecord(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), host);
  }

  /** Tells whether the host is the root, which means that the service is unavailable. */
  boolean isRefusal() {
    return host.name().isEmpty();
  }

  /**
   * Returns the hosts in the order in which to try them.
   *
   * <p>Lower priorities come first. Within one, let w₁ … wₖ be the remaining weights and W their
   * sum. A number r is drawn uniformly from 0 … W. The next host is the first with w₁ + … + wᵢ ≥ r,
   * so host i has a probability of about wᵢ/W. Hosts of weight 0 are listed first, in random order,
   * so that each has a small chance (RFC 2782).
   */
  static List<HostAndPort> inOrder(Collection<SrvRecord> records, RandomGenerator random) {
    TreeMap<Integer, List<SrvRecord>> byPriority =
        records.stream()
            .collect(
                Collectors.groupingBy(
                    SrvRecord::priority,
                    TreeMap::new,
                    Collectors.toCollection(ArrayList<SrvRecord>::new)));
    List<HostAndPort> ordered = new ArrayList<>();
    for (List<SrvRecord> left : byPriority.values()) {
      Collections.shuffle(left, random);
      left.sort(Comparator.comparing(one -> one.weight > 0));
      while (!left.isEmpty()) {
        ordered.add(left.remove(next(left, random)).host);
      }
    }
    return ordered;
  }

  private static int next(List<SrvRecord> left, RandomGenerator random) {
    int drawn = random.nextInt(left.stream().mapToInt(SrvRecord::weight).sum() + 1);
    int index = 0;
    for (int sum = left.getFirst().weight; sum < drawn; sum += left.get(index).weight) {
      index++;
    }
    return index;
  }
}
