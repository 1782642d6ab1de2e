package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Target;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Loss;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.TeamMember;
import io.orcastrike.core.internal.verdict.RunEnd;
import io.orcastrike.core.internal.verdict.RunEndBuilder;
import io.orcastrike.core.internal.verdict.RunEvaluator;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.DroneResultBuilder;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.RunReportBuilder;
import io.orcastrike.result.SteeringEvent;
import io.orcastrike.result.Totals;
import io.orcastrike.result.Verdict;
import java.lang.module.ModuleDescriptor;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles the report of a run.
 *
 * <p>Used by one thread at a time: the leader's.
 */
public final class ReportAssembler {
  private static final Logger LOG = LoggerFactory.getLogger(ReportAssembler.class);

  private static final long SECOND = 1_000_000_000L;

  private final String runId;
  private final TestLifecycle test;
  private final RunSettings options;
  private final Map<Integer, Message.FinalReport> lasts = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<Loss> losses = new ArrayList<>();
  private final List<DroneLoss> lost = new ArrayList<>();
  private final List<SteeringEvent> steering = new ArrayList<>();
  private List<TeamMember> team = List.of();
  private Instant startedAt;
  private @Nullable StopReason ending;
  private @Nullable StopReason failure;
  private Verifier.Outcome verified = new Verifier.Outcome(List.of(), List.of());

  public ReportAssembler(String runId, TestLifecycle test, RunSettings options, Instant now) {
    this.runId = runId;
    this.test = test;
    this.options = options;
    this.startedAt = now;
  }

  String runId() {
    return runId;
  }

  Duration maxLag() {
    return options.maxLag();
  }

  /** Returns the journal's first entry. */
  JournalEntry.RunStarted opening(Message.Announcement announce) {
    return new JournalEntry.RunStarted(
        runId,
        options.tags(),
        options.note(),
        options.maxLag().toNanos(),
        options.losses(),
        announce);
  }

  LossPolicy losses() {
    return options.losses();
  }

  /** Notes that a drone of the team was lost. */
  void lost(Loss loss, String reason) {
    losses.add(loss);
    String name = team.get(loss.drone()).name();
    lost.add(new DroneLoss(name, Math.max(0, loss.instant()) / SECOND, reason));
    warnings.add("drone %s was lost: %s".formatted(name, reason));
  }

  /** Returns the drones that were lost, in order. */
  List<DroneLoss> lost() {
    return List.copyOf(lost);
  }

  /** Records a failure that prevents the run from proceeding. */
  StopReason fail(Verdict verdict, String reason) {
    failure = new StopReason(verdict, reason, true);
    return failure;
  }

  /** Records an exception that stopped the leader. A full disk is not an internal error. */
  StopReason fail(Exception thrown) {
    if (thrown instanceof FileSystemException unwritable) {
      return fail(
          Verdict.NOT_COMPLETED,
          "partial result: the run was stopped because writing to %s failed: %s"
              .formatted(unwritable.getFile(), unwritable.getReason()));
    }
    LOG.error("the run failed unexpectedly", thrown);
    return fail(Verdict.INTERNAL_ERROR, "the run failed unexpectedly: " + thrown);
  }

  /** Records why the run ends early. The first reason wins. */
  void ending(StopReason given) {
    if (ending == null) {
      ending = given;
    }
  }

  boolean isEnding() {
    return ending != null;
  }

  void warn(String warning) {
    warnings.add(warning);
  }

  /** Records a steering command, accepted or not. */
  void steered(SteeringEvent command) {
    steering.add(command);
  }

  void started(List<TeamMember> members, long t0) {
    team = members;
    startedAt = Instant.EPOCH.plusNanos(t0);
  }

  void last(int drone, Message.FinalReport last) {
    lasts.put(drone, last);
  }

  void verified(Verifier.Outcome outcome) {
    verified = outcome;
  }

  RunInfo info() {
    return RunInfo.builder(runId, test.plan().plan().name())
        .targets(test.plan().plan().targets().stream().map(Target::toString).toList())
        .test(options.test())
        .lock(options.lock())
        .startedAt(startedAt)
        .planned(test.plan().duration())
        .seed(options.overrides().seed())
        .scale(options.overrides().scale())
        .parameters(options.parameters())
        .tags(options.tags())
        .note(options.note())
        .maxLag(options.maxLag())
        .drones(team.stream().map(TeamMember::name).toList())
        .orcaVersion(Versions.orca())
        .javaVersion(Versions.java())
        .build();
  }

  /** Builds the report. */
  RunReport build(Optional<RunResults> measured, @Nullable LeaderStateMachine machine) {
    addAskedWarnings();
    addSteeringWarning();
    return measured.isPresent() && machine != null
        ? full(measured.get(), machine)
        : withoutLoad(machine);
  }

  private RunReport withoutLoad(@Nullable LeaderStateMachine machine) {
    StopReason cause = ending != null ? ending : failure;
    Verdict verdict = cause == null ? Verdict.NO_QUORUM : cause.verdict();
    String reason = cause == null ? "" : cause.reason();
    if (cause == null && machine != null) {
      verdict = machine.prepareFailed() ? Verdict.NOT_PREPARED : Verdict.NO_QUORUM;
      reason = machine.failure().orElse("");
    }
    return RunReport.builder(info(), verdict)
        .reasons(List.of(reason))
        .steering(steering)
        .warnings(warnings)
        .build();
  }

  private RunReport full(RunResults results, LeaderStateMachine machine) {
    List<DroneResult> drones = new ArrayList<>();
    boolean complete = true;
    long loadMicros = 0;
    Map<String, Long> stoppedMicros = new HashMap<>();
    RunPlan plan = new SteeringHandler(test.plan(), machine).plan();
    List<DroneAggregator> received = results.aggregation().drones();
    IntPredicate agrees = i -> lasts.containsKey(i) && received.get(i).agrees(lasts.get(i).sums());
    IterationBalance balance =
        new IterationBalance(
            plan, received.stream().map(DroneAggregator::sums).toList(), agrees, lasts, losses);
    for (int i = 0; i < team.size(); i++) {
      Message.FinalReport last = lasts.get(i);
      boolean intact = agrees.test(i) && machine.isContiguous(i);
      complete &= intact;
      if (last != null) {
        loadMicros = Math.max(loadMicros, last.loadMicros());
        last.stoppedMicros()
            .forEach((name, micros) -> stoppedMicros.merge(name, micros, Math::max));
      }
      drones.add(drone(results, balance.drone(i), i, last, intact));
    }
    Map<String, Totals> workloads = balance.workloads();
    RunEnd end =
        RunEndBuilder.builder()
            .ending(Optional.ofNullable(failure != null ? failure : ending))
            .failure(failureOf(machine, plan, workloads))
            .complete(complete)
            .lost(lostNames())
            .workloads(workloads)
            .endless(endless())
            .isTrial(options.overrides().steady().isPresent())
            .finalThresholds(verified.thresholds())
            .build();
    RunReport report = results.report(info(), end, stoppedMicros, drones);
    warnings.addAll(report.warnings());
    return RunReportBuilder.builder(report)
        .elapsed(
            loadMicros == 0
                ? Duration.ofSeconds(results.aggregation().covered())
                : Duration.ofNanos(loadMicros * 1_000))
        .ledgers(verified.ledgers())
        .losses(lost)
        .steering(steering)
        .warnings(warnings)
        .build();
  }

  private boolean isLost(int drone) {
    return losses.stream().anyMatch(loss -> loss.drone() == drone);
  }

  private DroneResult drone(
      RunResults results,
      Totals totals,
      int number,
      Message.@Nullable FinalReport last,
      boolean intact) {
    TeamMember member = team.get(number);
    List<String> its =
        new ArrayList<>(RunEvaluator.warnings(results.aggregation().drones().get(number)));
    DroneResultBuilder drone =
        results
            .drone(number)
            .process(member.process())
            .state(intact ? DroneResult.State.COMPLETE : DroneResult.State.INCOMPLETE)
            .totals(totals);
    if (last != null) {
      drone
          .startSkewMicros(last.startSkewMicros())
          .startSkewBoundMicros(last.startSkewBoundMicros())
          .results(last.results());
      its.addAll(last.warnings());
    }
    its.forEach(warning -> warnings.add(member.name() + ": " + warning));
    return drone.warnings(its).build();
  }

  /** Returns why the run, or the load of a drone, could not go on. */
  private Optional<String> failureOf(
      LeaderStateMachine machine, RunPlan plan, Map<String, Totals> workloads) {
    List<String> failures = new ArrayList<>(machine.failure().stream().toList());
    if (ending == null) {
      plan.schedules().stream()
          .filter(schedule -> notReached(workloads, schedule) > 0)
          .forEach(schedule -> failures.addAll(schedule.tooFewRows(true)));
    }
    for (int i = 0; i < team.size(); i++) {
      Message.FinalReport last = lasts.get(i);
      if (last != null && !last.failure().isEmpty() && !isLost(i)) {
        failures.add(
            "drone %s stopped generating load: %s".formatted(team.get(i).name(), last.failure()));
      }
    }
    return failures.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", failures));
  }

  private static long notReached(Map<String, Totals> workloads, Schedule schedule) {
    return workloads.getOrDefault(schedule.workload().name(), Totals.ZERO).notReached();
  }

  private List<String> lostNames() {
    return losses.stream().map(loss -> team.get(loss.drone()).name()).toList();
  }

  private Map<String, Long> endless() {
    Map<String, Long> endless = new TreeMap<>();
    lasts
        .values()
        .forEach(last -> last.endless().forEach((name, n) -> endless.merge(name, n, Long::sum)));
    return endless;
  }

  private void addSteeringWarning() {
    List<SteeringEvent> accepted = steering.stream().filter(SteeringEvent::accepted).toList();
    if (!accepted.isEmpty()) {
      SteeringEvent first = accepted.getFirst();
      warnings.add(
          "the load was changed during the run and differs from the plan: %s commands, the first at %s s (%s, by %s)"
              .formatted(accepted.size(), first.second(), first.command(), first.by()));
    }
  }

  private void addAskedWarnings() {
    if (lasts.isEmpty()) {
      return; // unknown which parameters prepare would have read
    }
    Set<String> asked = new TreeSet<>(test.asked());
    lasts.values().forEach(last -> asked.addAll(last.asked()));
    for (String given : new TreeSet<>(options.parameters().keySet())) {
      if (!asked.contains(given)) {
        warnings.add(
            "parameter \"%s\" is not used; the test reads only %s".formatted(given, asked));
      }
    }
  }

  /** The Orca and Java versions of this process. */
  private static final class Versions {
    private Versions() {}

    static String orca() {
      Class<?> here = Versions.class;
      // In a named module, the version is on the module, not the package.
      ModuleDescriptor module = here.getModule().getDescriptor();
      @Nullable String version =
          module == null
              ? here.getPackage().getImplementationVersion()
              : module.rawVersion().orElse(null);
      return version == null ? "development" : version;
    }

    static String java() {
      return Runtime.version().toString();
    }
  }
}
