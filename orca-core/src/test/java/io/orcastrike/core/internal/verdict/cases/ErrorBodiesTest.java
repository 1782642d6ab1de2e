package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.Metric.recovery;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.result.Answer;
import io.orcastrike.result.ErrorGroup.Variant;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.FaultWording;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Which error the answer quotes, and the time that it gives for the service's log. */
class ErrorBodiesTest extends Cases {
  private static final String LOADING = "cache is still loading";
  private static final String FULL = "too many connections";

  private static final class Refusal extends IOException implements ResponseDetails {
    private static final long serialVersionUID = 1L;
    private final int status;
    private final transient Supplier<String> text;

    Refusal(int status, Supplier<String> text) {
      super("http " + status);
      this.status = status;
      this.text = text;
    }

    @Override
    public int status() {
      return status;
    }

    @Override
    public String responseText() {
      return "HTTP/1.1 %s\n{\"error\":\"%s\",\"trace\":\"%s\"}"
          .formatted(status, text.get(), UUID.randomUUID());
    }
  }

  @Case
  void quotesTheFailingPeriodAndKeepsTheWarmUp(int drones) throws Exception {
    plan.load("buyers", open(20, 20).warmUp(ofSeconds(8)))
        .scenario("buy", it -> pay(it, 500, during(0, 8) ? LOADING : during(12, 17) ? FULL : null));

    RunReport report = fails(drones);

    assertThat(cause(report)).contains("from 00:12 to 00:17", FULL).doesNotContain(LOADING);
    assertThat(report.errors().getFirst().variants())
        .extracting(Variant::minCount, Variant::exact, Variant::firstSecond, Variant::lastSecond)
        .containsExactly(tuple(160L, true, 0L, 7L), tuple(100L, true, 12L, 16L));
    assertThat(report.errors().getFirst().response()).contains(FULL);
    assertLogFrom(report, 12);
  }

  @Case
  void leavesOutAWarmUpWhoseRequestsFailAfterItsEnd(int drones) throws Exception {
    plan.load("buyers", open(20, 20).warmUp(ofSeconds(4)))
        .scenario(
            "buy",
            it -> {
              if (during(0, 4)) {
                it.step(
                    "pay",
                    () -> {
                      run.sleep(5_000);
                      throw new Refusal(503, () -> LOADING);
                    });
              }
              pay(it, 500, during(6, 8) ? FULL : null);
            });

    RunReport report = fails(drones);

    assertThat(cause(report)).contains(FULL).doesNotContain(LOADING, "503");
    assertThat(faults(report)).contains("status 500").doesNotContain("503");
  }

  @Case
  void quotesTheMessageOfAnErrorWithoutAResponse(int drones) throws Exception {
    plan.load("buyers", open(20, 20).warmUp(ofSeconds(4)))
        .scenario(
            "buy",
            it ->
                it.step(
                    "query",
                    () -> {
                      if (during(0, 4) || during(9, 11)) {
                        throw new IOException(during(0, 4) ? LOADING : FULL);
                      }
                    }));

    RunReport report = fails(drones);

    assertThat(report.loadAnswer().toString()).contains(FULL).doesNotContain(LOADING);
    assertThat(faults(report)).contains(FULL).doesNotContain(LOADING);
    assertThat(report.errors().getFirst().samples())
        .containsExactly("IOException: " + FULL, "IOException: " + LOADING);
  }

  @Case
  void prefersABurstToACommonerErrorInTheBackground(int drones) throws Exception {
    plan.load("buyers", open(20, 300))
        .scenario(
            "buy",
            it -> pay(it, 500, during(200, 203) ? FULL : it.number() % 65 == 0 ? LOADING : null));

    RunReport report = fails(drones);

    assertThat(report.errors().getFirst().response()).contains(LOADING);
    assertThat(cause(report)).contains(FULL).doesNotContain(LOADING);
  }

  @Case
  void findsTheCommonestAmongBodiesThatAllDiffer(int drones) throws Exception {
    plan.load("buyers", open(100, 40))
        .scenario(
            "buy",
            it -> pay(it, 500, during(20, 30) && it.number() % 10 == 0 ? FULL : word(it.number())));

    RunReport report = fails(drones);

    assertThat(cause(report)).contains(FULL);
    assertThat(report.errors().getFirst().variants()).hasSize(8).noneMatch(Variant::exact);
    assertThat(report.errors().getFirst().variants().getFirst().minCount()).isBetween(80L, 100L);
  }

  @Case
  void comparesBodiesAfterMaskingThem(int drones) throws Exception {
    plan.load("buyers", open(10, 10))
        .scenario(
            "buy", it -> pay(it, 500, "cannot reach db://shop:hunter" + word(it.number()) + "@db"));

    assertThat(fails(drones).errors().getFirst().variants())
        .singleElement()
        .matches(it -> it.minCount() == 100 && !it.response().contains("hunter"));
  }

  @Case
  void readsFewSlowResponsesAndStillFindsTheCommonest(int drones) throws Exception {
    AtomicLong read = new AtomicLong();
    plan.load("buyers", open(300, 20))
        .scenario(
            "buy",
            it -> {
              // The rarer text lasts longer, so it is read more often.
              String text = during(17, 20) ? FULL : it.number() % 10 == 0 ? LOADING : null;
              Supplier<String> slowly =
                  () -> {
                    read.incrementAndGet();
                    sleep(2);
                    return text;
                  };
              it.step("pay", () -> refuse(500, text == null ? null : slowly));
            });

    RunReport report = fails(drones);

    assertThat(report.errors().getFirst().count()).isEqualTo(1_410);
    assertThat(read).hasValueLessThan(400L * drones);
    assertThat(report.errors().getFirst().variants())
        .noneMatch(Variant::exact)
        .satisfies(
            all ->
                assertThat(all.stream().mapToLong(Variant::minCount).sum()).isEqualTo(read.get()));
    assertThat(cause(report)).contains(FULL);
  }

  @Case
  void countsFewShortResponsesExactlyOnABusyMachine(int drones) throws Exception {
    plan.load("buyers", open(40, 5))
        .scenario(
            "buy",
            it -> {
              Supplier<String> slowly =
                  () -> {
                    sleep(it.number() % 5 == 0 ? 0 : 30);
                    return FULL;
                  };
              it.step("pay", () -> refuse(500, slowly));
            });

    assertThat(fails(drones).errors().getFirst().variants())
        .extracting(Variant::minCount, Variant::exact)
        .containsExactly(tuple(200L, true));
  }

  @Case
  void countsRareErrorsExactlyHoweverSlowlyTheyAreRead(int drones) throws Exception {
    Supplier<String> slowly =
        () -> {
          sleep(50);
          return FULL + ".".repeat(1_000);
        };
    plan.load("buyers", open(10, 10))
        .scenario("buy", it -> it.step("pay", () -> refuse(500, slowly)));

    assertThat(fails(drones).errors().getFirst().variants())
        .extracting(Variant::minCount, Variant::exact)
        .containsExactly(tuple(100L, true));
  }

  @Case
  void quotesTheNumbersOfTheFailingPeriod(int drones) throws Exception {
    plan.load("buyers", open(20, 60).warmUp(ofSeconds(4)))
        .scenario(
            "buy",
            it -> {
              boolean isStray = during(0, 4) || it.number() % 500 == 100;
              pay(it, 500, during(30, 35) ? "fault X-12516" : isStray ? "fault X-00001" : null);
            });

    assertThat(cause(fails(drones))).contains("X-12516").doesNotContain("X-00001");
  }

  @Case
  void pointsToTheFirstBurstOfAnyThresholdInTheLog(int drones) throws Exception {
    plan.load("clerks", open(5, 20))
        .scenario(
            "export", it -> get(it, "export", 500, during(6, 7) || during(17, 18) ? "disk" : null))
        .load("buyers", open(15, 20))
        .scenario("browse", it -> get(it, "list", 500, during(10, 16) ? "deadlock" : null));

    assertLogFrom(assertVerdict(drones, Verdict.FAILED), 6);
  }

  @Case
  void leavesOutAnExcusedPeriodForAFailureOutsideIt(int drones) throws Exception {
    restart(
        it ->
            pay(
                it,
                during(10, 13) ? 503 : 500,
                during(10, 18) ? LOADING : during(30, 32) ? FULL : null));

    RunReport report = fails(drones);

    assertThat(cause(report)).contains(FULL).doesNotContain(LOADING, "503");
    assertLogFrom(report, 30);
  }

  @Case
  void quotesTheExcusedPeriodOfAServiceThatDidNotRecover(int drones) throws Exception {
    restart(it -> pay(it, 500, during(12, 20) ? FULL : during(20, 45) ? LOADING : null));

    RunReport report = fails(drones);

    assertThat(cause(report)).contains("from 00:10 to 00:20", FULL);
    assertLogFrom(report, 12);
  }

  private void restart(Scenario scenario) {
    plan.load("buyers", open(20, 45))
        .scenario("buy", scenario)
        .disrupt("restart", ofSeconds(10), () -> {})
        .threshold(recovery("restart").below(ofSeconds(10)));
  }

  private RunReport fails(int drones) throws Exception {
    plan.threshold(FEW_ERRORS);
    return assertVerdict(drones, Verdict.FAILED);
  }

  private boolean during(int from, int until) {
    return now() >= from && now() < until;
  }

  private void sleep(long millis) {
    try {
      run.sleep(millis);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static void pay(Iteration it, int status, @Nullable String error) throws Exception {
    get(it, "pay", status, error);
  }

  private static void get(Iteration it, String step, int status, @Nullable String error)
      throws Exception {
    it.step(step, () -> refuse(status, error == null ? null : () -> error));
  }

  private static void refuse(int status, @Nullable Supplier<String> error) throws Refusal {
    if (error != null) {
      throw new Refusal(status, error);
    }
  }

  /** Returns a word of its own for each number. */
  private static String word(long number) {
    return Long.toString(number)
        .chars()
        .mapToObj(it -> "" + (char) (it - '0' + 'k'))
        .collect(joining());
  }

  private static String cause(RunReport report) {
    return report.loadAnswer().cause().stream().map(Answer.Line::text).collect(joining("\n"));
  }

  private static String faults(RunReport report) {
    return report.thresholds().stream()
        .flatMap(each -> each.faults().stream())
        .map(each -> FaultWording.ALONE.sentence(each).text())
        .collect(joining("\n"));
  }

  private static void assertLogFrom(RunReport report, int second) {
    var time = report.info().startedAt().plusSeconds(second).atZone(ZoneOffset.UTC);
    assertThat(report.loadAnswer().next().getFirst().text())
        .contains(String.format(Locale.ROOT, "%tT UTC", time));
  }
}
