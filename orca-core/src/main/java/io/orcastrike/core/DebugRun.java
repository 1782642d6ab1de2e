package io.orcastrike.core;

import io.orcastrike.api.Parameters;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.internal.bundle.TestCodeRunner;
import io.orcastrike.core.internal.debug.StandaloneIteration;
import io.orcastrike.core.internal.drone.DroneSettings;
import io.orcastrike.core.internal.drone.DroneTestContext;
import io.orcastrike.core.internal.drone.DroneWarmUp;
import io.orcastrike.core.internal.drone.LoneIteration;
import io.orcastrike.core.internal.drone.Preparation;
import io.orcastrike.core.internal.leader.RunSettings;
import io.orcastrike.core.internal.leader.TestLifecycle;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.PlanDigest;
import io.orcastrike.core.internal.recorder.CountedErrors;
import io.orcastrike.core.internal.recorder.ErrorReader;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs each scenario of a test once, in order. It uses the same code as a run with one drone, with
 * separate test instances for leader and drone. Anything that would fail in every iteration also
 * fails here.
 *
 * <p>Immutable.
 *
 * @param results in plan order; empty if the load could not start
 * @param failure why the load could not start, as a run would report it; empty if it could
 * @param warnings problems that would occur later in a real run, and failures during cleanup
 */
public record DebugRun(
    List<ScenarioResult> results, Optional<String> failure, List<String> warnings) {
  /** Long, because the author may be using a debugger. */
  private static final Duration MAX_TIME = Duration.ofHours(1);

  /** Copies the lists. */
  public DebugRun {
    results = List.copyOf(results);
    warnings = List.copyOf(warnings);
  }

  /**
   * What happened in one iteration of a scenario.
   *
   * <p>Immutable.
   *
   * @param errors as a run reports them, including those that did not end the iteration
   */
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
  }

  /**
   * Runs each scenario once.
   *
   * @param asked the configuration of the run to debug
   * @throws TestNotFoundException if there is no such test
   * @throws RuntimeException what {@link Orca.Builder#start} throws for a plan that is wrong
   */
  public static DebugRun of(Orca.Builder asked) throws TestNotFoundException, InterruptedException {
    try (TestBundle found = asked.loader.find(asked.test)) {
      TestLifecycle leader = plan(asked, found);
      List<ScenarioResult> results = new ArrayList<>();
      List<String> warnings = new ArrayList<>(leader.plan().tooFewRows());
      Optional<String> failure = Optional.empty();
      try {
        Message.Announcement announce = leader.announce(leader.setUp(() -> false), 0);
        DroneTestContext drone = prepare(asked, announce);
        try {
          failure =
              PlanDigest.refusal(
                  leader.plan().canonical(), PlanDigest.of(drone.plan().canonical()));
          if (failure.isEmpty()) {
            runOnce(drone, results);
          }
        } finally {
          drone.cleanUp().ifPresent(warnings::add);
          drone.loaded().close();
        }
      } catch (TestLifecycle.SetUpException | Preparation.RefusedException e) {
        failure = Optional.of(String.valueOf(e.getMessage()));
      } finally {
        leader.tearDown().ifPresent(warnings::add);
      }
      return new DebugRun(results, failure, warnings);
    }
  }

  private static TestLifecycle plan(Orca.Builder asked, TestBundle found)
      throws TestNotFoundException {
    RunSettings options = StartedRun.options(asked, found);
    LoadedBundle loaded = found.open();
    try {
      return new TestLifecycle(loaded, options, Parameters.of(options.parameters(), asked.secrets));
    } catch (RuntimeException | Error e) {
      loaded.close();
      throw e;
    }
  }

  private static DroneTestContext prepare(Orca.Builder asked, Message.Announcement announce)
      throws Preparation.RefusedException, InterruptedException {
    try (LocalDrones noDrones = LocalDrones.none()) {
      DroneSettings drone = noDrones.settings(asked, 1, DroneWarmUp.none(asked.clock));
      Preparation preparation = new Preparation(drone, RunIds.at(Instant.now()), announce);
      try {
        return preparation.result();
      } catch (InterruptedException e) {
        preparation.giveUp();
        throw e;
      }
    }
  }

  private static void runOnce(DroneTestContext test, List<ScenarioResult> results)
      throws InterruptedException {
    for (Schedule schedule : test.plan().schedules()) {
      for (int place = 0; place < schedule.workload().scenarios().size(); place++) {
        results.add(runOnce(schedule, place, test.loaded().classLoader(), test.errors()));
      }
    }
  }

  private static ScenarioResult runOnce(
      Schedule schedule, int place, ClassLoader tests, ErrorReader reader)
      throws InterruptedException {
    Scenario scenario = schedule.workload().scenarios().get(place);
    try (StandaloneIteration iteration =
        new StandaloneIteration(LoneIteration.first(schedule, place))) {
      long begin = System.nanoTime();
      Optional<Throwable> failure =
          TestCodeRunner.call(
              "orca-iteration", tests, MAX_TIME, () -> false, () -> iteration.run(scenario.body()));
      Duration duration = Duration.ofNanos(System.nanoTime() - begin);
      return new ScenarioResult(
          schedule.workload().name(),
          scenario.name(),
          duration,
          failure,
          errors(scenario.name(), iteration.events(), failure, reader),
          iteration.events().stream().map(event -> withoutSecrets(event, reader)).toList());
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
          errors.add(reader.group(scenario, step.name(), thrown));
        }
      }
    }
    if (failure.isPresent() && counted.isNew(failure.get())) {
      errors.add(reader.group(scenario, "", failure.get()));
    }
    return errors;
  }

  private static IterationEvent withoutSecrets(IterationEvent event, ErrorReader reader) {
    return switch (event) {
      case IterationEvent.Exchange exchange ->
          new IterationEvent.Exchange(() -> reader.withoutSecrets(exchange.text().get()));
      case IterationEvent.Step step ->
          new IterationEvent.Step(
              step.name(),
              step.duration(),
              step.failure(),
              reader.withoutSecrets(step.note()),
              step.phase());
      default -> event;
    };
  }
}
