package io.orcastrike.testkit;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.NotPermittedException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Target;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.api.client.WarmUp;
import io.orcastrike.core.internal.load.FeederFiles;
import io.orcastrike.core.internal.testcode.OpenResources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A fake drone for preparing a test without a swarm. It records results and custom metrics. Close
 * it to close the clients that the test opened.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class FakeDrone implements DroneContext, AutoCloseable {
  private final Parameters parameters;
  private final Map<String, String> values;
  private volatile @Nullable Set<Target> permitted;
  private final Map<String, String> results = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> setup = new ConcurrentHashMap<>();
  private final Map<String, Long> counters = new ConcurrentHashMap<>();
  private final Map<String, Queue<Double>> recorded = new ConcurrentHashMap<>();
  private final Set<String> warnings = new ConcurrentSkipListSet<>();
  private final OpenResources resources = new OpenResources();
  private final String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());

  /** Creates a drone with no parameters and no {@code setUp} values. */
  public FakeDrone() {
    this(Parameters.of(Map.of()), Map.of());
  }

  /**
   * Creates a drone.
   *
   * @param values what {@code setUp} returned
   */
  public FakeDrone(Parameters parameters, Map<String, String> values) {
    this.parameters = parameters;
    this.values = Map.copyOf(values);
  }

  @Override
  public String name() {
    return "drone-1";
  }

  @Override
  public String droneId() {
    return id;
  }

  @Override
  public String runId() {
    return "run-1";
  }

  @Override
  public Parameters parameters() {
    return parameters;
  }

  @Override
  public Map<String, String> values() {
    return values;
  }

  @Override
  public <T> List<T> rows(Feeder<T> feeder) {
    ClassLoader context = Thread.currentThread().getContextClassLoader();
    ClassLoader tests = Objects.requireNonNullElseGet(context, ClassLoader::getSystemClassLoader);
    return FeederFiles.sharedRows(feeder, () -> FeederFiles.rows(feeder, tests));
  }

  /** Permits only these targets. By default, all are permitted. */
  public FakeDrone permitting(Target... targets) {
    permitted = Set.of(targets);
    return this;
  }

  @Override
  public void requirePermitted(Target target) {
    if (permitted != null && !permitted.contains(target)) {
      throw new NotPermittedException(
          "target must be one of %s, was %s".formatted(permitted, target));
    }
  }

  @Override
  public <T extends AutoCloseable> T closeAtEnd(T resource) {
    return resources.add(resource);
  }

  /**
   * Closes the resources that were handed over, newest first, on the calling thread. It does not
   * call the test's {@code cleanup}. Later calls do nothing.
   *
   * @throws IllegalStateException if any of them threw, after all were closed
   */
  @Override
  public void close() {
    List<Throwable> failures = new ArrayList<>();
    for (AutoCloseable resource : resources.take()) {
      try {
        resource.close();
      } catch (Throwable e) {
        failures.add(e);
      }
    }
    if (failures.stream().anyMatch(InterruptedException.class::isInstance)) {
      Thread.currentThread().interrupt();
    }
    if (!failures.isEmpty()) {
      var failure = new IllegalStateException("closing a resource failed", failures.removeFirst());
      failures.forEach(failure::addSuppressed);
      throw failure;
    }
  }

  @Override
  public void count(String counter, long amount) {
    counters.merge(counter, amount, Long::sum);
  }

  /** Returns the totals of the counters, sorted by name. */
  public Map<String, Long> counters() {
    return new TreeMap<>(counters);
  }

  @Override
  public void record(String distribution, double value) {
    recorded.computeIfAbsent(distribution, _ -> new ConcurrentLinkedQueue<>()).add(value);
  }

  /** Returns the values recorded of a distribution, in order. */
  public List<Double> recorded(String distribution) {
    Queue<Double> all = recorded.get(distribution);
    return all == null ? List.of() : List.copyOf(all);
  }

  @Override
  public void result(String name, String value) {
    results.put(name, value);
  }

  /** Returns the results that the test reported, sorted by name. */
  public Map<String, String> results() {
    return new TreeMap<>(results);
  }

  /** Returns the distinct values that clients reported for a name of the setup, sorted. */
  public List<String> setup(String name) {
    return List.copyOf(setup.getOrDefault(name, Set.of()));
  }

  /** Returns the distinct warnings of clients, sorted. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  @Override
  public <T> T unwrap(Class<T> type) {
    return type.cast(type.isInstance(this) ? this : new Client());
  }

  /** Asks for no warm-up iterations, runs none, and watches no event loops. */
  private final class Client implements ClientContext {
    @Override
    public String withoutSecrets(String text) {
      return text;
    }

    @Override
    public Duration warmUpLength() {
      return Duration.ZERO;
    }

    @Override
    public void warmUp(WarmUp warmUp) throws InterruptedException {
      try {
        warmUp.run((_, _) -> {});
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        throw new IllegalStateException("warm-up failed: " + e, e);
      }
    }

    @Override
    public void watchEventLoop(Executor loop) {}

    @Override
    public void warn(String text) {
      warnings.add(text);
    }

    @Override
    public void reportTarget(String origin) {}

    @Override
    public void reportSetup(String name, String value) {
      setup.computeIfAbsent(name, _ -> new ConcurrentSkipListSet<>()).add(value);
    }
  }
}
