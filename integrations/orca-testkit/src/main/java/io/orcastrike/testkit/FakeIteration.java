package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Iteration.WriteFunction;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.core.internal.debug.StandaloneIteration;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fake iteration for calling a scenario's body outside a run. Steps run, pauses return at once,
 * polls really wait, and everything is recorded. Feeders return the row for the iteration number,
 * unless one is set here. In all else, it passes each call to the iteration that a drone runs.
 *
 * <p>Follows the threading rules of {@link Iteration}.
 */
@Experimental
public final class FakeIteration implements Iteration, AutoCloseable {
  private final StandaloneIteration standalone;
  private final Iteration real;
  private final ClassLoader tests;
  private final IdentityHashMap<Feeder<?>, Object> rows = new IdentityHashMap<>();

  /** Creates the iteration with number 0. */
  public FakeIteration() {
    this(0);
  }

  /** Creates an iteration whose feeders load files through the context class loader. */
  public FakeIteration(long number) {
    ClassLoader context = Thread.currentThread().getContextClassLoader();
    this.tests = context == null ? FakeIteration.class.getClassLoader() : context;
    this.standalone = StandaloneIteration.withoutPlan(number);
    this.real = standalone.iteration();
  }

  /** Sets the row that a feeder returns. */
  public <T> FakeIteration withRow(Feeder<T> feeder, T row) {
    rows.put(feeder, row);
    return this;
  }

  /**
   * Sets how long the load lasts from the first {@link io.orcastrike.api.Conversation#hold}; one
   * second by default.
   */
  public FakeIteration withHold(Duration duration) {
    standalone.holdFor(duration);
    return this;
  }

  /**
   * Ends the load now, and with it every hold and every loop that asks {@link #isActive}. Any
   * thread may call it.
   */
  public void endLoad() {
    standalone.endLoad();
  }

  /** Returns all that has happened up to now, in order. */
  public List<IterationEvent> events() {
    return standalone.events();
  }

  /** Returns the names of the requests, groups and phases that ended, failed ones too, in order. */
  public List<String> steps() {
    return all(IterationEvent.Step.class).map(IterationEvent.Step::name).toList();
  }

  /** Like {@link #steps}, without phases such as {@code catalog > first byte}. */
  public List<String> stepsWithoutPhases() {
    return all(IterationEvent.Step.class)
        .filter(step -> !step.phase())
        .map(IterationEvent.Step::name)
        .toList();
  }

  /** Returns the names of the steps that threw, in order. */
  public List<String> failedSteps() {
    return all(IterationEvent.Step.class)
        .filter(step -> step.failure().isPresent())
        .map(IterationEvent.Step::name)
        .toList();
  }

  /** Returns the names of the checks that were made, requirements too, in order. */
  public List<String> checks() {
    return all(IterationEvent.Check.class).map(IterationEvent.Check::name).toList();
  }

  /** Returns the names of the checks that did not pass, requirements too, in order. */
  public List<String> failedChecks() {
    return all(IterationEvent.Check.class)
        .filter(check -> !check.passed())
        .map(IterationEvent.Check::name)
        .toList();
  }

  /** Returns the trace id, once a client has asked for it. A fake iteration is always traced. */
  public Optional<String> trace() {
    return all(IterationEvent.Trace.class).map(IterationEvent.Trace::id).findFirst();
  }

  /** Returns the pauses, in order. */
  public List<Duration> pauses() {
    return all(IterationEvent.Pause.class).map(IterationEvent.Pause::duration).toList();
  }

  /** Returns the totals of the counters, sorted by name. */
  public Map<String, Long> counters() {
    Map<String, Long> totals = new TreeMap<>();
    all(IterationEvent.Count.class)
        .forEach(count -> totals.merge(count.name(), count.amount(), Long::sum));
    return totals;
  }

  /** Returns the values recorded of a distribution, in order. Those of a share are 1 and 0. */
  public List<Double> values(String distribution) {
    return all(IterationEvent.Value.class)
        .filter(value -> value.name().equals(distribution))
        .map(IterationEvent.Value::value)
        .toList();
  }

  /** Returns the ids of the writes to a ledger that were acknowledged, in order. */
  public List<String> acknowledged(Ledger ledger) {
    return all(IterationEvent.Write.class)
        .filter(write -> write.ledger().equals(ledger.name()) && write.acknowledged())
        .map(IterationEvent.Write::id)
        .toList();
  }

  /** Returns the protocols of the sockets and streams that were opened, in order. */
  public List<String> openedConnections() {
    return connections(State.OPENED).map(Connection::protocol).toList();
  }

  /** Returns the reasons of the connections that the server ended normally, in order. */
  public List<String> endedConnections() {
    return connections(State.ENDED).map(Connection::reason).toList();
  }

  /** Returns the reasons of the connections that were lost, in order. */
  public List<String> lostConnections() {
    return connections(State.LOST).map(Connection::reason).toList();
  }

  private Stream<Connection> connections(State state) {
    return all(Connection.class).filter(connection -> connection.state() == state);
  }

  private <E extends IterationEvent> Stream<E> all(Class<E> type) {
    return standalone.events().stream().filter(type::isInstance).map(type::cast);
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
  public boolean isActive() {
    return real.isActive();
  }

  @Override
  public void resetUserState(Object key) throws Exception {
    real.resetUserState(key);
  }

  @Override
  public RandomGenerator random() {
    return real.random();
  }

  @Override
  @SuppressWarnings("unchecked") // withRow takes rows of the feeder's type only
  public <T> T row(Feeder<T> feeder) {
    Object given = rows.get(feeder);
    return given == null ? standalone.row(feeder, tests) : (T) given;
  }

  @Override
  public <T extends @Nullable Object> T step(String name, Callable<T> action) throws Exception {
    return real.step(name, action);
  }

  @Override
  public <T extends @Nullable Object> List<T> inParallel(
      String name, List<? extends Callable<T>> calls) throws Exception {
    return real.inParallel(name, calls);
  }

  @Override
  public <T extends @Nullable Object> T poll(
      String name,
      Duration interval,
      Duration timeout,
      Callable<T> attempt,
      Predicate<? super T> until)
      throws Exception {
    return real.poll(name, interval, timeout, attempt, until);
  }

  @Override
  public void recordRequest(String name, Duration took, @Nullable Throwable failure) {
    real.recordRequest(name, took, failure);
  }

  @Override
  public void recordPhase(String request, String phase, Duration took) {
    real.recordPhase(request, phase, took);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T userState(
      Object key, Factory<T, E> factory) throws E {
    return real.userState(key, factory);
  }

  @Override
  public <T extends @Nullable Object> T writeAndGet(Ledger ledger, WriteFunction<T> action)
      throws Exception {
    return real.writeAndGet(ledger, action);
  }

  @Override
  public boolean check(String name, boolean passed) {
    return real.check(name, passed);
  }

  @Override
  public void leave(String reason) {
    real.leave(reason);
  }

  @Override
  public void pause(Duration duration) {
    standalone.skip(duration);
  }

  @Override
  public void count(String counter, long amount) {
    real.count(counter, amount);
  }

  @Override
  public void record(String distribution, double value) {
    real.record(distribution, value);
  }

  @Override
  public void record(String share, boolean isHit) {
    real.record(share, isHit);
  }

  @Override
  public <T> T unwrap(Class<T> type) {
    return type.isInstance(this) ? type.cast(this) : real.unwrap(type);
  }

  /**
   * Runs the actions of {@link ClientIteration#onEnd}, then closes what the user kept with {@link
   * #userState}.
   *
   * @throws IllegalStateException if an action failed, or closing the state did
   */
  @Override
  public void close() {
    standalone.close();
  }
}
