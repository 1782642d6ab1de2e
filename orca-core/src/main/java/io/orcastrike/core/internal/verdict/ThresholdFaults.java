package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.Grace;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.period.Spans;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the faults behind a threshold. They have the figures of the whole run, so that one fault is
 * the same value whichever threshold it broke.
 */
record ThresholdFaults(Measurements run) {
  private static final int MAX_MESSAGE_LENGTH = 240;

  private static final Comparator<Rank> MOST_FIRST =
      Comparator.comparingLong((Rank each) -> -each.count)
          .thenComparing(Rank::workload)
          .thenComparing(Rank::scenario);

  /** What faults are sorted by. */
  private record Rank(long count, String workload, String scenario) {
    static Rank of(Fault fault) {
      return switch (fault) {
        case Fault.StepFailed it -> new Rank(it.failed(), "", it.place().scenario());
        case Fault.IterationsFailed it -> new Rank(it.failed(), "", it.place().scenario());
        case Fault.CheckFailed it -> new Rank(it.failed(), "", "");
        case Fault.ConnectionsLost it -> new Rank(it.lost(), "", it.scenario());
        case Fault.ArrivalsDropped it -> new Rank(it.dropped(), it.workload(), "");
        case Fault.IterationsInterrupted it ->
            new Rank(it.interrupted(), it.workload(), it.scenario());
        default -> new Rank(1, "", "");
      };
    }
  }

  /** Returns the faults behind a threshold that failed, the most frequent first. */
  List<Fault> of(Threshold threshold, MetricReader reader) {
    Stream<Fault> faults =
        switch (reader) {
          case ShareReader.Errors errors -> errors(threshold, errors.of());
          case ShareReader.FailedTime time ->
              Selection.scenarios(run.plan().schedule(time.workload()).workload()).stream()
                  .flatMap(
                      name -> errors(threshold, new Selector(Optional.of(name), Optional.empty())));
          case ShareReader.Checks checks -> Stream.of(ofCheck(checks.counted(run)));
          case ShareReader.LostConnections lost ->
              run.whole().connections().stream()
                  .filter(each -> lost.of().covers(each.scenario()))
                  .map(ThresholdFaults::ofConnections);
          case ShareReader.Dropped dropped ->
              run.plan().schedules().stream()
                  .filter(each -> dropped.workloads().test(each.name()))
                  .map(this::ofDrops);
          case ShareReader.Interrupted cutOff -> cutOff.unfinished(run).map(this::ofInterrupted);
          case StatisticReader _ -> Stream.empty();
          case TotalReader _ -> Stream.empty();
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
    return faults
        .filter(each -> Rank.of(each).count > 0)
        .sorted(Comparator.comparing(Rank::of, MOST_FIRST))
        .toList();
  }

  /**
   * Returns the failures of a step, or of a scenario's requests, when only their counts are known.
   */
  private static Fault withoutCause(Fault.Place place, Stats calls) {
    return new Fault.StepFailed(
        place, calls.failed(), calls.count(), Optional.empty(), Optional.empty());
  }

  /** Returns a fault for each step of a scenario that had errors. */
  Stream<Fault> ofScenario(String name) {
    Metric.ErrorRate errors = Metric.errorRate().scenario(name);
    return errors(errors.atMost(0), Inspection.selector(errors));
  }

  /** Returns the step that a fault is about; empty if it is about none. */
  static String stepOf(Fault fault) {
    return switch (fault) {
      case Fault.StepFailed it -> it.place().step();
      case Fault.Slowdown it -> it.place().step();
      default -> "";
    };
  }

  static Fault ofCheck(CheckResult check) {
    return new Fault.CheckFailed(check.name(), check.failed(), check.failed() + check.passed());
  }

  static Fault ofConnections(ConnectionResult connections) {
    Optional<Fault.Cause> cause =
        connections.reasons().stream()
            .filter(each -> each.lost() && !each.text().equals(Stats.OTHER))
            .max(Comparator.comparingLong(ConnectionResult.Reason::count))
            .map(
                most ->
                    new Fault.Cause(
                        OptionalInt.empty(), most.text(), OptionalLong.of(most.count())));
    return new Fault.ConnectionsLost(
        connections.scenario(),
        connections.protocol(),
        connections.lost(),
        connections.opened(),
        cause);
  }

  Fault ofDrops(Schedule workload) {
    IterationTotals load = run.totals(workload);
    String name = workload.name();
    Fault.DefaultLimit own =
        new Fault.DefaultLimit(Schedule.DEFAULT_LIMIT, Schedule.DEFAULT_LIMIT_WITH_PAUSES);
    return new Fault.ArrivalsDropped(
        name,
        load.dropped().total(),
        load.planned(),
        load.dropped().limit(),
        workload.hasDefaultLimit() ? Optional.of(own) : Optional.empty(),
        run.hadWarmUp(name));
  }

  Fault.IterationsInterrupted ofInterrupted(Unfinished of) {
    long all =
        run.whole()
            .count(
                key ->
                    key.isIteration()
                        && key.workload().equals(of.workload())
                        && key.scenario().equals(of.scenario()));
    boolean hasConnections =
        of.withAnswers() == 0
            && run.whole().connections().stream()
                .anyMatch(each -> each.scenario().equals(of.scenario()));
    long longest = run.whole().longestSuccess((_, name) -> name.equals(of.scenario())).orElse(0);
    long micros = of.interruptedMicros() / Math.max(1, of.interrupted());
    boolean areOverdue =
        longest == 0
            ? journey(of) == Fault.Journey.ARRIVAL && micros * 1_000 >= Grace.JOURNEY
            : Grace.isOverdue(micros, longest);
    return new Fault.IterationsInterrupted(
        of.workload(),
        of.scenario(),
        of.interrupted(),
        all,
        journey(of),
        hasConnections,
        areOverdue);
  }

  private Fault.Journey journey(Unfinished of) {
    Schedule workload = run.plan().schedule(of.workload());
    if (!workload.hasArrivals()) {
      return of.looping() > 0 ? Fault.Journey.LOOP : Fault.Journey.USER;
    }
    return workload.profile().bounds().grace().isEmpty()
            && workload.grace().period() < Grace.JOURNEY
        ? Fault.Journey.ARRIVAL_SHORT_OF_TIME
        : Fault.Journey.ARRIVAL;
  }

  /** Returns a fault for each selected step that had errors in the threshold's period. */
  private Stream<Fault> errors(Threshold threshold, Selector of) {
    Stats selected = run.select(of);
    List<String> steps = // a group also fails with the steps inside it
        StatsData.nodes(selected).filter(each -> each.failed() > 0).map(Stats::name).toList();
    Map<List<String>, List<ErrorGroup>> byStep = new LinkedHashMap<>();
    for (ErrorGroup error : run.whole().errors()) {
      ErrorKey key = error.key();
      if (mayBeMeasured(error)
          && of.covers(key.scenario())
          && (of.step().isEmpty() || steps.contains(key.step()))) {
        byStep
            .computeIfAbsent(List.of(key.scenario(), key.step()), _ -> new ArrayList<>())
            .add(error);
      }
    }
    long from = threshold.from().toSeconds();
    long until = threshold.until().map(Duration::toSeconds).orElse(Long.MAX_VALUE);
    Predicate<ErrorGroup> inPeriod =
        it -> it.lastAt().toSeconds() >= from && it.firstAt().toSeconds() < until;
    Comparator<ErrorGroup> byCount =
        Comparator.comparingDouble(it -> Spans.count(it.spans(), from, until));
    Stream<Fault> explained =
        byStep.values().stream()
            .flatMap(
                all ->
                    all.stream()
                        .filter(inPeriod)
                        .max(byCount)
                        .map(most -> ofStep(most, all))
                        .stream());
    boolean lacksGroups =
        run.whole().errors().stream()
            .filter(inPeriod)
            .anyMatch(it -> it.key().equals(ErrorKey.OTHER));
    List<Fault> faults =
        sorted(
            lacksGroups && of.step().isEmpty()
                ? Stream.concat(explained, withoutGroup(of, byStep.keySet()))
                : explained);
    // Errors beyond the limit on groups have no known cause.
    Fault.Place place = run.place(of.scenario().orElse(""), of.step().orElse(""));
    Fault unexplained =
        of.scope() == Selector.Scope.ITERATIONS
            ? new Fault.IterationsFailed(
                place, "", selected.failed(), selected.count(), Optional.empty(), Optional.empty())
            : withoutCause(place, selected);
    return faults.isEmpty() ? Stream.of(unexplained) : faults.stream();
  }

  /** Tells whether a group's last second reaches beyond the warm-up of its scenario. */
  private boolean mayBeMeasured(ErrorGroup error) {
    Selector scenario = new Selector(Optional.of(error.key().scenario()), Optional.empty());
    long warmUpEnd =
        Selection.workloads(run.plan(), scenario).stream()
            .mapToLong(Schedule::warmUpEnd)
            .min()
            .orElse(0);
    return error.lastAt().plusSeconds(1).toNanos() > warmUpEnd;
  }

  /**
   * Returns a fault for each selected request whose errors were all beyond the limit on groups.
   *
   * @param grouped the scenarios and steps that have a group
   */
  private Stream<Fault> withoutGroup(Selector of, Set<List<String>> grouped) {
    return run.measured().children().stream()
        .filter(scenario -> of.covers(scenario.name()))
        .flatMap(
            scenario ->
                scenario.requests().stream()
                    .filter(each -> !grouped.contains(List.of(scenario.name(), each.name())))
                    .map(each -> withoutCause(run.place(scenario.name(), each.name()), each)));
  }

  /** Takes the errors of one step, and the one to name. Their counts include the warm-up. */
  private Fault ofStep(ErrorGroup named, List<ErrorGroup> errors) {
    ErrorKey key = named.key();
    Stats scenario = run.measured().scenario(key.scenario());
    Fault.Place place = run.place(key.scenario(), key.step());
    long own = errors.stream().mapToLong(ErrorGroup::count).sum();
    Optional<Duration> since = errors.stream().map(ErrorGroup::firstAt).min(Duration::compareTo);
    if (key.step().isEmpty()) {
      Stream<Stats> unnamed = // these include the groups that failed by themselves
          scenario.children().stream().filter(each -> each.kind() == Stats.Kind.UNNAMED);
      long failed = Math.min(own, unnamed.mapToLong(Stats::failed).sum());
      return new Fault.IterationsFailed(
          place,
          key.place(),
          failed,
          Math.max(failed, scenario.iterations().count()),
          cause(named, errors, failed),
          since);
    }
    // A group's other failures are those of the steps inside it, which have their own causes.
    Stats step = scenario.step(key.step());
    long failed = step.kind() == Stats.Kind.GROUP ? Math.min(own, step.failed()) : step.failed();
    return new Fault.StepFailed(place, failed, step.count(), cause(named, errors, failed), since);
  }

  /**
   * Returns the cause of one group of errors, with its part of the measured failures if that is
   * known.
   */
  private static Optional<Fault.Cause> cause(
      ErrorGroup named, List<ErrorGroup> errors, long failed) {
    Fault.Cause cause = cause(named);
    long all = errors.stream().mapToLong(ErrorGroup::count).sum();
    long alike =
        errors.stream()
            .filter(each -> cause(each).equals(cause))
            .mapToLong(ErrorGroup::count)
            .sum();
    boolean isCounted =
        (cause.status().isPresent() || named.samples().size() == 1)
            && (all == failed || (all > failed && alike == all));
    return Optional.of(
            isCounted
                ? new Fault.Cause(
                    cause.status(), cause.message(), OptionalLong.of(Math.min(alike, failed)))
                : cause)
        .filter(it -> it.status().isPresent() || !it.message().isEmpty());
  }

  /** An HTTP error is known by its number. Other codes, such as a WebSocket's, need the message. */
  private static Fault.Cause cause(ErrorGroup error) {
    int status = error.key().status();
    return status >= 400 && status < 600
        ? new Fault.Cause(OptionalInt.of(status), "", OptionalLong.empty())
        : new Fault.Cause(
            OptionalInt.empty(),
            TextClipper.text(error.message(), MAX_MESSAGE_LENGTH),
            OptionalLong.empty());
  }
}
