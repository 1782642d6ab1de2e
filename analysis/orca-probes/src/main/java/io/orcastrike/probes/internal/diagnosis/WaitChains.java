package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.CandidateFinding.concat;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Finding.Kind;
import io.orcastrike.result.TargetMetric;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Follows waits to other threads: the owner of a lock, a pool's users, or its workers. */
final class WaitChains {
  private final Queues queues;
  private final List<BusyPool> pools = new ArrayList<>();

  /** The pools that the load keeps busy, also in the fast seconds. */
  private final List<BusyPool> loadedPools = new ArrayList<>();

  /** The dumps of the slow seconds, for each JVM. */
  private final List<List<ThreadDump>> jvms = new ArrayList<>();

  private int slowDumps;

  /**
   * Where a wait leads.
   *
   * @param links the culprit last; none if it leads to no other thread
   * @param site the place to blame
   */
  record Chain(List<Link> links, Kind kind, String resource, Optional<Site> site) {}

  WaitChains(Queues queues) {
    this.queues = queues;
  }

  /** Adds a JVM's dumps of the slow seconds, and those of the fast ones. */
  void add(DumpHistory history, List<ThreadDump> dumps, List<ThreadDump> fast) {
    List<BusyPool> loaded = BusyPool.of(history.source(), dumps, history.beforeLoad());
    loadedPools.addAll(loaded);
    pools.addAll(fast.isEmpty() ? loaded : BusyPool.of(history.source(), dumps, fast));
    slowDumps = Math.max(slowDumps, dumps.size());
    jvms.add(dumps);
  }

  /** Returns the link for threads whose wait leads to other threads. */
  Link waiting(Threads threads, Optional<Bottleneck> bottleneck) {
    double users = threads.activity().waitsForPool() ? users(threads).all().count() : 0;
    return new Link.Waiting(threads, queue(threads), users, bottleneck);
  }

  private Optional<TargetMetric> queue(Threads waiting) {
    return waiting.activity().waitsForPool()
        ? queues.of(waiting, dumpsOf(waiting))
        : Optional.empty();
  }

  private Holders users(Threads waiting) {
    List<ThreadDump> dumps = dumpsOf(waiting);
    return Holders.ofPool(waiting.resource(), dumps, queues.mostInUse(waiting, dumps));
  }

  /** Returns the dumps of the JVM in which the threads' pool was most often waited for. */
  private List<ThreadDump> dumpsOf(Threads waiting) {
    String pool = waiting.resource();
    return Collections.max(
        jvms,
        Comparator.comparingDouble(
            dumps ->
                dumps.stream()
                    .mapToInt(dump -> dump.users().containsKey(pool) ? 1 : 0)
                    .average()
                    .orElse(0)));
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
  Chain follow(Threads waiting) {
    return follow(waiting, new HashSet<>());
  }

  /** Finds what the busy threads of a pool are doing or waiting for. */
  Chain follow(BusyPool pool) {
    return follow(pool, new HashSet<>());
  }

  private Chain follow(Threads waiting, Set<String> visitedPools) {
    Activity activity = waiting.activity();
    String resource = queue(waiting).map(TargetMetric::resource).orElse(waiting.resource());
    Site own = waiting.inUsualMethod().site();
    Chain here = new Chain(List.of(), activity.cause(), resource, Optional.of(own));
    if (activity == Activity.THREAD) {
      return poolFor(waiting.count(), own.method())
          .filter(pool -> !visitedPools.contains(pool.pool()))
          .map(pool -> follow(pool, visitedPools))
          .orElse(here);
    }
    Holders holders =
        activity.waitsForPool() ? users(waiting) : new Holders(waiting.blockers(), slowDumps);
    Threads blockers = holders.all();
    if (activity.waitsForPool()) {
      if (blockers.count() < Math.max(NOTABLE, queues.mostInUse(waiting, dumpsOf(waiting)) / 2)) {
        // A request can also keep a connection without its stack showing it, so no method is named.
        Link unused = new Link.Unused(waiting, blockers.count());
        return new Chain(List.of(unused), Kind.CONNECTION_LEAK, resource, Optional.empty());
      }
      if (!visitedPools.add(resource)) {
        return here;
      }
    } else if (blockers.count() < NOTABLE * waiting.count()) {
      return here;
    }
    Chain next =
        activity == Activity.LOGGING
            ? follow(blockers.usual(SampledThread::activity), visitedPools)
            : through(new Link.Holding(waiting, holders), holders, activity, visitedPools);
    // If the carrier threads are all busy computing, the real shortage is CPU. Waiting for a
    // carrier, or for a thread that needs one, is only a symptom.
    boolean lacksCarrier = activity == Activity.CARRIER || blockers.activity() == Activity.CARRIER;
    Kind kind = lacksCarrier && next.kind() == Kind.CPU ? Kind.CPU : activity.cause();
    return new Chain(next.links(), kind, resource, next.site());
  }

  private Chain follow(BusyPool pool, Set<String> visitedPools) {
    visitedPools.add(pool.pool());
    Holders workers = new Holders(pool.threads(), slowDumps);
    Chain next = through(new Link.Working(pool, workers), workers, Activity.THREAD, visitedPools);
    boolean isVictim = next.kind() == Kind.CONNECTION_POOL || next.kind() == Kind.CONNECTION_LEAK;
    return pool.limit() > 0 && !isVictim
        ? new Chain(next.links(), Kind.THREAD_POOL, pool.pool(), next.site())
        : next;
  }

  /**
   * Follows the wait of the threads that hold something.
   *
   * @param awaited the activity of those who wait for the holders
   */
  private Chain through(Link link, Holders holders, Activity awaited, Set<String> visitedPools) {
    if (!holders.haveMethod()) {
      return new Chain(List.of(link), holders.all().activity().cause(), "", Optional.empty());
    }
    Threads usual = holders.named().usual(SampledThread::activity);
    // The users of a pool need a carrier too, so following a carrier's holder to them is a circle.
    if (awaited == Activity.CARRIER && usual.activity().waitsForPool()) {
      return new Chain(List.of(link), awaited.cause(), "", Optional.of(usual.site()));
    }
    Chain next = follow(usual, visitedPools);
    return new Chain(
        concat(List.of(link), next.links()), next.kind(), next.resource(), next.site());
  }
}
