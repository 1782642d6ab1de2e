package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.CandidateFinding.concat;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.MIN_SAMPLES;

import io.orcastrike.probes.internal.diagnosis.CandidateFinding.Blame;
import io.orcastrike.probes.internal.diagnosis.WaitChains.Chain;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Finding.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The lines of code at which the request threads of all JVMs were in the slow seconds, beyond those
 * that were there in the fast ones.
 *
 * <p>A thread counts for its method. If it waits for another thread, it counts for that thread's
 * method instead, and if it waits for a pool, for the pool. If no method has half of the delayed
 * requests that way, a caller may have.
 */
final class RequestLines {
  /** This many running threads make dumps so expensive that a run may afford only one. */
  private static final int OVERLOAD = 5;

  private static final int ONSET_SECONDS = 10;

  private final SlowSeconds seconds;
  private final SlowRequests slowRequests;
  private final WaitChains waitChains;
  private final List<Jvm> jvms;
  private final Map<String, Threads> bySource = new LinkedHashMap<>();
  private final Threads slow = new Threads();

  /** For how many delayed requests one thread in the dumps stands. */
  private final double weight;

  /** The threads of the JVMs with a bottleneck. Their number could not rise, so all count. */
  private final Threads atBottleneck = new Threads();

  private Optional<Bottleneck> bottleneck = Optional.empty();

  /** The increase of all other threads, including those at lines too rare to be blamed. */
  private final double totalIncrease;

  /**
   * What a share is a part of: the delayed requests, or the additional threads if those are more. A
   * request can have a thread in each JVM, as when one watched service calls another.
   */
  private final double whole;

  /** The other threads, the largest increase first. */
  private final List<Group> groups;

  /**
   * What holds up threads.
   *
   * @param name a method or a resource
   * @param isBehindLock whether the threads wait for a lock whose owner is in that method
   */
  private record Holdup(String name, boolean isBehindLock) {}

  private record Group(String holdup, Threads threads, double increase) {}

  /** The dumps of a JVM in the slow seconds, and in the fast ones. */
  private record Jvm(DumpHistory history, List<ThreadDump> slow, List<ThreadDump> fast) {
    Jvm(DumpHistory history, SlowSeconds seconds) {
      this(history, history.of(slowSeconds(history, seconds)), history.of(seconds.isFast()));
    }
  }

  RequestLines(List<DumpHistory> histories, SlowSeconds seconds, Queues queues) {
    this.seconds = seconds;
    this.slowRequests = new SlowRequests(seconds);
    waitChains = new WaitChains(queues);
    jvms = histories.stream().filter(DumpHistory::sawLoad).map(it -> new Jvm(it, seconds)).toList();
    for (Jvm jvm : jvms) {
      slow.add(jvm.slow);
      waitChains.add(jvm.history, jvm.slow, jvm.fast);
    }
    weight =
        slowRequests.requestsPerThread(
            histories.stream().flatMapToInt(it -> it.seconds().filter(slowSeconds(it, seconds))));

    Predicate<SampledThread> selected = mayServeFailedRequests();
    Threads free = new Threads();
    Threads fast = new Threads();
    for (Jvm jvm : jvms) {
      Threads threads = Threads.of(jvm.slow).only(selected);
      bySource.put(jvm.history.source(), threads);
      Optional<Bottleneck> own = bottleneckOf(jvm, selected, queues);
      if (own.isPresent()) {
        bottleneck = bottleneck.isPresent() ? bottleneck : own;
        atBottleneck.add(threads);
      } else {
        Threads idle = Threads.of(jvm.history.beforeLoad());
        // The fast seconds, if they have dumps, already show who waits there anyway.
        free.add(jvm.fast.isEmpty() ? threads.withoutIdle(idle) : threads);
        fast.add(jvm.fast);
      }
    }

    totalIncrease = weight * (free.count() - fast.only(selected).count());
    groups = byHoldup(free, fast);
    double gained = groups.stream().mapToDouble(group -> Math.max(0, group.increase)).sum();
    whole = Math.max(slowRequests.delayed(), gained / Math.max(1, jvms.size()));
    groups.removeIf(group -> group.increase <= 0 || mayBeChance(group));
    groups.sort(Comparator.comparingDouble(group -> -group.increase));
  }

  /** Returns why requests could not get a thread in a JVM, unless the metrics contradict it. */
  private Optional<Bottleneck> bottleneckOf(
      Jvm jvm, Predicate<SampledThread> selected, Queues queues) {
    boolean mostHaveNoThread =
        weight * slow.only(selected).count() <= HALF * slowRequests.waitingInFailed();
    boolean hasSpareThreads = jvms.size() == 1 && queues.hasSpareThreads();
    return Bottleneck.of(jvm.slow, jvm.fast, selected, mostHaveNoThread)
        .filter(it -> it.kind() != Kind.THREAD_POOL || !hasSpareThreads);
  }

  /** Groups threads by what holds them up, and compares each group with the fast seconds. */
  private List<Group> byHoldup(Threads threads, Threads fast) {
    Function<SampledThread, Holdup> holdups =
        widened(holdups(), threads, fast, Math.max(slowRequests.delayed(), totalIncrease) / weight);
    Map<Holdup, Threads> before = fast.by(holdups);
    double outsideShare = shareOutsideHandlers(threads);
    List<Group> all = new ArrayList<>();
    for (Map.Entry<Holdup, Threads> each : threads.by(holdups).entrySet()) {
      Threads now = each.getValue();
      double share = now.site().path().isEmpty() ? outsideShare : 1;
      double more = now.count() - before.getOrDefault(each.getKey(), new Threads()).count();
      all.add(new Group(each.getKey().name, now, weight * share * more));
    }
    return all;
  }

  /**
   * Selects the seconds whose dumps count as slow. A busy JVM yields few dumps. If the slow seconds
   * have too few, the seconds that lead up to them are included.
   */
  static IntPredicate slowSeconds(DumpHistory history, SlowSeconds seconds) {
    boolean isEnough = history.of(seconds.isSlow()).size() >= MIN_SAMPLES;
    if (isEnough || seconds.slow().isEmpty()) {
      return seconds.isSlow();
    }
    int from = seconds.slow().getFirst().slot().fromSecond() - ONSET_SECONDS;
    int to = seconds.slow().getLast().slot().toSecond();
    return seconds.isFast().negate().and(second -> second >= from && second < to);
  }

  /**
   * Leaves out the handlers that seem to serve requests that kept their limits. Their running
   * threads stay unless the remaining threads mostly wait, because they may have taken the
   * processors.
   */
  private Predicate<SampledThread> mayServeFailedRequests() {
    Set<String> others =
        new OtherRequests(slow, seconds).threads().by(thread -> thread.site().entry()).keySet();
    Predicate<SampledThread> isOwn = thread -> !others.contains(thread.site().entry());
    Predicate<SampledThread> runs = thread -> thread.activity() == Activity.RUNNING;
    Threads own = slow.only(isOwn);
    return own.only(runs.negate()).isMostOf(own) ? isOwn : isOwn.or(runs);
  }

  /**
   * Threads outside any handler, as in a template, serve all steps. Returns the share of them that
   * the failing requests need beyond their handlers, but at least their share of all requests.
   */
  private double shareOutsideHandlers(Threads threads) {
    double outside = threads.only(thread -> thread.site().path().isEmpty()).count();
    if (outside == 0 || slowRequests.waitingInOthers() == 0) {
      return 1;
    }
    double needed = slowRequests.waitingInFailed() / weight - (threads.count() - outside);
    return Math.clamp(needed / outside, slowRequests.waitingInFailed() / slowRequests.waiting(), 1);
  }

  private boolean mayBeChance(Group group) {
    boolean isOverloaded =
        group.threads.activity() == Activity.RUNNING && group.increase >= OVERLOAD;
    List<ThreadDump> slowDumps = jvms.stream().flatMap(jvm -> jvm.slow.stream()).toList();
    int needed = isOverloaded && slowDumps.size() < MIN_SAMPLES ? 1 : MIN_SAMPLES;
    return slowDumps.stream().filter(group.threads::appearIn).count() < needed;
  }

  /**
   * Returns the function that gives a thread its holdup. Not every dump shows a lock's owner. A
   * thread whose owner is unknown gets the holdup of other threads that wait at the same line.
   */
  private Function<SampledThread, Holdup> holdups() {
    Map<String, Holdup> owners = new HashMap<>();
    slow.only(thread -> thread.activity() == Activity.LOCK && thread.blocker() != null)
        .only(thread -> !thread.isStuck())
        .by(thread -> thread.site().label())
        .forEach(
            (line, waiting) -> owners.put(line, holdup(waiting.usual(RequestLines::holdup).any())));
    return thread ->
        thread.activity() == Activity.LOCK && thread.blocker() == null
            ? owners.getOrDefault(thread.site().label(), holdup(thread))
            : holdup(thread);
  }

  /**
   * Gives one holdup to all threads below the deepest method that has half of the delayed ones.
   *
   * @param delayed how many threads all delayed requests would have
   */
  private static Function<SampledThread, Holdup> widened(
      Function<SampledThread, Holdup> holdups, Threads slow, Threads fast, double delayed) {
    Optional<String> method = Breakdown.deepest(slow, fast, HALF * delayed).map(Breakdown::method);
    return thread ->
        method
            .filter(name -> Breakdown.methodsOf(thread).contains(name))
            .map(name -> new Holdup(name, false))
            .orElseGet(() -> holdups.apply(thread));
  }

  private static Holdup holdup(SampledThread thread) {
    SampledThread blocker = thread.blocker();
    if (thread.activity().waitsForPool() || thread.activity() == Activity.LOGGING) {
      return new Holdup(thread.resource(), false);
    }
    return blocker == null
        ? new Holdup(thread.site().method(), false)
        : new Holdup(holdup(blocker).name(), thread.activity() == Activity.LOCK);
  }

  /** Returns how many of the delayed requests had a thread. */
  double delayed() {
    return atBottleneck.count()
        + Math.max(totalIncrease, groups.stream().mapToDouble(Group::increase).sum());
  }

  Threads all() {
    return slow;
  }

  /** Returns how many threads had an activity in the slow seconds. */
  double count(Activity activity) {
    return slow.only(thread -> thread.activity() == activity).count();
  }

  double waitingForPools() {
    return count(Activity.POOL) + count(Activity.PERMIT);
  }

  /** Tells whether the threads stood still. A limit on the rate of requests has the same effect. */
  boolean stoodStill() {
    return bottleneck.filter(it -> it.kind() == Kind.THREAD_POOL).isPresent();
  }

  boolean wereWatched() {
    return !bySource.isEmpty();
  }

  boolean hasBottleneck() {
    return bottleneck.isPresent();
  }

  /** Tells whether a bottleneck would also make calls to other services take longer. */
  boolean bottleneckDelaysCalls() {
    return bottleneck
        .filter(
            it ->
                it.kind() != Kind.THREAD_POOL
                    || atBottleneck.activity() == Activity.HTTP
                    || atBottleneck.activity() == Activity.RUNNING)
        .isPresent();
  }

  /** Returns a pool that may be working for so many requests without a thread. */
  Optional<BusyPool> poolFor(double requests) {
    return waitChains.poolFor(requests, "");
  }

  /**
   * Returns a candidate for each cause. The threads that hold a lock or a connection and those that
   * wait for them are one cause, which the larger group describes.
   */
  List<CandidateFinding> candidates() {
    Map<Object, CandidateFinding> byMethod = new LinkedHashMap<>();
    for (Group group : groups) {
      if (group.threads.only(SampledThread::isStuck).count() == 0) {
        CandidateFinding next = candidate(group);
        Object blamed =
            next.blame()
                .site()
                .<Object>map(site -> List.of(site.method(), site.handler()))
                .orElse(group);
        byMethod.merge(blamed, next, CandidateFinding::plus);
      }
    }
    return List.copyOf(byMethod.values());
  }

  /** Returns the candidate for the threads at a bottleneck, and the requests that wait for them. */
  Optional<CandidateFinding> bottleneckCandidate(double waiting) {
    return bottleneck.map(
        _ -> candidate(atBottleneck.usual(holdups()), atBottleneck.count() + waiting, bottleneck));
  }

  CandidateFinding follow(BusyPool pool, double requests) {
    Chain chain = waitChains.follow(pool);
    Map<String, Double> sources = new HashMap<>();
    bySource
        .keySet()
        .forEach(source -> sources.put(source, source.equals(pool.source()) ? 1.0 : 0));
    Blame blame = new Blame(chain.kind(), chain.resource(), chain.site(), "");
    return new CandidateFinding(
            ThreadDump.Pool.metric(pool.source()),
            chain.links(),
            requests / slowRequests.delayed(),
            blame)
        .on(sources);
  }

  private CandidateFinding candidate(Group group) {
    Breakdown inside = Breakdown.of(group.holdup, group.threads);
    Threads lead = group.threads.usual(SampledThread::activity);
    if (!inside.threads().isMostOf(group.threads)
        || !inside.isSpread()
        || (lead.isMostOf(group.threads) && !waitChains.follow(lead).links().isEmpty())) {
      return candidate(group.threads, group.increase, Optional.empty());
    }
    Threads all = inside.inMethod();
    Threads usual = all.usual(SampledThread::activity);
    Blame blame =
        new Blame(
            usual.activity().cause(), usual.resource(), Optional.of(all.site()), all.handler());
    int dumps = jvms.stream().mapToInt(jvm -> jvm.slow.size()).max().orElseThrow();
    return candidate(
        inside.threads(), group.increase, List.of(new Link.InParts(inside, dumps)), blame);
  }

  private CandidateFinding candidate(
      Threads threads, double requests, Optional<Bottleneck> bottleneck) {
    Threads lead = threads.usual(SampledThread::activity);
    Chain chain = waitChains.follow(lead);
    boolean endsHere = chain.links().isEmpty();
    Link first =
        endsHere
            ? new Link.AtLine(threads, chain.site().orElseThrow(), bottleneck)
            : waitChains.waiting(lead, bottleneck);
    List<Link> links = concat(List.of(first), chain.links());
    // More threads do not help if the processors are the limit.
    Kind kind =
        bottleneck.isPresent() && endsHere && chain.kind() != Kind.CPU
            ? bottleneck.get().kind()
            : chain.kind();
    // A leak, or a lack of carriers, holds up every handler alike.
    boolean holdsUpAll = kind == Kind.CONNECTION_LEAK || lead.activity() == Activity.CARRIER;
    Blame blame = new Blame(kind, chain.resource(), chain.site(), holdsUpAll ? "" : lead.handler());
    return candidate(threads, requests, links, blame);
  }

  private CandidateFinding candidate(
      Threads threads, double requests, List<Link> chain, Blame blame) {
    Map<String, Double> sources = new LinkedHashMap<>();
    bySource.forEach((source, all) -> sources.put(source, all.only(threads::contains).count()));
    String fullest = Collections.max(sources.entrySet(), Map.Entry.comparingByValue()).getKey();
    return new CandidateFinding(threads.activity().metric(fullest), chain, requests / whole, blame)
        .on(sources);
  }

  /** Returns the threads that were deadlocked at the end, however fast the other requests were. */
  static Optional<CandidateFinding> deadlock(DumpHistory history) {
    List<ThreadDump> dumps = history.of(_ -> true);
    Threads last = Threads.of(dumps.subList(Math.max(0, dumps.size() - 1), dumps.size()));
    Threads stuck = last.only(SampledThread::isStuck);
    if (stuck.count() == 0) {
      return Optional.empty();
    }
    Site site = stuck.usual(thread -> thread.root().site()).any().root().site();
    return Optional.of(
        new CandidateFinding(
            Activity.DEADLOCK.metric(history.source()),
            List.of(new Link.Deadlocked(stuck)),
            stuck.count() / last.count(),
            new Blame(Kind.DEADLOCK, "", Optional.of(site), stuck.handler())));
  }
}
