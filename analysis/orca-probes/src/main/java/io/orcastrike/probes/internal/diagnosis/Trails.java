package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Findings.NOTABLE;
import static io.orcastrike.probes.internal.diagnosis.Suspect.concat;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Finding.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows waits to other threads: the owner of a lock, a pool's holders, or its workers. */
final class Trails {
  /**
   * With fewer dumps than this, a method is named only if it has most of the holders. Otherwise the
   * most frequent method may be chance.
   */
  private static final int DUMPS_TO_RANK = 10;

  private final double connectionsInUse;
  private final List<BusyPool> pools = new ArrayList<>();

  /** The pools that the load keeps busy, also in the fast seconds. */
  private final List<BusyPool> loadedPools = new ArrayList<>();

  private int slowDumps;

  /** How many threads held a connection while others waited for one, in the JVM with the most. */
  private double borrowers;

  /**
   * How many request threads were not waiting for a connection in those dumps. Each may have held
   * one without its stack showing it.
   */
  private double possibleBorrowers;

  /**
   * Where a wait leads.
   *
   * @param lines the clauses that say so, the culprit first; none if it leads to no other thread
   * @param site the place to blame
   */
  record Trail(List<String> lines, Kind kind, String resource, Optional<Site> site) {}

  /**
   * Begins without dumps.
   *
   * @param connectionsInUse the most that a database's pool lent in the slow seconds; 0 if that is
   *     unknown
   */
  Trails(double connectionsInUse) {
    this.connectionsInUse = connectionsInUse;
  }

  /** Adds a JVM's dumps of the slow seconds, and those of the fast ones. */
  void add(DumpHistory history, List<ThreadDump> dumps, List<ThreadDump> fast) {
    List<BusyPool> loaded = BusyPool.of(history.source(), dumps, history.beforeLoad());
    loadedPools.addAll(loaded);
    pools.addAll(fast.isEmpty() ? loaded : BusyPool.of(history.source(), dumps, fast));
    slowDumps = Math.max(slowDumps, dumps.size());
    List<ThreadDump> starved = dumps.stream().filter(Trails::lacksConnections).toList();
    borrowers =
        Math.max(borrowers, starved.stream().mapToInt(ThreadDump::borrowers).average().orElse(0));
    Threads requests = new Threads();
    requests.add(starved);
    Threads others =
        requests.only(
            thread ->
                thread.activity() != Activity.POOL && thread.root().activity() != Activity.POOL);
    possibleBorrowers = Math.max(possibleBorrowers, others.count());
  }

  private static boolean lacksConnections(ThreadDump dump) {
    return waitsForConnection(dump.threads())
        || dump.pools().stream().anyMatch(pool -> waitsForConnection(pool.workers()));
  }

  private static boolean waitsForConnection(Map<SampledThread, Integer> threads) {
    return threads.keySet().stream().anyMatch(thread -> thread.activity() == Activity.POOL);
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
        .filter(pool -> pool.couldHoldUp(requests))
        .max(
            Comparator.comparing((BusyPool pool) -> pool.worksFor(method))
                .thenComparing(pool -> !pool.passesOn())
                .thenComparingDouble(pool -> pool.threads().count()));
  }

  /**
   * Finds the threads that hold what the given threads wait for, and adds their methods to {@code
   * named}. The given threads must all have the same activity.
   */
  Trail follow(Threads waiting, Set<String> named) {
    Activity activity = waiting.any().activity();
    String resource = waiting.usual(SampledThread::resource).any().resource();
    Threads own = waiting.inUsualMethod();
    if (activity == Activity.POOL && borrowers < Math.max(NOTABLE, connectionsInUse / 2)) {
      return withoutHolders(resource);
    }
    Trail here = new Trail(List.of(), activity.cause(), resource, Optional.of(own.site()));
    if (activity == Activity.THREAD) {
      return poolFor(waiting.count(), own.site().method())
          .filter(pool -> !named.contains(pool.pool()))
          .map(pool -> follow(pool, named))
          .orElse(here);
    }
    Threads blockers = waiting.blockers();
    if (blockers.count() < NOTABLE * waiting.count()) {
      return here;
    }
    Trail next =
        switch (activity) {
          case POOL -> holders("held the database connections", blockers, true, named);
          case CARRIER -> holders("held the carrier threads", blockers, false, named);
          case LOGGING -> follow(blockers, named);
          default -> holders("held a lock", blockers, false, named);
        };
    // If the carrier threads are all busy computing, the real shortage is CPU. Waiting for a
    // carrier, or for a thread that needs one, is only a symptom.
    boolean lacksCarrier =
        activity == Activity.CARRIER
            || blockers.only(thread -> thread.activity() == Activity.CARRIER).isMostOf(blockers);
    Kind kind = lacksCarrier && next.kind() == Kind.CPU ? Kind.CPU : activity.cause();
    return new Trail(next.lines(), kind, resource, next.site());
  }

  /**
   * Finds what the busy threads of a pool are doing or waiting for, and adds the pool to {@code
   * named}.
   */
  Trail follow(BusyPool pool, Set<String> named) {
    named.add(pool.pool());
    Trail next = holders(pool.action(), pool.threads(), false, named);
    boolean isVictim = next.kind() == Kind.CONNECTION_POOL || next.kind() == Kind.CONNECTION_LEAK;
    return pool.fullSize() > 0 && !isVictim
        ? new Trail(next.lines(), Kind.THREAD_POOL, pool.pool(), next.site())
        : next;
  }

  private Trail holders(String action, Threads holders, boolean ofConnections, Set<String> named) {
    Threads inMethod = holders.inUsualMethod();
    Threads usual = inMethod.usual(SampledThread::activity);
    if (!inMethod.isMostOf(holders) && slowDumps < DUMPS_TO_RANK) {
      Kind kind = holders.usual(SampledThread::activity).any().activity().cause();
      return new Trail(List.of("several methods " + action), kind, "", Optional.empty());
    }
    named.add(usual.site().method());
    boolean wantsSecond = ofConnections && usual.any().activity() == Activity.POOL;
    String doing =
        usual.description() + usual.libraryMethod().map(name -> " in " + name).orElse("");
    String line =
        (inMethod.isMostOf(holders)
                ? "%s %s while %s"
                : "several methods, most often %s, %s while %s")
            .formatted(
                usual.site().label(),
                action,
                wantsSecond ? "waiting for a second connection" : doing);
    List<String> lines = concat(List.of(line), usual.callers());
    if (wantsSecond) {
      return new Trail(lines, Kind.CONNECTION_POOL, "", Optional.of(usual.site()));
    }
    Trail next = follow(usual, named);
    return new Trail(concat(next.lines(), lines), next.kind(), next.resource(), next.site());
  }

  /**
   * Explains a wait for connections when few threads were seen to hold one. They may have leaked.
   * But a request can also hold a connection without its stack showing it, as with Spring's open
   * session in view. So no method is named.
   */
  private Trail withoutHolders(String pool) {
    if (possibleBorrowers >= Math.max(1, connectionsInUse / 2)) {
      String text = "the database connections may be held by other requests, or have leaked";
      return new Trail(List.of(text), Kind.CONNECTION_POOL, pool, Optional.empty());
    }
    String text =
        "database connections may have leaked: "
            + (borrowers < NOTABLE ? "no thread was" : "few threads were")
            + " seen to use one";
    return new Trail(List.of(text), Kind.CONNECTION_LEAK, pool, Optional.empty());
  }
}
