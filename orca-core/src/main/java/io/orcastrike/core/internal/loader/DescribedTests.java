package io.orcastrike.core.internal.loader;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.ParameterException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.internal.Sha256;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Keeps the class loaders of the tests that were described last. Many libraries, such as Log4j,
 * prevent their loader from being unloaded, so a new one for each description would fill the host.
 *
 * <p>A loader serves one call at a time, and only calls with the same files, parameters and
 * secrets, which its static fields may hold. Runs never get one: their {@code tearDown} may close
 * what a static field holds, such as a library's pool.
 *
 * <p>Safe for use by many threads.
 */
public final class DescribedTests {
  static final int MAX_KEPT = 16;
  static final int MAX_OVERDUE = 4;

  /** Those that are not in use, the most recently used last. Guarded by this. */
  private final List<Kept> idle = new ArrayList<>();

  /** The calls that have not returned. Guarded by this. */
  private final List<Call> calls = new ArrayList<>();

  /** Counts the calls of {@link #clear}. Guarded by this. */
  private long generation;

  private record Key(String address, List<LockedFile> lock, Map<String, String> parameters) {}

  private record Call(Key key, long generation, BooleanSupplier isOverdue) {}

  /**
   * An open test.
   *
   * @param secrets the digests of those that the test has asked for, by name
   */
  private record Kept(Key key, LoadedBundle loaded, Map<String, Optional<String>> secrets) {}

  /** A new instance of a kept test. */
  private record Instance(LoadTest test, ClassLoader classLoader) implements LoadedBundle {
    @Override
    public void close() {}
  }

  /**
   * Applies a function to a new instance of a test, and to its parameters. Runs test code.
   *
   * @param isOverdue tells whether the caller has stopped waiting; the test is then not kept
   * @throws IllegalStateException if too many calls of this test are overdue, and still running
   */
  public <T> T use(
      TestBundle found,
      Map<String, String> parameters,
      Function<String, Optional<String>> secrets,
      BooleanSupplier isOverdue,
      BiFunction<LoadedBundle, Parameters, T> function)
      throws TestNotFoundException {
    Call call = begin(new Key(found.address(), found.lock(), Map.copyOf(parameters)), isOverdue);
    try {
      return use(call, found, secrets, function);
    } finally {
      synchronized (this) {
        calls.remove(call);
      }
    }
  }

  /** A thread that ignores its interrupt stays, so repeating its call would add one each time. */
  private synchronized Call begin(Key key, BooleanSupplier isOverdue) {
    long overdue =
        calls.stream()
            .filter(each -> each.key.address().equals(key.address()))
            .filter(each -> each.isOverdue.getAsBoolean())
            .count();
    if (overdue >= MAX_OVERDUE) {
      throw new IllegalStateException(
          "cannot describe %s: %s earlier descriptions ran out of time, and are still running"
              .formatted(key.address(), overdue));
    }
    Call call = new Call(key, generation, isOverdue);
    calls.add(call);
    return call;
  }

  private <T> T use(
      Call call,
      TestBundle found,
      Function<String, Optional<String>> secrets,
      BiFunction<LoadedBundle, Parameters, T> function)
      throws TestNotFoundException {
    Key key = call.key();
    Optional<Kept> earlier = take(key, secrets);
    Optional<LoadedBundle> instance = earlier.flatMap(kept -> instantiate(kept.loaded()));
    Kept kept =
        instance.isPresent()
            ? earlier.orElseThrow()
            : new Kept(key, found.open(), new ConcurrentHashMap<>());
    Function<String, Optional<String>> recording =
        name -> {
          kept.secrets().put(name, Optional.empty()); // a source may throw for a missing secret
          Optional<String> value = secrets.apply(name);
          kept.secrets().put(name, value.map(DescribedTests::digest));
          return value;
        };
    boolean isSound = false; // a class whose initialization has failed would fail forever
    try {
      T result =
          function.apply(
              instance.orElse(kept.loaded()), Parameters.of(key.parameters(), recording));
      isSound = true;
      return result;
    } catch (ParameterException e) {
      isSound = true;
      throw e;
    } finally {
      (isSound ? keep(kept, call) : Optional.of(kept)).ifPresent(it -> it.loaded().close());
    }
  }

  /** Closes all tests. Those that are in use are closed when their call returns. */
  public void clear() {
    List<Kept> all;
    synchronized (this) {
      generation++;
      all = List.copyOf(idle);
      idle.clear();
    }
    all.forEach(kept -> kept.loaded().close());
  }

  /** Looks up the secrets outside the lock, since their source may block. */
  private Optional<Kept> take(Key key, Function<String, Optional<String>> secrets) {
    List<Kept> candidates;
    synchronized (this) {
      candidates = idle.stream().filter(kept -> kept.key().equals(key)).toList();
    }
    for (Kept kept : candidates.reversed()) {
      Map<String, Optional<String>> asked = Map.copyOf(kept.secrets());
      if (asked.entrySet().stream()
          .allMatch(each -> each.getValue().equals(lookUp(secrets, each.getKey())))) {
        synchronized (this) {
          if (kept.secrets().equals(asked) && idle.remove(kept)) {
            return Optional.of(kept);
          }
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> lookUp(Function<String, Optional<String>> secrets, String name) {
    try {
      return secrets.apply(name).map(DescribedTests::digest);
    } catch (ParameterException _) {
      return Optional.empty();
    }
  }

  private static String digest(String secret) {
    return Sha256.hex(secret.getBytes(StandardCharsets.UTF_8));
  }

  /** Closes the test if its constructor fails this time, so that the caller opens it anew. */
  private static Optional<LoadedBundle> instantiate(LoadedBundle loaded) {
    return TestCodeRunner.here(
        loaded.classLoader(),
        () -> {
          try {
            LoadTest test = loaded.test().getClass().getConstructor().newInstance();
            return Optional.of(new Instance(test, loaded.classLoader()));
          } catch (ReflectiveOperationException _) {
            loaded.close();
            return Optional.empty();
          }
        });
  }

  /** Returns the test that must be closed, if any. */
  private synchronized Optional<Kept> keep(Kept kept, Call call) {
    ClassLoader loader = kept.loaded().test().getClass().getClassLoader();
    // A kept security provider would take the place of the one that a run registers.
    if (call.generation() != generation
        || call.isOverdue().getAsBoolean()
        || kept.key().lock().isEmpty()
        || !(loader instanceof TestClassLoader)
        || SecurityProviders.hasAny(loader)) {
      return Optional.of(kept);
    }
    idle.add(kept);
    return idle.size() > MAX_KEPT ? Optional.of(idle.removeFirst()) : Optional.empty();
  }
}
