package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.Peer;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Profile.Frame;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The average number of threads with each stack, over some dumps. */
final class Threads {
  private final Map<SampledThread, Double> counts = new LinkedHashMap<>();
  private double count;

  /** Returns the average of one JVM's dumps. */
  static Threads of(List<ThreadDump> dumps) {
    Threads threads = new Threads();
    threads.add(dumps);
    return threads;
  }

  void add(Threads others) {
    others.counts.forEach(this::add);
  }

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
                new SampledThread(
                    List.of(), site, List.of(), Activity.CARRIER, "", "", Optional.empty(), null),
                time.toMillis() / 1e3));
  }

  void add(SampledThread thread, double number) {
    counts.merge(thread, number, Double::sum);
    count += number;
  }

  double count() {
    return count;
  }

  boolean contains(SampledThread thread) {
    return counts.containsKey(thread);
  }

  /** Tells whether a dump has any of them. */
  boolean appearIn(ThreadDump dump) {
    return dump.threads().keySet().stream().anyMatch(this::contains);
  }

  /** Returns one of them; there must be one. */
  SampledThread any() {
    return counts.keySet().iterator().next();
  }

  Threads only(Predicate<SampledThread> wanted) {
    return by(wanted::test).getOrDefault(true, new Threads());
  }

  Threads without(Threads others) {
    return only(thread -> !others.contains(thread));
  }

  <K> Map<K, Threads> by(Function<SampledThread, K> key) {
    return byEach(thread -> List.of(key.apply(thread)));
  }

  /** Puts each thread into the group of each of its keys. */
  <K> Map<K, Threads> byEach(Function<SampledThread, List<K>> keys) {
    Map<K, Threads> groups = new LinkedHashMap<>();
    counts.forEach(
        (thread, number) -> {
          for (K key : keys.apply(thread)) {
            groups.computeIfAbsent(key, _ -> new Threads()).add(thread, number);
          }
        });
    return groups;
  }

  /** Returns the same threads at other sites. */
  Threads movedTo(UnaryOperator<Site> move) {
    Threads moved = new Threads();
    counts.forEach(
        (it, number) ->
            moved.add(
                new SampledThread(
                    it.frames(),
                    move.apply(it.site()),
                    List.of(),
                    it.activity(),
                    it.description(),
                    it.resource(),
                    it.peer(),
                    it.blocker()),
                number));
    return moved;
  }

  /**
   * Leaves out the places at which threads waited before the load, as in a long poll, unless their
   * number has doubled.
   */
  Threads withoutIdle(Threads beforeLoad) {
    Function<SampledThread, List<String>> place =
        thread -> List.of(thread.site().label(), thread.site().entry(), thread.description());
    Map<List<String>, Threads> before = beforeLoad.only(SampledThread::mayBeIdle).by(place);
    Map<List<String>, Threads> now = by(place);
    now.entrySet()
        .removeIf(
            each ->
                Math.round(each.getValue().count)
                    < 2 * before.getOrDefault(each.getKey(), new Threads()).count);
    return only(thread -> now.containsKey(place.apply(thread)));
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

  /**
   * Returns a line such as {@code X was called from A, from B, from C}, or no line. A is the caller
   * that most of the threads share, and B the same outside their class. Either is the likely
   * culprit if their own method is a common helper. C is their handler, which shows what they were
   * working on.
   */
  List<String> callers() {
    String handler = handler();
    if (handler.equals(site().method())) {
      return List.of(); // a caller is usually a wrapper around the method's lambda
    }
    Set<String> labels = new LinkedHashSet<>();
    labels.add(sharedByMost(Site::caller));
    labels.add(sharedByMost(Site::outsideCaller));
    if (!handler.isEmpty()) {
      Threads inJob = only(thread -> thread.site().handler().equals(handler));
      Threads usual = inJob.usual(thread -> thread.site().caller());
      labels.add(usual.usual(thread -> thread.site().entry()).any().site().entry());
    }
    labels.remove("");
    return labels.isEmpty()
        ? List.of()
        : List.of(site().label() + " was called from " + String.join(", from ", labels));
  }

  private String sharedByMost(Function<Site, String> label) {
    Threads same = inUsualMethod().usual(thread -> label.apply(thread.site()));
    return same.isMostOf(this) ? label.apply(same.any().site()) : "";
  }

  /** Returns the innermost library method that most of them share. */
  Optional<String> libraryMethod() {
    return sharedLibraryMethods().reversed().stream().findFirst();
  }

  /** Returns the outermost library method that most of them share, below their site. */
  Optional<String> libraryEntry() {
    String site = site().label();
    return sharedLibraryMethods().stream().filter(name -> !name.equals(site)).findFirst();
  }

  /** Tells whether they wait for a lock that a library takes. */
  boolean waitInLibrary() {
    return activity() == Activity.LOCK && libraryEntry().isPresent();
  }

  /**
   * Tells whether they are in code of the application below the line of other threads, as in a
   * cache's loader.
   */
  boolean areCalledBy(Threads others) {
    List<Frame> path = site().path();
    List<Frame> line = others.site().path();
    return !path.isEmpty()
        && (line.isEmpty() || path.subList(0, path.size() - 1).contains(line.getLast()));
  }

  /**
   * Describes where in a library most of them are. A wait is known by its innermost method, but
   * that of running threads is often a nameless helper. So they get the application's call, and,
   * since that may be a facade, the class behind it: {@code SecretKeyFactory.generateSecret
   * (through PBKDF2Core to DigestBase.engineUpdate)}.
   */
  Optional<String> libraryCall() {
    List<String> methods = sharedLibraryMethods();
    if (methods.size() < 2 || activity() != Activity.RUNNING || site().path().isEmpty()) {
      return libraryMethod();
    }
    List<String> types = methods.stream().map(name -> name.split("\\.", 2)[0]).distinct().toList();
    String way = types.size() > 2 ? "through " + types.get(1) : "down";
    return Optional.of("%s (%s to %s)".formatted(methods.getFirst(), way, methods.getLast()));
  }

  /** Returns the library methods that most of them share, outermost first. */
  private List<String> sharedLibraryMethods() {
    Map<String, Double> inside = new TreeMap<>();
    Map<String, Double> depths = new HashMap<>();
    counts.forEach(
        (thread, number) -> {
          int depth = 0;
          for (String method : thread.libraryMethods()) {
            inside.merge(method, number, Double::sum);
            depths.merge(method, number * depth++, Double::sum);
          }
        });
    return inside.entrySet().stream()
        .filter(each -> each.getValue() > count / 2)
        .sorted(
            Comparator.comparingDouble(
                each -> depths.getOrDefault(each.getKey(), 0.0) / each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns their most frequent activity. */
  Activity activity() {
    return usual(SampledThread::activity).any().activity();
  }

  /** Returns what most of them wait for; may be empty. */
  String resource() {
    return usual(SampledThread::resource).any().resource();
  }

  /** Returns the largest group with one activity, and any other with a notable share of them. */
  List<Threads> largeActivities() {
    List<Threads> ranked = ranked(SampledThread::activity);
    return ranked.stream()
        .filter(each -> each.count >= Math.min(ranked.getFirst().count, NOTABLE * count))
        .toList();
  }

  /** Returns their description with their library method, such as {@code sleeping in Retry.run}. */
  String descriptionWithCall() {
    // The description of a wait for a pool already has the pool's name.
    return activity().waitsForPool()
        ? description()
        : description() + libraryCall().map(name -> " in " + name).orElse("");
  }

  /** Returns their most frequent description. */
  String description() {
    return usual(SampledThread::description).any().description();
  }

  /** Returns the peer of those with the most frequent description. */
  Optional<Peer> peer() {
    return usual(SampledThread::description).any().peer();
  }

  /** Returns the handler of most of them; empty if there is none. */
  String handler() {
    Threads usual = usual(thread -> thread.site().handler());
    return usual.isMostOf(this) ? usual.any().site().handler() : "";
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
