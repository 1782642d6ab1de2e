package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.MIN_SAMPLES;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;
import static java.util.stream.Collectors.groupingBy;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.probes.internal.profile.ThreadDump.Pool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/**
 * The busy threads of a pool that rose to a limit in the slow seconds, or had at least twice their
 * usual work. A dump does not show who submitted a task, so this coincidence is the only link
 * between a pool and the slow requests.
 *
 * @param limit the number of busy threads if it stood still; else 0
 */
record BusyPool(String source, String pool, long limit, Threads threads) {
  /**
   * Returns the busy pools of one JVM.
   *
   * @param usual the dumps to compare with. Without any, no pool is returned, because an unrelated
   *     batch job would look just as busy
   */
  static List<BusyPool> of(String source, List<ThreadDump> slow, List<ThreadDump> usual) {
    if (usual.isEmpty()) {
      return List.of();
    }
    Map<String, List<Pool>> before = byName(usual);
    List<BusyPool> found = new ArrayList<>();
    byName(slow)
        .forEach(
            (name, now) -> {
              DoubleStream busy =
                  now.stream().mapToDouble(pool -> average(List.of(pool), 1).count());
              long limit =
                  Bottleneck.steadyLevel(
                      DoubleStream.concat(busy, DoubleStream.generate(() -> 0)).limit(slow.size()));
              Threads threads = average(now, slow.size());
              double then = average(before.getOrDefault(name, List.of()), usual.size()).count();
              // Many libraries start one thread that reads a connection or tidies up, and never
              // ends.
              boolean isHousekeeper = threads.count() < 1.5 && threads.handler().isEmpty();
              if (now.size() >= MIN_SAMPLES
                  && !isHousekeeper
                  && (then < 0.9 * limit || threads.count() >= 2 * then)) {
                found.add(new BusyPool(source, name, limit, threads));
              }
            });
    return List.copyOf(found);
  }

  private static Map<String, List<Pool>> byName(List<ThreadDump> dumps) {
    return new TreeMap<>(
        dumps.stream().flatMap(dump -> dump.pools().stream()).collect(groupingBy(Pool::name)));
  }

  private static Threads average(List<Pool> seen, int dumps) {
    Threads threads = new Threads();
    seen.forEach(pool -> threads.add(pool.workers(), dumps));
    return threads;
  }

  /**
   * Returns the pool if it could explain so many waiting requests. At a limit, it can queue any
   * number. Otherwise each request needs a busy thread, of which half must be seen. An even load
   * also keeps that number steady, so it is no limit unless the requests outnumber the threads.
   */
  Optional<BusyPool> explaining(double requests) {
    if (limit > 0 && requests >= (1 + NOTABLE) * limit) {
      return Optional.of(this);
    }
    return threads.count() >= HALF * requests
        ? Optional.of(new BusyPool(source, pool, 0, threads))
        : Optional.empty();
  }

  /** Tells whether the pool's threads run a lambda of the given method. */
  boolean worksFor(String method) {
    return !method.isEmpty() && threads.handler().equals(method);
  }

  /** Tells whether the pool's threads mostly wait for yet other threads. */
  boolean passesOn() {
    return threads.activity() == Activity.THREAD;
  }
}
