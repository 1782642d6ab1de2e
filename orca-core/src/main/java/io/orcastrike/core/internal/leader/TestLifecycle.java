package io.orcastrike.core.internal.leader;

import io.orcastrike.api.FinishedRun;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.internal.ControlCharacters;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.SetUpRows;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.core.internal.protocol.EncodedPlan;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.RunSettings;
import io.orcastrike.core.internal.protocol.RunSettingsBuilder;
import io.orcastrike.core.internal.secret.SecretMask;
import io.orcastrike.core.internal.testcode.Planning;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The leader's side of a test: planning, setup and teardown. */
public final class TestLifecycle {
  private static final Duration MAX_SET_UP = Duration.ofMinutes(10);
  private static final Duration MAX_AFTER_INTERRUPT = Duration.ofSeconds(30);
  private static final Duration MAX_TEAR_DOWN = Duration.ofMinutes(2);
  private static final int MAX_VALUE_CHARACTERS = 32 * 1024;

  private final LoadedBundle loaded;
  private final RunSettings settings;
  private final Parameters parameters;
  private final SecretMask mask;
  private final Plan declared;
  private volatile RunPlan plan;
  private volatile SetUpRows rows = SetUpRows.NONE;
  private volatile Map<String, String> values = Map.of();

  /** Null until {@code setUp} is called. */
  private @Nullable Thread setUpThread;

  private TestLifecycle(
      LoadedBundle loaded,
      RunSettings settings,
      Function<String, Optional<String>> secrets,
      BiFunction<Plan, ClassLoader, RunPlan> overridden) {
    this.loaded = loaded;
    this.settings = settings;
    this.parameters = Parameters.of(settings.parameters(), secrets);
    this.mask = new SecretMask(parameters);
    ClassLoader tests = loaded.classLoader();
    record Plans(Plan declared, RunPlan overridden) {}
    Function<Plan, Plans> override =
        given -> new Plans(given, forRun(overridden.apply(given, tests)));
    Plans plans = Planning.plan(loaded, parameters, override);
    this.declared = plans.declared();
    this.plan = plans.overridden();
  }

  /**
   * Loads a test and calls its {@code plan} method, whose exceptions propagate. The test stays
   * loaded until {@link #tearDown} or {@link #discard}.
   */
  public static TestLifecycle load(
      TestBundle found, RunSettings settings, Function<String, Optional<String>> secrets)
      throws TestNotFoundException {
    return load(
        found, settings, secrets, (plan, tests) -> RunPlan.of(plan, settings.overrides(), tests));
  }

  /** Loads a test whose plan is that of a journal, and so need not keep today's rules for plans. */
  public static TestLifecycle loadRecorded(TestBundle found, RunSettings settings)
      throws TestNotFoundException {
    return load(
        found,
        settings,
        _ -> Optional.empty(),
        (plan, tests) -> RunPlan.of(plan, settings.overrides(), tests, SetUpRows.assumed(plan)));
  }

  private static TestLifecycle load(
      TestBundle found,
      RunSettings settings,
      Function<String, Optional<String>> secrets,
      BiFunction<Plan, ClassLoader, RunPlan> overridden)
      throws TestNotFoundException {
    LoadedBundle loaded = found.open();
    try {
      return new TestLifecycle(loaded, settings, secrets, overridden);
    } catch (RuntimeException | Error e) {
      loaded.close();
      throw e;
    }
  }

  /**
   * {@linkplain #load Loads} a test for a new run, which has stricter rules than a recorded one.
   *
   * @throws IllegalArgumentException if a threshold {@linkplain RunPlan#requireJudgedPeriods can
   *     have no data}
   */
  public static TestLifecycle loadToRun(
      TestBundle found, RunSettings settings, Function<String, Optional<String>> secrets)
      throws TestNotFoundException {
    TestLifecycle test = load(found, settings, secrets);
    try {
      test.plan.requireJudgedPeriods();
      return test;
    } catch (IllegalArgumentException e) {
      test.discard();
      throw e;
    }
  }

  private RunPlan forRun(RunPlan overridden) {
    return settings.smokeFailures().isPresent() ? overridden.withDisruptions(0) : overridden;
  }

  public RunSettings settings() {
    return settings;
  }

  /** Returns the settings for an output, without the secrets that the test has read so far. */
  RunSettings maskedSettings() {
    RunSettings masked = settings.masked();
    return RunSettingsBuilder.builder(masked).launch(masked.launch().map(mask::apply)).build();
  }

  /**
   * Returns what a recovery needs to know of the test. It is masked here, since a recovery knows no
   * secrets.
   */
  JournalEntry.RunStarted journalEntry(String runId) {
    EncodedPlan encoded =
        EncodedPlan.of(
            declared,
            plan::rowCount,
            target -> mask.findsInHost(target) || !mask.apply(target).equals(target));
    return new JournalEntry.RunStarted(runId, maskedSettings(), rows.counts(), encoded);
  }

  /** Returns the plan. Until {@link #setUp} has made its rows, it assumes that they suffice. */
  public RunPlan plan() {
    return plan;
  }

  public SetUpRows rows() {
    return rows;
  }

  /** Computes the schedules again, since the number of rows can end a workload. */
  void use(SetUpRows made) {
    if (!made.isEmpty()) {
      plan = forRun(RunPlan.of(declared, settings.overrides(), loaded.classLoader(), made));
      rows = made;
    }
  }

  LoadedBundle loaded() {
    return loaded;
  }

  /** Tells whether a test overrides {@code setUp} or {@code tearDown}, or may do so. */
  static boolean hasSetUpOrTearDown(Class<? extends LoadTest> test) {
    try {
      return test.getMethod("setUp", Parameters.class).getDeclaringClass() != LoadTest.class
          || test.getMethod("tearDown", Parameters.class, Map.class).getDeclaringClass()
              != LoadTest.class;
    } catch (NoSuchMethodException | LinkageError _) {
      return true; // another of its methods may name a class that is missing
    }
  }

  /** Returns the names of the parameters that the leader or a drone has asked for, sorted. */
  public Set<String> askedParameters(Collection<String> askedByDrones) {
    Set<String> asked = new TreeSet<>(parameters.asked());
    asked.addAll(askedByDrones);
    return asked;
  }

  /** Returns the given parameters that supply none of the names asked for, sorted. */
  Set<String> unreadParameters(Set<String> asked) {
    Set<String> given = settings.parameters().keySet();
    Set<String> unread = new TreeSet<>(given);
    asked.forEach(name -> ParameterNames.find(name, given).forEach(unread::remove));
    return unread;
  }

  /** Returns a warning for each given parameter that neither the leader nor a drone has read. */
  public List<String> unusedParameters(Collection<String> readByDrones) {
    Set<String> read = askedParameters(readByDrones);
    String used = read.isEmpty() ? "no parameters" : "only " + read;
    return unreadParameters(read).stream()
        .map(name -> "parameter \"%s\" is not used; the test reads %s".formatted(name, used))
        .toList();
  }

  /**
   * Calls the author's {@code setUp}, takes its rows, and returns what drones are told.
   *
   * @param stopped whether the run is to end, so that the call is interrupted
   * @throws SetUpException if it failed or was stopped, or returned what may not be sent
   */
  public Message.Invitation setUp(BooleanSupplier stopped)
      throws SetUpException, InterruptedException {
    // tearDown needs the values even if they come too late, or are rejected.
    callSetUp(stopped, () -> values = copy(loaded.test().setUp(parameters)));
    check(values);
    if (SetUpRows.areNeeded(declared)) {
      callSetUp(
          stopped,
          () -> use(SetUpRows.collect(declared, plan.plan(), loaded.classLoader(), mask::finds)));
    }
    return settings.invitation(values, rows);
  }

  private void callSetUp(BooleanSupplier stopped, TestCodeRunner.Action code)
      throws SetUpException, InterruptedException {
    Optional<Throwable> thrown =
        TestCodeRunner.call(this::newSetUpThread, loaded.classLoader(), MAX_SET_UP, stopped, code);
    if (thrown.isPresent()) {
      throw new SetUpException("setUp failed: " + TestCodeRunner.text(thrown.get(), mask));
    }
  }

  /** The thread is virtual, so that an interrupt also ends a call that is blocked on a socket. */
  private Thread newSetUpThread(Runnable task) {
    setUpThread = Thread.ofVirtual().name("orca-setup").unstarted(task);
    return setUpThread;
  }

  /**
   * Waits until an interrupted {@code setUp} has ended. Returns a warning if it has not.
   *
   * @param stopped whether to give up the wait
   */
  public Optional<String> awaitSetUp(BooleanSupplier stopped) throws InterruptedException {
    return setUpThread == null
            || TimeLimit.await(setUpThread::join, MAX_AFTER_INTERRUPT, stopped)
                == TimeLimit.Outcome.DONE
        ? Optional.empty()
        : Optional.of("setUp was interrupted, but was still running when tearDown began");
  }

  /** Copies the map. Rejects a null map, key or value. */
  private static Map<String, String> copy(@Nullable Map<String, ? extends @Nullable String> given) {
    Map<String, String> copy = new HashMap<>();
    if (given == null) {
      throw new IllegalArgumentException("setUp returned null");
    }
    given.forEach(
        (name, value) -> {
          if (name == null || value == null) {
            throw new IllegalArgumentException("setUp returned null for \"%s\"".formatted(name));
          }
          copy.put(name, value);
        });
    return copy;
  }

  private void check(Map<String, String> returned) throws SetUpException {
    int size = 0;
    for (Map.Entry<String, String> entry : returned.entrySet()) {
      size += entry.getKey().length() + entry.getValue().length();
      if (mask.finds(entry.getValue()) || mask.finds(entry.getKey())) {
        throw new SetUpException(
            "setUp returned a secret as \"%s\"; read secrets in prepare instead"
                .formatted(mask.apply(entry.getKey())));
      }
    }
    if (size > MAX_VALUE_CHARACTERS) {
      throw new SetUpException(
          "setUp values must total at most %s characters, were %s; for more, use Feeder.fromSetUp"
              .formatted(Formats.count(MAX_VALUE_CHARACTERS), Formats.count(size)));
    }
  }

  /**
   * Calls the test's {@code tearDown} if {@code setUp} was called, and unloads the test. Returns
   * the failure, if any.
   *
   * @param stopped whether there is no time left, so that the call is interrupted
   */
  public Optional<String> tearDown(BooleanSupplier stopped) throws InterruptedException {
    Map<String, String> given = Map.copyOf(values);
    try (loaded) {
      if (setUpThread == null) {
        return Optional.empty();
      }
      return TestCodeRunner.call(
              "orca-teardown",
              loaded.classLoader(),
              MAX_TEAR_DOWN,
              stopped,
              () -> loaded.test().tearDown(parameters, given))
          .map(e -> "tearDown failed: " + TestCodeRunner.text(e, mask));
    }
  }

  /** Returns what readers and final checks are told about the run. */
  FinishedRun finished(String runId, String prefix) {
    return new FinishedRun(runId, prefix, parameters, values);
  }

  /** Describes what the test's code threw, on one line and without secrets. */
  String text(Throwable thrown) {
    return ControlCharacters.oneLine(TestCodeRunner.text(thrown, mask));
  }

  /** Unloads a test whose {@code setUp} was never called. */
  public void discard() {
    loaded.close();
  }

  /** Looks up a secret for a drone in this process, so that the leader masks it, too. */
  public Optional<String> secret(String name) {
    return Optional.of(parameters.secret(name).reveal());
  }

  public SecretMask mask() {
    return mask;
  }

  /** Thrown if a test's setup fails. */
  public static final class SetUpException extends Exception {
    private static final long serialVersionUID = 1L;

    SetUpException(String message) {
      super(message);
    }

    @Override
    public String getMessage() {
      return String.valueOf(super.getMessage());
    }
  }
}
