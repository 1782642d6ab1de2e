package io.orcastrike.core.internal.verdict;

import static io.orcastrike.result.internal.FaultData.fault;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Fault.Kind;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.FaultDataBuilder;
import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the faults behind a threshold. They have the figures of the whole run, so that one fault is
 * the same value whichever threshold it broke.
 */
record Causes(Measurements run) {
  private static final int MAX_MESSAGE_LENGTH = 240;

  private static final Comparator<Fault> MOST_FIRST =
      Comparator.comparingLong((Fault each) -> -each.count().orElse(0))
          .thenComparing(each -> each.workload().orElse(""))
          .thenComparing(each -> each.scenario().orElse(""));

  /** Returns the faults behind a threshold that failed, the most frequent first. */
  List<Fault> of(Threshold threshold, MetricReader reader, ThresholdResult result) {
    Stream<Fault> faults =
        switch (reader) {
          case ShareReader.Errors errors -> errors(threshold, errors.of());
          case ShareReader.FailedTime time ->
              DefaultThresholds.scenarios(run.plan().schedule(time.workload()).workload()).stream()
                  .flatMap(
                      name -> errors(threshold, new Selector(Optional.of(name), Optional.empty())));
          case ShareReader.Checks checks ->
              run.whole().checks().stream()
                  .filter(each -> each.name().equals(checks.name()))
                  .map(Causes::ofCheck);
          case ShareReader.LostConnections lost ->
              run.whole().connections().stream()
                  .filter(each -> lost.of().covers(each.scenario()))
                  .map(Causes::ofConnections);
          case ShareReader.Dropped dropped ->
              run.plan().schedules().stream()
                  .filter(each -> dropped.workloads().test(each.workload().name()))
                  .map(this::ofDrops);
          case ShareReader.Interrupted cutOff -> cutOff.unfinished(run).map(this::ofInterrupted);
          case StatisticReader values ->
              result.observedTime().stream().map(time -> tooSlow(result, time));
          case TotalReader total -> Stream.empty();
        };
    return sorted(faults);
  }

  /** Returns the errors that left a threshold on time without a successful request. */
  List<Fault> ofNoData(Threshold threshold, Selector of) {
    return threshold.metric().kind() == Threshold.Kind.LATENCY && run.select(of).succeeded() == 0
        ? sorted(errors(threshold, of))
        : List.of();
  }

  static List<Fault> sorted(Stream<Fault> faults) {
    return faults.filter(each -> each.count().orElse(1) > 0).sorted(MOST_FIRST).toList();
  }

  private static Fault tooSlow(ThresholdResult result, Duration time) {
    return fault(Kind.TOO_SLOW)
        .scenario(result.scenario())
        .step(result.step())
        .time(time)
        .since(result.firstFailedAt())
        .build();
  }

  static Fault ofCheck(CheckResult check) {
    return fault(Kind.CHECK_FAILED, check.failed(), check.failed() + check.passed())
        .scenario(check.scenario())
        .subject(check.name())
        .build();
  }

  private static Fault ofConnections(ConnectionResult connections) {
    FaultDataBuilder fault =
        fault(Kind.CONNECTIONS_LOST, connections.lost(), connections.opened())
            .scenario(connections.scenario())
            .subject(connections.protocol());
    connections.reasons().stream()
        .filter(each -> each.lost() && !each.text().equals(Stats.OTHER))
        .max(Comparator.comparingLong(ConnectionResult.Reason::count))
        .ifPresent(most -> fault.cause(most.text()).causeCount(most.count()));
    return fault.build();
  }

  Fault ofDrops(Schedule workload) {
    IterationTotals load = run.totals(workload);
    return fault(Kind.ARRIVALS_DROPPED, load.dropped().total(), load.planned())
        .workload(workload.workload().name())
        .part(load.dropped().limit())
        .build();
  }

  Fault ofInterrupted(Unfinished of) {
    long all =
        run.whole()
            .count(
                key ->
                    key.isIteration()
                        && key.workload().equals(of.workload())
                        && key.scenario().equals(of.scenario()));
    return fault(Kind.ITERATIONS_INTERRUPTED, of.interrupted(), all)
        .workload(of.workload())
        .scenario(of.scenario())
        .build();
  }

  /** Returns a fault for each selected step that had errors in the threshold's period. */
  private Stream<Fault> errors(Threshold threshold, Selector of) {
    Stats selected = run.select(of);
    List<String> steps = // a group also fails with the steps inside it
        StatsData.nodes(selected).filter(each -> each.failed() > 0).map(Stats::name).toList();
    Map<List<String>, List<ErrorGroup>> byStep = new LinkedHashMap<>();
    for (ErrorGroup error : run.whole().errors()) {
      ErrorKey key = error.key();
      if (error.lastAt().toSeconds() >= run.plan().measuredFrom()
          && of.covers(key.scenario())
          && (of.step().isEmpty() || steps.contains(key.step()))) {
        byStep
            .computeIfAbsent(List.of(key.scenario(), key.step()), any -> new ArrayList<>())
            .add(error);
      }
    }
    long from = threshold.from().toSeconds();
    long until = threshold.until().map(Duration::toSeconds).orElse(Long.MAX_VALUE);
    Predicate<ErrorGroup> inPeriod =
        it -> it.lastAt().toSeconds() >= from && it.firstAt().toSeconds() < until;
    List<Fault> faults =
        sorted(
            byStep.values().stream()
                .flatMap(
                    all -> all.stream().filter(inPeriod).limit(1).map(most -> ofStep(most, all))));
    // Errors beyond the limit on groups have no known cause.
    Kind kind = of.scope() == Selector.Scope.ITERATIONS ? Kind.ITERATIONS_FAILED : Kind.STEP_FAILED;
    Fault unexplained =
        fault(kind, selected.failed(), selected.count())
            .scenario(of.scenario())
            .step(of.step())
            .build();
    return faults.isEmpty() ? Stream.of(unexplained) : faults.stream();
  }

  /** Takes the errors of one step, and the one to name. Their counts include the warm-up. */
  private Fault ofStep(ErrorGroup named, List<ErrorGroup> errors) {
    ErrorKey key = named.key();
    Stats scenario = run.measured().scenario(key.scenario());
    long own = errors.stream().mapToLong(ErrorGroup::count).sum();
    FaultDataBuilder fault = cause(named);
    long alike =
        errors.stream()
            .filter(each -> cause(each).build().equals(fault.build()))
            .mapToLong(ErrorGroup::count)
            .sum();
    long failed;
    if (key.step().isEmpty()) {
      Stream<Stats> unnamed = // these include the groups that failed by themselves
          scenario.children().stream().filter(each -> each.kind() == Stats.Kind.UNNAMED);
      failed = Math.min(own, unnamed.mapToLong(Stats::failed).sum());
      fault.kind(Kind.ITERATIONS_FAILED).subject(key.place());
      fault.total(Math.max(failed, scenario.iterations().count()));
    } else {
      // A group's other failures are those of the steps inside it, which have their own causes.
      Stats step = scenario.step(key.step());
      failed = step.kind() == Stats.Kind.GROUP ? Math.min(own, step.failed()) : step.failed();
      fault.total(step.count());
    }
    boolean hasOneMessage = named.samples().size() == 1;
    if ((fault.build().status().isPresent() || hasOneMessage)
        && (own == failed || (own > failed && alike == own))) {
      fault.causeCount(Math.min(alike, failed));
    }
    Optional<Duration> since = errors.stream().map(ErrorGroup::firstAt).min(Duration::compareTo);
    return fault.scenario(key.scenario()).step(key.step()).count(failed).since(since).build();
  }

  /** An HTTP error is known by its number. Other codes, such as a WebSocket's, need the message. */
  private static FaultDataBuilder cause(ErrorGroup error) {
    int status = error.key().status();
    return status >= 400 && status < 600
        ? fault(Kind.STEP_FAILED).status(status)
        : fault(Kind.STEP_FAILED).cause(TextClipper.text(error.message(), MAX_MESSAGE_LENGTH));
  }
}
