package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.Threshold.Kind.INTERRUPTED;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.api.client.Phase;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.Holds;
import io.orcastrike.api.internal.ReplyCounters;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.UserErrors;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Notice.Kind;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a reader of the result should know, whatever the verdict. */
final class Warnings {
  /** A drone stands out if its error rate is this many times that of the others. */
  private static final int OUTLIER = 10;

  private static final int MIN_ITERATIONS = 10;

  /** Now and then, a healthy server closes an idle connection just as a request arrives. */
  private static final int MIN_UNANSWERED = 5;

  private static final double MIN_PACE = 0.8;

  /** So many starts can be missing only because of where the measured load begins and ends. */
  private static final int STARTS_BY_CHANCE = 2;

  private static final int MIN_ERRORS_OF_USER = 5;

  /**
   * The warning needs at most this share of the users to have at least the remaining share of the
   * errors: a quarter of the users with three quarters of the errors.
   */
  private static final double FEW_USERS = 0.25;

  private static final int MAX_NAMED_USERS = 5;

  /** Fewer checks that never passed may simply be on rare paths of the test. */
  private static final int MIN_RARE_CHECKS = 10;

  private Warnings() {}

  /** Returns a warning for each workload whose users reached less than 80% of their pace. */
  static List<Notice> missedPace(Measurements run) {
    List<Notice> warnings = new ArrayList<>();
    for (Schedule workload : run.plan().schedules()) {
      double planned = workload.pacing() == 0 ? 0 : run.planned(workload);
      long started = run.totals(workload).started();
      if (started < Math.min(MIN_PACE * planned, planned - STARTS_BY_CHANCE)) {
        warnings.add(
            new Notice(
                Kind.LOAD,
                workload.workload().name(),
                ("workload \"%s\" reached only %s of its pace (%s of %s iterations a second),"
                        + " because iterations took longer than the pacing of %s; add users and"
                        + " lengthen the pacing")
                    .formatted(
                        workload.workload().name(),
                        Formats.percent(started / planned),
                        Formats.number(started / run.periods().seconds(workload)),
                        Formats.number(planned / run.periods().seconds(workload)),
                        Formats.duration(Duration.ofNanos(workload.pacing()))),
                ""));
      }
    }
    return warnings;
  }

  /** Returns a warning for each workload in which some drones used up their rows, but not all. */
  static List<Notice> usedUpShares(Measurements run) {
    List<Notice> warnings = new ArrayList<>();
    for (Schedule workload : run.plan().schedules()) {
      if (!(workload.profile() instanceof Users) || !workload.hasLastNumber()) {
        continue;
      }
      String name = workload.workload().name();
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
        warnings.add(
            Notice.of(
                Kind.LOAD,
                ("the users of workload \"%s\" on %s used up their drone's share of the rows and"
                        + " stopped, while other drones had rows left; add rows")
                    .formatted(name, String.join(", ", stopped))));
      }
    }
    return warnings;
  }

  /** Returns a warning for each workload in which a few users had most of the errors. */
  static List<Notice> fewUsersFail(Measurements run) {
    List<Notice> warnings = new ArrayList<>();
    for (Schedule workload : run.plan().schedules()) {
      String name = workload.workload().name();
      List<UserErrors> drones =
          run.drones().stream()
              .flatMap(drone -> Stream.ofNullable(drone.last().userErrors().get(name)))
              .toList();
      long all = drones.stream().mapToLong(UserErrors::all).sum();
      // Use the mean number of users, not the peak. If the peak is short, the few users who run all
      // the time do most of the work, and so have most of the errors.
      long users = Math.round(run.periods().meanTarget(workload));
      List<UserErrors.Count> worst =
          drones.stream()
              .flatMap(drone -> drone.worst().stream())
              .filter(each -> each.errors() >= Math.max(MIN_ERRORS_OF_USER, 2.0 * all / users))
              .sorted(UserErrors.Count.ORDER)
              .limit(Math.max(1, (long) (FEW_USERS * users)))
              .toList();
      long theirs = worst.stream().mapToLong(UserErrors.Count::errors).sum();
      // If nothing succeeded, the users' data is not the cause: the fastest users just fail most
      // often.
      Predicate<SeriesKey> succeeded =
          key -> key.workload().equals(name) && key.outcome() == IterationOutcome.SUCCEEDED;
      if (run.whole().count(succeeded) > 0 && theirs > 0 && theirs >= (1 - FEW_USERS) * all) {
        warnings.add(
            notice(
                Kind.TEST,
                "%,d of the %,d users of workload \"%s\" had %,d of its %,d errors (%s%s);"
                    + " check their data, such as passwords",
                worst.size(),
                workload.users(),
                name,
                theirs,
                all,
                worst.stream()
                    .limit(MAX_NAMED_USERS)
                    .map(each -> "user " + each.user())
                    .collect(Collectors.joining(", ")),
                worst.size() > MAX_NAMED_USERS ? ", …" : ""));
      }
    }
    return warnings;
  }

  /**
   * Returns a warning if retries hid so many unanswered requests that, as errors, they would fail
   * the run.
   */
  static Optional<Notice> retries(Measurements run) {
    Map<String, Long> counters = run.whole().counters();
    long requests = counters.getOrDefault(Traffic.REQUESTS.counter(), 0L);
    long unanswered = counters.getOrDefault(Traffic.UNANSWERED.counter(), 0L);
    if (unanswered < Math.max(MIN_UNANSWERED, DefaultThresholds.MAX_ERRORS * requests)) {
      return Optional.empty();
    }
    return Optional.of(
        notice(
            Kind.TARGET,
            "%,d of %,d HTTP requests were retried because the target refused them or closed"
                + " the connection without an answer; retries are not errors, so check its log",
            unanswered,
            requests));
  }

  /**
   * Returns a warning for each protocol whose server ended so many held connections that, as
   * losses, they would fail the run. Requiring a majority would miss a server that closes every
   * socket once, since the users connect again.
   */
  static List<Notice> endedHolds(Measurements run) {
    Map<String, Long> opened = new TreeMap<>();
    run.whole().connections().stream()
        .filter(each -> each.ended() > 0)
        .forEach(each -> opened.merge(each.protocol(), each.opened(), Long::sum));
    List<Notice> warnings = new ArrayList<>();
    opened.forEach(
        (protocol, all) -> {
          long early =
              Math.min(all, run.whole().counters().getOrDefault(Holds.endedEarly(protocol), 0L));
          if (early >= ThresholdTracker.MIN_BEYOND
              && (double) early / all >= DefaultThresholds.MAX_ERRORS) {
            warnings.add(
                notice(
                    Kind.TARGET,
                    "the target ended %,d of %,d %s connections that the test was holding;"
                        + " a normal end is not a loss, so check its log and its timeouts",
                    early,
                    all,
                    protocol));
          }
        });
    return warnings;
  }

  /** Returns a warning if any request was answered more than once. */
  static Optional<Notice> duplicateReplies(Measurements run) {
    long duplicates = run.whole().counters().getOrDefault(ReplyCounters.DUPLICATES, 0L);
    if (duplicates <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        notice(
            Kind.TARGET,
            "%,d duplicate %s arrived; duplicates are not errors, so check whether the target"
                + " handled a request twice",
            duplicates,
            duplicates == 1 ? "reply" : "replies"));
  }

  /** Returns a warning if most of the steps' time was spent in the client's own pool. */
  static Optional<Notice> poolWait(Measurements run) {
    double waited =
        micros(
            run,
            key -> key.step().equals(SeriesKey.nameOfPhase(key.parent(), Phase.POOL_WAIT.label())));
    // A step that was cut off did not report its wait.
    boolean failuresCount = !run.whole().hasStuck();
    double all =
        micros(
            run,
            key ->
                key.kind() == SeriesKey.Kind.REQUEST
                    && (key.outcome() == IterationOutcome.SUCCEEDED || failuresCount));
    return waited * 2 > all && all > 0
        ? Optional.of(
            Notice.of(
                Kind.TEST,
                Formats.percent(Math.min(1, waited / all))
                    + " of the time was spent waiting for one of Orca's own connections; unless"
                    + " the target stalled, raise sharedConnections or connectionsPerUser"))
        : Optional.empty();
  }

  private static double micros(Measurements run, Predicate<SeriesKey> selected) {
    return run.whole().times(selected.and(key -> !key.warmUp())).sum();
  }

  /**
   * Returns a warning for each scenario of which arrivals were cut off, or of which users were cut
   * off and no iteration succeeded. Returns none if the plan's own threshold on interrupted
   * iterations has failed.
   */
  static List<Notice> interrupted(Measurements run, List<ThresholdResult> results) {
    if (results.stream()
        .filter(it -> it.kind() == INTERRUPTED && it.origin() == ThresholdResult.Origin.PLAN)
        .anyMatch(it -> it.state() == State.FAILED)) {
      return List.of();
    }
    return run.whole().unfinished().stream()
        .filter(each -> each.interrupted() > 0)
        .filter(
            each ->
                run.plan().schedule(each.workload()).hasArrivals()
                    || run.measured().scenario(each.scenario()).iterations().succeeded() == 0)
        .map(
            each ->
                new InterruptedReader(
                        Metric.interrupted().scenario(each.scenario()).selector(),
                        workload -> workload.name().equals(each.workload()))
                    .describe(run))
        .sorted()
        .map(text -> Notice.of(Kind.TEST, text))
        .toList();
  }

  /** Returns a warning for each check without a threshold that often failed, but not always. */
  static List<Notice> failingChecks(Measurements run) {
    List<Metric> limited = run.plan().plan().thresholds().stream().map(Threshold::metric).toList();
    return run.whole().checks().stream()
        .filter(check -> check.failed() >= ThresholdTracker.MIN_BEYOND)
        .filter(
            check ->
                check.failed()
                    > DefaultThresholds.MAX_ERRORS_OF_NAME * (check.failed() + check.passed()))
        .filter(check -> run.whole().check(check.name()).passed() > 0)
        .filter(check -> !limited.contains(Metric.checkRate(check.name())))
        .map(
            check ->
                notice(
                    Kind.TARGET,
                    "check \"%s\" of \"%s\" failed %,d of %,d times",
                    check.name(),
                    check.scenario(),
                    check.failed(),
                    check.failed() + check.passed()))
        .toList();
  }

  /**
   * Returns a warning if many checks never passed, but each ran too rarely to fail the run. That
   * happens when their names contain an id.
   */
  static Optional<Notice> rareFailingChecks(Measurements run) {
    List<CheckResult> rare =
        run.whole().checks().stream()
            .map(CheckResult::name)
            .distinct()
            .map(run.whole()::check)
            .filter(check -> check.passed() == 0 && check.failed() < ThresholdTracker.MIN_BEYOND)
            .toList();
    if (rare.size() < MIN_RARE_CHECKS) {
      return Optional.empty();
    }
    return Optional.of(
        notice(
            Kind.TEST,
            "%,d checks, such as \"%s\", never passed, but each ran too rarely to fail the run;"
                + " keep ids out of names, as in get(\"/items/{id}\", id)",
            rare.size(),
            rare.getFirst().name()));
  }

  /**
   * Returns a warning for each group without a threshold on its errors that often failed although
   * its iterations did not. A poll can time out every time, while all of its many requests succeed.
   */
  static List<Notice> failingGroups(Measurements run) {
    List<String> limited =
        run.plan().plan().thresholds().stream()
            .map(Threshold::metric)
            .filter(metric -> metric.kind() == Threshold.Kind.ERROR_RATE)
            .flatMap(metric -> metric.subject().stream())
            .toList();
    List<Notice> warnings = new ArrayList<>();
    for (Stats scenario : run.measured().children()) {
      long uncaught = scenario.iterations().failed();
      StatsData.nodes(scenario)
          .filter(each -> each.kind() == Stats.Kind.GROUP)
          .filter(group -> !limited.contains(group.name()))
          .filter(group -> group.failed() >= uncaught + ThresholdTracker.MIN_BEYOND)
          .filter(group -> group.errorRate().orElse(0) > DefaultThresholds.MAX_ERRORS_OF_NAME)
          .forEach(
              group ->
                  warnings.add(
                      notice(
                          Kind.TARGET,
                          "%s failed %,d of %,d times",
                          Selection.name(scenario.name(), group.name()),
                          group.failed(),
                          group.count())));
    }
    return warnings;
  }

  /** Returns the warning about a default that failed. */
  static Notice ofDefault(ThresholdResult result, String advice) {
    return new Notice(
        Kind.DEFAULT_THRESHOLD,
        result.expression(),
        result.explanation(),
        Faults.describe(result) + advice);
  }

  /** Says why a default is only a warning, and gives the line that would fail the run. */
  static String advice(Threshold threshold, RunPlan plan) {
    Metric metric = threshold.metric();
    Selector of = metric.selector();
    String function =
        switch (metric.kind()) {
          case ERROR_RATE -> "errorRate()";
          case LOST_CONNECTIONS -> "lostConnections()";
          case FAILED_TIME -> "failedTime(%s)".formatted(literal(metric.subject().orElseThrow()));
          case SLOWDOWN -> "slowdown()";
          default -> "max().includingFailures()";
        };
    String line =
        ".threshold(%s%s%s.atMost(%s))"
            .formatted(
                function + of.scenario().map(name -> ".scenario(" + literal(name) + ")").orElse(""),
                of.step().map(name -> ".step(" + literal(name) + ")").orElse(""),
                of.scope() == Selector.Scope.ITERATIONS ? ".iterations()" : "",
                metric.kind() == Threshold.Kind.LATENCY
                    ? "ofSeconds(" + Formats.exact(threshold.bound() / 1e3) + ")"
                    : Formats.exact(threshold.bound()));
    boolean isOnTime = DefaultThresholds.ON_TIME.contains(metric.kind());
    boolean hasUsers = !Selection.workloads(plan, of).stream().allMatch(Schedule::hasArrivals);
    String advice =
        metric.kind() == Threshold.Kind.SLOWDOWN && hasUsers
            ? "; a percentile can miss this, since waiting users make few calls. To fail such a"
                + " run, add .over(ofSeconds(10)) to the percentile, or add "
            : ("; that is only a warning, since the plan has its own limit on %s."
                    + " To fail such a run, add ")
                .formatted(isOnTime ? "time" : "errors");
    return advice + line;
  }

  @SuppressWarnings("AnnotateFormatMethod") // that annotation would be a dependency
  private static Notice notice(Kind kind, String format, Object... arguments) {
    return Notice.of(kind, String.format(Locale.ROOT, format, arguments));
  }

  private static String literal(String name) {
    return '"'
        + name.replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n").replace("\r", "\\r")
        + '"';
  }

  /** Returns a warning for each scenario that did not run after the warm-up. */
  static List<Notice> neverRan(Measurements run) {
    List<Notice> warnings = new ArrayList<>();
    for (Workload workload : run.plan().plan().workloads()) {
      for (WeightedScenario scenario : workload.scenarios()) {
        Predicate<SeriesKey> its =
            key -> key.workload().equals(workload.name()) && key.scenario().equals(scenario.name());
        if (run.whole().count(its.and(key -> !key.warmUp())) == 0) {
          warnings.add(
              Notice.of(
                  Kind.TEST,
                  "scenario \"%s\" of workload \"%s\" never ran%s; raise its weight or the load"
                      .formatted(
                          scenario.name(),
                          workload.name(),
                          run.whole().count(its) == 0 ? "" : " after the warm-up")));
        }
      }
    }
    return warnings;
  }

  /** Returns a warning for each scenario that succeeded without ever recording a step. */
  static List<Notice> withoutSteps(Measurements run) {
    RecordedNames names = RecordedNames.of(run.whole());
    return run.whole().counts().stream()
        .map(SeriesCount::key)
        .filter(key -> key.isIteration() && key.outcome() == IterationOutcome.SUCCEEDED)
        .map(SeriesKey::scenario)
        .distinct()
        .sorted()
        .flatMap(scenario -> names.withoutSteps(scenario).stream())
        .map(text -> Notice.of(Kind.TEST, text))
        .toList();
  }

  /** Returns a warning if one drone has nearly all the errors. */
  static Optional<Notice> oneDroneFails(Measurements run) {
    IterationTotals all = run.whole().totals(workload -> true, false);
    for (int i = 0; i < run.drones().size(); i++) {
      IterationTotals its = run.drones().get(i).sums().totals(workload -> true, false);
      double othersEnded = (double) all.ended() - its.ended();
      double othersFailed = (double) all.failed() - its.failed();
      if (its.failed() >= Math.max(MIN_ITERATIONS, OUTLIER * othersFailed)
          && othersEnded >= MIN_ITERATIONS
          // With the same error rate, the others would have had many more.
          && othersEnded * its.failed() / its.ended()
              >= Math.max(MIN_ITERATIONS, OUTLIER * othersFailed)) {
        return Optional.of(
            notice(
                Kind.DRONE,
                "%,d of %,d failed iterations ran on %s; check its network and configuration",
                its.failed(),
                all.failed(),
                run.names().get(i)));
      }
    }
    return Optional.empty();
  }
}
