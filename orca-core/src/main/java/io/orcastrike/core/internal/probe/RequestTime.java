package io.orcastrike.core.internal.probe;

import static io.orcastrike.core.internal.probe.Findings.NOTABLE;
import static io.orcastrike.core.internal.probe.Suspect.threadsWere;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.profile.Activity;
import io.orcastrike.core.internal.profile.DumpHistory;
import io.orcastrike.core.internal.profile.SampledThread;
import io.orcastrike.core.internal.profile.ThreadDump;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Where the request threads of all JVMs spent more time in the slow seconds than in the fast ones.
 *
 * <p>A thread's time goes to its method. If it waits for another thread, the time goes to that
 * thread's method instead, and if it waits for a pool, to the pool.
 */
final class RequestTime {
  /** Fewer samples of a method may be chance. */
  private static final int MIN_SAMPLES = 3;

  private final List<DumpHistory> histories;
  private final SlowSeconds seconds;
  private final Threads slow = new Threads();
  private final Threads fast = new Threads();
  private int slowDumps;

  /** Says why requests queued for the threads in most slow dumps; empty if they did not. */
  private String bottleneck = "";

  private record Group(String cause, Threads threads, double excess) {}

  RequestTime(List<DumpHistory> histories, SlowSeconds seconds) {
    this.histories = histories;
    this.seconds = seconds;
    for (DumpHistory history : histories) {
      List<ThreadDump> dumps = history.of(slowSeconds(history, seconds));
      slow.add(dumps);
      fast.add(history.of(seconds.isFast()));
      slowDumps = Math.max(slowDumps, dumps.size());
      bottleneck = bottleneck.isEmpty() ? bottleneck(dumps) : bottleneck;
    }
    bottleneck = seconds.waiting() > slow.count() * (1 + NOTABLE) ? bottleneck : "";
  }

  /** Dumps of a busy JVM are rare, so the seconds in which it became slow may have to stand in. */
  static IntPredicate slowSeconds(DumpHistory history, SlowSeconds seconds) {
    boolean isEnough = history.of(seconds.isSlow()).size() >= MIN_SAMPLES;
    return isEnough || seconds.slow().isEmpty() ? seconds.isSlow() : seconds.isNearlySlow();
  }

  /** A pool that grows on demand has no idle threads either, but does not keep its size. */
  private static String bottleneck(List<ThreadDump> dumps) {
    int most = Math.max(MIN_SAMPLES, Math.ceilDiv(dumps.size(), 2));
    if (dumps.stream().filter(ThreadDump::blocksEventLoop).count() >= most) {
      return "; that blocked an event loop";
    }
    return dumps.stream().collect(groupingBy(ThreadDump::fullPool, counting())).entrySet().stream()
        .filter(size -> size.getKey() > 0 && size.getValue() >= most)
        .map(size -> Formats.plural(size.getKey(), "thread"))
        .map(threads -> "; all " + threads + " that could run requests were busy")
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
            "in " + sites + ", a deadlock blocked " + threads,
            stuck.count(),
            stuck.count() / last.count(),
            blame(Activity.DEADLOCK.metric(history.source()), stuck)));
  }

  private static Suspect.Blame blame(TargetMetric metric, Threads lead) {
    SampledThread usual = lead.usual(thread -> thread.root().site().label()).any();
    return new Suspect.Blame(
        metric.cause(),
        usual.resource(),
        Optional.of(usual.root().site()),
        lead.usual(thread -> thread.site().handler()).any().site().handler());
  }

  private static boolean isStuck(SampledThread thread) {
    return thread.root().activity() == Activity.DEADLOCK;
  }

  /** Tells whether the dumps already show what a series measures. */
  boolean covers(TargetMetric metric) {
    return slowDumps > 0
        && histories.stream()
            .flatMap(one -> List.of(Activity.values()).stream().map(a -> a.metric(one.source())))
            .anyMatch(metric::equals);
  }

  /** Says how much of the waiting the dumps could see, if there are any. */
  Optional<String> coverage() {
    if (slowDumps == 0) {
      return Optional.empty();
    }
    String handling =
        slow.count() == 0
            ? "no thread was recognised as handling a request"
            : threadsWere(slow.count()) + " handling requests";
    return Optional.of(
        "%s, while %s requests waited".formatted(handling, Formats.number(seconds.waiting(), 2)));
  }

  /**
   * Returns the causes with a notable part of the threads' time, if the threads account for a
   * notable part of the waiting.
   *
   * @param reported waits that other probes report. One of a pool that is named here adds the
   *     pool's size, and is removed
   */
  List<Suspect> suspects(List<Evidence> reported) {
    List<Group> groups = groups();
    double excess = groups.stream().mapToDouble(Group::excess).sum();
    double explained = bottleneck.isEmpty() ? Math.min(1, excess / seconds.moreWaiting()) : 1;
    if (explained < NOTABLE && excess < Findings.MANY_THREADS) {
      return List.of();
    }
    List<Suspect> suspects = new ArrayList<>();
    Set<String> named = new HashSet<>();
    for (Group group : groups) {
      if (group.excess() >= NOTABLE * excess
          && group.threads().count() * slowDumps > MIN_SAMPLES - 0.5
          && group.threads().only(RequestTime::isStuck).count() == 0
          && named.add(group.cause())) {
        Threads lead = lead(group);
        Optional<Evidence> same = samePool(lead, reported);
        same.ifPresent(reported::remove);
        String activity = same.map(wait -> wait.metric().description()).orElse(activity(lead));
        String text = describe(group, lead, activity, named);
        text += suspects.isEmpty() ? bottleneck : "";
        double share = explained * group.excess() / excess;
        suspects.add(new Suspect(metric(lead), text, lead.count(), share, blame(metric(lead), lead)));
      }
    }
    return List.copyOf(suspects);
  }

  /** A full pool cannot have more threads than before, so all that occupies it counts. */
  private List<Group> groups() {
    Map<String, Threads> before = bottleneck.isEmpty() ? fast.by(RequestTime::cause) : Map.of();
    List<Group> groups = new ArrayList<>();
    slow.by(RequestTime::cause)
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

  private static String cause(SampledThread thread) {
    SampledThread blocker = thread.blocker();
    if (thread.activity() == Activity.POOL) {
      return thread.description();
    }
    return blocker == null ? thread.site().method() : cause(blocker);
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
            .filter(wait -> wait.metric().cause() == Finding.Kind.CONNECTION_POOL)
            .toList();
    return fitting.size() == 1 ? Optional.of(fitting.getFirst()) : Optional.empty();
  }

  /** Begins with the threads' own site only if that is the cause, and they are not its victims. */
  private String describe(Group group, Threads lead, String activity, Set<String> named) {
    Threads usual = lead.usual(RequestTime::method);
    if (!method(usual.any()).equals(group.cause())) {
      return threadsWere(lead.count()) + " " + activity + chain(lead, named);
    }
    String chain = chain(lead, named);
    List<Threads> activities =
        group.threads().ranked(SampledThread::activity).stream()
            .filter(each -> each.count() >= NOTABLE * group.threads().count())
            .toList();
    List<Threads> shown = activities.isEmpty() || !chain.isEmpty() ? List.of(lead) : activities;
    Threads sameCaller = usual.usual(thread -> thread.site().caller());
    String caller = isMost(sameCaller, usual) ? sameCaller.any().site().caller() : "";
    return "in %s%s, %s %s%s"
        .formatted(
            label(usual),
            caller.isEmpty() ? "" : ", called from " + caller,
            threadsWere(shown.stream().mapToDouble(Threads::count).sum()),
            shown.stream().map(RequestTime::activity).collect(joining(" or ")),
            chain);
  }

  /** Says who holds what threads of one activity wait for, and notes their methods as named. */
  private String chain(Threads waiting, Set<String> named) {
    Activity activity = waiting.any().activity();
    Threads blockers = waiting.blockers();
    if (blockers.count() < NOTABLE * waiting.count()) {
      return activity == Activity.POOL ? withoutHolders() : "";
    }
    Threads inMethod = blockers.usual(RequestTime::method);
    Threads usual = inMethod.usual(SampledThread::activity);
    named.add(method(usual.any()));
    String subject =
        switch (activity) {
          case POOL -> "its connections were held";
          case CARRIER -> "the carriers were held";
          default -> "its owner was";
        };
    return "; %s in %s%s, %s%s"
        .formatted(
            subject,
            isMost(inMethod, blockers) ? "" : "several methods, most often in ",
            label(usual),
            activity(usual),
            chain(usual, named));
  }

  /** A request can hold a connection outside of a transaction, as in an open session in view. */
  private String withoutHolders() {
    return slow
        .only(thread -> thread.root().activity() != Activity.POOL)
        .ranked(RequestTime::method)
        .stream()
        .filter(others -> others.count() >= 1)
        .findFirst()
        .map(others -> "; its connections may be held in " + label(others) + ", or have leaked")
        .orElse("; no request was seen to use one, so they may have leaked");
  }

  private static boolean isMost(Threads part, Threads all) {
    return part.count() > all.count() / 2;
  }

  private static String method(SampledThread thread) {
    return thread.site().method();
  }

  private static String label(Threads threads) {
    return threads.usual(thread -> thread.site().label()).any().site().label();
  }

  private static String activity(Threads threads) {
    return threads.usual(SampledThread::description).any().description();
  }
}
