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
import java.util.function.Predicate;

/** Checks the figures of a fault against the request log and the plan. */
record FaultOracle(TroubledPlan drawn, Oracle log, Fault fault) {
  /** Checks the fault, and returns the figures that a sentence about it must show. */
  List<String> verify() {
    return switch (fault.kind()) {
      case STEP_FAILED ->
          fault.step().isEmpty()
              ? List.of(counts(scenario().count(Row::failed), scenario().count()))
              : failures(step(), step().count());
      case ITERATIONS_FAILED ->
          fault.subject().isEmpty()
              ? List.of(
                  counts(
                      endedAfterWarmUp(
                          scenario()
                              .where("success", "false")
                              .where("responseMessage", "", "timeout")),
                      endedAfterWarmUp(scenario())))
              : failures(scenario().where("label", Oracle.UNTIMED), endedAfterWarmUp(scenario()));
      case CHECK_FAILED -> List.of(counts(checks("204"), checks("200", "204")));
      case ITERATIONS_INTERRUPTED -> interrupted();
      case ARRIVALS_DROPPED -> dropped();
      case PACE_MISSED ->
          List.of(
              counts(
                  starts(fault.workload().orElseThrow()).count(),
                  drawn.planned(fault.workload().orElseThrow())),
              time(Range.around(TroubledPlan.PACING, 0)));
      case DRONES_LATE -> dronesLate();
      case DRONE_FROZEN -> frozen();
      case SLOWDOWN -> slowdown();
      case STALL -> stall();
      case TOO_SLOW -> List.of(); // has the figures of its threshold, and is checked with it
      case THRESHOLDS_UNDECIDED -> List.of(); // has no figures
      case TIMES_INFLATED ->
          List.of(time(new Range(0, 2.0 * drawn.frozen))); // a start and a wake-up
      case USERS_DELAYED -> {
        Load load = drawn.loads.get(fault.workload().orElseThrow());
        yield List.of(share(new Range(0, 3 * drawn.frozen / (load.end() - load.warmUpEnd()))));
      }
      case SCENARIO_NOT_RUN -> {
        check(fault.toString(), 0, scenario().count());
        yield List.of();
      }
      case RARE_CHECKS_FAILED,
          CONNECTIONS_LOST,
          CONNECTIONS_ENDED,
          REQUESTS_RETRIED,
          DUPLICATE_REPLIES,
          ROWS_USED_UP,
          FEW_USERS_FAILED,
          POOL_WAIT,
          NO_STEPS,
          TOO_MANY_NAMES,
          NOTHING_MEASURED,
          CPU_LIMITED,
          TARGET_MACHINE_BUSY,
          TARGET_PAUSED_BY_DUMPS,
          DRONE_SHORTAGE,
          STARTED_EARLY,
          ONE_DRONE_FAILED,
          DRONES_LOST,
          WORKLOAD_NOT_STARTED,
          OUT_OF_TIME,
          ITERATIONS_ENDLESS,
          DATA_MISSING,
          UNBALANCED,
          OTHER ->
          fail("the plan gives no reason for %s", fault);
    };
  }

  private List<String> failures(Oracle calls, Range total) {
    String counts = counts(calls.count(Row::failed), total);
    List<Row> failed = calls.rows().stream().filter(Row::failed).toList();
    double first = failed.stream().mapToDouble(row -> row.end().low()).min().orElseThrow();
    // Errors have the date of their snapshot, which a freeze stretches. One in the warm-up counts
    // only if its cause lasts beyond it.
    check(
        "since of " + fault,
        since(),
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
        fault.status().isPresent()
            ? "IOException: HTTP " + fault.status().getAsInt()
            : fault.cause().orElseThrow();
    assertThat(causes).as("%s", fault).contains(cause);
    if (fault.causeCount().isEmpty()) {
      assertThat(failed).as("%s", fault).anyMatch(row -> row.has("warmUp", "true"));
      return List.of(counts);
    }
    long alike = fault.causeCount().getAsLong();
    check("cause of " + fault, (double) alike, calls.where("failureMessage", cause).count());
    causes.forEach(
        other ->
            assertThat(calls.where("failureMessage", other).count().low())
                .as("%s in %s", other, fault)
                .isLessThanOrEqualTo((double) alike));
    return fault.causeCount().equals(fault.count())
        ? List.of(counts)
        : List.of(counts, Formats.count(alike) + " of them");
  }

  private Range checks(String... statuses) {
    return endedAfterWarmUp(starts(fault.scenario().orElseThrow()).where("responseCode", statuses));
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
  private List<String> interrupted() {
    Oracle starts = starts(fault.scenario().orElseThrow());
    double cutOff =
        iterations(starts, row -> !row.failed())
            - iterations(scenario().where("label", "pay"), row -> row.succeeded() || row.failed());
    return List.of(counts(Range.around(cutOff, 0), Range.around(starts.rows().size(), 0)));
  }

  private List<String> dropped() {
    String workload = fault.workload().orElseThrow();
    Range total = Range.around((double) fault.total().orElseThrow(), 0);
    Range missing = total.minus(starts(workload).count());
    check("limit of " + fault, (double) fault.part().orElseThrow(), missing.minus(late(workload)));
    return List.of(
        counts(missing, drawn.planned(workload)), Formats.count(fault.part().orElseThrow()));
  }

  private List<String> dronesLate() {
    long drones =
        log.rows().stream()
            .map(row -> row.cells().get("threadName").substring(0, "drone-1".length()))
            .distinct()
            .count();
    double count = (double) fault.count().orElseThrow();
    check(
        "worst drone of " + fault,
        (double) fault.part().orElseThrow(),
        new Range(count / drones, count));
    return List.of(
        counts(
            late("steady").plus(late("short")),
            drawn.planned("steady").plus(drawn.planned("short")).plus(starts("late").count())));
  }

  /** A drone drops the arrivals that are over a second late. */
  private Range late(String workload) {
    Load load = drawn.loads.get(workload);
    return drawn.delayed(load.warmUpEnd(), load.end(), 1e3 / TroubledPlan.RATE, 1_000);
  }

  /** A drone looks at its clock every 10 ms, and the first 100 ms of a freeze do not count. */
  private List<String> frozen() {
    Load load = drawn.loads.get("steady");
    Range time = drawn.delayed(load.warmUpEnd(), load.end(), 10, 100).dividedBy(0.1);
    // The run ends at the next tick, within 100 ms.
    double end =
        100
            + log.rows().stream()
                .mapToDouble(row -> row.end().high())
                .reduce(load.end() + TroubledPlan.GRACE, Math::max);
    return List.of(
        time(time),
        share(new Range(time.low() / end, time.high() / (load.end() - load.warmUpEnd()))));
  }

  /** Orca chooses the periods that it compares, so each mean is only known to be on its side. */
  private List<String> slowdown() {
    Predicate<Row> isSlow = row -> row.begin().high() > drawn.slowFrom;
    Duration earlier = fault.earlierTime().orElseThrow();
    check("earlier time of " + fault, earlier.toNanos() / 1e6, times(isSlow.negate()));
    double first =
        step().rows().stream()
            .filter(isSlow.and(Row::succeeded))
            .mapToDouble(row -> row.begin().low())
            .min()
            .orElseThrow();
    // The first slow calls may share their second with fast ones, and drops may leave a gap.
    double next =
        step().rows().stream()
            .filter(Row::succeeded)
            .mapToDouble(row -> row.begin().low())
            .filter(begin -> begin > first + 1_000)
            .min()
            .orElse(first);
    check(
        "since of " + fault,
        since(),
        new Range(first - 1_500 - drawn.frozen, next + 500 + drawn.frozen));
    Range slow = times(isSlow); // at least nine in ten calls of the later period
    return List.of(
        clock(since()),
        Formats.time(earlier) + " to " + time(new Range(0.9 * slow.low(), slow.high())));
  }

  private Range times(Predicate<Row> which) {
    DoubleSummaryStatistics times =
        step().rows().stream()
            .filter(which.and(Row::succeeded))
            .mapToDouble(row -> Double.parseDouble(row.cells().get("elapsed")))
            .summaryStatistics();
    return Oracle.time(times.getMin(), times.getMax());
  }

  private List<String> stall() {
    double until = since() + fault.time().orElseThrow().toMillis();
    assertThat(scenario().rows()).as("%s", fault).noneMatch(row -> row.surelyEnded(since(), until));
    assertThat(step().rows())
        .as("%s", fault)
        .anyMatch(
            row -> row.begin().low() < since() + 1_500 && row.mayHaveEnded(until, until + 1_000));
    return List.of(clock(since()) + " to " + clock(until));
  }

  private String counts(Range count, Range total) {
    check("count of " + fault, (double) fault.count().orElseThrow(), count);
    check("total of " + fault, (double) fault.total().orElseThrow(), total);
    return Formats.count(fault.count().orElseThrow())
        + " of "
        + Formats.count(fault.total().orElseThrow());
  }

  private String time(Range millis) {
    check("time of " + fault, fault.time().orElseThrow().toNanos() / 1e6, millis);
    return Formats.time(fault.time().orElseThrow());
  }

  private String share(Range share) {
    check("share of " + fault, fault.share().orElseThrow(), share);
    return Formats.percent(fault.share().orElseThrow());
  }

  private double since() {
    return (double) fault.since().orElseThrow().toMillis();
  }

  private static String clock(double millis) {
    return Formats.clock((long) millis / 1_000);
  }

  private Oracle scenario() {
    return log.where("scenario", fault.scenario().orElseThrow());
  }

  private Oracle step() {
    return scenario().where("label", fault.step().orElseThrow());
  }

  private Oracle starts(String scenario) {
    return log.where("scenario", scenario).where("label", "home");
  }
}
