package io.orcastrike.core.internal.debug;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.internal.drone.EndActions;
import io.orcastrike.core.internal.drone.LoneIteration;
import io.orcastrike.core.internal.drone.Polling;
import io.orcastrike.core.internal.load.FeederFiles;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An iteration outside of any run. It skips think time and records its events. Otherwise it behaves
 * like a normal iteration.
 *
 * <p>The usage rules of {@link Iteration} apply.
 */
public final class StandaloneIteration implements Iteration, AutoCloseable {
  /** After so many pauses the scenario is probably in a loop, which must not spin. */
  private static final int MAX_INSTANT_PAUSES = 100;

  private static final Duration SHORT_PAUSE = Duration.ofMillis(10);

  private final LoneIteration lone;
  private final Iteration real;
  private final Optional<ClassLoader> tests;
  private final List<IterationEvent> events = Collections.synchronizedList(new ArrayList<>());
  private final EndActions endActions = new EndActions();
  private final AtomicInteger skipped = new AtomicInteger();
  private final AtomicInteger writes = new AtomicInteger();

  /** The note of each thread's innermost open step. */
  private final Map<Thread, String> notes = new ConcurrentHashMap<>();

  /** When the response of each thread's innermost open step arrived, if that was reported. */
  private final Map<Thread, Long> arrivals = new ConcurrentHashMap<>();

  /**
   * The checks, counts and values of each thread's open step, which are listed after it. Once a
   * step within it has ended, they follow that one.
   */
  private final Map<Thread, List<IterationEvent>> held = new ConcurrentHashMap<>();

  /**
   * Creates an iteration without a plan. Its number selects the row of each feeder.
   *
   * @param tests where feeders find their files
   */
  public StandaloneIteration(long number, ClassLoader tests) {
    this(LoneIteration.of(number), Optional.of(tests));
  }

  /** Creates an iteration that belongs to a plan. */
  public StandaloneIteration(LoneIteration lone) {
    this(lone, Optional.empty());
  }

  private StandaloneIteration(LoneIteration lone, Optional<ClassLoader> tests) {
    this.lone = lone;
    this.real = lone.iteration();
    this.tests = tests;
  }

  /** Returns what has happened up to now, in order. A step comes before its checks and counts. */
  public List<IterationEvent> events() {
    synchronized (events) {
      return List.copyOf(events);
    }
  }

  @Override
  public long number() {
    return real.number();
  }

  @Override
  public long user() {
    return real.user();
  }

  @Override
  public RandomGenerator random() {
    return real.random();
  }

  @Override
  @SuppressWarnings("unchecked") // a feeder's rows are of its type
  public <T> T row(Feeder<T> feeder) {
    if (tests.isEmpty()) {
      return real.row(feeder);
    }
    List<?> rows = FeederFiles.rows(feeder, tests.get());
    return (T) rows.get((int) (number() % rows.size()));
  }

  @Override
  public <T extends @Nullable Object> T step(String name, Callable<T> action) throws Exception {
    long begin = System.nanoTime();
    Thread thread = Thread.currentThread();
    String around = notes.put(thread, "");
    List<IterationEvent> own = new ArrayList<>();
    held.put(thread, own);
    Long aroundArrived = arrivals.remove(thread);
    Throwable thrown = null;
    try {
      return real.step(name, action);
    } catch (Throwable e) {
      thrown = e;
      throw e;
    } finally {
      Long arrived =
          aroundArrived == null ? arrivals.remove(thread) : arrivals.put(thread, aroundArrived);
      long end = arrived == null || thrown != null ? System.nanoTime() : arrived;
      Duration duration = Duration.ofNanos(Math.max(0, end - begin));
      String note =
          Objects.requireNonNull(around == null ? notes.remove(thread) : notes.put(thread, around));
      held.remove(thread);
      own.addFirst(
          new IterationEvent.Step(name, duration, Optional.ofNullable(thrown), note, false));
      events.addAll(own);
    }
  }

  private void addAfterStep(IterationEvent event) {
    held.getOrDefault(Thread.currentThread(), events).add(event);
  }

  @Override
  public <T extends @Nullable Object> T poll(
      String name,
      Duration interval,
      Duration timeout,
      Callable<T> attempt,
      Predicate<? super T> until)
      throws Exception {
    Polling poll = new Polling(Clock.system(), name, interval, timeout);
    return step(name, () -> poll.run(attempt, until));
  }

  @Override
  public void stepEnded(Duration ago) {
    if (notes.containsKey(Thread.currentThread())) {
      arrivals.put(Thread.currentThread(), System.nanoTime() - Math.max(0, ago.toNanos()));
    }
  }

  @Override
  public void note(Supplier<String> text) {
    notes.replace(Thread.currentThread(), text.get());
  }

  @Override
  public void timed(String name, Duration took) {
    real.timed(name, took);
    events.add(new IterationEvent.Step(name, took, Optional.empty(), "", name.contains(PART)));
  }

  @Override
  public void timed(String name, long beginNanos, long endNanos, @Nullable Throwable failure) {
    real.timed(name, beginNanos, endNanos, failure);
    Duration took = Duration.ofNanos(endNanos - beginNanos);
    events.add(new IterationEvent.Step(name, took, Optional.ofNullable(failure), "", false));
  }

  @Override
  public void trace(String id) {
    real.trace(id);
    events.add(new IterationEvent.Trace(id));
  }

  @Override
  public void exchange(Supplier<String> text) {
    events.add(new IterationEvent.Exchange(text));
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T userState(
      Object key, Factory<T, E> factory) throws E {
    return real.userState(key, factory);
  }

  @Override
  public void onEnd(Action action) {
    endActions.add(action);
  }

  /** Runs a scenario's body and the actions of {@link #onEnd}, and throws the first failure. */
  public void run(Scenario.Body body) throws Exception {
    try {
      body.run(this);
    } catch (Throwable e) {
      endActions.run(e);
      throw e;
    }
    Throwable failure = endActions.run(null);
    if (failure instanceof Error error) {
      throw error;
    }
    if (failure != null) {
      throw (Exception) failure;
    }
  }

  /** Runs any remaining actions of {@link #onEnd}, ends the user and closes its resources. */
  @Override
  public void close() {
    Throwable failure = endActions.run(null);
    lone.close();
    if (failure != null) {
      throw new IllegalStateException("the iteration failed at its end", failure);
    }
  }

  @Override
  public <T extends @Nullable Object> T writeAndGet(Ledger ledger, WriteFunction<T> action)
      throws Exception {
    WriteFunction<T> listed =
        id -> {
          boolean isAcknowledged = false;
          try {
            T result = action.write(id);
            isAcknowledged = true;
            return result;
          } finally {
            events.add(new IterationEvent.Write(ledger.name(), id, isAcknowledged));
          }
        };
    // Without a plan, there are no ledgers to record the write in.
    return tests.isEmpty()
        ? real.writeAndGet(ledger, listed)
        : listed.write("write-" + number() + "-" + writes.getAndIncrement());
  }

  @Override
  public void sent(boolean isSafe, int times, Predicate<String> mayContain) {
    real.sent(isSafe, times, mayContain);
  }

  @Override
  public boolean check(String name, boolean passed) {
    real.check(name, passed);
    addAfterStep(new IterationEvent.Check(name, passed));
    return passed;
  }

  /** Skips a pause between steps. One within a step is real: the step is waiting for something. */
  @Override
  public void pause(Duration duration) throws InterruptedException {
    if (notes.containsKey(Thread.currentThread())) {
      real.pause(duration);
      events.add(new IterationEvent.Pause(duration, false));
      return;
    }
    skip(duration);
    if (skipped.incrementAndGet() > MAX_INSTANT_PAUSES) {
      real.pause(duration.compareTo(SHORT_PAUSE) < 0 ? duration : SHORT_PAUSE);
    }
  }

  /** Records a pause without waiting. */
  public void skip(Duration pause) {
    events.add(new IterationEvent.Pause(pause, true));
  }

  @Override
  public void count(String counter, long amount) {
    real.count(counter, amount);
    addAfterStep(new IterationEvent.Count(counter, amount));
  }

  @Override
  public void record(String distribution, long value) {
    real.record(distribution, value);
    addAfterStep(new IterationEvent.Value(distribution, value));
  }
}
