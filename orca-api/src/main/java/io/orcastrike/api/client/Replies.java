package io.orcastrike.api.client;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.Wait;
import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.WaitTimeoutException;
import io.orcastrike.api.internal.WaitTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches replies that arrive on a listener's thread with the iterations that wait for them, for
 * request and reply over any broker. Create one in {@link LoadTest#prepare}.
 *
 * <pre>{@code
 * replies.deliver(record.key(), record.value()); // in the listener
 * String reply = replies.step(it, "order").after(() -> producer.send(order)).await(key);
 * }</pre>
 *
 * <p>Replies that no iteration takes are added to three counters: {@code <name> late} if the wait
 * had failed, {@code <name> duplicate} if there was a reply before, and otherwise {@code <name>
 * unknown}. Duplicates are also summed in {@code duplicate replies}, and cause a warning. Only the
 * last 10,000 keys of failed waits, answered keys and early replies are kept.
 *
 * <p>Safe for use by many threads.
 *
 * @param <K> the type of the keys, which are compared by {@code equals}; an array will not do
 * @param <V> the type of the replies
 */
@Experimental
public final class Replies<K, V> implements AutoCloseable {
  private static final int MAX_KEPT = 10_000;
  private static final Executor OWN_THREAD = Thread::startVirtualThread;

  private final DroneContext drone;
  private final String name;
  private final Executor sender;
  private final LongSupplier clock;

  /** Guards all that follows, and the waiters. No thread waits while holding it. */
  private final Object lock = new Object();

  private final Map<K, Waiter> waiting = new HashMap<>();

  /** Waiters whose sending has not yet returned a key, oldest first. */
  private final SequencedSet<Waiter> keyless = new LinkedHashSet<>();

  /** Replies that one of the keyless waiters may still claim, oldest first. */
  private final SequencedMap<K, Arrival<V>> early = new LinkedHashMap<>();

  private final SequencedSet<K> abandoned = new LinkedHashSet<>();
  private final SequencedSet<K> answered = new LinkedHashSet<>();
  private @Nullable Stray<K> lastUnknown;

  /** What the listener has reported since it last delivered a reply. */
  private @Nullable Throwable listenerFailure;

  /** Whether any reply has had the key of a request, in time or not. */
  private boolean hasMatched;

  private boolean isClosed;

  /**
   * Creates an instance that sends each request on a new virtual thread, which is interrupted if
   * the wait fails.
   *
   * @param name what errors and counters call the replies, such as {@code confirmations}
   * @throws IllegalArgumentException if the name is blank
   */
  public Replies(DroneContext drone, String name) {
    this(drone, name, OWN_THREAD);
  }

  /**
   * Creates an instance for a client that must be used by one thread.
   *
   * <p>If a wait fails, a request that is still queued is not sent. One that is being sent is not
   * interrupted, since that would break the shared connection of clients such as ActiveMQ's; give
   * the client a timeout of its own.
   *
   * @param sender runs the sending, on another thread than the caller's; the caller shuts it down
   * @throws IllegalArgumentException if the name is blank
   */
  public Replies(DroneContext drone, String name, Executor sender) {
    this(drone, name, sender, System::nanoTime);
  }

  /** Creates an instance that reads nanoseconds from a clock. A wait still takes real time. */
  Replies(DroneContext drone, String name, Executor sender, LongSupplier clock) {
    if (name.isBlank()) {
      throw new IllegalArgumentException("name must not be blank, was \"%s\"".formatted(name));
    }
    this.drone = drone;
    this.name = name;
    this.sender = sender;
    this.clock = clock;
  }

  /** Begins to build a step that sends a request and waits for its reply. */
  @CheckReturnValue
  public Step step(Iteration it, String step) {
    return new Step(it, step);
  }

  /**
   * Hands in a reply that has just arrived. Never waits for an iteration.
   *
   * @param key null if the reply has none, which counts it as unknown
   */
  public void deliver(@Nullable K key, V reply) {
    synchronized (lock) {
      listenerFailure = null;
      if (key == null) {
        countUnknown(null, clock.getAsLong());
      } else {
        match(key, new Arrival<>(reply, clock.getAsLong()));
      }
    }
  }

  /**
   * Fails the wait for a key, if there is one. Call it when a client reports in a callback that a
   * request could not be sent. A key that the sending has yet to return has no wait.
   */
  public void fail(K key, Throwable cause) {
    synchronized (lock) {
      Waiter waiter = waiting.get(key);
      if (waiter != null && waiter.arrival == null) {
        waiter.fail(new IOException("cannot send the request with key " + key, cause));
      }
    }
  }

  /**
   * Reports that the listener has died or lost its connection. No wait fails for that, since the
   * client may reconnect in time. If a present wait times out, or one that begins before the next
   * reply arrives, its timeout has this cause.
   */
  public void listenerFailed(Throwable cause) {
    synchronized (lock) {
      listenerFailure = cause;
      unanswered().forEach(waiter -> waiter.timeoutCause = cause);
    }
  }

  /** Fails all present and future waits, except those that have their reply. */
  @Override
  public void close() {
    synchronized (lock) {
      isClosed = true;
      unanswered().forEach(waiter -> waiter.fail(closed()));
    }
  }

  private Stream<Waiter> unanswered() {
    return Stream.concat(waiting.values().stream(), keyless.stream())
        .filter(waiter -> waiter.arrival == null);
  }

  private IOException closed() {
    return new IOException("cannot receive " + name + ": the replies were closed");
  }

  private K checked(@Nullable K key) {
    if (key == null || key.getClass().isArray()) {
      throw new IllegalArgumentException(
          "key must be a value such as a string, was " + (key == null ? "null" : "an array"));
    }
    return key;
  }

  private void register(Waiter waiter, @Nullable K key) throws IOException {
    synchronized (lock) {
      if (isClosed) {
        throw closed();
      }
      waiter.timeoutCause = listenerFailure;
      if (key == null) {
        keyless.add(waiter);
      } else {
        assign(waiter, key);
      }
    }
  }

  private void assign(Waiter waiter, K key) {
    if (waiting.putIfAbsent(key, waiter) != null) {
      throw new IllegalStateException(
          "another iteration is waiting for key %s of %s; give each request its own key"
              .formatted(key, name));
    }
    waiter.key = key;
    abandoned.remove(key);
  }

  private V exchange(Iteration it, ClientRequest request, Waiter waiter, Runnable sending)
      throws Exception {
    try {
      sender.execute(sending);
      if (!waiter.done.await(waiter.timeoutNanos, TimeUnit.NANOSECONDS)) {
        waiter.timeOut();
      }
    } finally {
      release(waiter);
    }
    Arrival<V> arrival = waiter.outcome();
    request.arrived(Duration.ofNanos(clock.getAsLong() - arrival.nanos()));
    request.note(() -> "reply with key " + waiter.key);
    ClientIteration.of(it)
        .exchange(() -> "> request with key %s\n< %s".formatted(waiter.key, arrival.reply()));
    return arrival.reply();
  }

  private void send(Waiter waiter, Callable<K> send) {
    waiter.queuedNanos = clock.getAsLong() - waiter.begin;
    try {
      sent(waiter, checked(send.call()));
    } catch (Throwable e) { // the waiter throws it
      waiter.fail(e);
    }
  }

  private void sent(Waiter waiter, K key) {
    synchronized (lock) {
      waiter.isSent = true;
      if (waiter.key == null) {
        if (keyless.contains(waiter)) {
          assign(waiter, key);
          keyless.remove(waiter);
        } else {
          remember(abandoned, key);
        }
        Arrival<V> arrival = early.remove(key);
        if (arrival != null) {
          match(key, arrival);
        }
        dropUnclaimed();
      }
      waiter.wakeIfComplete();
    }
  }

  private void release(Waiter waiter) {
    synchronized (lock) {
      K key = waiter.key;
      if (key == null) {
        keyless.remove(waiter);
        dropUnclaimed();
      } else {
        waiting.remove(key);
        remember(waiter.arrival == null && !waiter.hadLateReply ? abandoned : answered, key);
      }
    }
  }

  private void match(K key, Arrival<V> arrival) {
    Waiter waiter = waiting.get(key);
    if (waiter != null) {
      hasMatched = true;
      waiter.offer(arrival);
    } else if (abandoned.remove(key)) {
      hasMatched = true;
      remember(answered, key);
      count("late");
    } else if (answered.contains(key) || early.putIfAbsent(key, arrival) != null) {
      countDuplicate();
    } else {
      dropUnclaimed();
    }
  }

  /** Drops early replies that arrived before every sending that is still without a key. */
  private void dropUnclaimed() {
    while (!early.isEmpty()
        && (keyless.isEmpty()
            || early.size() > MAX_KEPT
            || early.firstEntry().getValue().nanos() - keyless.getFirst().begin < 0)) {
      Map.Entry<K, Arrival<V>> oldest = early.pollFirstEntry();
      countUnknown(oldest.getKey(), oldest.getValue().nanos());
    }
  }

  private void remember(SequencedSet<K> keys, K key) {
    keys.addLast(key);
    if (keys.size() > MAX_KEPT) {
      keys.removeFirst();
    }
  }

  private void countUnknown(@Nullable K key, long nanos) {
    lastUnknown = new Stray<>(key, nanos);
    count(BuiltInCounters.UNKNOWN_REPLIES);
  }

  private void countDuplicate() {
    count("duplicate");
    drone.count(BuiltInCounters.DUPLICATE_REPLIES, 1);
  }

  private void count(String kind) {
    drone.count(name + " " + kind, 1);
  }

  /**
   * A step like a {@link Wait}, which recognizes its reply by a key. It begins before the sending
   * and ends when the reply was {@linkplain Replies#deliver delivered}.
   *
   * <p>Used by one thread, once.
   */
  @Experimental
  public final class Step {
    private final Iteration it;
    private final String step;
    private final BuiltCall built;
    private final List<Iteration.Action> triggers = new ArrayList<>(1);
    private Duration timeout = WaitTimes.DEFAULT_TIMEOUT;

    private Step(Iteration it, String step) {
      this.it = it;
      this.step = step;
      this.built = ClientIteration.of(it).built(step);
    }

    /**
     * Replaces the default timeout of 30 s. It covers sending and waiting together. If it ends
     * during a step of a trigger, such as an HTTP call, that step fails and no wait is recorded.
     *
     * @param limit 1 ms to 1 day
     */
    public Step timeout(Duration limit) {
      timeout = WaitTimes.requireTime("timeout", limit);
      return this;
    }

    /**
     * Adds a trigger: an action that sends the request. It runs at the start of the step on another
     * thread.
     */
    public Step after(Iteration.Action trigger) {
      triggers.add(trigger);
      return this;
    }

    /**
     * Registers a key, runs the triggers and returns the reply with that key.
     *
     * @param key should be new for each request, or a reply to an earlier one is taken for its
     *     reply
     * @throws TimeoutException if the sending did not finish or no reply arrived in time
     * @throws IOException with the cause given to {@link Replies#fail}, or if closed
     * @throws UsageException if there is no trigger, since a reply that arrives before the step is
     *     not kept
     * @throws IllegalStateException if another iteration is waiting for the same key
     * @throws IllegalArgumentException if the key is an array
     * @throws InterruptedException if the run is stopped early, or the grace period ends
     * @throws Exception what a trigger threw
     */
    public V await(K key) throws Exception {
      if (triggers.isEmpty()) {
        throw new UsageException(
            "step \"%s\" would miss a fast reply; send the request in after(...)".formatted(step));
      }
      return run(checked(key), () -> key);
    }

    /**
     * Sends a request whose key is known only afterwards, such as a JMS message id, and returns its
     * reply. A reply that overtakes the key is kept for it. Otherwise as {@link #await}.
     *
     * @param send sends the request and returns its key; it runs as the last trigger
     */
    public V awaitReplyTo(Callable<K> send) throws Exception {
      return run(null, send);
    }

    private V run(@Nullable K key, Callable<K> last) throws Exception {
      built.sent();
      Callable<K> send =
          () -> {
            for (Iteration.Action trigger : triggers) {
              trigger.run();
            }
            return last.call();
          };
      ClientRequest request = ClientIteration.of(it).request(step).timeout(timeout).asWait();
      Waiter waiter = new Waiter(timeout);
      FutureTask<Boolean> sending =
          new FutureTask<>(() -> send(waiter, () -> request.trigger(send)), true);
      try {
        return request.run(
            () -> {
              register(waiter, key);
              return exchange(it, request, waiter, sending);
            });
      } finally {
        if (!waiter.isSent) { // only now, or the trigger would be recorded as interrupted
          sending.cancel(sender.equals(OWN_THREAD));
        }
      }
    }
  }

  private record Arrival<V>(V reply, long nanos) {}

  /** A reply that matched no request. */
  private record Stray<K>(@Nullable K key, long nanos) {}

  /** One wait. Its outcome is fixed once {@code done} is open. */
  private final class Waiter {
    final long begin = clock.getAsLong();
    final CountDownLatch done = new CountDownLatch(1);
    final long timeoutNanos;

    /** How long the sending waited for the executor; without end until it has begun. */
    volatile long queuedNanos = Long.MAX_VALUE;

    @Nullable K key;
    @Nullable Arrival<V> arrival;
    @Nullable Throwable failure;
    @Nullable Throwable timeoutCause;
    volatile boolean isSent;
    boolean hadLateReply;

    Waiter(Duration timeout) {
      timeoutNanos = timeout.toNanos();
    }

    void offer(Arrival<V> reply) {
      if (arrival != null || hadLateReply) {
        countDuplicate();
      } else if (failure != null || reply.nanos() - begin > timeoutNanos) {
        hadLateReply = true;
        count("late");
      } else {
        arrival = reply;
        wakeIfComplete();
      }
    }

    void wakeIfComplete() {
      if (isSent && arrival != null) {
        done.countDown();
      }
    }

    void fail(Throwable cause) {
      synchronized (lock) {
        if (done.getCount() > 0) {
          failure = cause;
          done.countDown();
        }
      }
    }

    void timeOut() {
      synchronized (lock) {
        fail(whyTimedOut().initCause(timeoutCause));
      }
    }

    private TimeoutException whyTimedOut() {
      String time = Formats.duration(Duration.ofNanos(timeoutNanos));
      if (isSent && timeoutCause != null) {
        return new TimeoutException(
            "no reply in %s within %s, after the listener failed".formatted(name, time));
      }
      // Behind a backlog, most requests are still sent, but too late for their reply.
      if (queuedNanos > timeoutNanos / 2) {
        return new TimeoutException(
            "the request for %s spent most of its %s in the sender's own queue; unless sending is stuck, give the executor of Replies more threads"
                .formatted(name, time));
      }
      if (!isSent) {
        return new TimeoutException(
            "sending the request for %s did not finish within %s; check the service or broker that receives it"
                .formatted(name, time));
      }
      return new WaitTimeoutException(whyNoReply(time), "");
    }

    private String whyNoReply(String time) {
      String missing = "no reply with key %s in %s within %s".formatted(key, name, time);
      if (hasMatched) { // unknown keys are then those of other drones or clients
        return missing + "; other requests got their replies, so this one is late or lost";
      }
      Stray<K> stray = lastUnknown;
      if (stray == null || stray.nanos() - begin < 0) {
        return missing + "; check that the service is running and returns the key";
      }
      return "%s, but one arrived %s; check that the service returns the request's key"
          .formatted(missing, stray.key() == null ? "without a key" : "with key " + stray.key());
    }

    Arrival<V> outcome() throws Exception {
      return switch (failure) {
        case null -> Objects.requireNonNull(arrival);
        case Error error -> throw error;
        case Exception exception -> throw exception;
        default -> throw new IOException("cannot send the request", failure);
      };
    }
  }
}
