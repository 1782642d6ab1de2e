package io.orcastrike.oracle;

import static io.orcastrike.oracle.OracleTest.check;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.oracle.Oracle.Load;
import io.orcastrike.oracle.Oracle.Range;
import io.orcastrike.oracle.Oracle.Row;
import io.orcastrike.result.Fault;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks the figures of a fault against the request log and the plan. */
record FaultOracle(TroubledPlan drawn, Oracle log, Fault fault) {
  /** Checks the fault, and returns the figures that a sentence about it must show. */
  List<String> verify() {
    return switch (fault) {
      case Fault.StepFailed it when it.place().step().isEmpty() ->
          List.of(
              counts(
                  it.failed(),
                  calls(it.place()).count(Row::failed),
                  it.total(),
                  calls(it.place()).count()));
      case Fault.StepFailed it ->
          failures(
              calls(it.place()),
              it.failed(),
              it.cause(),
              it.since(),
              counts(
                  it.failed(),
                  calls(it.place()).count(Row::failed),
                  it.total(),
                  calls(it.place()).count()));
      case Fault.IterationsFailed it -> iterationsFailed(it);
      case Fault.CheckFailed it ->
          List.of(counts(it.failed(), checks("204"), it.total(), checks("200", "204")));
      case Fault.IterationsInterrupted it -> interrupted(it);
      case Fault.ArrivalsDropped it -> dropped(it);
      case Fault.PaceMissed it ->
          List.of(
              counts(
                  it.started(),
                  starts(it.workload()).count(),
                  it.planned(),
                  drawn.planned(it.workload())),
              time(it.pacing(), Range.around(TroubledPlan.PACING, 0)));
      case Fault.DronesLate it -> dronesLate(it);
      case Fault.DroneFrozen it -> frozen(it);
      case Fault.Slowdown it -> slowdown(it);
      case Fault.Stall it -> stall(it);
      case Fault.Hang it -> hang(it);
      case Fault.DronesTooBusy _ -> List.of(); // has no figures
      case Fault.DroneSuspended it -> List.of(time(it.length(), Range.around(drawn.frozen, 100)));
      case Fault.UsersDelayed it -> {
        Load load = drawn.loads.get(it.workload());
        yield List.of(
            share(it.share(), new Range(0, 3 * drawn.frozen / (load.end() - load.warmUpEnd()))));
      }
      case Fault.ScenarioNotRun it -> {
        check(fault.toString(), 0, scenario(it.scenario()).count());
        yield List.of();
      }
      default -> fail("the plan gives no reason for %s", fault);
    };
  }

  private List<String> iterationsFailed(Fault.IterationsFailed it) {
    Oracle scenario = calls(it.place());
    if (it.line().isEmpty()) {
      Oracle failed = scenario.where("success", "false").where("responseMessage", "", "timeout");
      return List.of(
          counts(it.failed(), endedAfterWarmUp(failed), it.total(), endedAfterWarmUp(scenario)));
    }
    Oracle untimed = scenario.where("label", Oracle.UNTIMED);
    return failures(
        untimed,
        it.failed(),
        it.cause(),
        it.since(),
        counts(it.failed(), untimed.count(Row::failed), it.total(), endedAfterWarmUp(scenario)));
  }

  private List<String> failures(
      Oracle calls,
      long count,
      Optional<Fault.Cause> known,
      Optional<Duration> since,
      String counts) {
    Fault.Cause named = known.orElseThrow();
    List<Row> failed = calls.rows().stream().filter(Row::failed).toList();
    double first = failed.stream().mapToDouble(row -> row.end().low()).min().orElseThrow();
    // Errors have the date of their snapshot, which a freeze stretches. One in the warm-up counts
    // only if its cause lasts beyond it.
    check(
        "since of " + fault,
        (double) since.orElseThrow().toMillis(),
        new Range(
            Math.floor((drawn.isFrozenAt(first) ? first - drawn.frozen : first) / 1e3) * 1e3,
            failed.stream()
                .filter(
                    row ->
                        calls
                                .where("failureMessage", row.cells().get("failureMessage"))
                                .count()
                                .low()
                            > 0)
                .mapToDouble(row -> row.end().high())
                .min()
                .orElseThrow()));
    List<String> causes =
        failed.stream().map(row -> row.cells().get("failureMessage")).distinct().toList();
    String cause =
        named.status().isPresent()
            ? "IOException: HTTP " + named.status().getAsInt()
            : named.message();
    assertThat(causes).as("%s", fault).contains(cause);
    if (named.count().isEmpty()) {
      assertThat(failed).as("%s", fault).anyMatch(row -> row.has("warmUp", "true"));
      return List.of(counts);
    }
    long alike = named.count().getAsLong();
    check("cause of " + fault, (double) alike, calls.where("failureMessage", cause).count());
    causes.forEach(
        other ->
            assertThat(calls.where("failureMessage", other).count().low())
                .as("%s in %s", other, fault)
                .isLessThanOrEqualTo((double) alike));
    return alike == count ? List.of(counts) : List.of(counts, Formats.count(alike) + " of them");
  }

  private Range checks(String... statuses) {
    return drawn.loads.keySet().stream()
        .map(scenario -> endedAfterWarmUp(starts(scenario).where("responseCode", statuses)))
        .reduce(Range::plus)
        .orElseThrow();
  }

  /** Counts the iterations of some requests. Iterations and checks count when they end. */
  private static Range endedAfterWarmUp(Oracle calls) {
    return new Range(
        iterations(calls, row -> row.end().low() >= row.load().warmUpEnd()),
        iterations(calls, row -> row.end().high() >= row.load().warmUpEnd()));
  }

  private static double iterations(Oracle calls, Predicate<Row> which) {
    return (double)
        calls.rows().stream()
            .filter(which)
            .map(row -> row.cells().get("iteration"))
            .distinct()
            .count();
  }

  /** An iteration is cut off in a request, or in the pause before "pay". */
  private List<String> interrupted(Fault.IterationsInterrupted it) {
    Oracle starts = starts(it.scenario());
    double cutOff =
        iterations(starts, row -> !row.failed())
            - iterations(
                scenario(it.scenario()).where("label", "pay"),
                row -> row.succeeded() || row.failed());
    return List.of(
        counts(
            it.interrupted(),
            Range.around(cutOff, 0),
            it.total(),
            Range.around(starts.rows().size(), 0)));
  }

  private List<String> dropped(Fault.ArrivalsDropped it) {
    String workload = it.workload();
    Range total = Range.around((double) it.planned(), 0);
    Range missing = total.minus(starts(workload).count());
    check("limit of " + fault, (double) it.atLimit(), missing.minus(late(workload)));
    return List.of(
        counts(it.dropped(), missing, it.planned(), drawn.planned(workload)),
        Formats.count(it.atLimit()));
  }

  private List<String> dronesLate(Fault.DronesLate it) {
    long drones =
        log.rows().stream()
            .map(row -> row.cells().get("threadName").substring(0, "drone-1".length()))
            .distinct()
            .count();
    double count = (double) it.dropped();
    check(
        "worst drone of " + fault, (double) it.droppedByDrone(), new Range(count / drones, count));
    return List.of(
        counts(
            it.dropped(),
            late("steady").plus(late("short")),
            it.planned(),
            drawn.planned("steady").plus(drawn.planned("short")).plus(starts("late").count())));
  }

  /** A drone drops the arrivals that are over a second late. */
  private Range late(String workload) {
    Load load = drawn.loads.get(workload);
    return drawn.delayed(load.warmUpEnd(), load.end(), 1e3 / TroubledPlan.RATE, 1_000);
  }

  /** A drone looks at its clock every 10 ms, and the first 100 ms of a freeze do not count. */
  private List<String> frozen(Fault.DroneFrozen it) {
    Load load = drawn.loads.get("steady");
    Range time = drawn.delayed(load.warmUpEnd(), load.end(), 10, 100).dividedBy(0.1);
    // The run ends at the next tick, within 100 ms.
    double end =
        100
            + log.rows().stream()
                .mapToDouble(row -> row.end().high())
                .reduce(load.end() + TroubledPlan.GRACE, Math::max);
    return List.of(
        share(
            it.share(),
            new Range(time.low() / end, time.high() / (load.end() - load.warmUpEnd()))));
  }

  /** Orca chooses the periods that it compares, so each mean is only known to be on its side. */
  private List<String> slowdown(Fault.Slowdown it) {
    Oracle step = calls(it.place());
    double since = (double) it.since().toMillis();
    Predicate<Row> isSlow = row -> row.begin().high() > drawn.slowFrom;
    Duration earlier = it.before();
    check("earlier time of " + fault, earlier.toNanos() / 1e6, times(step, isSlow.negate()));
    double first =
        step.rows().stream()
            .filter(isSlow.and(Row::succeeded))
            .mapToDouble(row -> row.begin().low())
            .min()
            .orElseThrow();
    // The first slow calls may share their second with fast ones, and drops may leave a gap.
    double next =
        step.rows().stream()
            .filter(Row::succeeded)
            .mapToDouble(row -> row.begin().low())
            .filter(begin -> begin > first + 1_000)
            .min()
            .orElse(first);
    check(
        "since of " + fault,
        since,
        new Range(first - 1_500 - drawn.frozen, next + 500 + drawn.frozen));
    Range slow = times(step, isSlow); // at least nine in ten calls of the later period
    return List.of(
        clock(since),
        Formats.time(earlier)
            + " to "
            + time(it.after(), new Range(0.9 * slow.low(), slow.high())));
  }

  private Range times(Oracle step, Predicate<Row> which) {
    DoubleSummaryStatistics times =
        step.rows().stream()
            .filter(which.and(Row::succeeded))
            .mapToDouble(row -> Double.parseDouble(row.cells().get("elapsed")))
            .summaryStatistics();
    return Oracle.time(times.getMin(), times.getMax());
  }

  private List<String> stall(Fault.Stall it) {
    Oracle step = calls(it.place());
    double since = (double) it.since().toMillis();
    // The length may include the silent parts of the seconds before and after the whole ones.
    double end = since + it.length().toMillis();
    boolean hasParts =
        scenario(it.place().scenario()).rows().stream()
            .anyMatch(row -> row.surelyEnded(since, end));
    double until = hasParts ? end - 1_000 : end;
    assertThat(scenario(it.place().scenario()).rows())
        .as("%s", fault)
        .noneMatch(row -> row.surelyEnded(since, until));
    // A stall ends with the load, even if its request goes on waiting.
    boolean isAtEnd = until + 1_000 > drawn.loads.get(it.workload()).end();
    double latest = isAtEnd ? Double.POSITIVE_INFINITY : until + 1_000;
    assertThat(step.rows())
        .as("%s", fault)
        .anyMatch(row -> row.begin().low() < since + 1_500 && row.mayHaveEnded(until, latest));
    return List.of("for " + it.length().toSeconds() + " s from " + clock(since));
  }

  /** A hang begins after the second of the last response. A workload needs a success to end it. */
  private List<String> hang(Fault.Hang it) {
    Oracle calls = it.isOfWorkload() ? scenario(it.place().scenario()) : calls(it.place());
    Predicate<Row> isUnanswered =
        it.isOfWorkload() ? Row::failed : row -> row.has("responseMessage", "timeout");
    double last =
        calls.rows().stream()
            .filter(row -> row.succeeded() || (row.failed() && !isUnanswered.test(row)))
            .mapToDouble(row -> row.end().low())
            .max()
            .orElse(0);
    double since = (double) it.since().toMillis();
    check("since of " + fault, since, new Range(last, last + 1_100 + drawn.frozen));
    assertThat(calls.rows())
        .as("%s", fault)
        .filteredOn(isUnanswered.and(row -> row.end().high() >= since))
        .hasSizeGreaterThanOrEqualTo(it.isOfWorkload() ? 2 : 3);
    return List.of("after " + clock(since));
  }

  private String counts(long count, Range itsRange, long total, Range totalRange) {
    check("count of " + fault, (double) count, itsRange);
    check("total of " + fault, (double) total, totalRange);
    return Formats.count(count) + " of " + Formats.count(total);
  }

  private String time(Duration time, Range millis) {
    check("time of " + fault, time.toNanos() / 1e6, millis);
    return Formats.time(time);
  }

  private String share(double share, Range range) {
    check("share of " + fault, share, range);
    return Formats.percent(share);
  }

  private static String clock(double millis) {
    return Formats.clock((long) millis / 1_000);
  }

  private Oracle scenario(String name) {
    return log.where("scenario", name);
  }

  private Oracle calls(Fault.Place place) {
    Oracle scenario = scenario(place.scenario());
    return place.step().isEmpty() ? scenario : scenario.where("label", place.step());
  }

  private Oracle starts(String scenario) {
    return log.where("scenario", scenario).where("label", "home");
  }
}
