package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Users;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.api.internal.PathIds;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RedirectResult;
import io.orcastrike.result.RedirectResult.Destination;
import io.orcastrike.result.Stats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what a reader of the result should know, whatever the verdict. */
record Warnings(Measurements run) {
  /** Now and then, a healthy server closes an idle connection just as a request arrives. */
  private static final int MIN_UNANSWERED = 5;

  private static final double MIN_PACE = 0.8;

  /** So many starts can be missing only because of where the measured load begins and ends. */
  private static final int STARTS_BY_CHANCE = 2;

  /**
   * A smaller share of redirects, such as one for each user's first visit, barely moves a figure.
   */
  private static final double MIN_REDIRECTED = 0.01;

  /** The share of a request's unexpected redirects that must end at one path. */
  private static final double ONE_DESTINATION = 0.9;

  /**
   * Returns all warnings.
   *
   * @param isValid whether the drones generated the load
   */
  List<Fault> all(RunEnd end, boolean isValid) {
    List<Fault> faults = new ArrayList<>(end.isRegular() && isValid ? interrupted() : List.of());
    if (end.isRegular() && end.complete()) {
      faults.addAll(missedPace());
      faults.addAll(usedUpShares());
      faults.addAll(withoutSteps());
      faults.addAll(neverRan());
      // A failed iteration may end before the exempted step.
      if (run.measured().iterations().succeeded() > 0) {
        faults.addAll(RecordedNames.of(run.whole()).unknownExemptions(run.plan()));
      }
    }
    if (end.complete()) { // a request and its redirect may be in different snapshots
      someRedirected().ifPresent(faults::add);
    }
    retries().ifPresent(faults::add);
    faults.addAll(endedHolds());
    duplicateReplies().ifPresent(faults::add);
    return faults;
  }

  /** Finds the workloads whose users reached less than 80% of their pace. */
  List<Fault> missedPace() {
    List<Fault> faults = new ArrayList<>();
    for (Schedule workload : run.plan().schedules()) {
      double planned = workload.pacing() == 0 ? 0 : plannedForStaying(workload);
      long started = run.totals(workload).started();
      if (started < Math.min(MIN_PACE * planned, planned - STARTS_BY_CHANCE)) {
        faults.add(
            new Fault.PaceMissed(
                workload.name(),
                started,
                Math.round(planned),
                Duration.ofNanos(workload.pacing())));
      }
    }
    return faults;
  }

  /** Returns the planned starts of paced users, as if those who left had never been there. */
  private double plannedForStaying(Schedule workload) {
    long left = run.usersLeft(workload).map(Fault.UsersLeft::left).orElse(0L);
    double ofOneUser = run.periods().seconds(workload) * 1e9 / workload.pacing();
    return run.planned(workload) - left * ofOneUser;
  }

  /** Returns a warning for each workload in which some drones used up their rows, but not all. */
  private List<Fault> usedUpShares() {
    List<Fault> warnings = new ArrayList<>();
    for (Schedule workload : run.plan().schedules()) {
      if (!(workload.profile() instanceof Users) || !workload.hasLastNumber()) {
        continue;
      }
      String name = workload.name();
      List<String> stopped = new ArrayList<>();
      for (int i = 0; i < run.drones().size(); i++) {
        Partition drone = new Partition(i, run.drones().size());
        long started = run.drones().get(i).sums().totals(name::equals, true).started();
        if (workload.includes(drone)
            && started == workload.share(drone).count(workload.numbers())) {
          stopped.add(run.names().get(i));
        }
      }
      if (!stopped.isEmpty()
          && run.whole().totals(name::equals, true).started() < workload.numbers()) {
        warnings.add(new Fault.RowsUsedUp(name, stopped));
      }
    }
    return warnings;
  }

  /**
   * Returns a warning if retries hid so many unanswered requests that, as errors, they would fail
   * the run.
   */
  private Optional<Fault> retries() {
    Map<String, Long> counters = run.whole().counters();
    long requests = counters.getOrDefault(Traffic.REQUESTS.counter(), 0L);
    long unanswered = counters.getOrDefault(Traffic.UNANSWERED.counter(), 0L);
    if (unanswered < Math.max(MIN_UNANSWERED, Default.FAILURES.limit * requests)) {
      return Optional.empty();
    }
    return Optional.of(new Fault.RequestsRetried(unanswered, requests));
  }

  /**
   * Returns a warning for each protocol whose server ended so many held connections that, as
   * losses, they would fail the run. Requiring a majority would miss a server that closes every
   * socket once, since the users connect again.
   */
  private List<Fault> endedHolds() {
    Map<String, Long> opened = new TreeMap<>();
    run.whole().connections().stream()
        .filter(each -> each.ended() > 0)
        .forEach(each -> opened.merge(each.protocol(), each.opened(), Long::sum));
    List<Fault> warnings = new ArrayList<>();
    opened.forEach(
        (protocol, all) -> {
          long early =
              Math.min(
                  all,
                  run.whole()
                      .counters()
                      .getOrDefault(BuiltInCounters.holdsEndedEarly(protocol), 0L));
          if (early >= Measurements.MIN_CASES
              && (double) early / all >= Default.LOST_CONNECTIONS.limit) {
            warnings.add(new Fault.ConnectionsEnded(protocol, early, all));
          }
        });
    return warnings;
  }

  /** Returns a warning if any request was answered more than once. */
  private Optional<Fault> duplicateReplies() {
    long duplicates = run.whole().counters().getOrDefault(BuiltInCounters.DUPLICATE_REPLIES, 0L);
    if (duplicates <= 0) {
      return Optional.empty();
    }
    return Optional.of(new Fault.DuplicateReplies(duplicates));
  }

  /**
   * Returns a warning for each scenario of which arrivals were cut off, or of which users were cut
   * off and no iteration succeeded, unless the plan asked for that.
   */
  private List<Fault> interrupted() {
    return ThresholdFaults.sorted(
        run.whole().unfinished().stream()
            .filter(
                each ->
                    run.plan().schedule(each.workload()).hasArrivals()
                        || run.measured().scenario(each.scenario()).iterations().succeeded() == 0)
            .map(new ThresholdFaults(run)::ofInterrupted)
            .filter(each -> !isPlanned(each))
            .map(Fault.class::cast));
  }

  /**
   * A grace period of zero cuts off whatever is running. It does not explain iterations that are
   * overdue, such as those that poll for a lost job.
   */
  private boolean isPlanned(Fault.IterationsInterrupted cutOff) {
    Optional<Duration> grace = run.plan().schedule(cutOff.workload()).profile().bounds().grace();
    Metric metric = Metric.interrupted().scenario(cutOff.scenario());
    return !Default.ARRIVALS_CUT_OFF.lifts(run.plan().plan(), metric).isEmpty()
        || (grace.filter(Duration::isZero).isPresent() && !cutOff.areOverdue());
  }

  /**
   * Returns a warning for each scenario that did not run after the warm-up. If the run ended in its
   * warm-up, as a smoke run may, it is enough to have run there.
   */
  private List<Fault> neverRan() {
    boolean endedInWarmUp = run.whole().count(key -> !key.warmUp()) == 0;
    List<Fault> warnings = new ArrayList<>();
    for (Workload workload : Inspection.workloads(run.plan().plan())) {
      for (WeightedScenario scenario : workload.scenarios()) {
        Predicate<SeriesKey> its =
            key -> key.workload().equals(workload.name()) && key.scenario().equals(scenario.name());
        if (run.whole().count(its.and(key -> endedInWarmUp || !key.warmUp())) == 0) {
          warnings.add(
              new Fault.ScenarioNotRun(
                  workload.name(), scenario.name(), run.hadWarmUp(workload.name())));
        }
      }
    }
    return warnings;
  }

  /** Returns a warning for each scenario that succeeded without ever recording a step. */
  private List<Fault> withoutSteps() {
    RecordedNames names = RecordedNames.of(run.whole());
    return run.whole().counts().stream()
        .map(SeriesCount::key)
        .filter(key -> key.isIteration() && key.outcome() == IterationOutcome.SUCCEEDED)
        .map(SeriesKey::scenario)
        .distinct()
        .sorted()
        .filter(scenario -> !names.hasSteps(scenario))
        .<Fault>map(Fault.NoSteps::new)
        .toList();
  }

  /**
   * Returns a warning if only some requests of a name were redirected. An expired session may do
   * that to every page, so only the name with the most unexpected redirects is reported.
   */
  private Optional<Fault> someRedirected() {
    return run.whole().redirects(run.measured()).stream()
        .filter(each -> unexpected(each) < each.succeeded())
        .filter(each -> !each.request().equals(Stats.OTHER))
        .filter(
            each ->
                unexpected(each)
                    >= Math.max(Measurements.MIN_CASES, MIN_REDIRECTED * each.succeeded()))
        .filter(each -> !hasLimitOnRedirects(each.request()))
        .sorted(Comparator.comparingLong(Warnings::unexpected).reversed())
        .flatMap(this::redirectedToOnePage)
        .findFirst();
  }

  private boolean hasLimitOnRedirects(String request) {
    return run.plan().plan().thresholds().stream()
        .anyMatch(it -> it.metric().equals(Metric.redirected(request)));
  }

  /** A search leads to its various hits, which may differ only in the id at their end. */
  private Stream<Fault> redirectedToOnePage(RedirectResult result) {
    Fault.Place place = run.place(result.scenario(), result.request());
    return result.destinations().stream()
        .filter(to -> to.unexpected() >= ONE_DESTINATION * unexpected(result))
        .filter(to -> !to.path().equals(Stats.OTHER) && !to.path().endsWith(PathIds.PLACEHOLDER))
        .map(to -> new Fault.RequestsRedirected(place, to.path(), to.count(), result.succeeded()));
  }

  private static long unexpected(RedirectResult result) {
    return result.destinations().stream().mapToLong(Destination::unexpected).sum();
  }
}
