package io.orcastrike.probes.internal.threads;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.probes.internal.profile.ThreadDump.Pool;
import io.orcastrike.probes.internal.profile.ThreadDump.Users;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Picks the threads of one dump that handle requests, or may work for them, and finds who holds
 * what they wait for.
 *
 * <p>Used by one thread, once.
 */
final class RequestThreads {
  static final String HIKARI = "HikariPool";

  private static final Pattern HOUSEKEEPER = Pattern.compile("(.+)[ :]housekeeper");
  private static final int MAX_CHAIN = 3;
  private static final int MAX_POOLS = 100;
  private static final int MAX_WAITING_LINES = 50;

  /** In how many of a waiter's innermost methods other threads can be past its wait. */
  private static final int MAX_CALLERS = 4;

  /** As in {@link Users}. */
  private record Candidates(List<DumpedThread> shown, List<DumpedThread> past) {
    List<DumpedThread> likeliest() {
      return shown.isEmpty() ? past : shown;
    }
  }

  private final List<DumpedThread> all;
  private final List<DumpedThread> requests;
  private final String hikariPool;
  private final Map<String, DumpedThread> owners = new HashMap<>();
  private final Map<DumpedThread, ThreadActivity> activities = new HashMap<>();

  /** The threads that use each pool for which others wait, by its name. */
  private final Map<String, Candidates> users = new HashMap<>();

  /** The requests that write to a log, and do not wait for their turn. */
  private final List<DumpedThread> logging;

  private final Map<Long, DumpedThread> byId = new HashMap<>();
  private final List<DumpedThread> mounted;

  private final boolean areCarriersBusy;

  private int turn;

  /**
   * Takes a dump.
   *
   * @param virtual its virtual threads, if they could be read
   * @param areCarriersBusy whether all carriers have been busy for some time
   */
  RequestThreads(List<DumpedThread> platform, List<DumpedThread> virtual, boolean areCarriersBusy) {
    all = new ArrayList<>(virtual);
    platform.stream().filter(thread -> virtual.isEmpty() || !thread.isCarrying).forEach(all::add);
    requests = all.stream().filter(DumpedThread::handlesRequest).toList();
    hikariPool = hikariPool(platform);
    platform.forEach(thread -> byId.put(thread.id, thread));
    all.forEach(thread -> thread.heldMonitors.forEach(monitor -> owners.put(monitor, thread)));
    mounted =
        requests.stream()
            .filter(thread -> thread.isCarrying || (thread.isVirtual && !isUnmounted(thread)))
            .toList();
    this.areCarriersBusy = areCarriersBusy && !mounted.isEmpty();

    logging =
        requests.stream()
            .filter(thread -> thread.stack.has(Role.LOGGER) && thread.awaited.isEmpty())
            .toList();
  }

  /**
   * Returns the threads that hold a database connection. A method that asks a data source for one
   * is taken to hold it in its later lines.
   */
  private List<DumpedThread> borrowers() {
    Set<ClassifiedFrame> asking =
        all.stream()
            .filter(this::waitsForConnection)
            .flatMap(thread -> thread.stack.outsideDataSource().frames().stream().limit(1))
            .filter(ClassifiedFrame::isApplication)
            .collect(toSet());
    return all.stream()
        .filter(
            thread ->
                showsConnection(thread)
                    || asking.stream()
                        .anyMatch(at -> thread.frames.stream().anyMatch(at::isBefore)))
        .toList();
  }

  /** Within one of Spring's transactions, another one needs a second connection. */
  private boolean showsConnection(DumpedThread thread) {
    Stack stack = thread.stack;
    if (waitsForConnection(thread)) {
      Stack asking = stack.outsideDataSource();
      Stack libraries = asking.insideLibraries();
      boolean asksAnew = libraries.frames().isEmpty() || libraries.has(Role.BEGINS_TRANSACTION);
      return asking.has(Role.INSIDE_TRANSACTION)
          || (asksAnew && asking.outsideNewTransaction().has(Role.TRANSACTION));
    }
    return stack.has(Role.BORROWED) || (stack.has(Role.DRIVER) && thread.handlesRequest());
  }

  private boolean waitsForConnection(DumpedThread thread) {
    return onStack(thread).kind() == Activity.POOL;
  }

  /**
   * Finds the threads that may use a pool or a semaphore. Stacks show only a database's
   * connections.
   */
  private Candidates candidates(ThreadActivity wait) {
    boolean isDatabase = wait.kind() == Activity.POOL;
    List<DumpedThread> shown = isDatabase ? borrowers() : List.of();
    Set<DumpedThread> others = new LinkedHashSet<>(all);
    shown.forEach(others::remove);
    others.removeIf(thread -> onStack(thread).equals(wait));
    Set<DumpedThread> past = new LinkedHashSet<>();
    all.stream()
        .filter(thread -> onStack(thread).equals(wait))
        .map(thread -> thread.stack.ownFrames().stream().limit(MAX_CALLERS).toList())
        .distinct()
        .limit(MAX_WAITING_LINES)
        .forEach(asking -> past.addAll(pastTheWait(asking, others)));
    others.stream()
        .filter(thread -> isDatabase && thread.stack.has(Role.RESPONSE))
        .forEach(past::add);
    return new Candidates(shown, List.copyOf(past));
  }

  /**
   * Returns the threads that have passed the line at which another waits. If there are none, that
   * line may be in a helper, so its callers count. Beyond the first caller, only a later line does,
   * because unrelated requests may share the line.
   */
  private static List<DumpedThread> pastTheWait(
      List<ClassifiedFrame> asking, Set<DumpedThread> others) {
    List<DumpedThread> found = List.of();
    for (int depth = 0; depth < asking.size() && found.isEmpty(); depth++) {
      ClassifiedFrame line = asking.get(depth);
      Predicate<ClassifiedFrame> isPast =
          depth < 2 ? frame -> frame.isAtOrAfter(line) : line::isBefore;
      found = others.stream().filter(thread -> thread.frames.stream().anyMatch(isPast)).toList();
    }
    return found;
  }

  private static boolean isUnmounted(DumpedThread thread) {
    return thread.stack.topIs(Role.UNMOUNTED)
        || !(thread.state.isEmpty() || thread.state.equals("RUNNABLE"));
  }

  /** Hikari names a thread after each pool. With several, a stack does not tell which is meant. */
  private static String hikariPool(List<DumpedThread> threads) {
    List<String> names =
        threads.stream()
            .map(thread -> HOUSEKEEPER.matcher(thread.name))
            .filter(Matcher::matches)
            .map(name -> ClassifiedFrame.clipped(name.group(1)))
            .toList();
    return names.size() == 1 ? names.getFirst() : HIKARI;
  }

  /** Returns the platform threads that wait for a lock whose owner the dump does not show. */
  List<DumpedThread> withUnknownOwner() {
    return all.stream()
        .filter(thread -> !thread.isVirtual && thread.monitorType.isEmpty())
        .filter(thread -> !thread.awaited.isEmpty() && activity(thread).kind() == Activity.LOCK)
        .toList();
  }

  /**
   * Adds the owner that a lock had just after the dump. If it has passed to one of its waiters by
   * then, the dump's owner is the only thread that is further on in the method that takes it.
   */
  void addOwner(DumpedThread waiter, long ownerId) {
    DumpedThread later = byId.get(ownerId);
    if (later == null) {
      return;
    }
    List<DumpedThread> found =
        later.awaited.equals(waiter.awaited) ? furtherOn(waiter) : List.of(later);
    if (found.size() == 1) {
      owners.put(waiter.awaited, found.getFirst());
    }
  }

  private List<DumpedThread> furtherOn(DumpedThread waiter) {
    ClassifiedFrame locking =
        waiter.frames.get(
            Math.min(waiter.stack.insideJdk().frames().size(), waiter.frames.size() - 1));
    return requests.stream()
        .filter(thread -> !thread.awaited.equals(waiter.awaited))
        .filter(thread -> thread.frames.stream().anyMatch(frame -> frame.isAtOrAfter(locking)))
        .toList();
  }

  ThreadDump dump() {
    Map<String, List<DumpedThread>> byName =
        all.stream().filter(thread -> !thread.isCarrying).collect(groupingBy(DumpedThread::pool));

    long onLoops =
        requests.stream()
            .filter(
                thread ->
                    thread.stack.has(Role.EVENT_LOOP)
                        && activity(thread).kind() != Activity.RUNNING)
            .count();
    Map<SampledThread, Integer> threads = samples(requests);
    List<Pool> pools =
        byName.values().stream()
            .map(this::pool)
            .filter(pool -> !pool.workers().isEmpty())
            .limit(MAX_POOLS)
            .toList();
    Map<String, Users> sampled = new HashMap<>();
    // A user may wait for yet another pool, which sampling it adds to the map.
    Map.copyOf(users)
        .forEach(
            (pool, its) -> sampled.put(pool, new Users(samples(its.shown), samples(its.past))));
    return new ThreadDump(
        threads, onLoops > 0 && 2 * onLoops >= requests.size(), areCarriersBusy, sampled, pools);
  }

  private Pool pool(List<DumpedThread> threads) {
    List<DumpedThread> working = threads.stream().filter(this::isWorking).toList();
    return new Pool(
        threads.getFirst().pool(),
        samples(working),
        working.stream().allMatch(DumpedThread::isListener));
  }

  /** Tells whether it runs a task for which a request could be waiting. */
  private boolean isWorking(DumpedThread thread) {
    Stack stack = thread.stack;
    Stack jdk = stack.insideJdk();
    // An idle listener is a task too, which waits for the broker.
    boolean hasTask = stack.has(Role.TASK) && !thread.isListener();
    return (hasTask || thread.frames.stream().anyMatch(ClassifiedFrame::isApplication))
        && jdk.frames().size() < thread.frames.size()
        && !(jdk.has(Role.TAKES_WORK) && activity(thread).kind() == Activity.THREAD)
        && !stack.has(Role.BACKGROUND)
        && !thread.handlesRequest();
  }

  private Map<SampledThread, Integer> samples(List<DumpedThread> threads) {
    Map<SampledThread, Integer> samples = new LinkedHashMap<>();
    threads.forEach(thread -> samples.merge(sample(thread, 1), 1, Integer::sum));
    return samples;
  }

  private SampledThread sample(DumpedThread thread, int depth) {
    ThreadActivity activity = activity(thread);
    DumpedThread blocker = depth < MAX_CHAIN ? blocker(thread, activity) : null;
    return new SampledThread(
        thread.stack.folded(),
        thread.stack.outsideLogger().site(),
        libraryMethods(thread),
        activity.kind(),
        activity.description(),
        activity.resource(),
        activity.peer(),
        blocker == null ? null : sample(blocker, depth + 1));
  }

  /**
   * A monitor is taken by the innermost method, even if that is in a basic class such as Hashtable.
   */
  private List<String> libraryMethods(DumpedThread thread) {
    List<String> methods = thread.stack.libraryMethods(onStack(thread).kind());
    boolean locksInJdk =
        !thread.monitorType.isEmpty()
            && thread.stack.topIs(Role.BASIC)
            && !thread.stack.topIs(Role.PARK);
    return methods.isEmpty() && locksInJdk
        ? List.of(thread.stack.insideJdk().frames().getLast().location().label())
        : methods;
  }

  /**
   * A virtual thread whose wait has ended keeps its stack until it gets a carrier. While all
   * carriers are busy, that is assumed unless its state says otherwise. On a socket the state says
   * nothing, because the JDK's pollers need a carrier too.
   */
  private ThreadActivity activity(DumpedThread thread) {
    return thread.stack.topIs(Role.UNMOUNTED) && isReady(thread)
        ? new ThreadActivity(Activity.CARRIER)
        : onStack(thread);
  }

  private ThreadActivity onStack(DumpedThread thread) {
    return activities.computeIfAbsent(thread, _ -> ThreadActivity.of(thread, hikariPool));
  }

  private boolean isReady(DumpedThread thread) {
    boolean isUnknown = thread.state.isEmpty() || thread.stack.insideJdk().has(Role.SOCKET);
    return thread.state.equals("RUNNABLE") || (isUnknown && areCarriersBusy);
  }

  private @Nullable DumpedThread blocker(DumpedThread thread, ThreadActivity activity) {
    return switch (activity.kind()) {
      case LOCK -> owners.get(thread.awaited);
      case POOL, PERMIT ->
          inTurn(users.computeIfAbsent(activity.resource(), _ -> candidates(activity)).likeliest());
      case LOGGING -> thread.awaited.isEmpty() ? null : inTurn(logging);
      case CARRIER -> inTurn(mounted);
      default -> null;
    };
  }

  /** Spreads the waiting threads evenly over those that hold what they need. */
  private @Nullable DumpedThread inTurn(List<DumpedThread> holders) {
    return holders.isEmpty() ? null : holders.get(turn++ % holders.size());
  }
}
