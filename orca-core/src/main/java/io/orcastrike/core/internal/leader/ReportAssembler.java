package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Target;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.LoadDescription;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.load.SteadyLoad;
import io.orcastrike.core.internal.loader.OrcaVersion;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Loss;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.RunSettings;
import io.orcastrike.core.internal.protocol.TeamMember;
import io.orcastrike.core.internal.recorder.CalledTargets;
import io.orcastrike.core.internal.recorder.UnsentSteps;
import io.orcastrike.core.internal.verdict.RunEnd;
import io.orcastrike.core.internal.verdict.RunEndBuilder;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.core.internal.verdict.Verified;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.DroneResultDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.SmokeRules;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles the report of a run.
 *
 * <p>Used by one thread at a time: the leader's.
 */
final class ReportAssembler {
  private static final Logger LOG = LoggerFactory.getLogger(ReportAssembler.class);
  private static final int MAX_NAMED_DRONES = 3;

  private final String runId;
  private final TestLifecycle test;
  private final RunSettings settings;
  private final Instant createdAt;
  private final List<Fault> warnings = new ArrayList<>();
  private @Nullable StopReason ending;
  private @Nullable StopReason failure;
  private Optional<String> refusal = Optional.empty();
  private Verified verified = Verified.NOTHING;

  /** Creates the assembler of a run, which counts as started now unless its load starts. */
  ReportAssembler(String runId, TestLifecycle test, Instant now) {
    this.runId = runId;
    this.test = test;
    this.settings = test.settings();
    this.createdAt = now;
  }

  /** Records a failure that prevents the run from proceeding. */
  void fail(StopReason reason) {
    failure = reason;
  }

  /** Records an exception that stopped the leader. */
  void fail(Exception thrown) {
    Throwable masked = test.mask().exception(thrown);
    LOG.error("the run failed unexpectedly", masked);
    fail(StopReason.crashed("the run failed unexpectedly: " + masked));
  }

  /** Records why a drone does not take part. The first reason wins. */
  void refused(String drone, String reason) {
    refusal = refusal.or(() -> Optional.of(drone + ": " + reason));
  }

  /**
   * Records why the state machine started no load, unless the leader itself has failed.
   *
   * @param unsent why the leader's last message was not sent, if it was not
   * @param isLocal whether the drones are the run's own, so that none can be missing
   */
  void notStarted(LeaderStateMachine machine, Optional<IOException> unsent, boolean isLocal) {
    if (failure != null) {
      return;
    }
    if (isLocal) {
      fail(StopReason.notPrepared(refusal.or(machine::failure).orElse("")));
    } else if (machine.prepareFailed()) {
      fail(StopReason.notPrepared(machine.failure().orElse("")));
    } else if (unsent.isPresent() && !isEnding()) {
      unreachable(unsent.get());
    } else {
      fail(StopReason.tooFewDrones(machine.failure().orElse("")));
    }
  }

  /** Records that no load started because the transport does not work. */
  void unreachable(IOException cause) {
    fail(StopReason.tooFewDrones(test.mask().apply(cannotReachDrones(cause))));
  }

  static String cannotReachDrones(IOException cause) {
    return "cannot reach the drones: " + (cause.getMessage() == null ? cause : cause.getMessage());
  }

  /** Records why the run ends early. The first reason wins. */
  void ending(StopReason given) {
    if (ending == null) {
      ending = given;
    }
  }

  /** Returns why the run ends early or cannot proceed, if so. */
  Optional<StopReason> earlyEnd() {
    return Optional.ofNullable(ending != null ? ending : failure);
  }

  boolean isEnding() {
    return ending != null;
  }

  void warn(Fault.Topic topic, String text) {
    warn(new Fault.Message(topic, text));
  }

  void warn(Fault fault) {
    warnings.add(fault);
  }

  void verified(Verified outcome) {
    verified = outcome;
  }

  RunInfo info(Optional<RunningLoad> load) {
    RunSettings masked = test.maskedSettings();
    Launch launch = masked.launch();
    return RunInfoData.builder(runId, test.plan().plan().name())
        .targets(targets(load))
        .test(settings.test())
        .load(LoadDescription.of(test.plan()))
        .peak(LoadDescription.peak(load.map(RunningLoad::plan).orElse(test.plan())))
        .lock(settings.lock())
        .startedAt(load.map(RunningLoad::startedAt).orElse(createdAt))
        .planned(test.plan().duration())
        .seed(settings.overrides().seed())
        .settings(settings.overrides().settings().given())
        .isTrial(settings.overrides().steady().isPresent())
        .isSmoke(settings.smokeFailures().isPresent())
        .parameters(masked.parameters())
        .tags(settings.tags())
        .launch(SteadyLoad.suits(test.plan().plan()) ? launch : launch.withoutSearch())
        .note(settings.note())
        .traceUrl(Optional.of(settings.traceUrl()).filter(url -> !url.isEmpty()))
        .maxLag(settings.maxLag())
        .drones(load.map(RunningLoad::names).orElse(List.of()))
        .orcaVersion(OrcaVersion.ofHost().orElse("development"))
        .javaVersion(Runtime.version().toString())
        .build();
  }

  /** Returns the services that were called, and then the other targets that the plan declares. */
  private List<String> targets(Optional<RunningLoad> load) {
    CalledTargets called = new CalledTargets();
    load.stream()
        .flatMap(running -> running.finalReports().values().stream())
        .flatMap(last -> last.targets().stream())
        .forEach(called::add);
    Stream<String> declared =
        test.plan().plan().targets().stream()
            .filter(target -> !called.includes(target))
            .map(Target::toString)
            .map(test.mask());
    return Stream.concat(called.names(test.mask()).stream(), declared).toList();
  }

  /** Builds the report. Without a load, an ending or a failure must have been recorded. */
  RunReport build(Optional<RunningLoad> load) {
    load.ifPresent(this::addLossWarnings);
    load.ifPresent(this::addAskedWarnings);
    RunReport report = load.map(this::full).orElseGet(this::withoutLoad);
    List<Threshold> planned = load.map(it -> it.plan().plan().thresholds()).orElse(List.of());
    return report.info().isSmoke()
        ? SmokeRules.apply(report, settings.smokeFailures().orElseThrow(), planned)
        : report;
  }

  private RunReport withoutLoad() {
    // A stop request comes first: it interrupts the preparation, which then fails as well.
    StopReason cause = earlyEnd().orElseThrow();
    return RunReportData.builder(info(Optional.empty()), cause.verdict())
        .faults(Stream.concat(Stream.of(cause.fault()), warnings.stream()).toList())
        .build();
  }

  private RunReport full(RunningLoad load) {
    RunResults results = load.results();
    LeaderStateMachine machine = load.machine();
    Map<Integer, Message.FinalReport> lasts = load.finalReports();
    List<DroneResult> drones = new ArrayList<>();
    boolean complete = true;
    long loadMicros = 0;
    List<DroneAggregator> received = results.aggregation().drones();
    IntPredicate agrees = i -> lasts.containsKey(i) && received.get(i).agrees(lasts.get(i).sums());
    IterationBalance balance =
        new IterationBalance(
            load.plan(),
            received.stream().map(DroneAggregator::sums).toList(),
            agrees,
            lasts,
            machine.losses());
    for (int i = 0; i < load.team().size(); i++) {
      Message.FinalReport last = lasts.get(i);
      boolean intact = agrees.test(i) && machine.isContiguous(i);
      complete &= intact;
      if (last != null) {
        loadMicros = Math.max(loadMicros, last.loadMicros());
      }
      drones.add(drone(load, i, balance.drone(i), intact));
    }
    addDroneWarnings(drones);
    List<String> unsent = lasts.values().stream().flatMap(last -> last.unsent().stream()).toList();
    if (!unsent.isEmpty()) {
      warnings.add(UnsentSteps.fault(unsent));
    }
    addMachineWarning(load);
    Map<String, IterationTotals> workloads = balance.workloads();
    // Once the load has begun, a failure comes first: a stop request does not explain it.
    RunEnd end =
        RunEndBuilder.builder()
            .ending(Optional.ofNullable(failure != null ? failure : ending).or(load::mistake))
            .failure(failureOf(load, workloads))
            .complete(complete)
            .lost(machine.losses().stream().map(loss -> drones.get(loss.drone())).toList())
            .workloads(workloads)
            .endless(endless(lasts.values()))
            .isTrial(settings.overrides().steady().isPresent())
            .verified(verified)
            .losses(load.lost())
            .loadTime(
                loadMicros == 0 ? Optional.empty() : Optional.of(Durations.ofMicros(loadMicros)))
            .reported(warnings)
            .build();
    return withHeldThreads(results.report(info(Optional.of(load)), end, drones), load);
  }

  private void addMachineWarning(RunningLoad load) {
    Map<Integer, Double> busy = new HashMap<>();
    load.finalReports().forEach((i, last) -> last.machineBusy().ifPresent(it -> busy.put(i, it)));
    Optional<String> only =
        busy.keySet().stream().findAny().filter(_ -> busy.size() == 1).map(load.names()::get);
    if (!busy.isEmpty()) {
      warnings.add(new Fault.MachineBusy(Collections.max(busy.values()), only));
    }
  }

  /** Adds why a frozen drone was late, if the run did not pass and the drone has a sign. */
  private static RunReport withHeldThreads(RunReport report, RunningLoad load) {
    if (report.verdict() != Verdict.INVALID && report.verdict() != Verdict.FAILED) {
      return report;
    }
    List<Fault> faults = new ArrayList<>(report.faults());
    for (Fault.DroneFrozen frozen : report.faults(Fault.DroneFrozen.class)) {
      Message.FinalReport last = load.finalReports().get(load.names().indexOf(frozen.drone()));
      if (last == null) {
        continue;
      }
      Message.HeldThreads it = last.held();
      if (it != null && (it.hostsService() || last.machineBusy().isEmpty())) {
        faults.add(
            new Fault.ThreadsHeld(frozen.drone(), it.hostsService(), it.busy(), it.carriers()));
      }
    }
    return RunReportData.toBuilder(report).faults(faults).build();
  }

  private DroneResult drone(RunningLoad load, int number, IterationTotals totals, boolean intact) {
    RunResults results = load.results();
    TeamMember member = load.team().get(number);
    Message.FinalReport last = load.finalReports().get(number);
    DroneResultDataBuilder drone =
        results
            .drone(number)
            .process(member.process())
            .orcaVersion(Optional.of(member.version()).filter(version -> !version.isEmpty()))
            .state(intact ? DroneResult.State.COMPLETE : DroneResult.State.INCOMPLETE)
            .iterationTotals(totals);
    if (last != null) {
      drone
          .startSkewMicros(OptionalLong.of(last.startSkewMicros()))
          .startSkewBoundMicros(OptionalLong.of(last.startSkewBoundMicros()))
          .setup(last.setup())
          .results(last.results())
          .warnings(last.warnings());
    }
    return drone.build();
  }

  /** Adds each of the drones' warnings once, with the names of the drones that gave it. */
  private void addDroneWarnings(List<DroneResult> drones) {
    Map<String, List<String>> givenBy = new LinkedHashMap<>();
    for (DroneResult drone : drones) {
      for (String text : new LinkedHashSet<>(drone.warnings())) {
        givenBy.computeIfAbsent(text, _ -> new ArrayList<>()).add(drone.name());
      }
    }
    givenBy.forEach((text, names) -> warn(Fault.Topic.DRONE, listed(names) + ": " + text));
  }

  private static String listed(List<String> names) {
    int more = names.size() - MAX_NAMED_DRONES;
    return more <= 0
        ? String.join(", ", names)
        : "%s and %s"
            .formatted(
                String.join(", ", names.subList(0, MAX_NAMED_DRONES)),
                Formats.plural(more, "more drone"));
  }

  /** Returns why the run, or the load of a drone, could not go on. */
  private Optional<String> failureOf(RunningLoad load, Map<String, IterationTotals> workloads) {
    List<String> failures = new ArrayList<>(load.machine().failure().stream().toList());
    if (ending == null) {
      load.plan().schedules().stream()
          .filter(schedule -> notReached(workloads, schedule) > 0)
          .forEach(schedule -> failures.addAll(schedule.rowsRanOut(load.team().size())));
    }
    List<Integer> lost = load.machine().losses().stream().map(Loss::drone).toList();
    Map<String, List<String>> stopped = new LinkedHashMap<>();
    for (int i = 0; i < load.team().size(); i++) {
      Message.FinalReport last = load.finalReports().get(i);
      if (last != null && !last.failure().isEmpty() && !lost.contains(i)) {
        stopped.computeIfAbsent(last.failure(), _ -> new ArrayList<>()).add(load.names().get(i));
      }
    }
    stopped.forEach(
        (why, names) ->
            failures.add(
                "%s stopped generating load: %s"
                    .formatted(
                        names.size() == 1
                            ? "drone " + names.getFirst()
                            : Formats.plural(names.size(), "drone"),
                        why)));
    return failures.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", failures));
  }

  private static long notReached(Map<String, IterationTotals> workloads, Schedule schedule) {
    return workloads.getOrDefault(schedule.name(), IterationTotals.ZERO).notReached();
  }

  private static Map<String, Long> endless(Collection<Message.FinalReport> lasts) {
    Map<String, Long> endless = new TreeMap<>();
    lasts.forEach(last -> last.endless().forEach((name, n) -> endless.merge(name, n, Long::sum)));
    return endless;
  }

  /**
   * Lost drones are named first, since they may explain the other warnings. A loss that ended the
   * run is its reason instead.
   */
  private void addLossWarnings(RunningLoad load) {
    warnings.addAll(
        0,
        IntStream.range(0, load.lost().size())
            .filter(i -> settings.losses().canContinue(i + 1, load.team().size()))
            .mapToObj(load.lost()::get)
            .map(
                loss ->
                    new Fault.Message(
                        Fault.Topic.RUN,
                        "drone %s was lost: %s".formatted(loss.drone(), loss.reason())))
            .toList());
  }

  private void addAskedWarnings(RunningLoad load) {
    Collection<Message.FinalReport> lasts = load.finalReports().values();
    if (lasts.isEmpty()) {
      return; // unknown which parameters prepare would have read
    }
    test.unusedParameters(lasts.stream().flatMap(last -> last.asked().stream()).toList())
        .forEach(text -> warn(Fault.Topic.TEST, text));
  }
}
