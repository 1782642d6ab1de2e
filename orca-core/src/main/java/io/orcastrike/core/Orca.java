package io.orcastrike.core;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.ParameterException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.config.SwarmInfo;
import io.orcastrike.core.internal.leader.DroneQuery;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.PlanPart;
import io.orcastrike.core.internal.load.SteadyLoad;
import io.orcastrike.core.internal.protocol.RunSettings;
import io.orcastrike.core.internal.protocol.RunSettingsBuilder;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.core.internal.testcode.Planning;
import io.orcastrike.core.internal.text.TraceLinks;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.core.loader.InlineBundleLoader;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.result.Launch;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.Probe;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.ResultStore;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs load tests. By default the leader and its drones run in this process. The leader can also
 * control a remote swarm, with the same classes and messages. Runs share nothing, so any number may
 * run at once.
 */
public final class Orca {
  private Orca() {}

  /**
   * Returns a builder for running a test that a loader finds.
   *
   * @param test an address that the loader understands
   */
  public static Builder test(TestLoader loader, String test) {
    return new Builder(loader, test);
  }

  /**
   * Returns a builder for running a test that the leader sends. The drones must accept inline
   * tests.
   */
  @Experimental
  public static Builder test(InlineBundle bundle) {
    return test(bundle, LibraryResolver.NONE);
  }

  /**
   * Returns a builder for running a test that the leader sends, and whose libraries may not fit in
   * the bundle. Each drone then fetches them itself, and must get the same files as this resolver.
   */
  @Experimental
  public static Builder test(InlineBundle bundle, LibraryResolver libraries) {
    Builder builder =
        new Builder(InlineBundleLoader.of(bundle, libraries), bundle.address().toString());
    builder.bundle = Optional.of(bundle);
    return builder;
  }

  /**
   * Returns a builder for running a test on the class path. Each participant calls the supplier
   * once.
   */
  public static Builder test(Supplier<? extends LoadTest> test) {
    ClassPathLoader loader = new ClassPathLoader(test);
    return new Builder(loader, loader.name());
  }

  /**
   * Lists the tests in a jar, without running any of its code; see {@link TestBundle#tests}.
   *
   * @param address an address that the loader understands, such as {@code com.acme:shop-load:1.2}
   * @return an address for each, such as {@code com.acme:shop-load:1.2#com.acme.Browse}
   * @throws TestNotFoundException if the files cannot be found or read
   */
  @Experimental
  public static List<String> tests(TestLoader loader, String address) throws TestNotFoundException {
    try (TestBundle found = loader.find(address)) {
      return found.tests();
    }
  }

  /**
   * Closes the class loaders that {@link Builder#describe} has kept, and their files. Call this
   * when an application shuts down while its JVM keeps running. Runs are not affected, and tests
   * can still be described afterwards.
   */
  @Experimental
  public static void closeDescribedTests() {
    TestDescriber.closeKeptTests();
  }

  /**
   * Returns a builder that recovers the report of a run whose leader died. It runs no test code, so
   * it fails for a journal from an earlier version of Orca that lacks the plan.
   *
   * @param folder of that run
   */
  @Experimental
  public static Recovery recover(Path folder) {
    return recover(
        test -> {
          throw new TestNotFoundException(
              "the journal is from an earlier version of Orca, and needs the test " + test);
        },
        folder);
  }

  /**
   * Like {@link #recover(Path)}, but also recovers a journal that lacks the plan.
   *
   * @param loader finds the test that such a journal names, whose {@code plan} method is called
   */
  @Experimental
  public static Recovery recover(TestLoader loader, Path folder) {
    return new Recovery(loader, folder);
  }

  /** Returns a builder for a swarm drone that finds tests with its own loader. */
  @Experimental
  public static DroneBuilder drone(TestLoader loader, Swarm swarm) {
    return new DroneBuilder(loader, swarm);
  }

  /**
   * Returns the secrets in a folder, as Kubernetes and Docker mount them, for {@link
   * Builder#secrets} and {@link DroneBuilder#secrets}. A secret is the content of the file with its
   * name, without a trailing line break: at most 1 MiB of UTF-8. Each run reads the files again,
   * and follows symbolic links.
   *
   * <p>A name is found only if it consists of ASCII letters, digits and {@code _.-}, and does not
   * start with a dot.
   */
  @Experimental
  public static Function<String, Optional<String>> secretsIn(Path folder) {
    return name -> TestEnvironment.inFolder(folder, name);
  }

  /**
   * Lists the drones of a swarm, and the runs that hold them or wait for them. It asks as a leader
   * does, and waits two seconds for answers. A drone that trusts only certain keys answers only if
   * the swarm's transport signs with one of them.
   *
   * @throws IOException if the transport fails
   */
  @Experimental
  public static SwarmInfo drones(Swarm swarm) throws IOException, InterruptedException {
    return new DroneQuery(swarm, Clock.system()).ask();
  }

  /**
   * Configures and starts a run.
   *
   * <p>Used by one thread at a time.
   */
  public static final class Builder {
    final TestLoader loader;
    final String test;
    final Map<String, String> parameters = new HashMap<>();
    final Map<String, String> tags = new HashMap<>();
    final List<ResultSink> sinks = new ArrayList<>();
    final List<Probe> probes = new ArrayList<>();
    Function<String, Optional<String>> secrets = _ -> Optional.empty();
    Consumer<Set<String>> parameterListener = _ -> {};
    Optional<Duration> maxDuration = Optional.empty();
    Optional<SteadyLoad> steady = Optional.empty();
    List<Threshold> thresholds = List.of();
    Optional<ResultStore> results = Optional.empty();
    Optional<Path> requestLog = Optional.empty();
    OptionalLong seed = OptionalLong.empty();
    Duration maxLag = Duration.ZERO;
    Clock clock = Clock.system();
    JvmWarmUp jvmWarmUp = JvmWarmUp.CODE;
    Launch launch = Launch.by(Launch.Tool.LIBRARY);
    String note = "";
    String traceUrl = "";
    OptionalDouble smokeFailures = OptionalDouble.empty();
    SettingValues settings = SettingValues.USUAL;
    int drones = 1;
    int maxDrones = 1;
    LossPolicy losses = LossPolicy.STOP;
    Optional<Swarm> swarm = Optional.empty();
    Optional<InlineBundle> bundle = Optional.empty();

    Builder(TestLoader loader, String test) {
      this.loader = loader;
      this.test = test;
    }

    /**
     * Returns a builder with the same settings, which can be changed without affecting this one.
     * The store, sinks and probes are shared, so add those that serve one run to the copy.
     */
    @Experimental
    public Builder copy() {
      Builder copy = new Builder(loader, test);
      copy.parameters.putAll(parameters);
      copy.tags.putAll(tags);
      copy.sinks.addAll(sinks);
      copy.probes.addAll(probes);
      copy.secrets = secrets;
      copy.parameterListener = parameterListener;
      copy.maxDuration = maxDuration;
      copy.steady = steady;
      copy.thresholds = thresholds;
      copy.results = results;
      copy.requestLog = requestLog;
      copy.seed = seed;
      copy.maxLag = maxLag;
      copy.clock = clock;
      copy.jvmWarmUp = jvmWarmUp;
      copy.launch = launch;
      copy.note = note;
      copy.traceUrl = traceUrl;
      copy.smokeFailures = smokeFailures;
      copy.settings = settings;
      copy.drones = drones;
      copy.maxDrones = maxDrones;
      copy.losses = losses;
      copy.swarm = swarm;
      copy.bundle = bundle;
      return copy;
    }

    /** Divides the load among that many drones; 1 by default. */
    public Builder drones(int count) {
      return drones(count, count);
    }

    /**
     * Divides the load among at least {@code min} drones. On a swarm, others join the team if they
     * are ready within 5 s of the first {@code min}, up to a total of {@code max}.
     */
    @Experimental
    public Builder drones(int min, int max) {
      if (min < 1 || min > 1_000) {
        throw new IllegalArgumentException("drones must be between 1 and 1,000, was " + min);
      }
      if (max < min || max > 1_000) {
        throw new IllegalArgumentException(
            "maximum of drones must be between " + min + " and 1,000, was " + max);
      }
      drones = min;
      maxDrones = max;
      return this;
    }

    /**
     * Uses a swarm instead of in-process drones. The number set by {@link #drones(int)} must join
     * within the time that {@link Swarm#quorumWithin(Duration)} allows.
     */
    public Builder on(Swarm where) {
      swarm = Optional.of(where);
      return this;
    }

    /** Sets what happens when a drone is lost. By default the run ends. */
    @Experimental
    public Builder onLoss(LossPolicy policy) {
      losses = policy;
      return this;
    }

    /** Sets a parameter. It replaces an earlier one, even if that differs in case. */
    public Builder parameter(String name, String value) {
      return parameters(Map.of(name, value));
    }

    /** Sets a parameter to a whole number, such as a port. */
    public Builder parameter(String name, long value) {
      return parameter(name, Long.toString(value));
    }

    /** Sets several parameters. Each replaces an earlier one, even if that differs in case. */
    public Builder parameters(Map<String, String> values) {
      ParameterNames.override(parameters, values);
      return this;
    }

    /**
     * Sets a listener for the names of the parameters that the test has asked for, given or not. It
     * is called once, when the drones have prepared and before the load starts, and must neither
     * block nor throw. A {@link DebugRun} calls it at its end.
     */
    @Experimental
    public Builder onParametersAsked(Consumer<Set<String>> listener) {
      parameterListener = listener;
      return this;
    }

    /** Adds a function that looks up secrets by name. The first source that has a secret wins. */
    public Builder secrets(Function<String, Optional<String>> source) {
      secrets = TestEnvironment.firstOf(secrets, source);
      return this;
    }

    /** Scales every workload; 1 by default. */
    public Builder scale(double factor) {
      if (!(factor > 0) || Double.isInfinite(factor)) {
        throw new IllegalArgumentException("scale must be positive, was " + factor);
      }
      settings = settings.with(Setting.SCALE, factor);
      return this;
    }

    /**
     * Multiplies every {@linkplain io.orcastrike.api.Iteration#pause pause} by a factor; 1 by
     * default. Pacing, polls, holds and timeouts keep their times. With shorter pauses, users
     * without pacing send more requests. Runs with different factors are not comparable.
     *
     * @param factor 0 to 100; 0 skips all pauses
     */
    public Builder pauseScale(double factor) {
      if (!(factor >= 0 && factor <= 100)) {
        throw new IllegalArgumentException("pause scale must be between 0 and 100, was " + factor);
      }
      settings = settings.with(Setting.PAUSE_SCALE, factor);
      return this;
    }

    /**
     * Runs only the workloads and scenarios with these names; all by default, or if none is given.
     * A scenario keeps its share of its workload's rate, users or iterations. Thresholds that need
     * the omitted load are left out, with a warning. {@link #start} rejects an unknown name.
     */
    @Experimental
    public Builder only(String... names) {
      settings = settings.with(Setting.ONLY, Stream.of(names).distinct().sorted().toList());
      return this;
    }

    /**
     * Ends every workload within this time from the start of the run. If one cannot start by then,
     * the run is not completed.
     */
    public Builder maxDuration(Duration maximum) {
      if (maximum.isNegative() || maximum.isZero()) {
        throw new IllegalArgumentException("maxDuration must be positive, was " + maximum);
      }
      maxDuration = Optional.of(maximum);
      return this;
    }

    /**
     * Replaces the plan's load profiles with a steady load. It ramps up linearly and is split among
     * workloads in proportion to their peaks. In a plan that has both arrivals and users, the users
     * stay at their planned maximum.
     *
     * @param load the total arrivals per second or, in a plan without an arrival rate, users
     * @param settle the ramp-up time, which is warm-up and not evaluated
     * @param hold how long the load is held
     */
    @Experimental
    public Builder steady(double load, Duration settle, Duration hold) {
      return steady(load, settle, Duration.ZERO, hold);
    }

    /**
     * Like {@link #steady(double, Duration, Duration)}, for visitors who stay so long that the load
     * takes time to build up. The warm-up continues for the length of a journey: arrivals keep
     * their full rate, and users ramp up over that time. Requests and iterations that end after it
     * are evaluated, whenever they began. At the end of the load, a visitor waits only for the
     * request that is in progress, and is then cut off, which is not a failure.
     *
     * @param journey how long a visitor stays, pauses included; zero turns all of this off
     */
    @Experimental
    public Builder steady(double load, Duration settle, Duration journey, Duration hold) {
      steady = Optional.of(new SteadyLoad(load, settle, journey, hold));
      return this;
    }

    /** Replaces the plan's thresholds. An empty list keeps them. */
    public Builder thresholds(List<Threshold> others) {
      thresholds = List.copyOf(others);
      return this;
    }

    /**
     * Makes this a smoke run, which shows only whether the test works. Of the thresholds, only
     * those on writes and leaks apply. A check breaks it by failing three times and never passing,
     * unless its {@code checkRate} is below 95% or has {@code from}. A run that reaches its end is
     * {@link Verdict#SMOKE_OK} or {@link Verdict#SMOKE_BROKEN}, and no baseline compares or stores
     * it. To make the run small, also set its {@link #scale} and {@link #maxDuration}.
     *
     * @param maxFailures the share, 0 to 1, of iterations that may fail, and likewise of requests;
     *     the warm-up counts too
     * @throws IllegalArgumentException if the share is not between 0 and 1
     */
    @Experimental
    public Builder smoke(double maxFailures) {
      if (!(maxFailures >= 0 && maxFailures <= 1)) {
        throw new IllegalArgumentException(
            "the share of failures must be between 0 and 1, was " + maxFailures);
      }
      smokeFailures = OptionalDouble.of(maxFailures);
      return this;
    }

    /** Sets the seed for all randomness. The default is a new seed, recorded in the result. */
    public Builder seed(long value) {
      seed = OptionalLong.of(value);
      return this;
    }

    /** Adds a tag to the result. */
    public Builder tag(String name, String value) {
      tags.put(name, value);
      return this;
    }

    /** Sets how the run was started, so that its result can name the next step for that tool. */
    @Experimental
    public Builder launch(Launch how) {
      launch = how;
      return this;
    }

    /** Returns how the run is started: by {@link Launch.Tool#LIBRARY}, unless that was changed. */
    @Experimental
    public Launch launch() {
      return launch;
    }

    /** Sets the note in the result. */
    public Builder note(String text) {
      note = text;
      return this;
    }

    /**
     * Links the report's trace ids to a tracing system.
     *
     * @param template an http or https URL with {@code {traceId}} in place of the id, such as
     *     {@code http://localhost:16686/trace/{traceId}}
     * @throws IllegalArgumentException if it is not such a URL, or has a user name or password
     */
    @Experimental
    public Builder traceUrl(String template) {
      TraceLinks.check(template);
      traceUrl = template;
      return this;
    }

    /**
     * Sets the tolerated drone delay. Timings are accepted as measured if the 99th percentile of
     * the delays is within this limit. A limit above one second also ignores iterations that a
     * drone dropped for being late. The default, zero, takes all drone delay into account.
     */
    public Builder maxLag(Duration time) {
      maxLag = time;
      return this;
    }

    /**
     * Sets where the run keeps its results, as in {@code results(ResultFiles.in(folder))}, in place
     * of any earlier store. By default nothing is kept.
     */
    public Builder results(ResultStore store) {
      results = Optional.of(store);
      return this;
    }

    /** Returns where the run keeps its results, if anywhere. */
    @Experimental
    public Optional<ResultStore> results() {
      return results;
    }

    /**
     * Lets each in-process drone write a {@linkplain DroneBuilder#requestLog request log} to this
     * folder. The drones of a swarm have their own setting, so a run {@linkplain #on on a swarm}
     * rejects this setting.
     */
    public Builder requestLog(Path path) {
      requestLog = Optional.of(path);
      return this;
    }

    /** Adds a sink that receives the results. The run closes the sink. */
    public Builder sink(ResultSink sink) {
      sinks.add(sink);
      return this;
    }

    /** Adds a probe, which watches the system under test during the run. */
    @Experimental
    public Builder probe(Probe probe) {
      probes.add(probe);
      return this;
    }

    /**
     * Sets how in-process drones warm up; {@link JvmWarmUp#CODE} by default. The drones of a swarm
     * use their own setting.
     */
    @Experimental
    public Builder jvmWarmUp(JvmWarmUp mode) {
      jvmWarmUp = mode;
      return this;
    }

    /** Replaces the system clock. */
    @Experimental
    public Builder clock(Clock clock) {
      this.clock = clock;
      return this;
    }

    /** Returns the address by which the loader finds the test. */
    public String address() {
      return test;
    }

    /**
     * Loads the test and returns its plan for these parameters, without starting a run. It has
     * {@linkplain #only only} the scenarios that would run. Scale, duration and other overrides are
     * not applied. The plan is for inspection only: the test is unloaded again, so its scenarios
     * must not be run.
     *
     * @throws TestNotFoundException if there is no such test
     */
    public Plan plan() throws TestNotFoundException {
      try (LoadedBundle loaded = loader.load(test)) {
        return Planning.plan(
            loaded,
            Parameters.of(parameters, secrets),
            plan -> Inspection.check(new PlanPart(plan, settings.get(Setting.ONLY)).plan()));
      }
    }

    /**
     * Returns the test's parameters and its planned load, for this builder's settings. It calls
     * only the test's constructor and {@code plan}, on another thread. A missing parameter or
     * secret is part of the description. Other mistakes throw as in {@link #start}.
     *
     * <p>The class loaders of the last 16 descriptions stay open until {@link
     * Orca#closeDescribedTests}. A description with the same files, parameters and secrets uses the
     * same classes again. A run never does. Static fields, and any secret in them, stay in memory
     * while their class loader is open.
     *
     * @throws TestNotFoundException if there is no such test
     * @throws IllegalStateException if the test's code takes more than 30 s, or this thread is
     *     interrupted meanwhile. The test's thread is then interrupted. Also if four such threads
     *     of this test are still running.
     */
    @Experimental
    public TestDescription describe() throws TestNotFoundException {
      return TestDescriber.describe(this, TestDescriber.TIMEOUT);
    }

    /**
     * Loads the test, and starts the run.
     *
     * @throws TestNotFoundException if there is no such test
     * @throws io.orcastrike.api.InvalidPlanException naming every mistake of the plan
     * @throws ParameterException if a parameter is missing or wrong
     * @throws IllegalArgumentException if a feeder's file is missing or wrong, or the store asks
     *     for a {@linkplain ResultStore#pairing pair} and the run has a swarm, a probe or a
     *     disruption
     * @throws java.io.UncheckedIOException if the files in the run's folder cannot be created
     */
    public Run start() throws TestNotFoundException {
      if (swarm.isPresent() && requestLog.isPresent()) {
        throw new IllegalArgumentException(
            "a leader cannot set the request log of a swarm; set it on each drone");
      }
      return StartedRun.start(this);
    }

    /** Returns the settings for a run. Unless a seed was set, each call chooses another. */
    RunSettings settings(TestBundle found) {
      long chosenSeed = seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(1L << 53));
      return RunSettingsBuilder.builder()
          .test(found.address())
          .lock(found.lock())
          .parameters(parameters)
          .overrides(
              new PlanOverrides(
                  chosenSeed, settings, maxDuration, steady, thresholds, smokeFailures.isPresent()))
          .tags(tags)
          .launch(launch)
          .note(note)
          .traceUrl(traceUrl)
          .maxLag(maxLag)
          .smokeFailures(smokeFailures)
          .losses(losses)
          .min(drones)
          .max(maxDrones)
          .build();
    }
  }
}
