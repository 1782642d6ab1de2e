package io.orcastrike.oracle;

import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.oracle.OracleTest.check;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.RandomCases;
import io.orcastrike.oracle.Oracle.Range;
import io.orcastrike.oracle.Oracle.Row;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFaults;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults, warnings and breaches of a troubled run have the figures of its request log. */
@Timeout(120)
class FaultOracleTest {
  private static final int WINDOW = 3;
  private static final int MAX_SECONDS_AFTER_LOAD = 10;
  private static final Predicate<Row> SLOW =
      row -> row.succeeded() && Long.parseLong(row.cells().get("elapsed")) > 501;
  private static final List<Rule> RULES =
      List.of(
          new Rule(Metric.errorRate().atMost(0.05), Oracle::errorRate, Row::failed),
          new Rule(
              Metric.errorRate().atMost(0.15).over(ofSeconds(WINDOW)),
              Oracle::errorRate,
              Row::failed),
          new Rule(
              Metric.p90().scenario("late").below(ofMillis(500)).over(ofSeconds(WINDOW)),
              log -> log.percentile(90),
              SLOW),
          new Rule(
              Metric.p95().scenario("short").below(ofMillis(500)), log -> log.percentile(95), SLOW),
          throughput(Metric.throughput().scenario("short").above(perSecond(18))),
          throughput(
              Metric.throughput().scenario("late").above(perSecond(12)).over(ofSeconds(WINDOW))));

  /** A threshold, its figure in a log, and the requests that count against it. */
  private record Rule(
      Threshold threshold, Function<Oracle, Optional<Range>> figure, Predicate<Row> isBad) {
    Stream<Double> extremes(Oracle log) {
      return figure.apply(log).stream().flatMap(range -> Stream.of(range.low(), range.high()));
    }

    /** Returns by how much the bad requests of a log exceed those that the threshold allows. */
    Range excess(Oracle log) {
      return threshold.metric().statistic().orElse(null) instanceof Statistic.Percentile(double p)
          ? log.count(isBad).minus(log.count(Row::succeeded).dividedBy(100 / (100 - p)))
          : log.count(isBad).minus(log.count().dividedBy(1 / threshold.bound()));
    }

    boolean fails(double value) {
      return !threshold.comparison().passes(value, threshold.bound());
    }
  }

  private static Rule throughput(Threshold threshold) {
    return new Rule(
        threshold,
        log -> log.rows().isEmpty() ? Optional.empty() : Optional.of(log.throughput()),
        _ -> false);
  }

  static LongStream seeds() {
    return LongStream.range(0, RandomCases.times(16));
  }

  @Tag("machine")
  @ParameterizedTest
  @MethodSource("seeds")
  void faultsOfMorePlansAgreeWithTheRequestLog(long seed, @TempDir Path logs) throws Exception {
    faultsAgreeWithTheRequestLog(seed, logs);
  }

  @ParameterizedTest
  // 76 slows down by barely a factor of 2. In 169, a freeze delays a lone call before the slowdown.
  // In 229, one workload fails while another warms up.
  @ValueSource(longs = {71, 76, 169, 229})
  @Tag("slow")
  void faultsOfDifficultPlansAgreeWithTheRequestLog(long seed, @TempDir Path logs)
      throws Exception {
    faultsAgreeWithTheRequestLog(seed, logs);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 14})
  void faultsAgreeWithTheRequestLog(long seed, @TempDir Path logs) throws Exception {
    TroubledPlan drawn = new TroubledPlan(seed);
    RULES.forEach(rule -> drawn.plan.threshold(rule.threshold));
    drawn.plan.threshold(Metric.interrupted().atMost(0));
    drawn.run.requestLog(logs);

    RunReport report = drawn.run.run(drawn.plan.build(), seed % 3 == 0 ? 1 : 3);

    Oracle log = Oracle.read(logs, Instant.EPOCH, 0, drawn.loads);
    List<ReportedFault> notices =
        Stream.concat(
                new ReportedFaults(report).reasons().stream(),
                new ReportedFaults(report).warnings().stream())
            .toList();
    assertThat(notices).flatMap(ReportedFault::faults).isNotEmpty();
    notices.forEach(each -> checkFaults(drawn, log, each.faults(), each.text()));
    report.thresholds().forEach(each -> checkFaults(drawn, log, each.faults(), each.explanation()));
    for (Rule rule : RULES) {
      ThresholdResult result =
          report.thresholds().stream()
              .filter(each -> each.expression().equals(rule.threshold.toString()))
              .findAny()
              .orElseThrow();
      Oracle its = result.scenario().map(name -> log.where("scenario", name)).orElse(log);
      checkObserved(rule, result, its, notices);
      checkPeriod(rule, result, its, drawn, report.faults(Fault.Stall.class));
    }
  }

  @Test
  void hangAgreesWithTheRequestLog(@TempDir Path logs) throws Exception {
    TroubledPlan drawn = new TroubledPlan(14, 7_500);
    drawn.run.requestLog(logs);

    RunReport report = drawn.run.run(drawn.plan.build(), 3);

    Oracle log = Oracle.read(logs, Instant.EPOCH, 0, drawn.loads);
    assertThat(report.thresholds())
        .filteredOn(each -> each.faults().stream().anyMatch(Fault.Hang.class::isInstance))
        .isNotEmpty()
        .allSatisfy(each -> checkFaults(drawn, log, each.faults(), each.explanation()));
  }

  /** A sentence has all the figures of its first fault. */
  private static void checkFaults(
      TroubledPlan drawn, Oracle log, List<Fault> faults, String sentence) {
    List<List<String>> figures =
        faults.stream().map(each -> new FaultOracle(drawn, log, each).verify()).toList();
    figures.stream()
        .limit(1)
        .flatMap(List::stream)
        .forEach(
            each ->
                assertThat(sentence)
                    .containsPattern("(?<![\\d.,])" + Pattern.quote(each) + "(?![.,]?\\d)"));
  }

  private static void checkObserved(
      Rule rule, ThresholdResult result, Oracle log, List<ReportedFault> notices) {
    Oracle period = log;
    String shown = " was " + result.observedText();
    if (result.windowEnd().isPresent()) {
      int end = (int) result.windowEnd().get().toSeconds();
      assertThat(result.windowStart()).contains(ofSeconds(end - WINDOW));
      period = log.period(end - WINDOW, end);
      shown = " (worst %s s window)".formatted(WINDOW) + shown;
    }
    check(shown, result.observed(), rule.figure.apply(period));
    for (ReportedFault notice : notices) {
      if (notice.fault().equals(new Fault.ThresholdNotPassed(result))
          && result.observed().isPresent()) {
        assertThat(notice.toString()).contains(result.description() + shown);
      }
    }
  }

  private static void checkPeriod(
      Rule rule, ThresholdResult result, Oracle log, TroubledPlan drawn, List<Fault.Stall> stalls) {
    boolean isMinimum = result.comparison().isMinimum();
    if (result.observed().stream().noneMatch(rule::fails)
        || (isMinimum && rule.threshold.over().isEmpty())) {
      assertThat(result.period()).as(result.expression()).isEmpty();
      return;
    }
    assertThat(result.period()).as(result.expression()).isPresent();
    if (isMinimum) {
      checkFirstFailingWindow(rule, result, log, drawn, stalls);
    } else {
      checkWorstStretch(rule, result, log, drawn, stalls);
    }
  }

  /**
   * The window may have failed, and no earlier one surely did. The seconds of a freeze are reported
   * together, so no period begins or ends within one.
   */
  private static void checkFirstFailingWindow(
      Rule rule, ThresholdResult result, Oracle log, TroubledPlan drawn, List<Fault.Stall> stalls) {
    Oracle.Load load = drawn.loads.get(result.scenario().orElseThrow());
    FailurePeriod period = result.period().orElseThrow();
    int first =
        starts(period, stalls)
            .filter(from -> rule.extremes(log.period(from, from + WINDOW)).anyMatch(rule::fails))
            .findFirst()
            .orElse((int) period.from().toSeconds());
    assertThat(rule.extremes(log.period(first, first + WINDOW)))
        .as("%s from %s s", result.expression(), first)
        .anyMatch(rule::fails);
    for (int from = 0; from < first; from++) {
      boolean isJudged =
          from * 1e3 >= load.warmUpEnd()
              && !drawn.isFrozenAt(from * 1e3)
              && !drawn.isFrozenAt((from + WINDOW) * 1e3);
      assertThat(isJudged && rule.extremes(log.period(from, from + WINDOW)).allMatch(rule::fails))
          .as("%s failed from %s s, before %s s", result.expression(), from, first)
          .isFalse();
    }
  }

  /** Returns when a failure can have shown in the log: at its start, or as its stall ended. */
  private static IntStream starts(FailurePeriod period, List<Fault.Stall> stalls) {
    return IntStream.concat(
        IntStream.of((int) period.from().toSeconds()),
        stalls.stream()
            .filter(it -> it.since().equals(period.from()))
            .mapToInt(it -> (int) it.since().plus(it.length()).toSeconds())
            .flatMap(end -> IntStream.rangeClosed(end - 3, end + 3)));
  }

  /** No other stretch surely has more bad requests beyond their allowance than the period. */
  private static void checkWorstStretch(
      Rule rule, ThresholdResult result, Oracle log, TroubledPlan drawn, List<Fault.Stall> stalls) {
    int end =
        (int)
            (drawn.loads.values().stream().mapToDouble(Oracle.Load::end).max().orElseThrow() / 1e3);
    int last = end + MAX_SECONDS_AFTER_LOAD;
    FailurePeriod period = result.period().orElseThrow();
    int first = (int) period.from().toSeconds();
    double most =
        period
            .until()
            .map(until -> IntStream.of((int) until.toSeconds()))
            .orElseGet(() -> IntStream.rangeClosed(end, last))
            .boxed()
            .flatMapToDouble(
                until ->
                    starts(period, stalls)
                        .filter(from -> from == first || from < until)
                        .mapToDouble(from -> rule.excess(log.period(from, until)).high()))
            .max()
            .orElseThrow();
    int[] edges =
        IntStream.rangeClosed(0, last).filter(it -> !drawn.isFrozenAt(it * 1e3)).toArray();
    for (int from = 0; from < edges.length; from++) {
      for (int until = from + 1; until < edges.length; until++) {
        assertThat(rule.excess(log.period(edges[from], edges[until])).low())
            .as(
                "%s from %s s to %s s, against %s",
                result.expression(), edges[from], edges[until], period)
            .isLessThanOrEqualTo(most + 1e-6);
      }
    }
  }
}
