package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.client.Phase;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that wait for the test's own connections, because of the pool or of the service. */
@Tag("slow")
class PoolWaitsTest extends Cases {
  private static final Threshold FAST = p95().eachRequest().below(ofMillis(500));
  private static final LongUnaryOperator HEALTHY = _ -> 100;

  private final Queue<Long> freeAt = new PriorityQueue<>();
  private long timeout = 60_000;
  private boolean isTimeoutOfCall;
  private boolean hasPhases = true;

  @Case
  void blamesASmallPoolBeforeAHealthyService(int drones) throws Exception {
    load(2, HEALTHY).threshold(FAST);

    assertThat(waits(drones, Verdict.INCONCLUSIVE))
        .singleElement()
        .satisfies(
            wait -> assertThat(wait.share()).isBetween(0.95, 1.0),
            wait -> assertThat(wait.serviceTime()).isBetween(ofMillis(100), ofMillis(110)));
  }

  @Case
  void blamesASmallPoolForASlowdown(int drones) throws Exception {
    load(2, HEALTHY);

    assertThat(waits(drones, Verdict.INCONCLUSIVE)).hasSize(1);
  }

  /** The service freezes at 00:05. */
  @ParameterizedTest
  @CsvSource({
    "2, 0, INCONCLUSIVE",
    "2, 0.2, INCONCLUSIVE",
    "2, 8, FAILED",
    "5, 0, PASSED",
    "5, 4, FAILED",
    "5, 8, FAILED",
    "5, 120, FAILED",
    "50, 8, FAILED",
    "50, 120, FAILED"
  })
  void blamesOnlyThePoolForTimeoutsOfAHealthyService(int pool, double freeze, Verdict verdict)
      throws Exception {
    timeout = 2_000;
    load(pool, frozen(5_000, 5_000 + (long) (1_000 * freeze))).threshold(FEW_ERRORS);

    assertThat(waits(1, verdict)).hasSize(verdict == Verdict.INCONCLUSIVE ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"2, 0, INCONCLUSIVE", "5, 2.5, FAILED", "5, 120, FAILED", "50, 8, FAILED"})
  void blamesOnlyThePoolIfItsWaitUsesUpTheTimeOfACall(int pool, double freeze, Verdict verdict)
      throws Exception {
    isTimeoutOfCall = true;

    blamesOnlyThePoolForTimeoutsOfAHealthyService(pool, freeze, verdict);
  }

  @Test
  void failsAServiceWhoseHungCallsFillThePool() throws Exception {
    timeout = 30_000;
    AtomicInteger calls = new AtomicInteger();
    plan.load("shoppers", open(20, 200))
        .scenario("buy", it -> get(it, 10, _ -> calls.incrementAndGet() % 20 == 0 ? 99_000 : 100))
        .threshold(FEW_ERRORS);

    assertThat(waits(1, Verdict.FAILED)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void failsTheErrorsOfAnotherRequestBesideASmallPool(boolean areTimeouts) throws Exception {
    timeout = areTimeouts ? 60_000 : 2_000;
    Threshold limit =
        areTimeouts ? errorRate().below(0.001) : errorRate().eachRequest().below(0.01);
    load(2, HEALTHY)
        .load("payers", open(5, 20))
        .scenario(
            "pay",
            it -> {
              if (areTimeouts && it.number() % 25 == 0) {
                timeOut(it, "pay", 1_000);
              }
              call(it, "pay", 20, it.number() % 25 == 0);
            })
        .threshold(limit);

    assertVerdict(1, Verdict.FAILED);
  }

  @Test
  void failsALimitOnIterationsThatWouldBreakWithoutTheWait() throws Exception {
    load(2, HEALTHY).threshold(FAST).threshold(p95().iterations().below(ofMillis(50)));

    assertThat(waits(1, Verdict.FAILED)).hasSize(1);
  }

  @Case
  void failsASlowJobBesideASmallPool(int drones) throws Exception {
    load(2, HEALTHY)
        .load("clerks", open(1, 10))
        .scenario("export", it -> call(it, "export", 3_000))
        .threshold(p95().scenario("buy").below(ofMillis(500)))
        .threshold(p95().scenario("export").iterations().below(ofSeconds(1)));

    assertThat(waits(drones, Verdict.FAILED)).hasSize(1);
  }

  @Case
  void needsAWideMarginWithoutOtherPhases(int drones) throws Exception {
    hasPhases = false;
    load(2, HEALTHY).threshold(FAST);

    assertThat(waits(drones, Verdict.FAILED)).isEmpty();
  }

  @Case
  void blamesASmallPoolBeforeAVeryFastServiceWithoutOtherPhases(int drones) throws Exception {
    hasPhases = false;
    plan.load("shoppers", open(80, 20)).scenario("buy", it -> get(it, 1, _ -> 15));
    plan.threshold(FAST);

    assertThat(waits(drones, Verdict.INCONCLUSIVE)).hasSize(1);
  }

  @Case
  void doesNotBlameALargePoolThatASlowServiceFills(int drones) throws Exception {
    plan.load("shoppers", open(400, 10)).scenario("buy", it -> get(it, 200, _ -> 1_000));
    plan.threshold(FAST);

    assertThat(waits(drones, Verdict.FAILED)).isEmpty();
  }

  @Case
  void doesNotBlameThePoolForAStall(int drones) throws Exception {
    load(5, frozen(5_000, 13_000)).threshold(FAST);

    assertThat(waits(drones, Verdict.FAILED)).isEmpty();
  }

  /** Only five calls were slow, which no percentile of the service's times would show. */
  @Case
  void doesNotBlameThePoolForAFreezeThatIsTooShortForAStall(int drones) throws Exception {
    load(5, frozen(5_000, 9_000)).threshold(FAST);

    assertThat(waits(drones, Verdict.FAILED)).isEmpty();
  }

  @Case
  void doesNotBlameThePoolIfOrcaCouldNotSendTheLoad(int drones) throws Exception {
    run.throttle(ofSeconds(2), ofSeconds(1), ofSeconds(20));
    load(2, HEALTHY).threshold(FAST);

    assertThat(waits(drones, Verdict.INVALID)).isEmpty();
  }

  @Case
  void doesNotMentionThePoolIfTheLimitsHeld(int drones) throws Exception {
    load(2, HEALTHY).threshold(p95().below(ofSeconds(30)));

    var report = assertVerdict(drones, Verdict.PASSED);

    assertThat(report.faults(Fault.PoolWait.class)).isEmpty();
    assertThat(report.faults(Fault.RequestsQueued.class)).isEmpty();
  }

  @Case
  void reportsCallsBehindOpenStreamsAsQueuedAndNotAsAStall(int drones) throws Exception {
    AtomicInteger streams = new AtomicInteger();
    plan.load("listeners", LoadProfile.users(15).hold(ofSeconds(8)))
        .scenario(
            "listen",
            it -> {
              long wait = streams.incrementAndGet() > 10 ? 8_000 : 0;
              it.step(
                  "open",
                  () -> {
                    run.sleep(wait);
                    it.recordPhase("open", Phase.POOL_WAIT.label(), ofMillis(wait));
                    run.sleep(20);
                  });
              it.pause(ofMillis(8_000 - wait));
            });

    var report = assertVerdict(drones, Verdict.PASSED);

    assertThat(report.faults(Fault.Stall.class)).isEmpty();
    assertThat(report.faults(Fault.RequestsQueued.class))
        .singleElement()
        .returns(5L, Fault.RequestsQueued::queued)
        .returns(15L, Fault.RequestsQueued::total);
  }

  @Case
  void reportsAStallThatFollowsALongWait(int drones) throws Exception {
    AtomicInteger calls = new AtomicInteger();
    plan.load("listeners", LoadProfile.users(3).hold(ofSeconds(40)))
        .scenario(
            "listen",
            it -> {
              int number = calls.incrementAndGet();
              long wait = number > 30 && number <= 33 ? 5_000 : 0;
              it.step(
                  "open",
                  () -> {
                    run.sleep(wait);
                    it.recordPhase("open", Phase.POOL_WAIT.label(), ofMillis(wait));
                    run.sleep(200 + 2 * wait);
                  });
            });

    assertThat(assertVerdict(drones, Verdict.PASSED).faults(Fault.Stall.class)).hasSize(1);
  }

  @Case
  void reportsQueuedCallsBesideAnUnrelatedSlowRequest(int drones) throws Exception {
    plan.load("exports", LoadProfile.users(1).hold(ofSeconds(8)))
        .scenario("export", it -> it.step("export", () -> run.sleep(4_500)));

    reportsCallsBehindOpenStreamsAsQueuedAndNotAsAStall(drones);
  }

  @Case
  void reportsAStallThatOnlyOneCallSpentInTheService(int drones) throws Exception {
    load(1, start -> start >= 5_000 && start < 13_000 ? 13_000 - start : 5).threshold(FAST);

    var report = assertVerdict(drones, Verdict.FAILED);

    assertThat(report.faults(Fault.Stall.class)).hasSize(1);
    assertThat(report.faults(Fault.RequestsQueued.class)).isEmpty();
  }

  private static LongUnaryOperator frozen(long from, long until) {
    return start -> start >= from && start < until ? until - start : 100;
  }

  private Plan.Builder load(int connections, LongUnaryOperator service) {
    plan.load("shoppers", open(30, 20)).scenario("buy", it -> get(it, connections, service));
    return plan;
  }

  /** Calls a service, whose time depends on when a call reaches it, through a pool. */
  private void get(Iteration it, int connections, LongUnaryOperator service) throws Exception {
    long wait;
    long answer;
    synchronized (freeAt) {
      long now = run.millis();
      wait = Math.clamp(freeAt.size() < connections ? 0 : freeAt.element() - now, 0, timeout);
      answer = Math.min(service.applyAsLong(now + wait), isTimeoutOfCall ? timeout - wait : 30_000);
      if (wait < timeout) {
        freeAt.add(now + wait + answer);
        if (freeAt.size() > connections) {
          freeAt.remove();
        }
      }
    }
    it.step(
        "get",
        () -> {
          run.sleep(wait);
          it.recordPhase("get", Phase.POOL_WAIT.label(), ofMillis(wait));
          if (wait == timeout) {
            throw new TimeoutException("no free connection");
          }
          run.sleep(answer);
          if (answer == 30_000 || (isTimeoutOfCall && wait + answer == timeout)) {
            throw new TimeoutException("no answer");
          }
          if (hasPhases) {
            it.recordPhase("get", Phase.FIRST_BYTE.label(), ofMillis(answer));
          }
        });
  }

  private List<Fault.PoolWait> waits(int drones, Verdict verdict) throws Exception {
    return assertVerdict(drones, verdict).faults(Fault.PoolWait.class);
  }
}
