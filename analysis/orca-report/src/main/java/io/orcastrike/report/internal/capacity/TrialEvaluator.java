package io.orcastrike.report.internal.capacity;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.load.SteadyLoad;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.report.internal.format.LoadScale;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Load;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.WorkloadResult;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import io.orcastrike.result.internal.wording.ReportedFaults;
import io.orcastrike.result.internal.wording.Symptoms;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evaluates a run at a steady load as a trial.
 *
 * <p>Immutable.
 *
 * @param plan the plan whose load is searched
 * @param journey what was known of the iterations when the run began
 */
public record TrialEvaluator(Plan plan, Journey journey) {
  /**
   * A trial fails if a larger share of its arrivals is dropped at the plan's own in-flight limit.
   * This is the same share that a drone itself may drop.
   */
  private static final double MAX_AT_LIMIT = 0.001;

  /** If a drone was frozen for a larger share of a trial, its times are mostly Orca's. */
  private static final double MAX_FROZEN = 0.5;

  /** Returns the unit in which the load of a plan is searched. */
  public static LoadUnit unit(Plan plan) {
    return SteadyLoad.varied(plan).getFirst().profile() instanceof Users
        ? LoadUnit.USERS
        : LoadUnit.ARRIVALS_PER_SECOND;
  }

  /** Returns the plan's highest load, of the workloads that a search varies. */
  public Load planned() {
    double highest = SteadyLoad.highest(plan);
    return SteadyLoad.varied(plan).getFirst().profile() instanceof ArrivalRate rate
        ? new Load(new Rate(highest, rate.start().unit()), 0)
        : Load.NONE.with(0, (long) highest);
  }

  /** Returns the trial at a load, or empty if the run did not take place as planned. */
  public Optional<Trial> of(double load, RunReport report) {
    List<ReportedFault> behind =
        Stream.concat(dropsAtLimit(report), report.faults().stream().filter(this::isShortfall))
            .map(each -> new ReportedFault(report, each))
            .toList();
    List<ReportedFault> reasons = new ReportedFaults(report).reasons();
    return switch (report.verdict()) {
      case PASSED ->
          Optional.of(
              behind.isEmpty()
                  ? trial(load, report, Outcome.PASSED, behind)
                  : failure(load, report, behind));
      case FAILED -> Optional.of(failure(load, report, reasons));
      case INCONCLUSIVE, INVALID ->
          Optional.of(
              brokeLimits(report)
                  ? failure(load, report, reasons)
                  : trial(load, report, Outcome.INVALID, reasons));
      case INTERNAL_ERROR,
          USAGE,
          NO_QUORUM,
          NOT_PREPARED,
          NOT_COMPLETED,
          INTERRUPTED,
          TERMINATED,
          SMOKE_OK,
          SMOKE_BROKEN ->
          Optional.empty();
    };
  }

  /** A load at which the test itself breaks a limit is an upper bound too. */
  private static boolean brokeLimits(RunReport report) {
    return report.verdict() == Verdict.FAILED || Symptoms.of(report).blamesTest();
  }

  /** A trial that was mostly frozen is no upper bound, unless it had errors or wrong data. */
  private Trial failure(double load, RunReport report, List<ReportedFault> reasons) {
    List<ReportedFault> frozen =
        report.faults(Fault.DroneFrozen.class).stream()
            .filter(it -> it.share() > MAX_FROZEN)
            .map(it -> new ReportedFault(report, it))
            .toList();
    if (frozen.isEmpty() || Symptoms.of(report).hadWrongResults()) {
      return trial(load, report, Outcome.FAILED, reasons);
    }
    return trial(
        load, report, Outcome.INVALID, Stream.concat(frozen.stream(), reasons.stream()).toList());
  }

  /**
   * Returns the end of the search if a run's arrivals outlasted the wait for them. Their length is
   * then unknown, so no trial could let their load build up.
   */
  public Optional<EarlyEnd> outlasted(RunReport report) {
    if (unit(plan) == LoadUnit.USERS
        || journey.length().isPositive()
        || !journeyOf(report).isCutOff()) {
      return Optional.empty();
    }
    String reason =
        "journeys were cut off, so their length is unknown; set grace(...) to the length of the"
            + " longest journey";
    return Optional.of(new EarlyEnd(report, Verdict.NOT_COMPLETED, Optional.of(reason)));
  }

  /** Users who fall behind their pace, or who leave, have not passed at that load. */
  private boolean isShortfall(Fault fault) {
    return switch (fault) {
      case Fault.PaceMissed it -> searched().contains(it.workload());
      case Fault.UsersLeft it -> searched().contains(it.workload());
      default -> false;
    };
  }

  /** Returns what a run shows of the iterations. An overload distorts the length of a visit. */
  public Journey journeyOf(RunReport report) {
    if (unit(plan) == LoadUnit.USERS) {
      return Journey.ofUsers(
          report, scenarios(), longest(Users::pacing), longest(TrialEvaluator::meanPause));
    }
    Journey seen = Journey.of(report, scenarios());
    return hasCoped(report) ? seen : new Journey(Duration.ZERO, seen.requests());
  }

  private Duration longest(Function<Users, Duration> time) {
    return SteadyLoad.varied(plan).stream()
        .map(each -> time.apply((Users) each.profile()))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static Duration meanPause(Users users) {
    return users
        .pause()
        .map(each -> each.min().plus(each.max()).dividedBy(2))
        .orElse(Duration.ZERO);
  }

  /** Tells whether a run failed only because there was nothing to judge. */
  public boolean lacksData(RunReport report) {
    return brokeLimits(report) && hasCoped(report) && failures(report).findAny().isEmpty();
  }

  /**
   * Tells whether the target coped with a run. Thresholds on totals may still have failed because
   * too little had happened when it ended.
   */
  private boolean hasCoped(RunReport report) {
    boolean isUnfinished =
        brokeLimits(report)
            && report.faults(Fault.LoadNotGenerated.class).isEmpty()
            && report.faults(Fault.WorkloadAbandoned.class).isEmpty()
            && failures(report).allMatch(Inspection::isTotal);
    return (report.verdict() == Verdict.PASSED || isUnfinished)
        && dropsAtLimit(report).findAny().isEmpty();
  }

  private static Stream<Threshold.Kind> failures(RunReport report) {
    return report.thresholds().stream()
        .filter(threshold -> threshold.state() == ThresholdResult.State.FAILED)
        .map(ThresholdResult::kind);
  }

  private Trial trial(double load, RunReport report, Outcome outcome, List<ReportedFault> reasons) {
    Distribution successes = report.measured().timesMicros();
    return TrialDataBuilder.builder()
        .load(load)
        .offered(new LoadScale(planned()).of(load))
        .achieved(
            unit(plan) == LoadUnit.USERS ? report.measured().throughput() : achieved(load, report))
        .p50Micros(successes.percentile(50))
        .p95Micros(successes.percentile(95))
        .p99Micros(successes.percentile(99))
        .errorRate(report.measured().errorRate())
        .outcome(outcome)
        .thresholds(judged(report))
        .reasons(
            reasons.stream()
                .filter(each -> each.part() != Part.LIMIT && each.part() != Part.TESTED)
                .map(ReportedFault::text)
                .toList())
        .faults(reasons.stream().flatMap(each -> each.faults().stream()).distinct().toList())
        .runId(report.info().runId())
        .build();
  }

  /** Returns the iterations per second that started, and that the target handled in time. */
  private OptionalDouble achieved(double rate, RunReport report) {
    // An overload stretches journeys, so that hardly any end although the target is busy.
    boolean byRequests = journey.length().isPositive() && journey.requests() > 1;
    double ended =
        scenarios().stream()
            .map(report.measured()::scenario)
            .map(requests -> byRequests ? requests : requests.iterations())
            .mapToLong(each -> each.count() - each.afterLoad())
            .sum();
    double served =
        ended
            / (byRequests ? journey.requests() : 1)
            / Durations.seconds(report.rates().loadTime());
    return report.rates().startedPerSecond().stream()
        .map(started -> Math.min(Math.min(rate, started), served))
        .findAny();
  }

  private Set<String> searched() {
    return SteadyLoad.varied(plan).stream().map(Workload::name).collect(Collectors.toSet());
  }

  private Set<String> scenarios() {
    return SteadyLoad.varied(plan).stream()
        .flatMap(workload -> workload.scenarios().stream())
        .map(WeightedScenario::name)
        .collect(Collectors.toSet());
  }

  private static List<ThresholdResult> judged(RunReport report) {

    return report.thresholds().stream()
        .filter(
            each ->
                each.origin() == ThresholdResult.Origin.PLAN
                    || ThresholdResults.isBreach(report, each))
        .toList();
  }

  /** Leaves out Orca's default limit, which says nothing about the target. */
  private Stream<Fault.ArrivalsDropped> dropsAtLimit(RunReport report) {
    List<Fault.ArrivalsDropped> drops = new ArrayList<>();
    for (Workload workload : Inspection.workloads(plan)) {
      WorkloadResult result = report.workloads().get(workload.name());
      if (result != null
          && workload.profile() instanceof ArrivalRate rate
          && rate.maxInFlight() > 0) {
        long atLimit = result.iterationTotals().dropped().limit();
        drops.add(
            new Fault.ArrivalsDropped(
                workload.name(),
                atLimit,
                result.iterationTotals().planned(),
                atLimit,
                Optional.empty(),
                false));
      }
    }
    boolean isFull =
        (double) drops.stream().mapToLong(Fault.ArrivalsDropped::atLimit).sum()
            > MAX_AT_LIMIT
                * (double) drops.stream().mapToLong(Fault.ArrivalsDropped::planned).sum();
    return drops.stream().filter(each -> isFull && each.atLimit() > 0);
  }
}
