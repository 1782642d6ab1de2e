package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Findings.NOTABLE;
import static io.orcastrike.probes.internal.diagnosis.Suspect.concat;
import static io.orcastrike.probes.internal.diagnosis.Suspect.threadsWere;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.diagnosis.Suspect.Blame;
import io.orcastrike.probes.internal.diagnosis.Trails.Trail;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Finding.Kind;
import io.orcastrike.result.TargetMetric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Finds where the request threads of all JVMs spent more time in the slow seconds than in the fast
 * ones.
 *
 * <p>A thread's time goes to its method. If it waits for another thread, the time goes to that
 * thread's method instead, and if it waits for a pool, to the pool.
 */
final class RequestTime {
  /**
   * A cause must appear in this many dumps. In fewer it may be chance, however many threads wait.
   * Only if a run has fewer dumps, and warns of that, is one enough for many running threads.
   */
  static final int MIN_SAMPLES = 3;

  private final List<DumpHistory> histories;
  private final SlowSeconds seconds;
  private final Threads slow = new Threads();
  private final Threads fast = new Threads();
  private final List<ThreadDump> allSlowDumps = new ArrayList<>();
  private final Trails trails;

  /** Says why requests queued for the threads in most slow dumps; empty if they did not. */
  private String bottleneck = "";

  /**
   * What holds up threads.
   *
   * @param name a method or a resource
   * @param isBehindLock whether the threads wait for a lock whose owner is in that method. They are
   *     counted apart from the threads that run the method themselves
   */
  private record Cause(String name, boolean isBehindLock) {}

  private record Group(Cause cause, Threads threads, double excess) {}

  /**
   * Compares the dumps.
   *
   * @param connectionsInUse the most that a database's pool lent in the slow seconds; 0 if that is
   *     unknown
   */
  RequestTime(List<DumpHistory> histories, SlowSeconds seconds, double connectionsInUse) {
    this.trails = new Trails(connectionsInUse);
    this.histories = histories;
    this.seconds = seconds;
    for (DumpHistory history : histories) {
      List<ThreadDump> dumps = history.of(slowSeconds(history, seconds));
      slow.add(dumps);
      allSlowDumps.addAll(dumps);
      List<ThreadDump> calm = history.of(seconds.isFast());
      fast.add(calm);
      trails.add(history, dumps, calm);
      bottleneck = bottleneck.isEmpty() ? bottleneck(dumps) : bottleneck;
    }
    bottleneck = seconds.waiting() > slow.count() * (1 + NOTABLE) ? bottleneck : "";
  }

  /**
   * Selects the seconds whose dumps count as slow. A busy JVM yields few dumps. If the slow seconds
   * have too few, the seconds that lead up to them are included.
   */
  static IntPredicate slowSeconds(DumpHistory history, SlowSeconds seconds) {
    boolean isEnough = history.of(seconds.isSlow()).size() >= MIN_SAMPLES;
    return isEnough || seconds.slow().isEmpty() ? seconds.isSlow() : seconds.isNearlySlow();
  }

  /**
   * Says why requests had to queue for a thread in most dumps; empty if they did not. A full pool
   * must have the same size in those dumps, because a pool that grows on demand has no idle threads
   * either.
   */
  private static String bottleneck(List<ThreadDump> dumps) {
    int most = Math.max(MIN_SAMPLES, Math.ceilDiv(dumps.size(), 2));
    if (dumps.stream().filter(ThreadDump::blocksEventLoop).count() >= most) {
      return "an event loop was blocked";
    }
    return dumps.stream().collect(groupingBy(ThreadDump::fullPool, counting())).entrySet().stream()
        .filter(size -> size.getKey() > 0 && size.getValue() >= most)
        .map(size -> Formats.plural(size.getKey(), "thread"))
        .map(threads -> "all " + threads + " that could run requests were busy")
        .findFirst()
        .orElse("");
  }

  /** Returns the threads that were deadlocked at the end, however fast the other requests were. */
  static Optional<Suspect> deadlock(DumpHistory history) {
    List<ThreadDump> dumps = history.of(second -> true);
    Threads last = new Threads();
    last.add(dumps.subList(Math.max(0, dumps.size() - 1), dumps.size()));
    Threads stuck = last.only(RequestTime::isStuck);
    if (stuck.count() == 0) {
      return Optional.empty();
    }
    String sites =
        stuck.ranked(thread -> thread.root().site().label()).stream()
            .limit(3)
            .map(same -> same.any().root().site().label())
            .collect(joining(" and "));
    String threads = Formats.plural(Math.round(stuck.count()), "request thread");
    return Optional.of(
        new Suspect(
            Activity.DEADLOCK.metric(history.source()),
            List.of("a deadlock blocked " + threads + " in " + sites),
            stuck.count(),
            stuck.count() / last.count(),
            new Blame(
                Kind.DEADLOCK,
                "",
                Optional.of(stuck.usual(thread -> thread.root().site()).any().root().site()),
                stuck.handler())));
  }

  private static boolean isStuck(SampledThread thread) {
    return thread.root().activity() == Activity.DEADLOCK;
  }

  /** Tells whether the dumps already show what a series measures. */
  boolean covers(TargetMetric metric) {
    return !allSlowDumps.isEmpty()
        && histories.stream()
            .flatMap(one -> List.of(Activity.values()).stream().map(a -> a.metric(one.source())))
            .anyMatch(metric::equals);
  }

  /** Adds to a pause by pinned threads where they were pinned longest, if that is known. */
  Suspect withPinningCode(Suspect pause) {
    if (pause.blame().kind() != Kind.CARRIER_THREAD) {
      return pause;
    }
    Threads pinned = new Threads();
    histories.stream()
        .filter(history -> history.source().equals(pause.metric().source()))
        .forEach(history -> pinned.addPinned(history.pinned()));
    if (pinned.count() == 0) {
      return pause;
    }
    Threads usual = pinned.inUsualMethod();
    List<String> culprit =
        concat(List.of(usual.site().label() + " pinned virtual threads"), usual.callers());
    return pause.with(
        concat(culprit, pause.lines()),
        new Blame(Kind.CARRIER_THREAD, "", Optional.of(usual.site()), usual.handler()));
  }

  /**
   * Returns the causes with a notable part of the threads' time, if the threads account for a
   * notable part of the waiting. Those in the handlers of failed steps come first.
   *
   * @param reported waits that other probes report. If one is about a connection pool that a
   *     suspect names, its description is used for that suspect, and it is removed from this list
   */
  List<Suspect> suspects(List<Evidence> reported) {
    List<Suspect> suspects = new ArrayList<>();
    Set<Cause> listed = new HashSet<>();
    Set<String> named = new HashSet<>();
    List<Group> groups = groups(thread -> true);
    List<Group> first = inFailedSteps(groups);
    double failed = Math.max(seconds.waitingInFailed(), excess(first));
    double left = 1;
    for (Group group : first) {
      if (isNew(group, listed, named)) {
        double share = group.excess() / failed;
        suspects.add(suspect(group, share, "", reported, named));
        left = Math.max(0, left - share);
      }
    }
    double excess = excess(groups);
    double explained = bottleneck.isEmpty() ? Math.min(1, excess / seconds.moreWaiting()) : 1;
    if (explained >= NOTABLE || excess >= Findings.MANY_THREADS) {
      for (Group group : groups) {
        if (group.excess() >= NOTABLE * excess
            && !isBystander(group)
            && !isOverhead(group)
            && isNew(group, listed, named)) {
          double share = left * explained * group.excess() / excess;
          suspects.add(
              suspect(group, share, suspects.isEmpty() ? bottleneck : "", reported, named));
        }
      }
    }
    withoutThread(left, named).ifPresent(suspects::add);
    return List.copyOf(suspects);
  }

  /**
   * Tells whether a group of threads has nothing to do with the steps whose thresholds failed.
   *
   * <p>That is so if those steps waited without a thread, and the other requests account for all
   * threads in the dumps. The threads then serve pages that are slow by design. Running threads are
   * never bystanders, because they may have taken the processors.
   */
  private boolean isBystander(Group group) {
    double failed = seconds.waitingInFailed();
    return failed > 0
        && bottleneck.isEmpty()
        && seconds.waiting() - slow.count() >= (1 - NOTABLE) * failed
        && slow.count() <= (1 + NOTABLE) * (seconds.waiting() - failed)
        && !isRunning(group);
  }

  /**
   * Tells whether a group is only framework code that keeps less than one thread busy. Every
   * request runs such code, so it explains nothing.
   */
  private static boolean isOverhead(Group group) {
    return isRunning(group)
        && group.threads().count() < 1
        && group.threads().site().handler().isEmpty();
  }

  private static double excess(List<Group> groups) {
    return groups.stream().mapToDouble(Group::excess).sum();
  }

  /**
   * Tells whether a group should become a suspect, and if so, adds its cause to {@code listed}. It
   * must appear in enough dumps, and must not be deadlocked, listed already, or named by another
   * suspect's trail.
   */
  private boolean isNew(Group group, Set<Cause> listed, Set<String> named) {
    // Many running threads make dumps so expensive that a run may afford only one.
    boolean isOverloaded = isRunning(group) && group.excess() >= Findings.MANY_THREADS;
    int needed = isOverloaded && allSlowDumps.size() < MIN_SAMPLES ? 1 : MIN_SAMPLES;
    return allSlowDumps.stream().filter(group.threads()::appearIn).count() >= needed
        && group.threads().only(RequestTime::isStuck).count() == 0
        && !named.contains(group.cause().name())
        && listed.add(group.cause());
  }

  /**
   * Returns the causes in the handlers that probably serve the steps whose thresholds failed.
   * Without this, other requests with more threads would hide those causes.
   *
   * <p>Causes are left out where all requests compete for threads or processors, because the failed
   * steps may then be victims of the others.
   */
  private List<Group> inFailedSteps(List<Group> all) {
    double waiting = seconds.waitingInFailed();
    if (waiting == 0 || waiting > (1 - NOTABLE) * seconds.waiting() || !bottleneck.isEmpty()) {
      return List.of();
    }
    Map<String, Threads> handlers = slow.by(RequestTime::entry);
    handlers.values().removeIf(threads -> !seconds.fitsFailedPart(threads.count()));
    return groups(thread -> handlers.containsKey(entry(thread))).stream()
        .filter(group -> group.excess() >= NOTABLE * waiting)
        .filter(group -> !isRunning(group) || !isRunning(all.getFirst()))
        .toList();
  }

  private static boolean isRunning(Group group) {
    return lead(group).any().activity() == Activity.RUNNING;
  }

  /**
   * Explains waiting requests that have no thread in the dumps. They may be in the queue of a busy
   * pool, or waiting asynchronously for that pool's threads.
   */
  private Optional<Suspect> withoutThread(double weight, Set<String> named) {
    double unseen = seconds.waiting() - slow.count();
    if (unseen < seconds.moreWaiting() / 2 || !bottleneck.isEmpty()) {
      return Optional.empty();
    }
    return trails
        .poolFor(unseen, "")
        .filter(pool -> !named.contains(pool.pool()))
        .map(
            pool -> {
              Trail trail = trails.follow(pool, named);
              return new Suspect(
                  ThreadDump.Pool.metric(pool.source()),
                  concat(trail.lines(), List.of("requests were waiting without a thread")),
                  unseen,
                  weight * Math.min(1, unseen / seconds.moreWaiting()),
                  new Blame(trail.kind(), trail.resource(), trail.site(), ""));
            });
  }

  /**
   * Groups the threads by cause, with the largest increase over the fast seconds first. If requests
   * queued for threads, the number of threads could not rise, so all threads of a cause count as
   * its increase.
   */
  private List<Group> groups(Predicate<SampledThread> selected) {
    Function<SampledThread, Cause> causes = causes();
    Map<Cause, Threads> before = bottleneck.isEmpty() ? fast.only(selected).by(causes) : Map.of();
    List<Group> groups = new ArrayList<>();
    slow.only(selected)
        .by(causes)
        .forEach(
            (cause, threads) -> {
              double excess = threads.count() - before.getOrDefault(cause, new Threads()).count();
              if (excess > 0) {
                groups.add(new Group(cause, threads, excess));
              }
            });
    groups.sort(Comparator.comparingDouble(group -> -group.excess()));
    return groups;
  }

  /**
   * Returns the function that gives a thread its cause. Not every dump shows a lock's owner. A
   * thread whose owner is unknown gets the cause of other threads that wait at the same line.
   */
  private Function<SampledThread, Cause> causes() {
    Map<String, Cause> owners = new HashMap<>();
    slow.only(thread -> thread.activity() == Activity.LOCK && thread.blocker() != null)
        .only(thread -> !isStuck(thread))
        .by(thread -> thread.site().label())
        .forEach(
            (line, waiting) -> owners.put(line, cause(waiting.usual(RequestTime::cause).any())));
    return thread ->
        thread.activity() == Activity.LOCK && thread.blocker() == null
            ? owners.getOrDefault(thread.site().label(), cause(thread))
            : cause(thread);
  }

  private static Cause cause(SampledThread thread) {
    SampledThread blocker = thread.blocker();
    if (thread.activity() == Activity.POOL || thread.activity() == Activity.LOGGING) {
      return new Cause(thread.resource(), false);
    }
    return blocker == null
        ? new Cause(thread.site().method(), false)
        : new Cause(cause(blocker).name(), thread.activity() == Activity.LOCK);
  }

  /** Returns the threads that a finding counts: those with the group's usual activity. */
  private static Threads lead(Group group) {
    return group.threads().usual(SampledThread::activity);
  }

  private TargetMetric metric(Threads lead) {
    SampledThread thread = lead.usual(each -> each).any();
    DumpHistory history =
        histories.stream()
            .filter(
                one ->
                    one.of(slowSeconds(one, seconds)).stream()
                        .anyMatch(dump -> dump.threads().containsKey(thread)))
            .findFirst()
            .orElseThrow();
    return thread.activity().metric(history.source());
  }

  /** Returns the series of the same pool, whose description adds its size, unless several fit. */
  private static Optional<Evidence> samePool(Threads lead, List<Evidence> reported) {
    List<Evidence> fitting =
        reported.stream()
            .filter(wait -> lead.any().activity() == Activity.POOL && wait.slow() > 0)
            .filter(wait -> wait.metric().cause() == Kind.CONNECTION_POOL)
            .toList();
    return fitting.size() == 1 ? Optional.of(fitting.getFirst()) : Optional.empty();
  }

  private Suspect suspect(
      Group group, double share, String remark, List<Evidence> reported, Set<String> named) {
    Threads lead = lead(group);
    Trail trail = trails.follow(lead, named);
    Optional<Evidence> same = samePool(lead, reported);
    same.ifPresent(reported::remove);
    String activity = same.map(wait -> wait.metric().description()).orElse(lead.description());
    String evidence = threadsWere(lead.count()) + " " + activity;
    List<String> lines = concat(trail.lines(), List.of(evidence));
    if (trail.lines().isEmpty()) {
      Site site = trail.site().orElseThrow();
      boolean isOwn = site.method().equals(lead.inUsualMethod().site().method());
      String library =
          lead.libraryMethod().filter(any -> isOwn).map(name -> name + ", called from ").orElse("");
      lines =
          concat(
              List.of(evidence + " in " + library + site.label()),
              isOwn ? lead.callers() : List.of());
    }
    // A leak, or a lack of carriers, holds up every handler alike.
    boolean holdsUpAll =
        trail.kind() == Kind.CONNECTION_LEAK || lead.any().activity() == Activity.CARRIER;
    String handler = holdsUpAll ? "" : lead.handler();
    String resource = same.map(wait -> wait.metric().resource()).orElse(trail.resource());
    return new Suspect(
        metric(lead),
        remark.isEmpty() ? lines : concat(lines, List.of(remark)),
        lead.count(),
        share,
        new Blame(trail.kind(), resource, trail.site(), handler));
  }

  private static String entry(SampledThread thread) {
    return thread.site().entry();
  }
}
