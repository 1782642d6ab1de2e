package io.orcastrike.probes.internal.threads;

import static java.util.stream.Collectors.groupingBy;

import io.orcastrike.core.internal.profile.Activity;
import io.orcastrike.core.internal.profile.SampledThread;
import io.orcastrike.core.internal.profile.ThreadDump;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Picks the threads of one dump that handle requests, and finds who holds what they wait for.
 *
 * <p>Used by one thread, once.
 */
final class RequestThreads {
  static final String HIKARI = "HikariPool";

  private static final Pattern HOUSEKEEPER = Pattern.compile("(.+)[ :]housekeeper");
  private static final int MAX_CHAIN = 3;

  private final List<DumpedThread> all;
  private final List<DumpedThread> requests;
  private final String hikariPool;
  private final Map<String, DumpedThread> owners = new HashMap<>();
  private final Map<DumpedThread, Doing> activities = new HashMap<>();
  private final List<DumpedThread> inDatabase;
  private final Map<Peer, List<DumpedThread>> byPeer = new EnumMap<>(Peer.class);
  private final List<DumpedThread> mounted;

  /** The number of carriers if all of them are busy; else 0. */
  private final int busyCarriers;

  private int turn;

  /**
   * Takes a dump.
   *
   * @param virtual its virtual threads, if they could be read
   * @param processors how many carriers there are at least when all of them are busy
   */
  RequestThreads(List<DumpedThread> platform, List<DumpedThread> virtual, int processors) {
    List<DumpedThread> carriers = platform.stream().filter(thread -> thread.isCarrying).toList();
    all = new ArrayList<>(virtual);
    platform.stream().filter(thread -> virtual.isEmpty() || !thread.isCarrying).forEach(all::add);
    requests = all.stream().filter(DumpedThread::handlesRequest).toList();
    hikariPool = hikariPool(platform);
    all.forEach(thread -> thread.heldMonitors.forEach(monitor -> owners.put(monitor, thread)));
    mounted =
        requests.stream()
            .filter(thread -> thread.isCarrying || (thread.isVirtual && !isUnmounted(thread)))
            .toList();
    busyCarriers = carriers.size() >= processors && !mounted.isEmpty() ? carriers.size() : 0;
    inDatabase =
        requests.stream()
            .filter(thread -> thread.stack.has(Role.DATABASE))
            .filter(thread -> doing(thread).activity() != Activity.POOL)
            .toList();
  }

  private static boolean isUnmounted(DumpedThread thread) {
    return thread.stack.topIs(Role.UNMOUNTED) || thread.state.equals("BLOCKED");
  }

  /** Hikari names a thread after each pool. With several, a stack does not tell which is meant. */
  private static String hikariPool(List<DumpedThread> threads) {
    List<String> names =
        threads.stream()
            .map(thread -> HOUSEKEEPER.matcher(thread.name))
            .filter(Matcher::matches)
            .map(name -> Call.clipped(name.group(1)))
            .toList();
    return names.size() == 1 ? names.getFirst() : HIKARI;
  }

  /** Returns the platform threads that wait for a lock whose owner the dump does not show. */
  List<DumpedThread> withUnknownOwner() {
    return all.stream()
        .filter(thread -> !thread.isVirtual && thread.monitorType.isEmpty())
        .filter(thread -> !thread.awaited.isEmpty() && doing(thread).activity() == Activity.LOCK)
        .toList();
  }

  /** Adds an owner, unless the lock has passed to one of its waiters since the dump. */
  void addOwner(DumpedThread waiter, long ownerId) {
    all.stream()
        .filter(owner -> owner.id == ownerId && !owner.awaited.equals(waiter.awaited))
        .forEach(owner -> owners.put(waiter.awaited, owner));
  }

  ThreadDump dump() {
    Map<SampledThread, Integer> threads = new LinkedHashMap<>();
    requests.forEach(thread -> threads.merge(sample(thread, 1), 1, Integer::sum));
    return new ThreadDump(threads, Math.max(busyCarriers, fullPool()));
  }

  private SampledThread sample(DumpedThread thread, int depth) {
    Doing doing = doing(thread);
    DumpedThread blocker = depth < MAX_CHAIN ? blocker(thread, doing.activity()) : null;
    return new SampledThread(
        thread.stack.folded(),
        thread.stack.site(),
        doing.activity(),
        doing.description(),
        blocker == null ? null : sample(blocker, depth + 1));
  }

  /**
   * A virtual thread whose wait has ended keeps its stack until it gets a carrier. Without its
   * state, that is assumed while all carriers are busy.
   */
  private Doing doing(DumpedThread thread) {
    boolean isReady =
        thread.state.equals("RUNNABLE") || (thread.state.isEmpty() && busyCarriers > 0);
    return activities.computeIfAbsent(
        thread,
        any ->
            thread.stack.topIs(Role.UNMOUNTED) && isReady
                ? new Doing(Activity.CARRIER)
                : Doing.of(thread, hikariPool));
  }

  private @Nullable DumpedThread blocker(DumpedThread thread, Activity activity) {
    return switch (activity) {
      case LOCK -> owners.get(thread.awaited);
      case POOL -> inTurn(holders(thread));
      case CARRIER -> inTurn(mounted);
      default -> null;
    };
  }

  /** The users of an HTTP or Redis client's pool are the threads that wait for the same peer. */
  private List<DumpedThread> holders(DumpedThread waiter) {
    Optional<Peer> peer = waiter.stack.peer();
    return peer.isEmpty() ? inDatabase : byPeer.computeIfAbsent(peer.get(), this::waitingFor);
  }

  private List<DumpedThread> waitingFor(Peer peer) {
    return requests.stream()
        .filter(thread -> doing(thread).description().equals(peer.description()))
        .toList();
  }

  /** Spreads the waiting threads evenly over those that hold what they need. */
  private @Nullable DumpedThread inTurn(List<DumpedThread> holders) {
    return holders.isEmpty() ? null : holders.get(turn++ % holders.size());
  }

  /** Returns the busy threads of a pool without an idle one. Some pools also run selectors. */
  private int fullPool() {
    int largest = 0;
    for (List<DumpedThread> pool :
        all.stream()
            .filter(thread -> !thread.isVirtual && !thread.isCarrying)
            .collect(groupingBy(DumpedThread::pool))
            .values()) {
      List<DumpedThread> others = pool.stream().filter(each -> !each.handlesRequest()).toList();
      int busy = pool.size() - others.size();
      if (busy > others.size() && others.stream().noneMatch(DumpedThread::isParked)) {
        largest = Math.max(largest, busy);
      }
    }
    return largest;
  }
}
