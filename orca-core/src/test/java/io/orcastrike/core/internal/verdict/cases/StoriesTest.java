package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.failedTime;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.recovery;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests which default thresholds still apply beside the thresholds of typical plans. Each visit
 * calls "home", then "pay".
 */
@Tag("slow")
class StoriesTest extends Cases {
  private static final Threshold P95 = p95().below(ofMillis(500));
  private static final Threshold EACH =
      p95().eachRequest().below(ofMillis(500)).over(ofSeconds(10));
  private static final Threshold ERRORS = errorRate().below(0.01);
  private static final Threshold VISITS = errorRate().iterations().below(0.01);
  private static final Threshold HOME_MAY_FAIL = errorRate().step("home").atMost(1);

  private static final LoadProfile USERS = users(3).hold(ofSeconds(200));
  private static final LoadProfile BRIEF = users(3).hold(ofSeconds(100));
  private static final LoadProfile OPEN = open(5, 100);
  private static final LoadProfile SOAK = open(1, 1_000);
  private static final LoadProfile SPIKE =
      open(3, 40).spike(perSecond(30), ofSeconds(10)).hold(ofSeconds(50));

  private enum Answer {
    OK,
    ERROR,
    SOLD_OUT,
    EXHAUSTED,
    LIMITED,
    TIMEOUT,
    SLOW,
    WRONG;

    Answer when(boolean condition) {
      return condition ? this : OK;
    }
  }

  /** A call of a step, which is its nth, at a second of the run. */
  private record Call(String step, double second, long n) {
    boolean isPay() {
      return step.equals("pay");
    }

    boolean between(int from, int until) {
      return second > from && second < until;
    }
  }

  private interface Service {
    Answer answer(Call call);
  }

  /** How the test calls the service. */
  private enum Style {
    PLAIN,
    CATCHES,
    GROUPED
  }

  private record Story(LoadProfile load, Service service, Style style, List<Threshold> limits) {
    Story(LoadProfile load, Service service, Threshold... limits) {
      this(load, service, Style.PLAIN, List.of(limits));
    }

    Story and(Threshold limit) {
      return new Story(
          load, service, style, Stream.concat(limits.stream(), Stream.of(limit)).toList());
    }

    Story in(Style other) {
      return new Story(load, service, other, limits);
    }
  }

  private static Story recommended(LoadProfile load, Service service) {
    return new Story(load, service, EACH, ERRORS, VISITS);
  }

  private static Arguments fails(String name, Story story, Kind byDefault) {
    return Arguments.of(Named.of(name, story), byDefault);
  }

  static Stream<Arguments> broken() {
    Story payHangs = recommended(USERS, it -> Answer.TIMEOUT.when(it.isPay() && it.second > 170));
    Story quarter = new Story(OPEN, it -> Answer.ERROR.when(it.isPay() && it.n % 4 == 0), P95);
    Story wrong = new Story(OPEN, it -> Answer.WRONG.when(it.n % 10 > 0), P95);
    Story timeouts = new Story(USERS, it -> Answer.TIMEOUT.when(it.between(100, 160)), P95);
    Story paySlows = new Story(OPEN, it -> Answer.SLOW.when(it.isPay() && it.second > 40), ERRORS);
    Story payDies = new Story(OPEN, it -> Answer.ERROR.when(it.isPay() && it.second > 90), P95);
    Service mixed = it -> it.second > 195 && it.n % 3 == 0 ? Answer.ERROR : Answer.TIMEOUT;
    return Stream.of(
        fails("pay hangs", payHangs, Kind.ERROR_RATE),
        fails(
            "pay hangs, strict limit on it",
            payHangs.and(errorRate().step("pay").below(0.01)),
            Kind.ERROR_RATE),
        fails(
            "pay hangs, tolerant limit on it",
            payHangs.and(errorRate().step("pay").below(0.5)),
            Kind.ERROR_RATE),
        fails(
            "all hang",
            recommended(USERS, it -> Answer.TIMEOUT.when(it.second > 170)),
            Kind.ERROR_RATE),
        fails(
            "all hang, strict failedTime",
            recommended(users(3).hold(ofSeconds(500)), it -> Answer.TIMEOUT.when(it.second > 480))
                .and(failedTime("load").below(0.05)),
            Kind.ERROR_RATE),
        fails(
            "pay hangs with a 503 among the timeouts",
            recommended(USERS, it -> mixed.answer(it).when(it.isPay() && it.second >= 170)),
            Kind.ERROR_RATE),
        fails(
            "dies at the end of a soak",
            recommended(SOAK, it -> Answer.ERROR.when(it.second > 991)),
            Kind.ERROR_RATE),
        fails(
            "hangs at the end of a soak",
            recommended(SOAK, it -> Answer.TIMEOUT.when(it.second > 991)),
            Kind.ERROR_RATE),
        fails("pay dies, half may fail", payDies.and(errorRate().below(0.5)), Kind.ERROR_RATE),
        fails("pay dies, home may fail", payDies.and(HOME_MAY_FAIL), Kind.ERROR_RATE),
        fails(
            "pay dies before its until",
            payDies.and(errorRate().below(0.5).until(ofSeconds(99))),
            Kind.ERROR_RATE),
        fails("timeouts for a minute", timeouts.and(ERRORS), Kind.FAILED_TIME),
        fails(
            "timeouts for a minute, from",
            timeouts.and(ERRORS.from(ofSeconds(10))),
            Kind.FAILED_TIME),
        fails(
            "timeouts for a minute, from on the step",
            timeouts.and(errorRate().step("home").below(0.01).from(ofSeconds(10))),
            Kind.FAILED_TIME),
        fails(
            "wrong pages later, from and a strict limit",
            new Story(
                OPEN,
                it -> Answer.WRONG.when(it.second > 60 && it.n % 2 == 0),
                ERRORS.from(ofSeconds(60)),
                ERRORS),
            Kind.CHECK_RATE),
        fails(
            "dies behind a rate limiter",
            new Story(
                OPEN,
                it -> it.n % 5 == 0 ? Answer.LIMITED : Answer.ERROR.when(it.second > 93),
                errorRate().below(0.5)),
            Kind.ERROR_RATE),
        fails("a quarter of pay", quarter, Kind.ERROR_RATE),
        fails(
            "a quarter of pay, a safety stop",
            quarter.and(errorRate().below(0.5).over(ofSeconds(10)).abort()),
            Kind.ERROR_RATE),
        fails(
            "pay dies after its until",
            payDies.and(errorRate().step("pay").atMost(1).until(ofSeconds(93))),
            Kind.ERROR_RATE),
        fails(
            "users collapse, from",
            new Story(USERS, it -> Answer.SLOW.when(it.second > 100), P95.from(ofSeconds(10))),
            Kind.SLOWDOWN),
        fails(
            "a quarter of pay, strict limit on home",
            quarter.and(errorRate().step("home").below(0.01)),
            Kind.ERROR_RATE),
        fails(
            "a quarter of pay, from on home",
            quarter.and(errorRate().step("home").below(0.01).from(ofSeconds(90))),
            Kind.ERROR_RATE),
        fails(
            "a quarter of pay, which is exempted",
            quarter.and(errorRate().eachRequest().except("pay").below(0.5)),
            Kind.ERROR_RATE),
        fails("wrong pages", wrong.and(ERRORS), Kind.CHECK_RATE),
        fails("wrong pages, from", wrong.and(ERRORS.from(ofSeconds(10))), Kind.CHECK_RATE),
        fails("wrong pages, a tenth may fail", wrong.and(errorRate().below(0.1)), Kind.CHECK_RATE),
        fails("wrong pages, home may fail", wrong.and(HOME_MAY_FAIL), Kind.CHECK_RATE),
        fails("pay slows", paySlows, Kind.SLOWDOWN),
        fails(
            "pay slows, limit on home",
            paySlows.and(p95().step("home").below(ofMillis(500))),
            Kind.SLOWDOWN),
        fails(
            "pay slows in a group, limit on home",
            paySlows.in(Style.GROUPED).and(p95().step("home").below(ofMillis(500))),
            Kind.SLOWDOWN),
        fails(
            "users collapse",
            new Story(USERS, it -> Answer.SLOW.when(it.second > 100), P95, ERRORS),
            Kind.SLOWDOWN));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("broken")
  void failsByDefault(Story story, Kind kind) throws Exception {
    write(story);

    assertThat(failed(assertFails(1, kind)))
        .allMatch(it -> it.origin() == ThresholdResult.Origin.DEFAULT);
  }

  static Stream<Named<Story>> outages() {
    return Stream.of(Answer.ERROR, Answer.TIMEOUT, Answer.SLOW, Answer.WRONG)
        .flatMap(
            bad ->
                Stream.of(
                    Named.of(
                        "spike with " + bad, new Story(SPIKE, it -> bad.when(it.between(40, 70)))),
                    Named.of(
                        "failover with " + bad,
                        new Story(BRIEF, it -> bad.when(it.between(40, 80))))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("outages")
  void failsAnOutageThatOnlyThePeriodsOfThresholdsLeaveOut(Story story) throws Exception {
    write(story.and(P95.from(ofSeconds(85)).over(ofSeconds(10))).and(ERRORS.from(ofSeconds(85))));

    assertVerdict(1, Verdict.FAILED);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("outages")
  void passesAnOutageInAnExcusedPeriod(Story story) throws Exception {
    write(story.and(P95).and(ERRORS).and(recovery("outage").below(ofSeconds(45))));
    plan.disrupt("outage", ofSeconds(40), () -> {});

    assertPasses(1);
  }

  static Stream<Named<Story>> faultsThatThePlanAllows() {
    Story limiter =
        new Story(BRIEF, it -> Answer.ERROR.when(it.n % 4 == 0), errorRate().below(0.3))
            .in(Style.CATCHES);
    Story paySlows = new Story(OPEN, it -> Answer.SLOW.when(it.isPay() && it.second > 40));
    Story allSlow = new Story(OPEN, it -> Answer.SLOW.when(it.second > 40)).in(Style.GROUPED);
    Story sixthOfPay = new Story(OPEN, it -> Answer.ERROR.when(it.isPay() && it.n % 6 == 0));
    Threshold half = errorRate().below(0.5);
    return Stream.of(
        Named.of("healthy", recommended(BRIEF, _ -> Answer.OK)),
        Named.of("limiter", limiter),
        Named.of(
            "limiter with more limits", limiter.and(VISITS).and(failedTime("load").atMost(0.8))),
        Named.of(
            "limiter on pay",
            new Story(
                    BRIEF,
                    it -> Answer.ERROR.when(it.isPay() && it.n % 5 < 2),
                    errorRate().below(0.3),
                    VISITS)
                .in(Style.CATCHES)),
        Named.of("sheds 40%", new Story(OPEN, it -> Answer.ERROR.when(it.n % 5 < 2), half)),
        Named.of(
            "8% of errors",
            new Story(BRIEF, it -> Answer.ERROR.when(it.n % 12 == 0), errorRate().below(0.1))),
        Named.of(
            "an optional step is down",
            new Story(OPEN, it -> Answer.ERROR.when(!it.isPay()), HOME_MAY_FAIL).in(Style.CATCHES)),
        Named.of(
            "an optional step dies",
            new Story(OPEN, it -> Answer.ERROR.when(!it.isPay() && it.second > 50), HOME_MAY_FAIL)
                .in(Style.CATCHES)),
        Named.of("a fifth of pay may fail", sixthOfPay.and(errorRate().step("pay").atMost(0.2))),
        Named.of(
            "a fifth of a group may fail",
            sixthOfPay.in(Style.GROUPED).and(errorRate().step("visit").atMost(0.2))),
        Named.of(
            "failover of pay alone",
            new Story(
                BRIEF,
                it -> Answer.ERROR.when(it.isPay() && it.between(22, 54)),
                errorRate().step("pay").atMost(1).from(ofSeconds(22)).until(ofSeconds(55)))),
        Named.of(
            "sold out",
            new Story(OPEN, it -> Answer.SOLD_OUT.when(it.isPay() && it.second > 60), half)),
        Named.of(
            "sold out over gRPC",
            new Story(OPEN, it -> Answer.EXHAUSTED.when(it.isPay() && it.second > 60), half)),
        Named.of(
            "sheds the last four calls too",
            new Story(
                open(0.5, 100),
                it -> Answer.ERROR.when(it.isPay() && (it.n % 5 < 2 || it.n > 45)),
                half)),
        Named.of("rare timeouts", recommended(OPEN, it -> Answer.TIMEOUT.when(it.n % 249 == 248))),
        Named.of(
            "rare timeouts of users",
            recommended(USERS, it -> Answer.TIMEOUT.when(it.n % 1_000 == 999))),
        Named.of(
            "a soak with a short outage",
            recommended(SOAK, it -> Answer.ERROR.when(it.between(500, 508)))),
        Named.of(
            "slower within its own limit, in a group",
            paySlows.in(Style.GROUPED).and(p95().step("pay").below(ofSeconds(5)))),
        Named.of(
            "sold out, with a few errors",
            new Story(
                OPEN,
                it ->
                    (it.n % 40 == 0 ? Answer.ERROR : Answer.SOLD_OUT)
                        .when(it.isPay() && it.second > 60),
                half)),
        Named.of("slower within the limit", paySlows.and(p95().below(ofSeconds(5)))),
        Named.of(
            "slower within its own limit", paySlows.and(p95().step("pay").below(ofSeconds(5)))),
        Named.of(
            "a group's requests are slower within their limit",
            allSlow.and(p95().below(ofSeconds(5)))),
        Named.of(
            "a group is slower within its limit",
            allSlow.and(p95().step("visit").below(ofSeconds(7)))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("faultsThatThePlanAllows")
  void passesWithoutAWarning(Story story) throws Exception {
    write(story);

    assertPasses(1);
  }

  @Test
  void failsErrorsThatRetriesHideFromALimitOnIterations() throws Exception {
    write(new Story(OPEN, it -> Answer.ERROR.when(it.n % 10 == 0), VISITS).in(Style.CATCHES));

    assertFails(1, Kind.ERROR_RATE);
  }

  @Test
  void warnsIfMostCallsOfARequestFailWithinALimitOnAll() throws Exception {
    write(
        new Story(
            OPEN, it -> Answer.ERROR.when(it.isPay() && it.n % 5 > 0), errorRate().below(0.5)));

    assertPasses(1, Part.UNJUDGED);
  }

  @Test
  void warnsOfAStallThatIsTooShortToFailTheRun() throws Exception {
    write(recommended(USERS, it -> Answer.TIMEOUT.when(it.between(100, 110))));

    assertPasses(1, Part.SERVICE_WARNING);
  }

  @Test
  void showsTheFigureWithoutTheRequestsThatMayFail() throws Exception {
    write(
        new Story(OPEN, it -> Answer.ERROR.when(!it.isPay() || it.n % 5 == 0), HOME_MAY_FAIL)
            .in(Style.CATCHES));

    RunReport report = assertVerdict(1, Verdict.FAILED);

    assertThat(failed(report))
        .singleElement()
        .returns(
            "failed requests of scenario \"buy\" except \"home\"", ThresholdResult::description)
        .returns("20%", ThresholdResult::observedText);
    assertThat(reasons(report))
        .contains("\"pay\" failed 100 of 500 times")
        .doesNotContain("\"home\" failed");
  }

  @Test
  void allowsTheTimeoutsOfAPollThatHasALimit() throws Exception {
    plan.load("load", OPEN)
        .scenario(
            "buy",
            it ->
                it.step(
                    "export",
                    () -> {
                      call(it, "status", 100);
                      if (it.number() % 8 == 0) {
                        throw new IOException("not ready in time");
                      }
                    }))
        .threshold(errorRate().step("export").below(0.2));

    assertPasses(1);
  }

  @Test
  void failsAPollThatSlowsDownBesideALimitOnRequests() throws Exception {
    plan.load("load", OPEN)
        .scenario(
            "buy",
            it ->
                it.step(
                    "export",
                    () -> {
                      run.sleep(now() > 40 ? 5_000 : 300);
                      call(it, "status", 100);
                    }))
        .threshold(P95);

    assertFails(1, Kind.SLOWDOWN);
  }

  @Test
  void failsAGroupThatSlowsDownBesideALimitOnOneOfItsRequests() throws Exception {
    plan.load("load", OPEN)
        .scenario(
            "buy",
            it ->
                it.step(
                    "visit",
                    () -> {
                      for (String page : List.of("home", "search", "item", "cart", "pay")) {
                        call(it, page, now() > 40 ? 450 : 50);
                      }
                    }))
        .threshold(p95().step("home").below(ofMillis(500)));

    assertFails(1, Kind.SLOWDOWN);
  }

  @ParameterizedTest
  @CsvSource({"true, PASSED", "false, FAILED"})
  void letsALimitOnAGroupAllowOnlyTheErrorsInsideIt(boolean areInside, Verdict verdict)
      throws Exception {
    plan.load("load", open(10, 20))
        .scenario(
            "buy",
            it -> {
              boolean fails = it.number() % 7 == 0;
              it.step("optional", () -> call(it, "item", 20, fails && areInside));
              call(it, "item", 20, fails);
            })
        .threshold(errorRate().step("optional").atMost(0.5));

    assertVerdict(1, verdict);
  }

  @Test
  void namesTheSlowdownOfOneStepBesideTheFailedLimitOfAnother() throws Exception {
    plan.load("load", OPEN)
        .scenario(
            "buy",
            it -> {
              call(it, "home", 600);
              call(it, "pay", now() > 40 ? 3_000 : 50);
            })
        .threshold(p95().step("home").below(ofMillis(500)));

    assertThat(failed(assertFails(1, Kind.LATENCY))).anyMatch(it -> it.kind() == Kind.SLOWDOWN);
  }

  @Test
  void warnsOfAStallThatOnlyALimitOnTimeLeavesOut() throws Exception {
    write(
        new Story(
            USERS, it -> Answer.TIMEOUT.when(it.between(100, 130)), P95.until(ofSeconds(90))));

    assertPasses(1, Part.UNJUDGED, Part.SERVICE_WARNING);
  }

  @Test
  void failsAServiceThatDiesAlthoughEachOfItsPagesIsRare() throws Exception {
    plan.load("load", OPEN)
        .scenario(
            "browse", it -> call(it, "page " + (char) ('a' + it.number() % 20), 100, now() > 93))
        .threshold(errorRate().below(0.5));

    assertFails(1, Kind.ERROR_RATE);
  }

  @Test
  void failsRarePagesThatDieBesideAFrequentStepThatMayFail() throws Exception {
    plan.load("load", OPEN)
        .scenario(
            "browse",
            it -> {
              Throwable unused = catchThrowable(() -> call(it, "home", 10, now() > 93));
              call(it, "page " + (char) ('a' + it.number() % 20), 100, now() > 93);
            })
        .threshold(errorRate().below(0.5))
        .threshold(HOME_MAY_FAIL);

    assertFails(1, Kind.ERROR_RATE);
  }

  private void write(Story story) {
    Map<String, AtomicLong> calls = Map.of("home", new AtomicLong(), "pay", new AtomicLong());
    plan.load("load", story.load)
        .scenario(
            "buy",
            it -> {
              if (story.style == Style.GROUPED) {
                it.step("visit", () -> visit(it, story, calls));
              } else {
                visit(it, story, calls);
              }
            });
    for (Threshold limit : story.limits) { // so that only a default can notice waiting users
      plan.threshold(limit.metric().kind() == Kind.LATENCY ? limit.byCount() : limit);
    }
  }

  private void visit(Iteration it, Story story, Map<String, AtomicLong> calls) throws Exception {
    for (String step : List.of("home", "pay")) {
      Answer answer =
          story.service.answer(new Call(step, now(), calls.get(step).getAndIncrement()));
      try {
        switch (answer) {
          case TIMEOUT -> timeOut(it, step, 10_000);
          case SOLD_OUT -> respond(it, step, "409");
          case EXHAUSTED -> respond(it, step, "RESOURCE_EXHAUSTED");
          case LIMITED -> respond(it, step, "429");
          case ERROR -> respond(it, step, "503");
          case OK, WRONG, SLOW -> call(it, step, answer == Answer.SLOW ? 3_000 : 100);
        }
        it.check("has a price", answer != Answer.WRONG);
      } catch (IOException e) {
        if (story.style != Style.CATCHES) {
          throw e;
        }
      }
    }
  }

  private void respond(Iteration it, String step, String status) throws Exception {
    ClientRequest request = ClientIteration.of(it).request(step);
    request.run(
        () -> {
          run.sleep(100);
          request.responded(status, 0, 0);
          throw new IOException("status " + status);
        });
  }
}
