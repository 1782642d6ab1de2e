package io.orcastrike.junit;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesKey.Kind;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A journey with groups that outlasts its load, against the counts of two servers. */
@Timeout(60)
class JourneyTest {
  private static final int VISITORS = 20;

  private final StubServer shop = StubServer.start(StubScript.after(Duration.ZERO));
  private final StubServer bank = StubServer.start(JourneyTest::refuseEveryFourth);
  private final StubClient pages = new StubClient(shop);
  private final StubClient payments = new StubClient(bank);

  JourneyTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    try (shop;
        bank;
        pages) {
      payments.close();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void countsEachRequestOnceAndFailsForCaughtErrors(int drones) throws Exception {
    Plan plan =
        Plan.named("journey")
            .load("visitors", Truth.rate(VISITORS, ofSeconds(1)))
            .scenario("buy", this::buy)
            .build();

    RunReport report = LoadTestRunner.run(Truth.runAnywhere(plan).drones(drones));

    assertThat(shop.requests()).isEqualTo(3 * VISITORS);
    assertThat(bank.requests()).isEqualTo(VISITORS);
    long served = shop.requests() + bank.requests();
    for (Kind kind : new Kind[] {Kind.REQUEST, Kind.ALL_REQUESTS}) {
      assertThat(count(report, key -> key.kind() == kind)).isEqualTo(served);
      assertThat(count(report, key -> key.kind() == kind && isFailed(key)))
          .isEqualTo(bank.requests() / 4);
    }
    assertThat(count(report, key -> key.kind() == Kind.GROUP)).isEqualTo(2 * VISITORS);
    assertThat(report.series().stream().map(SeriesStats::key).filter(SeriesKey::isRequestOrGroup))
        .filteredOn(key -> !isFailed(key))
        .extracting(SeriesKey::kind, SeriesKey::parent, SeriesKey::step)
        .containsExactly(
            tuple(Kind.GROUP, "", "browse"),
            tuple(Kind.REQUEST, "browse", "home"),
            tuple(Kind.REQUEST, "browse", "Shop > Item"),
            tuple(Kind.GROUP, "", "check out"),
            tuple(Kind.REQUEST, "check out", "cart"),
            tuple(Kind.REQUEST, "check out", "pay"));
    assertThat(report.series())
        .filteredOn(series -> series.key().parent().equals("check out"))
        .as("steps that are reached only after the load")
        .allMatch(series -> series.duringLoad() == 0);
    assertThat(report.totals().succeeded()).isEqualTo(VISITORS);
    assertThat(report).isBalanced().hasVerdict(Verdict.FAILED).hasReason("errorRate");
  }

  private void buy(Iteration it) throws Exception {
    it.step(
        "browse",
        () -> {
          it.step("home", pages::call);
          it.step("Shop > Item", pages::call);
        });
    it.pause(ofMillis(1_500));
    try {
      it.step(
          "check out",
          () -> {
            it.step("cart", pages::call);
            it.step("pay", payments::call);
          });
    } catch (IOException e) {
      it.count("refused payments", 1);
    }
  }

  private static StubScript.Reply refuseEveryFourth(long number, Duration elapsed) {
    return new StubScript.Reply(
        Duration.ZERO, number % 4 == 0 ? StubScript.Kind.FAILURE : StubScript.Kind.SUCCESS);
  }

  private static boolean isFailed(SeriesKey key) {
    return key.outcome() == IterationOutcome.FAILED;
  }

  private static long count(RunReport report, Predicate<SeriesKey> which) {
    return report.series().stream()
        .filter(series -> which.test(series.key()))
        .mapToLong(SeriesStats::count)
        .sum();
  }
}
