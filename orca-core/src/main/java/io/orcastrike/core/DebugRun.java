package io.orcastrike.core;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.debug.StandaloneIteration;
import io.orcastrike.core.internal.drone.Cleanup;
import io.orcastrike.core.internal.drone.DroneSettings;
import io.orcastrike.core.internal.drone.DroneTestContext;
import io.orcastrike.core.internal.drone.DroneWarmUp;
import io.orcastrike.core.internal.drone.Preparation;
import io.orcastrike.core.internal.leader.RunResults;
import io.orcastrike.core.internal.leader.TestLifecycle;
import io.orcastrike.core.internal.leader.Verifier;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.PlanDigest;
import io.orcastrike.core.internal.recorder.CountedErrors;
import io.orcastrike.core.internal.recorder.ErrorReader;
import io.orcastrike.core.internal.recorder.UnsentSteps;
import io.orcastrike.core.internal.secret.SecretMask;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.core.internal.verdict.RecordedNames;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.result.internal.wording.ThresholdWording;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs each scenario of a test once, in order, or one iteration of an earlier run again. It uses
 * the same code as a run with one drone, with separate test instances for leader and drone.
 * Anything that would fail in every iteration also fails here.
 *
 * <p>Immutable.
 *
 * @param results in plan order; empty if the load could not start
 * @param verified the thresholds of the ledgers and final checks; empty for a repeated iteration
 * @param failure why the load could not start, as a run would report it; empty if it could
 * @param warnings problems that would occur later in a real run, differences from an earlier run,
 *     and failures during cleanup
 */
@Experimental
public record DebugRun(
    List<ScenarioResult> results,
    List<ThresholdResult> verified,
    Optional<String> failure,
    List<String> warnings) {
  /** Long, because the author may be using a debugger. */
  private static final Duration MAX_TIME = Duration.ofHours(1);

  private static final int MAX_NOTE_LENGTH = 200;

  /** Copies the lists. */
  public DebugRun {
    results = List.copyOf(results);
    verified = List.copyOf(verified);
    warnings = List.copyOf(warnings);
  }

  /**
   * What happened in one iteration of a scenario, with secrets masked. An exception that quotes a
   * secret is replaced by a masked one of another type.
   *
   * <p>Immutable.
   *
   * @param errors as a run reports them, including those that did not end the iteration
   */
  @Experimental
  public record ScenarioResult(
      String workload,
      String scenario,
      Duration duration,
      Optional<Throwable> failure,
      List<ErrorGroup> errors,
      List<IterationEvent> events) {
    /** Copies the lists. */
    public ScenarioResult {
      errors = List.copyOf(errors);
      events = List.copyOf(events);
    }

    /** Returns how long the iteration takes in a run: its duration plus the skipped think time. */
    public Duration length() {
      Duration length = duration;
      for (IterationEvent event : events) {
        if (event instanceof IterationEvent.Pause(Duration pause, boolean skipped) && skipped) {
          length = length.plus(pause);
        }
      }
      return length;
    }
  }

  /**
   * Runs each scenario once, then verifies the ledgers and runs the final checks.
   *
   * @param asked the configuration of the run to debug
   * @throws TestNotFoundException if there is no such test
   * @throws RuntimeException what {@link Orca.Builder#start} throws for a plan that is wrong
   */
  public static DebugRun of(Orca.Builder asked) throws TestNotFoundException, InterruptedException {
    try (TestBundle found = asked.loader.find(asked.test)) {
      TestLifecycle leader = TestLifecycle.loadToRun(found, asked.settings(found), asked.secrets);
      return run(asked, leader, List.of(), Optional.empty());
    }
  }

  /**
   * Runs one iteration of an earlier run again, with the same scenario, rows, user number and
   * random numbers. This promises the same inputs, not the same failure: the test's {@code setUp}
   * runs anew, writes get new ids and are not verified, the user starts without state, and rows of
   * {@code sameOnEveryDrone} feeders are not reproduced. The warnings say if the test's files have
   * changed since the run.
   *
   * @param asked the test and its secrets. Seed, scale, selection and parameters are those of the
   *     run, except for parameters that are set here. A parameter with a password in its URL must
   *     be set.
   * @param run the result of the earlier run
   * @param iteration its workload and number, such as {@code buyers:48213}; see {@link
   *     ErrorGroup.Example#id} and {@link io.orcastrike.result.SlowIteration#id}
   * @throws TestNotFoundException if there is no such test
   * @throws NoSuchIterationException if the result is of another plan, or shows that the iteration
   *     never ran
   * @throws RuntimeException what {@link Orca.Builder#start} throws for a plan that is wrong
   */
  public static DebugRun repeat(Orca.Builder asked, RunReport run, String iteration)
      throws TestNotFoundException, InterruptedException {
    EarlierIteration earlier = EarlierIteration.of(run, iteration);
    try (TestBundle found = asked.loader.find(asked.test)) {
      TestLifecycle leader =
          TestLifecycle.load(found, earlier.settings(asked.settings(found)), asked.secrets);
      List<String> warnings;
      try {
        earlier.requireIn(leader.plan());
        warnings = earlier.warnings(leader.plan(), found, asked.parameters);
      } catch (RuntimeException e) {
        leader.discard();
        throw e;
      }
      return run(asked, leader, warnings, Optional.of(earlier));
    }
  }

  /** Thrown if an iteration cannot be repeated because the run did not have it. */
  @Experimental
  public static final class NoSuchIterationException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    NoSuchIterationException(String message) {
      super(message);
    }
  }

  private static DebugRun run(
      Orca.Builder asked,
      TestLifecycle leader,
      List<String> planWarnings,
      Optional<EarlierIteration> earlier)
      throws InterruptedException {
    List<ScenarioResult> results = List.of();
    List<String> warnings = new ArrayList<>(planWarnings);
    List<ThresholdResult> verified = List.of();
    Optional<String> failure = Optional.empty();
    Set<String> read = Set.of();
    try {
      Message.Invitation invitation = leader.setUp(() -> false);
      if (earlier.isEmpty()) {
        warnings.addAll(leader.plan().tooFewRows());
        for (Inspection.PlannedDisruption each : leader.plan().disruptions()) {
          warnings.add("the disruption \"%s\" is skipped; it needs a run".formatted(each.name()));
        }
      }
      DroneTestContext drone = prepare(asked, leader, invitation);
      WriteRecorder writes = drone.writeRecorder(0);
      try {
        failure =
            PlanDigest.refusal(leader.plan().canonical(), PlanDigest.of(drone.plan().canonical()));
        if (failure.isEmpty()) {
          results =
              earlier.isPresent()
                  ? List.of(runOnce(drone, earlier.get(), writes, warnings))
                  : runOnce(drone, writes, warnings);
          drone.cleanup().endedNormally();
        }
      } finally {
        warnings.addAll(drone.clientWarnings());
        warnings.addAll(drone.cleanUp());
        read = drone.parameters().asked();
        drone.loaded().close();
      }
      if (failure.isEmpty() && earlier.isEmpty()) {
        verified = verify(leader, drone.runId(), writes);
      }
    } catch (TestLifecycle.SetUpException | Preparation.RefusedException e) {
      failure = Optional.of(String.valueOf(e.getMessage()));
    } finally {
      leader.awaitSetUp(() -> false).ifPresent(warnings::add);
      leader.tearDown(() -> false).ifPresent(warnings::add);
    }
    asked.parameterListener.accept(leader.askedParameters(read));
    if (failure.isEmpty()) {
      warnings.addAll(leader.unusedParameters(read));
    }
    return new DebugRun(results, verified, failure, warnings);
  }

  private static List<ThresholdResult> verify(
      TestLifecycle leader, String runId, WriteRecorder writes) throws InterruptedException {
    RunResults results = new RunResults(leader::plan, List.of("debug"), Duration.ZERO, _ -> {});
    results.writes().add(0, writes.cut(true));
    Verifier verifier = new Verifier(leader, runId, results.writes(), _ -> true);
    return results.finalThresholds(verifier.verifyWithoutSettling(Clock.system()));
  }

  private static DroneTestContext prepare(
      Orca.Builder asked, TestLifecycle leader, Message.Invitation invitation)
      throws Preparation.RefusedException, InterruptedException {
    try (LocalDrones noDrones = LocalDrones.none()) {
      DroneSettings drone = noDrones.settings(asked, leader, 1, DroneWarmUp.none(asked.clock));
      Preparation preparation = new Preparation(drone, RunIds.at(Instant.now()), invitation);
      try {
        return preparation.result();
      } catch (InterruptedException e) {
        preparation.giveUp();
        throw e;
      }
    }
  }

  private static List<ScenarioResult> runOnce(
      DroneTestContext test, WriteRecorder writes, List<String> warnings)
      throws InterruptedException {
    List<ScenarioResult> results = new ArrayList<>();
    List<String> unsent = new ArrayList<>();
    for (Schedule schedule : test.plan().schedules()) {
      for (int place = 0; place < schedule.workload().scenarios().size(); place++) {
        StandaloneIteration iteration = StandaloneIteration.first(schedule, place, writes);
        ScenarioResult result = runOnce(test, schedule, iteration, warnings);
        results.add(result);
        caught(result).map(test.mask()).ifPresent(warnings::add);
        unsent.addAll(iteration.unsent().names(test.mask()));
      }
    }
    if (!unsent.isEmpty()) {
      warnings.add(text(UnsentSteps.fault(unsent)));
    }
    missingNames(test.plan(), results).forEach(text -> warnings.add(test.mask().apply(text)));
    return results;
  }

  /** Returns how long the last arrival may stay, or the first user. */
  private static Duration room(Schedule schedule) {
    Duration grace = Duration.ofNanos(schedule.grace().period());
    return schedule.hasArrivals() ? grace : schedule.duration().plus(grace);
  }

  /** Warns of failed steps that did not fail the iteration. */
  private static Optional<String> caught(ScenarioResult result) {
    return result.failure().isPresent() || result.errors().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "scenario \"%s\" caught %s; in a run, failed requests count towards errorRate"
                .formatted(result.scenario(), Formats.plural(result.errors().size(), "error")));
  }

  /** Warns if the last arrivals cannot finish the journey, or if no user can. */
  private static Optional<String> tooLong(
      ScenarioResult result, Schedule schedule, boolean wasCutOff) {
    Duration room = room(schedule);
    if (result.length().compareTo(room) <= 0) {
      return Optional.empty();
    }
    String text =
        schedule.hasArrivals()
            ? "scenario \"%s\" takes %s, longer than the grace period of %s: the last arrivals will"
                + " be interrupted; set a longer grace"
            : "scenario \"%s\" takes %s, longer than the %s of load and grace period: no user will"
                + " reach its end; "
                + (schedule.profile() instanceof Iterations
                    ? "set a longer maxDuration"
                    : "hold the load for longer, or loop with while (it.isActive())");
    return Optional.of(
        text.formatted(
            result.scenario(),
            (wasCutOff ? "more than " : "")
                + Formats.duration(result.length().truncatedTo(ChronoUnit.MILLIS)),
            Formats.duration(room)));
  }

  private static String text(Fault fault) {
    return FaultWording.ALONE.sentence(fault).inFull();
  }

  /** Warns of scenarios without a step, and of thresholds on names that were not recorded. */
  private static List<String> missingNames(RunPlan plan, List<ScenarioResult> results) {
    RecordedNames names = new RecordedNames();
    results.forEach(result -> names.add(result.scenario(), result.events()));
    List<String> warnings = new ArrayList<>();
    results.stream()
        .filter(result -> result.failure().isEmpty())
        .map(ScenarioResult::scenario)
        .distinct()
        .filter(scenario -> !names.hasSteps(scenario))
        .forEach(scenario -> warnings.add(text(new Fault.NoSteps(scenario))));
    if (results.stream().allMatch(result -> result.failure().isEmpty())) {
      names.unknownExemptions(plan).forEach(fault -> warnings.add(text(fault)));
    }
    for (Threshold threshold : plan.thresholds()) {
      Metric metric = threshold.metric();
      if (plan.part().mayLack(metric)) {
        continue;
      }
      names
          .unknown(metric)
          .map(
              remark ->
                  ThresholdWording.remark(metric.kind(), metric.subject().orElseThrow(), remark))
          .ifPresent(text -> warnings.add("threshold %s: %s".formatted(threshold, text)));
    }
    return warnings;
  }

  private static ScenarioResult runOnce(
      DroneTestContext test, EarlierIteration earlier, WriteRecorder writes, List<String> warnings)
      throws InterruptedException {
    Schedule schedule = earlier.schedule(test.plan());
    if (schedule.hasRunOut(earlier.number())) {
      warnings.add("a feeder has too few rows to reach this iteration; using its last row");
    }
    return runOnce(
        test,
        schedule,
        new StandaloneIteration(schedule, earlier.number(), earlier.user(schedule), writes),
        warnings);
  }

  private static ScenarioResult runOnce(
      DroneTestContext test,
      Schedule schedule,
      StandaloneIteration iteration,
      List<String> warnings)
      throws InterruptedException {
    ClassLoader tests = test.loaded().classLoader();
    SecretMask mask = test.mask();
    WeightedScenario scenario = iteration.scenario();
    try {
      iteration.limitTo(room(schedule));
      long begin = System.nanoTime();
      Optional<Throwable> failure =
          TestCodeRunner.call("orca-iteration", tests, MAX_TIME, () -> false, iteration::run);
      Duration duration = Duration.ofNanos(System.nanoTime() - begin);
      List<String> tokens = iteration.tokens();
      ScenarioResult result =
          new ScenarioResult(
              schedule.name(),
              scenario.name(),
              duration,
              failure.map(thrown -> mask.exception(thrown, tokens)),
              errors(scenario.name(), iteration.events(), failure, test.errors().with(tokens)),
              iteration.events().stream()
                  .map(event -> withoutSecrets(event, mask, tokens))
                  .toList());
      tooLong(result, schedule, iteration.wasCutOff()).map(mask).ifPresent(warnings::add);
      return result;
    } finally {
      TestCodeRunner.call("orca-cleanup", tests, Cleanup.LIMIT, () -> false, iteration::endUser)
          .ifPresent(e -> warnings.add(Cleanup.stateFailed(1, TestCodeRunner.text(e, mask))));
    }
  }

  /** Returns the errors of steps, plus the iteration's failure if no step caused it. */
  private static List<ErrorGroup> errors(
      String scenario,
      List<IterationEvent> events,
      Optional<Throwable> failure,
      ErrorReader reader) {
    List<ErrorGroup> errors = new ArrayList<>();
    CountedErrors counted = new CountedErrors();
    for (IterationEvent event : events) {
      if (event instanceof IterationEvent.Step step && step.failure().isPresent()) {
        Throwable thrown = step.failure().get();
        if (counted.isNew(thrown)) {
          errors.add(reader.group(scenario, reader.withoutSecrets(step.name()), thrown));
        }
      }
    }
    if (failure.isPresent() && counted.isNew(failure.get())) {
      errors.add(reader.group(scenario, "", failure.get()));
    }
    return errors;
  }

  private static IterationEvent withoutSecrets(
      IterationEvent event, SecretMask mask, List<String> tokens) {
    return switch (event) {
      case IterationEvent.Exchange exchange ->
          new IterationEvent.Exchange(() -> mask.quote(exchange.text().get(), tokens));
      case IterationEvent.Step step ->
          new IterationEvent.Step(
              mask.apply(step.name()),
              step.duration(),
              step.failure().map(thrown -> mask.exception(thrown, tokens)),
              mask.quote(step.note(), tokens),
              step.phase());
      case IterationEvent.Check check ->
          new IterationEvent.Check(
              mask.apply(check.name()),
              check.passed(),
              TextClipper.text(mask.quote(check.note(), tokens), MAX_NOTE_LENGTH));
      case IterationEvent.Count count ->
          new IterationEvent.Count(mask.apply(count.name()), count.amount());
      case IterationEvent.Value value ->
          new IterationEvent.Value(mask.apply(value.name()), value.value(), value.isShare());
      case IterationEvent.Trace trace -> trace;
      case IterationEvent.Connection connection ->
          new IterationEvent.Connection(
              mask.apply(connection.protocol()),
              connection.state(),
              mask.quote(connection.reason(), tokens));
      case IterationEvent.Pause pause -> pause;
      case IterationEvent.Write write -> write;
    };
  }
}
