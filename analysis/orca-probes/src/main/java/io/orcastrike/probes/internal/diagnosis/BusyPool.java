package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.RequestTime.MIN_SAMPLES;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.probes.internal.profile.ThreadDump.Pool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The busy threads of a pool that filled up in the slow seconds, or had at least twice its usual
 * work. A dump does not show who submitted a task, so this coincidence is the only link between a
 * pool and the slow requests.
 *
 * @param fullSize the pool's size if it filled up; else 0
 */
record BusyPool(String source, String pool, int fullSize, Threads threads) {
  /** A pool counts as full if it has no idle thread in at least this share of the slow dumps. */
  private static final double MOSTLY = 2 / 3.0;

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
              List<Pool> then = before.getOrDefault(name, List.of());
              double wasFull =
                  1.0 * then.stream().filter(pool -> pool.fullSize() > 0).count() / usual.size();
              int size = fullSize(now, Math.max(MOSTLY, 2 * wasFull) * slow.size());
              Threads threads = average(now, slow.size());
              if (now.size() >= MIN_SAMPLES
                  && (size > 0 || threads.count() >= 2 * average(then, usual.size()).count())) {
                found.add(new BusyPool(source, name, size, threads));
              }
            });
    return List.copyOf(found);
  }

  private static Map<String, List<Pool>> byName(List<ThreadDump> dumps) {
    return new TreeMap<>(
        dumps.stream().flatMap(dump -> dump.pools().stream()).collect(groupingBy(Pool::name)));
  }

  /**
   * Returns the size at which a pool was full in at least so many dumps; else 0. The size must be
   * the same in all of them, because a pool that grows on demand has no idle threads either.
   */
  private static int fullSize(List<Pool> seen, double dumps) {
    return seen.stream().collect(groupingBy(Pool::fullSize, counting())).entrySet().stream()
        .filter(size -> size.getValue() >= dumps)
        .mapToInt(Map.Entry::getKey)
        .max()
        .orElse(0);
  }

  private static Threads average(List<Pool> seen, int dumps) {
    Threads threads = new Threads();
    seen.forEach(pool -> threads.add(pool.workers(), dumps));
    return threads;
  }

  /**
   * Tells whether the pool has enough busy threads to explain so many waiting requests.
   *
   * <p>A pool with idle threads has no queue, so each waiting request has a busy thread there; this
   * check is lenient, and accepts half that number. A full pool can queue any number of requests,
   * but half of its threads must be running other tasks. Otherwise it may be the server's own
   * request pool.
   */
  boolean couldHoldUp(double requests) {
    return threads.count() >= (fullSize > 0 ? fullSize : requests) / 2;
  }

  /** Tells whether the pool's threads run a lambda of the given method. */
  boolean worksFor(String method) {
    return !method.isEmpty() && threads.handler().equals(method);
  }

  /** Tells whether the pool's threads mostly wait for yet other threads. */
  boolean passesOn() {
    return threads.usual(thread -> thread.activity()).any().activity() == Activity.THREAD;
  }

  /** Returns {@code kept all 2 threads of mailer busy}. */
  String action() {
    String which =
        switch (fullSize) {
          case 0 -> "threads";
          case 1 -> "the only thread";
          default -> "all " + Formats.plural(fullSize, "thread");
        };
    return "kept " + which + " of " + pool + " busy";
  }
}
