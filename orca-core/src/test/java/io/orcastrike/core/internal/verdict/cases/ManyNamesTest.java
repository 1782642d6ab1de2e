package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Metric.count;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;

/** A large API, of which a few operations are slow or broken. */
@Tag("slow")
class ManyNamesTest extends Cases {
  private static final Threshold EACH_QUICK = p95().eachRequest().below(ofSeconds(1));

  /** More names than a team keeps, and more than each of three drones does. */
  private static final int TOO_MANY = 3_300;

  private static final long LAST = TOO_MANY - 1;
  private static final LongPredicate NONE = _ -> false;

  @Case
  void judgesAThousandOperationsByName(int drones) throws Exception {
    plan.load("clients", iterations(4_000).users(30))
        .scenario(
            "call",
            it -> {
              long operation = it.number() % 1_000;
              call(it, "operation " + operation, operation == 990 ? 1_500 : 10, operation == 995);
            })
        .threshold(EACH_QUICK);

    RunReport report = assertVerdict(drones, Verdict.FAILED);

    assertThat(reasons(report)).contains("operation 990", "operation 995");
    assertThat(report.measured().requests()).hasSize(1_000);
    assertThat(report.faults(Fault.TooManyNames.class)).isEmpty();
  }

  @Case
  void passesWithAWarningIfTheMergedNamesHideNothing(int drones) throws Exception {
    callEachOnce(NONE, NONE);
    plan.threshold(EACH_QUICK).threshold(errorRate().eachRequest().below(0.01));

    assertThat(assertPasses(drones, Part.WARNING).faults(Fault.TooManyNames.class)).hasSize(1);
  }

  @Case
  void passesWithTwoMergedFailures(int drones) throws Exception {
    callEachOnce(NONE, number -> number > LAST - 2);

    assertPasses(drones, Part.UNJUDGED, Part.WARNING);
  }

  @Case
  void isInconclusiveWithThreeMergedFailures(int drones) throws Exception {
    callEachOnce(NONE, number -> number > LAST - 3);

    RunReport report = assertVerdict(drones, Verdict.INCONCLUSIVE);

    assertThat(report.validity()).isEqualTo(Validity.INCOMPLETE);
    Fault.TooManyNames fault = hiding(report).getFirst();
    assertThat(fault.failedRequests()).isEqualTo(3);
    assertThat(fault.requests()).isEqualTo(report.measured().step(Stats.OTHER).count());
    assertThat(fault.examples()).hasSize(3).allMatch(name -> name.startsWith("GET /items/"));
    assertThat(reasons(report)).contains(fault.examples().getFirst(), "/items/{id}");
  }

  @Case
  void cannotPassALimitOnEachTimeThatOneMergedRequestExceeded(int drones) throws Exception {
    callEachOnce(number -> number == LAST, NONE);

    assertCannotPass(drones, EACH_QUICK);
  }

  @Case
  void cannotPassALimitOnEachErrorRateIfOneMergedRequestFailed(int drones) throws Exception {
    callEachOnce(NONE, number -> number == LAST);

    assertCannotPass(drones, errorRate().eachRequest().below(0.5));
  }

  @Case
  void doesNotJudgeTheCountOfEachRequest(int drones) throws Exception {
    callEachOnce(NONE, NONE);

    assertCannotPass(drones, count().eachRequest().atMost(1).abort());
  }

  @Case
  void stillFailsForANameThatWasKept(int drones) throws Exception {
    callEachOnce(NONE, number -> number == 0 || number > LAST - 3);
    plan.threshold(errorRate().eachRequest().below(0.5));

    assertFails(drones, Threshold.Kind.ERROR_RATE);
  }

  @Case
  void isInconclusiveWithThreeMergedChecksThatFailed(int drones) throws Exception {
    plan.load("clients", iterations(TOO_MANY).users(30))
        .scenario(
            "call",
            it -> {
              call(it, "get", 10);
              boolean isBroken = it.number() > LAST - 3;
              it.check(isBroken ? "was paid" : "has item " + it.number(), !isBroken);
            });

    RunReport report = assertVerdict(drones, Verdict.INCONCLUSIVE);

    assertThat(hiding(report).getFirst().failedChecks()).isEqualTo(3);
  }

  @Case
  void namesAFailingRequestBeyondTheLimitOnGroupsOfErrors(int drones) throws Exception {
    plan.load("clients", iterations(1_500).users(6))
        .scenario(
            "call",
            it -> {
              long number = it.number();
              String name = number < 450 ? "operation " + number : "pay";
              call(it, name, 50, number < 450 || number % 5 == 0);
            });

    RunReport report = assertFails(drones, Threshold.Kind.ERROR_RATE);

    assertThat(report.errors()).noneMatch(group -> group.key().step().equals("pay"));
    assertThat(report.reasons().getFirst()).contains(": \"pay\" failed 210 of 1,050");
  }

  private void callEachOnce(LongPredicate isSlow, LongPredicate fails) {
    plan.load("clients", iterations(TOO_MANY).users(30))
        .scenario(
            "call",
            it -> {
              long id = it.number();
              call(it, "GET /items/" + id, isSlow.test(id) ? 1_500 : 10, fails.test(id));
            });
  }

  private void assertCannotPass(int drones, Threshold threshold) throws Exception {
    plan.threshold(threshold);

    RunReport report = assertVerdict(drones, Verdict.INCONCLUSIVE);

    assertThat(report.thresholds())
        .extracting(ThresholdResult::state)
        .containsExactly(ThresholdResult.State.INCONCLUSIVE);
    assertThat(hiding(report)).hasSize(1);
  }

  private static List<Fault.TooManyNames> hiding(RunReport report) {
    return report.faults(Fault.FailuresHidden.class).stream()
        .map(Fault.FailuresHidden::names)
        .toList();
  }
}
