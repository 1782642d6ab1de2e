package io.orcastrike.probes.internal.diagnosis;

import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Profile.CodePlace;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counts the threads at each line of code. Unlike findings, places are ranked by that count alone.
 */
final class Places {
  private static final int MAX_PLACES = 5;

  /** The pool is empty for threads that handle a request. */
  private record Key(String label, String activity, String pool) {}

  private Places() {}

  /** Returns the places with the most threads in the slow dumps of one JVM, the fullest first. */
  static List<CodePlace> of(
      List<ThreadDump> slow, List<ThreadDump> fast, List<ThreadDump> beforeLoad, Queues queues) {
    Map<Key, Threads> usual = byPlace(fast);
    Map<Key, Threads> idle = byPlace(beforeLoad);
    Map<Key, Threads> places = byPlace(slow);
    places.replaceAll((key, threads) -> threads.withoutIdle(idle.getOrDefault(key, new Threads())));
    return places.entrySet().stream()
        .filter(each -> each.getValue().count() > 0)
        .sorted(Comparator.comparingDouble(each -> -each.getValue().count()))
        .limit(MAX_PLACES)
        .map(
            each ->
                place(
                    each.getKey(), each.getValue(), holders(each.getValue(), slow, queues), usual))
        .toList();
  }

  private static Map<Key, Threads> byPlace(List<ThreadDump> dumps) {
    Map<Key, Threads> places = new LinkedHashMap<>();
    for (ThreadDump dump : dumps) {
      add(places, "", dump.threads(), dumps.size());
      dump.pools().forEach(pool -> add(places, pool.name(), pool.workers(), dumps.size()));
    }
    return places;
  }

  private static void add(
      Map<Key, Threads> places, String pool, Map<SampledThread, Integer> threads, int dumps) {
    threads.forEach(
        (thread, number) -> {
          Key key = new Key(thread.site().label(), thread.description(), pool);
          places.computeIfAbsent(key, _ -> new Threads()).add(thread, 1.0 * number / dumps);
        });
  }

  private static Threads holders(Threads waiting, List<ThreadDump> dumps, Queues queues) {
    return waiting.activity().waitsForPool()
        ? Holders.ofPool(waiting.resource(), dumps, queues.mostInUse(waiting, dumps)).all()
        : waiting.blockers();
  }

  private static CodePlace place(
      Key key, Threads threads, Threads holders, Map<Key, Threads> usual) {
    Optional<String> holder =
        holders.count() > 0 && !holders.site().label().equals(threads.site().label())
            ? Optional.of(holders.site().label())
            : Optional.empty();
    return new CodePlace(
        key.label,
        Optional.of(key.pool).filter(name -> !name.isEmpty()),
        key.activity,
        threads.libraryMethod(),
        holder,
        threads.count(),
        usual.getOrDefault(key, new Threads()).count());
  }
}
