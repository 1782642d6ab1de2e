package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.ReportFaults.notices;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.core.RandomCases;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The base of tests that run a plan against a target whose behaviour is known, in simulated time.
 */
@Timeout(120)
abstract class Cases {
  static final Threshold FEW_ERRORS = errorRate().below(0.02);
  static final Threshold QUICK = p95().below(ofSeconds(2));

  final SimulatedRun run = new SimulatedRun();
  final Plan.Builder plan = Plan.named("case");
  private final Queue<Long> workersFreeAt = new PriorityQueue<>();

  /** A test that runs on three drones, and under {@code -Pmachine} also on one. */
  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest(name = "{displayName}, drones: {0}")
  @MethodSource("io.orcastrike.core.internal.verdict.cases.Cases#droneCounts")
  @interface Case {}

  static IntStream droneCounts() {
    return RandomCases.areIncreased() ? IntStream.of(1, 3) : IntStream.of(3);
  }

  static ArrivalRate open(double rate, int seconds) {
    return arrivalRate(perSecond(rate)).hold(ofSeconds(seconds));
  }

  /** Returns the seconds since the start of the run. */
  double now() {
    return run.millis() / 1e3;
  }

  /** Returns the milliseconds that are left of a freeze, which recurs from some second on. */
  long frozen(double from, double length, int every) {
    return now() < from ? 0 : Math.round(1e3 * Math.max(0, length - (now() - from) % every));
  }

  void call(Iteration it, String step, long millis) throws Exception {
    call(it, step, millis, false);
  }

  void call(Iteration it, String step, long millis, boolean fails) throws Exception {
    it.step(
        step,
        () -> {
          run.sleep(millis);
          if (fails) {
            throw new IOException("refused");
          }
        });
  }

  void refuse(Iteration it, String step, long millis) throws Exception {
    call(it, step, millis, true);
  }

  /** Makes a call that gets no response. */
  void timeOut(Iteration it, String step, long millis) throws Exception {
    it.step(
        step,
        () -> {
          run.sleep(millis);
          throw new SocketTimeoutException("no response");
        });
  }

  /** Calls a target whose workers take the requests in turn. */
  void queue(Iteration it, int workers, long millis) throws Exception {
    long end;
    synchronized (workersFreeAt) {
      end =
          Math.max(run.millis(), workersFreeAt.size() < workers ? 0 : workersFreeAt.remove())
              + millis;
      workersFreeAt.add(end);
    }
    call(it, "query", end - run.millis());
  }

  RunReport assertVerdict(int drones, Verdict... anyOf) throws Exception {
    RunReport report = run.run(plan.build(), drones);
    assertThat(report.verdict()).as("%s", report.reasons()).isIn(List.of(anyOf));
    return report;
  }

  /** Asserts that the run passes, with just these kinds of warnings. */
  RunReport assertPasses(int drones, Part... warnings) throws Exception {
    RunReport report = assertVerdict(drones, Verdict.PASSED);
    assertThat(notices(report).stream().map(ReportedFault::part).distinct())
        .as("%s", report.warnings())
        .containsExactlyInAnyOrder(warnings);
    return report;
  }

  RunReport assertFails(int drones, Kind threshold) throws Exception {
    RunReport report = assertVerdict(drones, Verdict.FAILED);
    assertThat(failed(report)).extracting(ThresholdResult::kind).contains(threshold);
    assertThat(notices(report)).extracting(ReportedFault::part).contains(Part.LIMIT);
    return report;
  }

  /** Asserts that a threshold failed, but that the test is to blame. */
  RunReport assertBlamesTest(int drones, Kind threshold) throws Exception {
    RunReport report = assertVerdict(drones, Verdict.INCONCLUSIVE);
    assertThat(failed(report)).extracting(ThresholdResult::kind).contains(threshold);
    assertThat(report.loadAnswer().headline()).startsWith("the test of case ");
    return report;
  }

  void assertFailsOrWarns(int drones) throws Exception {
    assertThat(notices(assertVerdict(drones, Verdict.PASSED, Verdict.FAILED)))
        .extracting(ReportedFault::part)
        .containsAnyOf(Part.LIMIT, Part.UNJUDGED, Part.SERVICE_WARNING);
  }

  /** Returns the reasons and warnings, to look for names and figures in. */
  static String reasons(RunReport report) {
    return notices(report).toString();
  }

  static List<ThresholdResult> failed(RunReport report) {
    return report.thresholds().stream()
        .filter(each -> each.state() == ThresholdResult.State.FAILED)
        .toList();
  }
}
