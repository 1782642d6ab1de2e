package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.Metric.count;
import static io.orcastrike.api.Metric.counter;
import static io.orcastrike.api.Metric.errorRate;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Verdict;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What thresholds on counts and counters see. */
class CountsTest extends Cases {
  @ParameterizedTest
  @ValueSource(strings = {"Time outs", "timeouts", "time outs ", "TIMEOUTS"})
  void doesNotPassACounterWhoseNameIsMisspelled(String name) throws Exception {
    countTimeouts().threshold(counter(name).atMost(0));

    assertThat(assertVerdict(1, Verdict.INCONCLUSIVE).loadAnswer().toString())
        .contains("counter \"%s\" was not recorded (counters: \"time outs\"".formatted(name));
  }

  @Test
  void doesNotPassACountOfAStepWhoseNameIsMisspelled() throws Exception {
    countTimeouts().threshold(count().step("Retry").atMost(0).from(ofSeconds(1)));

    assertThat(assertVerdict(1, Verdict.INCONCLUSIVE).loadAnswer().toString())
        .contains("step \"Retry\" was not recorded (steps: \"retry\"");
  }

  static Stream<Threshold> limitsOnWhatNeverHappened() {
    return Stream.of(counter("timeout errors").atMost(0), count().step("give up").atMost(0));
  }

  @ParameterizedTest
  @MethodSource("limitsOnWhatNeverHappened")
  void passesALimitOnWhatNeverHappened(Threshold limit) throws Exception {
    countTimeouts().threshold(limit);

    assertVerdict(1, Verdict.PASSED);
  }

  /** Of 40 iterations, 10 fail before their request, 10 after it, and 10 in a group after it. */
  @Case
  void countsOnlyRequestsButKeepsOtherFailuresInTheErrorRate(int drones) throws Exception {
    plan.load("buyers", open(1, 40))
        .scenario(
            "buy",
            it -> {
              it.require("has a card", it.number() % 4 != 1);
              it.step(
                  "checkout",
                  () -> {
                    call(it, "pay", 10);
                    it.require("has paid", it.number() % 4 != 2);
                  });
              it.require("has a receipt", it.number() % 4 != 3);
            })
        .threshold(count().atMost(30))
        .threshold(count().atLeast(30).until(ofSeconds(50)))
        .threshold(count().scenario("buy").atMost(30).until(ofSeconds(50)))
        .threshold(errorRate().atMost(1));

    assertThat(assertVerdict(drones, Verdict.PASSED).thresholds())
        .map(each -> each.observed().orElseThrow())
        .containsExactly(30.0, 30.0, 30.0, 0.5);
  }

  @Test
  void countsAnIterationWithoutStepsEvenIfItFails() throws Exception {
    plan.load("buyers", open(1, 40))
        .scenario("buy", it -> it.require("worked", it.number() != 7))
        .threshold(count().atLeast(40));

    assertVerdict(1, Verdict.PASSED);
  }

  private Plan.Builder countTimeouts() {
    return plan.load("buyers", open(4, 3))
        .scenario(
            "buy",
            it -> {
              call(it, "retry", 10);
              it.count("time outs", 1);
            });
  }
}
