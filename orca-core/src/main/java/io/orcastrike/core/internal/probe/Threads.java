package io.orcastrike.core.internal.probe;

import io.orcastrike.core.internal.profile.Activity;
import io.orcastrike.core.internal.profile.SampledThread;
import io.orcastrike.core.internal.profile.Site;
import io.orcastrike.core.internal.profile.ThreadDump;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** The average number of threads with each stack, over some dumps. */
final class Threads {
  private final Map<SampledThread, Double> counts = new LinkedHashMap<>();
  private double count;

  /** Adds the average of one JVM's dumps. */
  void add(List<ThreadDump> dumps) {
    dumps.forEach(dump -> add(dump.threads(), dumps.size()));
  }

  /** Adds the threads of one of so many dumps. */
  void add(Map<SampledThread, Integer> threads, int dumps) {
    threads.forEach((thread, number) -> add(thread, 1.0 * number / dumps));
  }

  /** Adds pinned threads, each of which counts by the seconds that it was pinned. */
  void addPinned(Map<Site, Duration> times) {
    times.forEach(
        (site, time) ->
            add(
                new SampledThread(List.of(), site, Activity.CARRIER, "", "", null),
                time.toMillis() / 1e3));
  }

  private void add(SampledThread thread, double number) {
    counts.merge(thread, number, Double::sum);
    count += number;
  }

  double count() {
    return count;
  }

  /** Tells whether a dump has any of them. */
  boolean appearIn(ThreadDump dump) {
    return dump.threads().keySet().stream().anyMatch(counts::containsKey);
  }

  /** Returns one of them; there must be one. */
  SampledThread any() {
    return counts.keySet().iterator().next();
  }

  Threads only(Predicate<SampledThread> wanted) {
    return by(wanted::test).getOrDefault(true, new Threads());
  }

  <K> Map<K, Threads> by(Function<SampledThread, K> key) {
    Map<K, Threads> groups = new LinkedHashMap<>();
    counts.forEach(
        (thread, number) ->
            groups.computeIfAbsent(key.apply(thread), any -> new Threads()).add(thread, number));
    return groups;
  }

  /** Returns the groups with the same key, the largest first. */
  List<Threads> ranked(Function<SampledThread, ?> key) {
    return by(key).values().stream().sorted(Comparator.comparingDouble(g -> -g.count)).toList();
  }

  /** Returns the largest group with the same key; there must be one. */
  Threads usual(Function<SampledThread, ?> key) {
    return ranked(key).getFirst();
  }

  Threads inUsualMethod() {
    return usual(thread -> thread.site().method());
  }

  boolean isMostOf(Threads all) {
    return count > all.count / 2;
  }

  /** Returns their most frequent site. */
  Site site() {
    return usual(thread -> thread.site().label()).usual(SampledThread::site).any().site();
  }

  /** Returns the labels of their usual site, and of its caller if most of them share that. */
  List<String> siteAndCaller() {
    Threads usual = inUsualMethod();
    Threads sameCaller = usual.usual(thread -> thread.site().caller());
    String caller = sameCaller.isMostOf(this) ? sameCaller.any().site().caller() : "";
    return caller.isEmpty() ? List.of(usual.site().label()) : List.of(usual.site().label(), caller);
  }

  /** Returns their most frequent description. */
  String description() {
    return usual(SampledThread::description).any().description();
  }

  /** Returns the handler of most of them; empty if there is none. */
  String handler() {
    Threads usual = usual(thread -> thread.site().handler());
    return usual.isMostOf(this) ? usual.any().site().handler() : "";
  }

  /** Returns the label of their most frequent handler. */
  String entry() {
    Threads usual = usual(thread -> thread.site().handler());
    return usual.usual(thread -> thread.site().entry()).any().site().entry();
  }

  /** Returns their blockers, each counted as often as it blocks. */
  Threads blockers() {
    Threads blockers = new Threads();
    counts.forEach(
        (thread, number) -> {
          SampledThread blocker = thread.blocker();
          if (blocker != null) {
            blockers.add(blocker, number);
          }
        });
    return blockers;
  }
}
