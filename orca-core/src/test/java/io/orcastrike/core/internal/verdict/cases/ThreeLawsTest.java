package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.max;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.p99;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.internal.verdict.cases.DrawnShop.pick;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.core.RandomCases;
import io.orcastrike.core.internal.verdict.cases.DrawnShop.Trouble;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The laws of the verdict, on generated shops with users and arrivals, with and without a
 * disruption. Each compares runs with each other, and restates no rule.
 */
@Tag("slow")
@Timeout(1_800)
class ThreeLawsTest {
  private static final int SEEDS = RandomCases.times(25);

  /** Arrivals must miss the limit clearly, and for 6 s, since the seconds of users are rounded. */
  @Test
  void aLimitOnTimeThatArrivalsBreakIsBrokenByUsers() throws Exception {
    int broken = 0;
    for (int seed = 0; seed < 2 * SEEDS; seed++) {
      RandomGenerator random = random(seed);
      DrawnShop drawn = DrawnShop.draw(random, Trouble.FREEZE, Trouble.SLOWNESS);
      DrawnShop shop =
          drawn.with(drawn.trouble(), drawn.step(), drawn.from() + random.nextDouble(6, 30));
      UnaryOperator<Threshold> when = period(random, shop);
      Duration time = pick(random, ofMillis(500), ofSeconds(2));
      int scope = random.nextInt(3);
      Threshold limit = when.apply(narrowed(p95(), scope).below(time));
      Threshold clearly =
          when.apply(narrowed(Metric.percentile(90), scope).below(time.plusMillis(1_500)));

      if (state(shop.withUsers(0).run(List.of(clearly)), clearly) == State.FAILED) {
        broken++;
        DrawnShop withUsers = shop.withUsers(pick(random, 4, 8, 20));
        // A wait that outlasts an excused period breaks the recovery instead.
        assertThat(Cases.failed(withUsers.run(List.of(limit))))
            .as("seed %s: %s in %s", seed, limit, withUsers)
            .anyMatch(
                it ->
                    it.kind() == Kind.LATENCY
                        || (it.kind() == Kind.RECOVERY && limit.during().isEmpty()));
      }
    }
    assertThat(broken).as("limits that arrivals broke").isGreaterThan(SEEDS / 4);
  }

  @Test
  void aLimitOnTimeThatArrivalsClearlyMeetIsMetByUsers() throws Exception {
    int met = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      RandomGenerator random = random(seed);
      DrawnShop drawn = DrawnShop.draw(random, Trouble.NONE, Trouble.FREEZE, Trouble.SLOWNESS);
      DrawnShop shop = drawn.with(drawn.trouble(), "", drawn.until());
      UnaryOperator<Threshold> when = period(random, shop);
      Threshold limit = when.apply(p95().below(ofSeconds(2)));
      Threshold clearly = when.apply(p99().below(ofMillis(500)));

      if (state(shop.withUsers(0).run(List.of(clearly)), clearly) == State.PASSED) {
        met++;
        assertThat(state(shop.withUsers(8).run(List.of(limit)), limit))
            .as("seed %s: %s in %s", seed, limit, shop)
            .isNotEqualTo(State.FAILED);
      }
    }
    assertThat(met).as("limits that arrivals met").isGreaterThan(SEEDS / 4);
  }

  /** At best, a threshold makes a service as good as one without the trouble that it allows. */
  @Test
  void aThresholdLiftsOnlyWhatItNames() throws Exception {
    int failed = 0;
    for (int seed = 0; seed < 2 * SEEDS; seed++) {
      RandomGenerator random = random(seed);
      DrawnShop shop = DrawnShop.draw(random, Trouble.values());
      List<Threshold> own = random.nextBoolean() ? List.of() : List.of(anyLimit(random));
      Threshold added = period(random, shop).apply(anyLimit(random));
      if (own.contains(added)) {
        continue;
      }
      RunReport before = shop.run(own);
      RunReport after = shop.run(Stream.concat(own.stream(), Stream.of(added)).toList());

      for (Threshold each : own) {
        assertThat(state(after, each))
            .as("seed %s: %s beside %s", seed, each, added)
            .isEqualTo(state(before, each));
      }
      if (before.verdict() == Verdict.FAILED) {
        failed++;
        if (after.verdict() != Verdict.FAILED) {
          assertThat(
                  shop.run(own, (name, time) -> allows(added, shop.trouble(), name, time))
                      .verdict())
              .as("seed %s: %s lifted too much in %s", seed, added, shop)
              .isNotEqualTo(Verdict.FAILED);
        }
      }
    }
    assertThat(failed).as("runs that failed").isGreaterThan(SEEDS / 4);
  }

  /** A call counts when it ends, which is up to 5 s after it began. */
  private static boolean allows(Threshold limit, Trouble trouble, String name, double began) {
    boolean asksTheSame =
        switch (limit.metric().kind()) {
          case ERROR_RATE ->
              (trouble == Trouble.ERRORS || trouble == Trouble.TIMEOUTS) && limit.bound() > 0.05;
          case LATENCY ->
              (trouble == Trouble.SLOWNESS || trouble == Trouble.FREEZE) && limit.bound() > 4_000;
          case CHECK_RATE -> trouble == Trouble.WRONG_PAGES;
          default -> false;
        };
    return asksTheSame
        && limit.during().isEmpty()
        && Inspection.selector(limit.metric()).step().stream().allMatch(name::equals)
        && began + 5 >= limit.from().toSeconds()
        && limit.until().stream().allMatch(end -> began < end.toSeconds());
  }

  @Test
  void aWorseServiceNeverGetsABetterVerdict() throws Exception {
    int failed = 0;
    for (int seed = 0; seed < 2 * SEEDS; seed++) {
      RandomGenerator random = random(seed);
      DrawnShop shop = DrawnShop.draw(random, Trouble.values());
      List<Threshold> limits =
          List.of(
              p95().eachRequest().below(ofSeconds(1)),
              pick(random, Cases.FEW_ERRORS, max().below(ofSeconds(3))));
      boolean isSlow = shop.trouble() == Trouble.FREEZE || shop.trouble() == Trouble.SLOWNESS;
      DrawnShop worse =
          pick(
              random,
              shop.with(shop.trouble(), shop.step(), shop.until() + pick(random, 2, 20, 200)),
              shop.with(shop.trouble(), "", shop.until()),
              shop.with(isSlow ? Trouble.TIMEOUTS : shop.trouble(), shop.step(), shop.until() + 5));

      if (shop.run(limits).verdict() == Verdict.FAILED) {
        failed++;
        assertThat(worse.run(limits).verdict())
            .as("seed %s: %s after %s", seed, worse, shop)
            .isEqualTo(Verdict.FAILED);
      }
    }
    assertThat(failed).as("runs that failed").isGreaterThan(SEEDS / 4);
  }

  @Test
  void aFaultOfTheTestNeitherFailsAServiceNorHidesItsFailure() throws Exception {
    Set<Verdict> seen = EnumSet.noneOf(Verdict.class);
    for (int seed = 0; seed < SEEDS; seed++) {
      RandomGenerator random = random(seed);
      DrawnShop shop = DrawnShop.draw(random, Trouble.values());
      Threshold faulty =
          shop.users() == 0 && shop.trouble() == Trouble.NONE
              ? throughput().above(perSecond(100))
              : pick(
                  random, p95().step("Pay").below(ofSeconds(1)), checkRate("is rihgt").above(0.9));

      Verdict without = shop.run(List.of(Cases.QUICK)).verdict();
      RunReport report = shop.run(List.of(Cases.QUICK, faulty));

      seen.add(report.verdict());
      assertThat(report.verdict())
          .as("seed %s: %s in %s", seed, faulty, shop)
          .isEqualTo(without == Verdict.FAILED ? Verdict.FAILED : Verdict.INCONCLUSIVE);
    }
    assertThat(seen).containsExactlyInAnyOrder(Verdict.FAILED, Verdict.INCONCLUSIVE);
  }

  private static RandomGenerator random(int seed) {
    return new SplittableRandom(seed).split();
  }

  private static Threshold anyLimit(RandomGenerator random) {
    int scope = random.nextInt(4);
    return pick(
        random,
        narrowed(errorRate(), scope).atMost(pick(random, 0.0, 0.05, 0.5, 1.0)),
        narrowed(errorRate(), scope).atMost(1),
        narrowed(p95(), scope).below(ofSeconds(pick(random, 1, 5, 60))),
        checkRate(DrawnShop.CHECK).atLeast(pick(random, 0.0, 0.99)));
  }

  private static <M extends Metric.OfRequests<M>> M narrowed(M all, int scope) {
    return List.of(all, all.eachRequest(), all.step("pay"), all.step("home")).get(scope);
  }

  private static UnaryOperator<Threshold> period(RandomGenerator random, DrawnShop shop) {
    List<UnaryOperator<Threshold>> all =
        List.of(
            limit -> limit,
            limit -> limit.from(ofSeconds(12)),
            limit -> limit.until(ofSeconds(50)),
            limit -> limit.until(ofSeconds(18)),
            limit -> limit.over(ofSeconds(10)),
            limit -> shop.isDisrupted() ? limit.during("deploy") : limit,
            limit -> shop.isDisrupted() ? limit.during("deploy") : limit);
    return all.get(random.nextInt(all.size()));
  }

  private static State state(RunReport report, Threshold limit) {
    return report.thresholds().stream()
        .filter(each -> each.expression().equals(limit.toString()))
        .findFirst()
        .orElseThrow()
        .state();
  }
}
