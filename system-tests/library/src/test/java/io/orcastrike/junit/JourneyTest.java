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
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A journey with groups that outlasts its load, against the counts of two servers. */
@Timeout(60)
@Tag("slow")
class JourneyTest {
  private static final long VISITORS = 20;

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
    Stats measured = report.measured();
    assertThat(measured.count()).isEqualTo(served);
    assertThat(measured.failed()).isEqualTo(bank.requests() / 4);
    assertThat(measured.scenario("buy").children())
        .extracting(Stats::kind, Stats::name, Stats::count, Stats::failed)
        .containsExactly(
            tuple(Kind.ITERATIONS, "", VISITORS, 0L),
            tuple(Kind.GROUP, "browse", VISITORS, 0L),
            tuple(Kind.GROUP, "check out", VISITORS, VISITORS / 4));
    assertThat(measured.step("browse").children())
        .extracting(Stats::kind, Stats::name)
        .containsExactly(tuple(Kind.REQUEST, "home"), tuple(Kind.REQUEST, "Shop > Item"));
    assertThat(measured.step("check out").children())
        .as("steps that are reached only after the load")
        .extracting(Stats::kind, Stats::name, Stats::afterLoad)
        .containsExactly(
            tuple(Kind.REQUEST, "cart", VISITORS), tuple(Kind.REQUEST, "pay", VISITORS));
    assertThat(report.iterationTotals().succeeded()).isEqualTo(VISITORS);
    assertThat(report)
        .isBalanced()
        .hasVerdict(Verdict.FAILED)
        .hasReason("the share of failed requests");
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
    } catch (IOException _) {
      it.count("refused payments", 1);
    }
  }

  private static StubScript.Reply refuseEveryFourth(long number, Duration elapsed) {
    return new StubScript.Reply(
        Duration.ZERO, number % 4 == 0 ? StubScript.Kind.FAILURE : StubScript.Kind.SUCCESS);
  }
}
