package io.orcastrike.report.internal.answer;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Laws of a disruption at 10 s with a limit of 20 s, against the log of a simulated service. */
@Tag("slow")
@Timeout(120)
class DisruptionLawsTest {
  /** What a service gets wrong, and a threshold that sees it; defaults see those without one. */
  private enum Harm {
    ERROR(""),
    ERROR_BETWEEN_REQUESTS(""),
    WRONG_ANSWER(""),
    WRONG_ANSWER_WITH_LIMIT("checkRate(right) >= 99%"),
    SLOW("p95 < 200 ms"),
    COUNTED("counter(stale) <= 0"),
    LARGE_VALUE("p90(size) < 5"),
    LOW_SHARE("share(cached) >= 80%");

    final String limit;

    Harm(String limit) {
      this.limit = limit;
    }
  }

  /** A service that does harm for a time, and counts the requests and checks that it fails. */
  private static final class Service {
    final SimulatedRun run = new SimulatedRun();
    final AtomicLong failures = new AtomicLong();
    final Harm harm;
    final long fromMillis;
    final long untilMillis;

    Service(Harm harm, long fromMillis, long untilMillis) {
      this.harm = harm;
      this.fromMillis = fromMillis;
      this.untilMillis = untilMillis;
    }

    void visit(Iteration it) throws Exception {
      boolean isBad = run.millis() >= fromMillis && run.millis() <= untilMillis;
      it.count("stale", isBad && harm == Harm.COUNTED ? 1 : 0);
      it.record("size", isBad && harm == Harm.LARGE_VALUE ? 9 : 1);
      it.record("cached", !(isBad && harm == Harm.LOW_SHARE));
      it.step(
          "call",
          () -> {
            run.sleep(isBad && harm == Harm.SLOW ? 500 : 10);
            if (fails(isBad && harm == Harm.ERROR)) {
              throw new IOException("refused");
            }
          });
      boolean isWrong = harm == Harm.WRONG_ANSWER || harm == Harm.WRONG_ANSWER_WITH_LIMIT;
      it.check("right", !fails(isBad && isWrong));
      if (fails(isBad && harm == Harm.ERROR_BETWEEN_REQUESTS)) {
        throw new IllegalStateException("not JSON");
      }
    }

    private boolean fails(boolean fails) {
      failures.addAndGet(fails ? 1 : 0);
      return fails;
    }

    RunReport test(int rate, int drones) throws Exception {
      Plan.Builder plan =
          Plan.named("shop")
              .load("buyers", arrivalRate(perSecond(rate)).hold(ofSeconds(60)))
              .scenario("buy", this::visit)
              .disrupt("restart", ofSeconds(10), () -> {})
              .threshold(Metric.recovery("restart").below(ofSeconds(20)));
      if (!harm.limit.isEmpty()) {
        plan.threshold(Threshold.parse(harm.limit));
      }
      return run.run(plan.build(), drones);
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, 3 * Harm.values().length);
  }

  private static Harm harm(int seed) {
    return Harm.values()[seed % Harm.values().length];
  }

  private static RunReport test(Service service, Random random) throws Exception {
    return service.test(List.of(2, 10, 30).get(random.nextInt(3)), 1 + random.nextInt(3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aDisruptionRemovesNoFailureFromTheScreen(int seed) throws Exception {
    Random random = new Random(seed * 7_919L);
    long from = 500 * random.nextLong(10, 64);
    long length = List.of(0L, 300L, 4_000L, 120_000L).get(random.nextInt(4));
    Service service = new Service(Harm.values()[seed % 4], from, from + length);

    RunReport report = test(service, random);

    long shown =
        RunAnswer.of(report).figures().stream()
            .flatMap(each -> each.table().rows().stream())
            .mapToLong(row -> row instanceof FailureFigures.Row it ? it.failed() : 0)
            .sum();
    assertThat(shown).isPositive().isEqualTo(service.failures.get());
    if (from >= 10_000 && from < 29_900) {
      assertThat(report.loadAnswer().headline()).doesNotContain("within its limits");
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void troubleThatLastsBeyondTheLimitFailsTheRecovery(int seed) throws Exception {
    Random random = new Random(seed * 7_919L);
    long until = 30_000 + List.of(0L, 300L, 4_000L, 120_000L).get(random.nextInt(4));

    RunReport report =
        test(new Service(harm(seed), random.nextLong(10_000, 25_000), until), random);

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.loadAnswer().headline()).containsAnyOf("recovered only", "did not recover");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void troubleThatEndsInTimePassesWithItsLength(int seed) throws Exception {
    Random random = new Random(seed * 7_919L);
    int seconds = random.nextInt(3, 18);

    RunReport report = test(new Service(harm(seed), 10_000, 10_000 + 1_000L * seconds), random);

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.disruptions().getFirst().recoveryTime().orElseThrow().toSeconds())
        .isBetween((long) seconds, seconds + 1L);
  }
}
