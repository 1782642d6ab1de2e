package io.orcastrike.api;

import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a scenario's body. The body is plain blocking code on a virtual thread: if it throws
 * an exception, the iteration fails.
 *
 * <p>Safe for use by the calls of {@link #inParallel}. Threads that the body starts itself, and
 * waits for, may use all but the methods that depend on {@link #random}.
 *
 * <p>Steps, requests and phases are not counted once the iteration has ended. On the thread of
 * another iteration of the same workload they throw {@link UsageException}, so do not keep an
 * iteration in a field or in user state. On any other thread, a late step or request causes a
 * warning if the body had returned normally.
 *
 * <p>Only Orca implements this interface, and methods may be added to it.
 */
public interface Iteration {

  /**
   * Returns this iteration's number in its workload, unique in the whole swarm, from 0. Each drone
   * starts its own numbers in ascending order.
   */
  long number();

  /**
   * Returns the number of the user running this iteration, from 0. In the closed model, this is the
   * user's slot. In the open model, each arrival is a new user, so it is the iteration number.
   */
  long user();

  /**
   * Tells whether this user should keep generating load. It becomes false at the end of the
   * workload, when a ramp down removes the user, when the user has left, and when the run is
   * stopped. For fixed iterations, it also becomes false when the last workload with a duration has
   * ended. A loop that calls this method can end normally, and the steps after the loop are
   * measured, within the {@linkplain LoadProfile#grace grace period}.
   *
   * <pre>{@code
   * user.post("/login");
   * while (it.isActive()) {
   *   user.get("/inbox");
   *   it.pause(ofSeconds(5));
   * }
   * user.post("/logout");
   * }</pre>
   *
   * <p>Outside of a run, as in {@code orca check --once}, each call site gets true only the first
   * time, so a loop runs once.
   *
   * @throws RequirementException if a request of the lap that it ends was redirected to a login
   *     page, and no login has followed
   */
  boolean isActive();

  /** Returns random numbers seeded by the run's seed, the workload and {@link #number()}. */
  RandomGenerator random();

  /**
   * Returns an element of a list, chosen by {@link #random}.
   *
   * @throws NoSuchElementException if the list is empty
   */
  default <T> T pick(List<T> choices) {
    if (choices.isEmpty()) {
      throw new NoSuchElementException("cannot pick an element of an empty list");
    }
    return choices.get(random().nextInt(choices.size()));
  }

  /**
   * Returns this iteration's row of a feeder that its scenario declares with {@link
   * Plan.Builder#feed}. Repeated calls return the same row.
   *
   * @throws UsageException if the scenario does not declare the feeder; the run ends even if this
   *     is caught
   */
  <T> T row(Feeder<T> feeder);

  /**
   * Runs and times a named action. A step without steps inside it is a <em>request</em>, whatever
   * its protocol. A step around others is a <em>group</em>, and does not count as a request. A
   * group fails if a request inside it does, even if the exception is caught. A group that fails
   * without a failed request counts as one more failed request, without a name or a time.
   *
   * <p>A step on another thread is inside the step that the iteration's own thread is in, unless
   * that step is a client's call.
   *
   * @return the result of the action
   * @throws UsageException if the action returns a {@code Future} or {@code CompletionStage} that
   *     has not already succeeded; call its {@code get()} inside the action
   * @throws Exception if the action throws it; the step counts as failed
   */
  <T extends @Nullable Object> T step(String name, Callable<T> action) throws Exception;

  /** Runs and times a named action that returns nothing; otherwise as {@link #step}. */
  default void step(String name, Action action) throws Exception {
    step(name, asCallable(action));
  }

  /**
   * Runs calls at the same time, each on a virtual thread of its own, and waits for all of them.
   * They are timed together as one {@link #step}, which is the group around the steps that they
   * make. Its time is that of the slowest call, without that call's {@link #pause}s. An empty list
   * makes no step.
   *
   * <pre>{@code
   * List<Response> both =
   *     it.inParallel("dashboard", List.of(() -> user.get("/cart"), () -> user.get("/offers")));
   * }</pre>
   *
   * <p>A call that fails does not stop the others. An interrupt is passed on to all of them. Each
   * call has its own {@link #random} numbers, which follow from those of the caller.
   *
   * @return the results, in the order of the calls
   * @throws UsageException if a call returns an unfinished future, as for {@link #step}
   * @throws InterruptedException if the caller was interrupted, once all calls have ended
   * @throws Exception what the first call to fail has thrown, once all calls have ended
   */
  @Experimental
  <T extends @Nullable Object> List<T> inParallel(String name, List<? extends Callable<T>> calls)
      throws Exception;

  /** Runs actions that return nothing; otherwise as {@link #inParallel(String, List)}. */
  @Experimental
  default void inParallel(String name, Action... actions) throws Exception {
    inParallel(name, Stream.of(actions).map(Iteration::asCallable).toList());
  }

  private static Callable<Boolean> asCallable(Action action) {
    return () -> {
      action.run();
      return true;
    };
  }

  /**
   * Repeats an attempt until its result meets a condition, as one group. Unlike a {@link #pause},
   * the wait counts in the times of step and scenario, and is never skipped.
   *
   * <pre>{@code
   * it.poll("job done", ofMillis(500), ofSeconds(30), () -> jobs.state(id), "done"::equals);
   * }</pre>
   *
   * @param interval the wait between the end of one attempt and the start of the next
   * @param timeout when the last attempt starts. A result that arrives more than 10% after the
   *     timeout fails, even if it meets the condition. A running attempt is not interrupted, so it
   *     needs a timeout of its own
   * @return the result that met the condition
   * @throws TimeoutException if no result met the condition in time; its message shows the last
   *     result
   * @throws InterruptedException if the run is stopped early, or the grace period ends
   * @throws IllegalArgumentException if interval or timeout is not positive
   * @throws Exception if an attempt or the condition throws it, which ends the polling
   */
  <T extends @Nullable Object> T poll(
      String name,
      Duration interval,
      Duration timeout,
      Callable<T> attempt,
      Predicate<? super T> until)
      throws Exception;

  /**
   * Records a successful request that was timed elsewhere and has just ended.
   *
   * @throws IllegalArgumentException if the duration is negative
   */
  default void recordRequest(String name, Duration took) {
    recordRequest(name, took, null);
  }

  /**
   * Records a request that was timed elsewhere and has just ended, and may have failed.
   *
   * @param failure why it failed, or null if it succeeded. It fails the iteration only if it is
   *     also thrown
   * @throws IllegalArgumentException if the duration is negative
   */
  void recordRequest(String name, Duration took, @Nullable Throwable failure);

  /**
   * Records a detail of a request, such as the time that the server reports for its database. A
   * phase does not count as a request. Reports and thresholds call it {@code <request> > <phase>}.
   *
   * @param request the name of the step that it belongs to
   * @throws IllegalArgumentException if the duration is negative
   */
  void recordPhase(String request, String phase, Duration took);

  /**
   * Returns state that the user keeps across iterations, such as a login or a connection. It is
   * created on first use. If it is {@link AutoCloseable}, it is closed when the user ends, newest
   * first. In the open model and with {@link Users#newSessionPerIteration}, that happens after each
   * iteration, and closing does not count towards the iteration's time. After the load, the drone
   * waits 10 s for all users' state before it closes its clients. A {@code close} that throws or
   * takes longer causes a warning.
   *
   * <pre>{@code
   * String token = it.userState("login", () -> logIn(it));
   * }</pre>
   *
   * <p>Do not keep the iteration, or an object that holds it: each iteration is a new object.
   *
   * @param key identifies this piece of the user's state, by {@code equals}
   * @return the state that {@code factory} created for this user and key, which may be null
   * @throws E if the factory throws it; nothing is kept, so the next call tries again
   */
  <T extends @Nullable Object, E extends Exception> T userState(Object key, Factory<T, E> factory)
      throws E;

  /**
   * Forgets a piece of the user's state, so that the next call of {@link #userState} creates it
   * again. Use it to log in again after a token has expired. Does nothing if there is no such
   * state.
   *
   * @throws Exception if the state is {@link AutoCloseable} and cannot be closed
   */
  void resetUserState(Object key) throws Exception;

  /**
   * Makes a write under a new id, and records it in a ledger that the plan {@linkplain
   * Plan.Builder#verify verifies}. Writes during the warm-up are recorded too.
   *
   * <p>If the action returns, the write was acknowledged and must be found after the load. So the
   * action must wait for the answer and throw unless it confirms the write. If the action throws or
   * is cut off, the outcome is unknown, and the write may or may not be found.
   *
   * @throws UsageException if the plan does not verify the ledger
   * @throws IllegalStateException if the iteration has ended
   * @throws Exception if the action throws it
   */
  @Experimental
  default void write(Ledger ledger, WriteAction action) throws Exception {
    writeAndGet(
        ledger,
        id -> {
          action.write(id);
          return true;
        });
  }

  /** Makes a write and returns the action's result; otherwise as {@link #write}. */
  @Experimental
  <T extends @Nullable Object> T writeAndGet(Ledger ledger, WriteFunction<T> action)
      throws Exception;

  /**
   * Counts an assertion, which does not fail the iteration. By default, the run fails if over 5% of
   * the checks with one name fail; a threshold on {@link Metric#checkRate} replaces that limit. The
   * default leaves out a check that fails directly after a failed request.
   *
   * @return {@code passed}
   */
  boolean check(String name, boolean passed);

  /**
   * Counts an assertion. If it did not pass, the iteration ends and fails.
   *
   * @throws RequirementException if not {@code passed}
   */
  default void require(String name, boolean passed) {
    if (!check(name, passed)) {
      throw new RequirementException(name);
    }
  }

  /**
   * Ends the iteration as failed, and makes its user leave permanently, as after a failed login.
   * The user's state is closed, and it starts no further iteration, even if the load rises again or
   * has {@link Users#newSessionPerIteration}. The rest of its time counts as {@link
   * Metric#failedTime}. An arrival has only this iteration, which simply fails. The report lists
   * the reason among the errors.
   *
   * <pre>{@code
   * if (user.request().continueOnFailure().post("/login").failed()) {
   *   it.leave("the login failed");
   * }
   * }</pre>
   *
   * <p>This method never returns: it throws an unchecked exception, which fails the steps around it
   * like any other. If the body catches that, {@link #isActive} is false from then on, and the user
   * still leaves. The iteration still fails, unless it keeps running until Orca interrupts it.
   *
   * @param reason why, in a few words for the result
   */
  @Experimental
  void leave(String reason);

  /**
   * Waits to simulate think time, which is excluded from the times of the scenario and of the steps
   * around it. On a thread that the body has started itself, it is excluded only from that thread's
   * steps. A busy drone ends a pause late, because it handles responses first. To wait for the
   * target, use {@link #poll}.
   *
   * <p>A run may multiply all pauses by a factor ({@code --pause-scale}), even by 0.
   */
  void pause(Duration duration) throws InterruptedException;

  /**
   * Pauses for a time between two bounds, inclusive, that {@link #random} chooses uniformly.
   * Otherwise as {@link #pause(Duration)}.
   *
   * @throws UsageException if {@code min} is negative or longer than {@code max}
   */
  default void pause(Duration min, Duration max) throws InterruptedException {
    if (min.isNegative() || min.compareTo(max) > 0) {
      throw new UsageException(
          "pause bounds must be 0 <= min <= max, were %s and %s"
              .formatted(Formats.duration(min), Formats.duration(max)));
    }
    pause(min.plusNanos(random().nextLong(max.minus(min).toNanos() + 1)));
  }

  /** Adds to a custom counter; counters of the same name are summed over the swarm. */
  void count(String counter, long amount);

  /**
   * Records a value, such as a size or a score, in a custom distribution. You choose the unit.
   * Values keep three significant digits, down to 0.001.
   *
   * @throws IllegalArgumentException if the value is not between 0 and 4 trillion
   */
  void record(String distribution, double value);

  /**
   * Records a yes-or-no outcome, such as a cache hit, in a custom share. Unlike a {@link #check},
   * it is not an assertion, so a share of 0 does not by itself fail the run.
   *
   * @see Metric#share
   */
  void record(String share, boolean isHit);

  /**
   * Returns another view of this iteration, such as the one for protocol clients. A test does not
   * need it.
   *
   * @throws ClassCastException if there is no view of that type
   */
  @Experimental
  <T> T unwrap(Class<T> type);

  /**
   * Creates a piece of a user's state.
   *
   * @param <T> the type of the state
   * @param <E> the type of exception that it may throw; the compiler infers it
   */
  @FunctionalInterface
  interface Factory<T extends @Nullable Object, E extends Exception> {
    /** Returns the new state. */
    T create() throws E;
  }

  /** The action of a write. */
  @Experimental
  @FunctionalInterface
  interface WriteAction {
    /**
     * Sends the write and waits for its confirmation.
     *
     * @param id unique across runs and drones: at most 32 lower-case letters, digits and hyphens,
     *     or a {@linkplain Ledger#usingUuids UUID}
     */
    void write(String id) throws Exception;
  }

  /**
   * The action of a write that has a result.
   *
   * @param <T> the type of the result
   */
  @Experimental
  @FunctionalInterface
  interface WriteFunction<T extends @Nullable Object> {
    /** Returns the result of the write; otherwise as {@link WriteAction#write}. */
    T write(String id) throws Exception;
  }

  /** An action of a step that returns nothing. */
  @FunctionalInterface
  interface Action {
    /** Runs the action; an exception fails the step. */
    void run() throws Exception;
  }
}
