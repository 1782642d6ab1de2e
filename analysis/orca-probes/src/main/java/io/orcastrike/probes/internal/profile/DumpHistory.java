package io.orcastrike.probes.internal.profile;

import io.orcastrike.probes.internal.profile.ThreadDump.Pool;
import io.orcastrike.probes.internal.profile.ThreadDump.Users;
import io.orcastrike.result.Profile;
import io.orcastrike.result.Profile.Frame;
import io.orcastrike.result.Profile.Stack;
import io.orcastrike.result.internal.ProfileData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The dumps of one JVM. When they take too much memory, every second dump is discarded, and later
 * dumps are kept at the same lower rate. So all parts of the run have equal weight in the profile.
 *
 * <p>Used by one thread at a time.
 */
public final class DumpHistory {
  /** In entries and frames, which take about 50 bytes each. */
  private static final int MAX_SIZE = 300_000;

  private static final int MAX_STACKS = 200;
  private static final int MAX_BEFORE_LOAD = 3;
  private static final int MAX_PINNED_SITES = 1_000;

  private final String source;
  private final UnaryOperator<String> mask;
  private List<Timed> dumps = new ArrayList<>();
  private final List<ThreadDump> beforeLoad = new ArrayList<>();
  private final Map<Site, Duration> pinned = new LinkedHashMap<>();

  /** Lets equal threads share their memory. */
  private final Map<SampledThread, SampledThread> shared = new HashMap<>();

  private long size;
  private long offered;
  private long stride = 1;
  private int lastSecond;
  private Duration paused = Duration.ZERO;
  private Duration longestPause = Duration.ZERO;

  private record Timed(int second, ThreadDump dump) {}

  /** Creates an empty history, whose texts pass through a mask for secrets. */
  public DumpHistory(String source, UnaryOperator<String> mask) {
    this.source = source;
    this.mask = mask;
  }

  /** Returns a copy for reading, in which message listeners are no workers. */
  public DumpHistory withoutListeners() {
    DumpHistory copy = new DumpHistory(source, mask);
    dumps.forEach(each -> copy.dumps.add(new Timed(each.second(), each.dump().withoutListeners())));
    beforeLoad.forEach(each -> copy.beforeLoad.add(each.withoutListeners()));
    copy.pinned.putAll(pinned);
    copy.lastSecond = lastSecond;
    copy.paused = paused;
    copy.longestPause = longestPause;
    return copy;
  }

  /** Returns the JVM's name. */
  public String source() {
    return source;
  }

  /** Adds a dump from a second of the run. */
  public void add(int second, ThreadDump dump) {
    lastSecond = second;
    if (offered++ % stride != 0) {
      return;
    }
    keep(second, dump, thread -> shared.containsKey(thread) ? thread : thread.masked(mask));
    if (size > MAX_SIZE && dumps.size() > 1) {
      List<Timed> all = dumps;
      dumps = new ArrayList<>();
      shared.clear();
      size = 0;
      stride *= 2;
      for (int i = 0; i < all.size(); i += 2) {
        keep(all.get(i).second(), all.get(i).dump(), thread -> thread);
      }
    }
  }

  private void keep(int second, ThreadDump dump, UnaryOperator<SampledThread> harmless) {
    ThreadDump kept = copy(dump, thread -> share(harmless.apply(thread)));
    size += 2 + kept.threads().size();
    size +=
        kept.users().values().stream()
            .mapToInt(it -> 2 + it.shown().size() + it.past().size())
            .sum();
    size += kept.pools().stream().mapToInt(pool -> 2 + pool.workers().size()).sum();
    dumps.add(new Timed(second, kept));
  }

  private ThreadDump copy(ThreadDump dump, UnaryOperator<SampledThread> change) {
    List<Pool> pools =
        dump.pools().stream()
            .map(
                pool ->
                    new Pool(
                        mask.apply(pool.name()), copy(pool.workers(), change), pool.isListener()))
            .toList();
    Map<String, Users> users = new HashMap<>();
    dump.users()
        .forEach(
            (pool, its) ->
                users.put(
                    mask.apply(pool),
                    new Users(copy(its.shown(), change), copy(its.past(), change))));
    return new ThreadDump(
        copy(dump.threads(), change), dump.blocksEventLoop(), dump.blocksCarriers(), users, pools);
  }

  private static Map<SampledThread, Integer> copy(
      Map<SampledThread, Integer> threads, UnaryOperator<SampledThread> change) {
    Map<SampledThread, Integer> copy = new LinkedHashMap<>();
    threads.forEach((thread, count) -> copy.merge(change.apply(thread), count, Integer::sum));
    return copy;
  }

  private SampledThread share(SampledThread thread) {
    return shared.computeIfAbsent(
        thread,
        first -> {
          size += first.framesInChain();
          return first;
        });
  }

  /** Adds a dump from before the load. Only the last few are kept. */
  public void addBeforeLoad(ThreadDump dump) {
    beforeLoad.add(copy(dump, thread -> thread.masked(mask)));
    if (beforeLoad.size() > MAX_BEFORE_LOAD) {
      beforeLoad.removeFirst();
    }
  }

  /** Returns the last dumps before the load, which show what is busy without it. */
  public List<ThreadDump> beforeLoad() {
    return List.copyOf(beforeLoad);
  }

  /** Tells whether it has any dump from the load. */
  public boolean sawLoad() {
    return !dumps.isEmpty();
  }

  /** Adds the pause that a dump caused. */
  public void addPause(Duration pause) {
    paused = paused.plus(pause);
    longestPause = pause.compareTo(longestPause) > 0 ? pause : longestPause;
  }

  /** Adds the time for which a virtual thread was pinned. Only the first 1,000 sites are kept. */
  public void addPinned(Site site, Duration duration) {
    if (pinned.size() < MAX_PINNED_SITES || pinned.containsKey(site)) {
      pinned.merge(site, duration, Duration::plus);
    }
  }

  /** Returns for how long virtual threads were pinned at each site. */
  public Map<Site, Duration> pinned() {
    Map<Site, Duration> masked = new LinkedHashMap<>();
    pinned.forEach((site, time) -> masked.merge(site.masked(mask), time, Duration::plus));
    return masked;
  }

  /** Returns the dumps of the selected seconds, in order. */
  public List<ThreadDump> of(IntPredicate seconds) {
    return dumps.stream().filter(each -> seconds.test(each.second())).map(Timed::dump).toList();
  }

  /** Returns the second of each dump. */
  public IntStream seconds() {
    return dumps.stream().mapToInt(Timed::second);
  }

  /**
   * Returns the profile of the slow and the fast seconds.
   *
   * @param end the second at which the load ended
   * @param places the fullest ones in these seconds
   */
  public Profile profile(
      IntPredicate slowSeconds, IntPredicate fastSeconds, int end, List<Profile.CodePlace> places) {
    List<ThreadDump> slow = of(slowSeconds);
    List<ThreadDump> fast = of(fastSeconds);
    Map<List<?>, Stack> merged = new LinkedHashMap<>();
    slow.forEach(dump -> dump.threads().forEach((thread, n) -> count(merged, thread, n, 0)));
    fast.forEach(dump -> dump.threads().forEach((thread, n) -> count(merged, thread, 0, n)));
    // Rank a stack by its shares of the slow and of the fast graph. Ranking by counts would drop
    // the stacks of the fast seconds, which have far fewer threads.
    double slowTotal = Math.max(1, merged.values().stream().mapToLong(Stack::slow).sum());
    double fastTotal = Math.max(1, merged.values().stream().mapToLong(Stack::fast).sum());
    List<Stack> stacks = new ArrayList<>(merged.values());
    stacks.sort(
        Comparator.comparingDouble(one -> -one.slow() / slowTotal - one.fast() / fastTotal));
    if (stacks.size() > MAX_STACKS) {
      List<Stack> rest = stacks.subList(MAX_STACKS - 1, stacks.size());
      Stack other = rest.stream().reduce(new Stack(List.of(), "(other)", 0, 0), DumpHistory::sum);
      rest.clear();
      stacks.add(other);
    }
    double share = Math.min(1, paused.toNanos() / 1e9 / Math.max(end, lastSecond + 1));
    return new ProfileData(source, slow.size(), fast.size(), share, longestPause, places, stacks);
  }

  private static void count(Map<List<?>, Stack> stacks, SampledThread thread, int slow, int fast) {
    List<Frame> frames = thread.frames();
    Stack stack = new Stack(frames, thread.description(), slow, fast);
    stacks.merge(List.of(frames, thread.description()), stack, DumpHistory::sum);
  }

  private static Stack sum(Stack one, Stack other) {
    return new Stack(
        one.frames(), one.activity(), one.slow() + other.slow(), one.fast() + other.fast());
  }
}
