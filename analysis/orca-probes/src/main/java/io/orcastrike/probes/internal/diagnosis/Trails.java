package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Accounting.NOTABLE;
import static io.orcastrike.probes.internal.diagnosis.Suspect.concat;
import static java.util.stream.Collectors.averagingInt;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Finding.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows waits to other threads: the owner of a lock, a pool's users, or its workers. */
final class Trails {
  /**
   * With fewer dumps than this, a method is named only if it has most of the holders. Otherwise the
   * most frequent method may be chance.
   */
  private static final int DUMPS_TO_RANK = 10;

  private final Queues queues;
  private final List<BusyPool> pools = new ArrayList<>();

  /** The pools that the load keeps busy, also in the fast seconds. */
  private final List<BusyPool> loadedPools = new ArrayList<>();

  /** How many threads used a pool while others waited for it, in the JVM with the most. */
  private final Map<String, Double> users = new HashMap<>();

  private int slowDumps;

  /**
   * Where a wait leads.
   *
   * @param lines the clauses that say so, the culprit first; none if it leads to no other thread
   * @param site the place to blame
   */
  record Trail(List<String> lines, Kind kind, String resource, Optional<Site> site) {}

  Trails(Queues queues) {
    this.queues = queues;
  }

  /** Adds a JVM's dumps of the slow seconds, and those of the fast ones. */
  void add(DumpHistory history, List<ThreadDump> dumps, List<ThreadDump> fast) {
    List<BusyPool> loaded = BusyPool.of(history.source(), dumps, history.beforeLoad());
    loadedPools.addAll(loaded);
    pools.addAll(fast.isEmpty() ? loaded : BusyPool.of(history.source(), dumps, fast));
    slowDumps = Math.max(slowDumps, dumps.size());
    dumps.stream()
        .flatMap(dump -> dump.users().entrySet().stream())
        .collect(groupingBy(Map.Entry::getKey, averagingInt(Map.Entry::getValue)))
        .forEach((pool, count) -> users.merge(pool, count, Math::max));
  }

  double users(String pool) {
    return users.getOrDefault(pool, 0.0);
  }

  /**
   * Returns a pool that became busier and could hold up that many requests, or else one that the
   * load keeps busy with a lambda of the waiting method.
   */
  Optional<BusyPool> poolFor(double requests, String method) {
    return likeliest(pools, requests, method)
        .or(() -> likeliest(loadedPools, requests, method).filter(pool -> pool.worksFor(method)));
  }

  /** Prefers the pool that runs a lambda of the waiting method, then one that does the work. */
  private static Optional<BusyPool> likeliest(
      List<BusyPool> pools, double requests, String method) {
    return pools.stream()
        .flatMap(pool -> pool.explaining(requests).stream())
        .max(
            Comparator.comparing((BusyPool pool) -> pool.worksFor(method))
                .thenComparing(pool -> !pool.passesOn())
                .thenComparingDouble(pool -> pool.threads().count()));
  }

  /** Finds the threads that hold what the given threads wait for. These must have one activity. */
  Trail follow(Threads waiting) {
    return follow(waiting, new HashSet<>());
  }

  /** Finds what the busy threads of a pool are doing or waiting for. */
  Trail follow(BusyPool pool) {
    return follow(pool, new HashSet<>());
  }

  private Trail follow(Threads waiting, Set<String> visitedPools) {
    Activity activity = waiting.activity();
    String resource = waiting.resource();
    Site own = waiting.inUsualMethod().site();
    if (activity.waitsForPool()
        && users(resource) < Math.max(NOTABLE, queues.mostInUse(resource) / 2)) {
      // A request can also keep a connection without its stack showing it, so no method is named.
      String text =
          "%s seen to use the %s, so they may have leaked, or be kept between calls"
              .formatted(
                  users(resource) < NOTABLE ? "no thread was" : "few threads were", lent(waiting));
      return new Trail(List.of(text), Kind.CONNECTION_LEAK, resource, Optional.empty());
    }
    Trail here = new Trail(List.of(), activity.cause(), resource, Optional.of(own));
    if (activity == Activity.THREAD) {
      return poolFor(waiting.count(), own.method())
          .filter(pool -> !visitedPools.contains(pool.pool()))
          .map(pool -> follow(pool, visitedPools))
          .orElse(here);
    }
    Threads blockers = waiting.blockers();
    if (blockers.count() < NOTABLE * waiting.count()) {
      return here;
    }
    Trail next =
        activity == Activity.LOGGING
            ? follow(blockers.usual(SampledThread::activity), visitedPools)
            : holders(holding(waiting), blockers, activity, visitedPools);
    // If the carrier threads are all busy computing, the real shortage is CPU. Waiting for a
    // carrier, or for a thread that needs one, is only a symptom.
    boolean lacksCarrier = activity == Activity.CARRIER || blockers.activity() == Activity.CARRIER;
    Kind kind = lacksCarrier && next.kind() == Kind.CPU ? Kind.CPU : activity.cause();
    return new Trail(next.lines(), kind, resource, next.site());
  }

  /** The frame in which threads wait for a lock tells what the lock guards, such as a cache. */
  private static String holding(Threads waiting) {
    return switch (waiting.activity()) {
      case POOL, PERMIT -> "held the " + lent(waiting);
      case CARRIER -> "held the carrier threads";
      default -> "held a lock" + waiting.libraryMethod().map(name -> " in " + name).orElse("");
    };
  }

  private static String lent(Threads waiting) {
    if (waiting.activity() == Activity.POOL) {
      return "database connections";
    }
    return waiting.resource().isEmpty()
        ? "semaphore's permits"
        : "connections or objects of " + waiting.resource();
  }

  private Trail follow(BusyPool pool, Set<String> visitedPools) {
    visitedPools.add(pool.pool());
    Trail next = holders(pool.action(), pool.threads(), Activity.THREAD, visitedPools);
    boolean isVictim = next.kind() == Kind.CONNECTION_POOL || next.kind() == Kind.CONNECTION_LEAK;
    return pool.limit() > 0 && !isVictim
        ? new Trail(next.lines(), Kind.THREAD_POOL, pool.pool(), next.site())
        : next;
  }

  /**
   * Describes the holders of something, and follows their own wait.
   *
   * @param awaited the activity of those who wait for the holders
   */
  private Trail holders(
      String action, Threads holders, Activity awaited, Set<String> visitedPools) {
    Threads inMethod = holders.inUsualMethod();
    Threads usual = inMethod.usual(SampledThread::activity);
    if (!inMethod.isMostOf(holders) && slowDumps < DUMPS_TO_RANK) {
      return new Trail(
          List.of("several methods " + action), holders.activity().cause(), "", Optional.empty());
    }
    boolean wantsSecond = awaited == Activity.POOL && usual.activity() == Activity.POOL;
    String doing = inMethod.largeActivities().stream().map(Threads::doing).collect(joining(" or "));
    String line =
        (inMethod.isMostOf(holders)
                ? "%s %s while %s"
                : "several methods, most often %s, %s while %s")
            .formatted(
                usual.site().label(),
                action,
                wantsSecond ? "waiting for a second connection" : doing);
    List<String> lines = concat(List.of(line), usual.callers());
    // The users of a pool need a carrier too, so following a carrier's holder to them is a circle.
    if (wantsSecond || (awaited == Activity.CARRIER && usual.activity().waitsForPool())) {
      return new Trail(lines, awaited.cause(), "", Optional.of(usual.site()));
    }
    Trail next = follow(usual, visitedPools);
    return new Trail(concat(next.lines(), lines), next.kind(), next.resource(), next.site());
  }
}
