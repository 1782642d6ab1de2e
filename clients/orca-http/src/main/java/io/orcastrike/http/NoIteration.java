package io.orcastrike.http;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.api.client.RequestDetails;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the iteration of a {@linkplain Http#unmeasured() session outside the load}. It runs
 * calls and records nothing. Closing the client closes the session's connections.
 *
 * <p>Safe for use by many threads.
 */
final class NoIteration implements Iteration, ClientIteration {
  private final Map<Object, @Nullable Object> state = new HashMap<>();

  @Override
  @SuppressWarnings({"unchecked", "NullAway"}) // the value is what the factory returned, a T
  public synchronized <T extends @Nullable Object, E extends Exception> T userState(
      Object key, Factory<T, E> factory) throws E {
    if (!state.containsKey(key)) {
      state.put(key, factory.create());
    }
    return (T) state.get(key);
  }

  @Override
  public <T extends @Nullable Object> T step(String name, Callable<T> action) throws Exception {
    return action.call();
  }

  @Override
  public ClientRequest request(String name) {
    return new Unrecorded();
  }

  @Override
  public boolean check(String name, boolean passed) {
    return passed;
  }

  @Override
  public boolean isActive() {
    return true;
  }

  @Override
  public void resetUserState(Object key) {}

  @Override
  public void check(String name, boolean passed, Supplier<String> note) {}

  @Override
  public boolean mayContinueAfter(Throwable failure) {
    return false; // nothing would count it
  }

  @Override
  public RandomGenerator random() {
    return ThreadLocalRandom.current();
  }

  @Override
  public <T> T unwrap(Class<T> type) {
    return type.cast(this);
  }

  @Override
  public BuiltCall built(String step) {
    return () -> {};
  }

  @Override
  public void recordRequest(String name, Duration took, @Nullable Throwable failure) {}

  @Override
  public void recordPhase(String request, String phase, Duration took) {}

  @Override
  public void count(String counter, long amount) {}

  @Override
  public void record(String distribution, double value) {}

  @Override
  public void record(String share, boolean value) {}

  @Override
  public Optional<String> traceparent() {
    return Optional.empty();
  }

  @Override
  public void exchange(Supplier<String> text) {}

  @Override
  public void sent(boolean isSafe, int times, Predicate<String> mayContain) {}

  @Override
  public long number() {
    throw needsIteration();
  }

  @Override
  public String workload() {
    throw needsIteration();
  }

  @Override
  public long user() {
    throw needsIteration();
  }

  @Override
  public <T> T row(Feeder<T> feeder) {
    throw needsIteration();
  }

  @Override
  public <T extends @Nullable Object> T poll(
      String name,
      Duration interval,
      Duration timeout,
      Callable<T> attempt,
      Predicate<? super T> until) {
    throw needsIteration();
  }

  @Override
  public <T extends @Nullable Object> T writeAndGet(Ledger ledger, WriteFunction<T> action) {
    throw needsIteration();
  }

  @Override
  public void pause(Duration duration) {
    throw needsIteration();
  }

  @Override
  public <T> T pauseUntil(Future<T> work) {
    throw needsIteration();
  }

  @Override
  public void onEnd(Action action) {
    throw needsIteration();
  }

  @Override
  public ConnectionRecorder opened(String protocol) {
    throw needsIteration();
  }

  @Override
  public CompletionStage<?> loadEnd() {
    throw needsIteration();
  }

  private static UsageException needsIteration() {
    return new UsageException(
        "a stream cannot be opened outside an iteration; use http.user(iteration) in a scenario");
  }

  private static final class Unrecorded implements ClientRequest {
    @Override
    public ClientRequest timeout(Duration timeout) {
      return this;
    }

    @Override
    public void mayWait(Duration timeout) {}

    @Override
    public ClientRequest allowSteps() {
      return this;
    }

    @Override
    public <T extends @Nullable Object> T run(Callable<T> action) throws Exception {
      return action.call();
    }

    @Override
    public void record(long begin, long end, @Nullable Throwable failure) {}

    @Override
    public void phase(String phase, Duration took) {}

    @Override
    public void phase(String phase, long begin, long end, @Nullable Throwable failure) {}

    @Override
    public <T extends @Nullable Object> T untimed(Callable<T> work) throws Exception {
      return work.call();
    }

    @Override
    public void arrived(Duration ago) {}

    @Override
    public Duration delay() {
      return Duration.ZERO;
    }

    @Override
    public void responded(String status, long sentBytes, long receivedBytes) {}

    @Override
    public void describe(Supplier<RequestDetails> details) {}

    @Override
    public void note(Supplier<String> text) {}
  }
}
