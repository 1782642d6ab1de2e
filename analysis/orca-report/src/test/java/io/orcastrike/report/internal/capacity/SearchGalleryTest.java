package io.orcastrike.report.internal.capacity;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.core.internal.load.SteadyLoad;
import io.orcastrike.report.Gallery;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.report.internal.answer.CapacityAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.capacity.DecidingRuns.TrialRun;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whole searches, whose trials run in simulated time. */
@Timeout(120)
@Tag("slow")
class SearchGalleryTest {
  private static final Duration HOLD = ofSeconds(10);
  private static final Finding LOCK =
      FindingData.builder(
              "Tickets.chargeCard (line 52) held a lock while sleeping",
              new TargetMetric("tickets", "threads", TargetMetric.Kind.WAITING, ""),
              1)
          .kind(Finding.Kind.LOCK)
          .evidence(
              List.of(
                  "3 threads were waiting for a lock (HashMap)",
                  "called from Tickets.handle (line 34)"))
          .build();

  private LoadProfile planned = users(60).hold(HOLD);
  private CapacitySearch search = new CapacitySearch(LoadUnit.USERS, 20, 1, 1e7, 0.25, 2, 20);
  private Launch launch =
      new Launch(
          Launch.Tool.COMMAND_LINE,
          "orca find Tickets.java --from 20 --hold 10s",
          "orca find Tickets.java --from 20",
          "",
          "");

  /** How long "book" takes at a load. It meets its limit up to 26 users. */
  private DoubleFunction<Long> bookMillis = users -> (long) (0.73 * users * users);

  private double cutOffFrom = Double.POSITIVE_INFINITY;
  private double failsFrom = Double.POSITIVE_INFINITY;
  private double freezesFrom = Double.POSITIVE_INFINITY;
  private UnaryOperator<RunReport> probes = report -> report;

  @Test
  void fallsShortOfThePlan() throws Exception {
    probes = report -> RunReportData.toBuilder(report).findings(List.of(LOCK)).build();
    FinishedSearch found = find();

    Gallery.assertIs("search-short-of-plan", TextSummary.of(found));
    Gallery.assertVerboseIs("search-verbose", TextSummary.of(found));
    String headline = "tickets can serve about 24 users, fewer than the 60 in the plan";
    assertThat(SummaryMarkdown.text(found.search(), found.runs()))
        .startsWith("## ❌ CAPACITY: " + headline);
    String page =
        ReportPage.of(found.best().orElseThrow()).capacity(found.search(), found.runs()).html();
    assertThat(page.substring(page.indexOf("<header"), page.indexOf("</header>")))
        .containsSubsequence("answer bad", headline, "limit 500 ms", "plan: 60 users")
        .doesNotContain("answer good");
  }

  @Test
  void exceedsThePlan() throws Exception {
    planned = users(16).hold(HOLD);

    Gallery.assertIs("search-above-plan", TextSummary.of(find()));
  }

  @Test
  void failsOnErrorsJustAboveThePlan() throws Exception {
    planned = users(25).hold(HOLD);
    failsFrom = 27;
    bookMillis = users -> (long) (0.4 * users * users);

    Gallery.assertIs("search-errors", TextSummary.of(find()));
  }

  @Test
  void neverPassesOnABusyMachine() throws Exception {
    planned = arrivalRate(Rate.perHour(18_000)).hold(HOLD);
    search = new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 1, 2 / 3.0, 1e7, 0.5, 1, 20);
    bookMillis = rate -> (long) (2_200 * rate);
    probes = report -> with(report, new Fault.MachineBusy(0.99, Optional.empty()));

    Gallery.assertIs("search-never-passed", TextSummary.of(find()));
  }

  @Test
  void advisesToFreeAMachineOnlyIfItWasBusyInTheTrialThatFailed() throws Exception {
    Fault busy = new Fault.TargetMachineBusy("tickets", 0.8);

    probes = report -> report.verdict() == Verdict.PASSED ? report : with(report, busy);
    assertThat(TextSummary.of(find()).brief())
        .containsPattern("Next +Stop other programs on the service's machine");

    probes = report -> report.verdict() == Verdict.PASSED ? with(report, busy) : report;
    assertThat(TextSummary.of(find()).brief()).contains("Next").doesNotContain("Stop other");
  }

  @Test
  void doesNotBlameTheServiceForALoadAtWhichTheTestIsAtFault() throws Exception {
    bookMillis = _ -> 50L;

    cutOffFrom = 30;
    FinishedSearch limited = find();
    cutOffFrom = 0;
    FinishedSearch withoutLoad = find();

    Gallery.assertIs("search-limited-by-test", TextSummary.of(limited));
    assertThat(withoutLoad.search().outcome()).isEqualTo(SearchOutcome.LIMITED_BY_ORCA);
    assertThat(TextSummary.of(withoutLoad).brief()).contains("no load could be judged", "grace");
  }

  @Test
  void neverFailsBelowThePlan() throws Exception {
    search = new CapacitySearch(LoadUnit.USERS, 20, 1, 25, 0.25, 2, 20);

    Gallery.assertIs("search-never-failed", TextSummary.of(find()));
  }

  @Test
  void isLimitedByOrca() throws Exception {
    planned = arrivalRate(Rate.perSecond(30)).hold(HOLD);
    search = new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 10, 1, 1e7, 0.5, 2, 20);
    bookMillis = _ -> 90L;
    freezesFrom = 15;

    Gallery.assertIs("search-out-of-reach", TextSummary.of(find()));
  }

  @Test
  void takesNoUpperBoundFromAMostlyFrozenTrial() throws Exception {
    freezeFailures(0.85);

    Gallery.assertIs("search-frozen", TextSummary.of(find()));
  }

  @Test
  void findsTheCapacityOfAServiceThatFillsTheProcessors() throws Exception {
    freezeFailures(0.3);

    assertThat(find().search().capacity().high()).hasValue(28);
  }

  @Test
  void takesAnUpperBoundFromTheErrorsOfAFrozenTrial() throws Exception {
    freezeFailures(0.85);
    failsFrom = 27;

    assertThat(find().search().capacity().high()).hasValue(28);
  }

  private void freezeFailures(double share) {
    probes =
        report ->
            report.verdict() == Verdict.PASSED
                ? report
                : with(report, new Fault.DroneFrozen("drone-1", share));
  }

  @Test
  void namesTheCauseOfATrialThatFellBehind() throws Exception {
    probes = report -> RunReportData.toBuilder(report).findings(List.of(LOCK)).build();
    FinishedSearch found = find();
    TrialRun failure = found.runs().lowestFailure().orElseThrow();
    assertThat(found.lowestFailure()).containsSame(failure.report());
    RunReport withinLimits =
        RunReportData.toBuilder(failure.report()).verdict(Verdict.PASSED).faults(List.of()).build();

    StyledAnswer answer =
        CapacityAnswer.of(found.search(), DecidingRuns.NONE.plus(failure.trial(), withinLimits));

    assertThat(answer.cause()).anyMatch(line -> line.text().contains("chargeCard"));
    assertThat(answer.next()).isEqualTo(CapacityAnswer.of(found.search(), found.runs()).next());
  }

  @Test
  void isMixed() throws Exception {
    search = new CapacitySearch(LoadUnit.USERS, 20, 1, 40, 0.5, 2, 20);
    Set<Double> tried = new HashSet<>();
    bookMillis = users -> tried.add(users) && users == 40 ? 640L : 310L;

    Gallery.assertIs("search-mixed", TextSummary.of(find()));
  }

  @Test
  void runsOutOfTrialsUnderJUnit() throws Exception {
    launch = Launch.by(Launch.Tool.JUNIT);
    search = new CapacitySearch(LoadUnit.USERS, 20, 1, 1e7, 0.25, 2, 2);

    Gallery.assertIs("search-unfinished", TextSummary.of(find()));
  }

  @Test
  void isEndedByARun() throws Exception {
    Fault failure = new Fault.RunFailed("setUp failed: the database is not reachable");
    probes =
        report ->
            report.verdict() == Verdict.PASSED
                ? report
                : RunReportData.toBuilder(report)
                    .verdict(Verdict.NOT_PREPARED)
                    .validity(Validity.NO_LOAD)
                    .faults(List.of(failure))
                    .build();

    Gallery.assertIs("search-ended-by-run", TextSummary.of(find()));
  }

  @Test
  void warnsOfBothDecidingTrialsInEveryOutput() throws Exception {
    probes = report -> with(report, new Fault.Message(Fault.Topic.PROBE, "a scrape failed"));
    FinishedSearch found = find();

    assertThat(
            List.of(
                TextSummary.of(found).brief(),
                SummaryMarkdown.text(found.search(), found.runs()),
                ReportPage.of(found.best().orElseThrow())
                    .capacity(found.search(), found.runs())
                    .html()
                    .split("</header>", 2)[0]))
        .allSatisfy(text -> assertThat(text).containsOnlyOnce("a scrape failed"));
  }

  private static RunReport with(RunReport report, Fault fault) {
    return RunReportData.toBuilder(report)
        .faults(Stream.concat(report.faults().stream(), Stream.of(fault)).toList())
        .build();
  }

  private FinishedSearch find() throws Exception {
    TrialEvaluator evaluator = new TrialEvaluator(plan(planned, _ -> {}), Journey.BRIEF);
    List<Trial> trials = new ArrayList<>();
    DecidingRuns runs = DecidingRuns.NONE;
    while (search.next(trials).isPresent() && runs.earlyEnd().isEmpty()) {
      double load = search.next(trials).getAsDouble();
      RunReport report = probes.apply(run(load, trials.size()));
      Optional<Trial> trial = evaluator.of(load, report);
      trial.ifPresent(trials::add);
      Optional<String> reason = report.reasons().stream().findFirst();
      runs =
          trial.isPresent()
              ? runs.plus(trial.get(), report)
              : runs.endedBy(new EarlyEnd(report, report.verdict(), reason));
    }
    CapacitySearchResult result =
        CapacitySearchResultBuilder.builder(
                Capacities.result(search, search.conclude(List.of(), trials)))
            .plan("tickets")
            .outcome(runs.outcome(search.ending(trials)))
            .planned(evaluator.planned())
            .hold(HOLD)
            .build();
    return new FinishedSearch(result, Verdict.INCONCLUSIVE, runs, List.of(), List.of());
  }

  private RunReport run(double load, int number) throws Exception {
    SimulatedRun run = new SimulatedRun();
    if (load >= freezesFrom) {
      run.throttle(ofMillis(900), ofMillis(2_150), HOLD);
    }
    long millis = bookMillis.apply(load);
    Scenario buy =
        it -> {
          it.step("events", () -> run.sleep(25));
          it.step(
              "book",
              () -> {
                run.sleep(millis);
                it.require("a seat is free", load < failsFrom || run.millis() < 8_000);
              });
          it.pause(ofSeconds(load < cutOffFrom ? 2 : 200));
        };
    Plan whole = plan(planned, buy);
    LoadProfile steady =
        new SteadyLoad(load, Duration.ZERO, HOLD).of(SteadyLoad.varied(whole).getFirst(), whole);
    RunReport report = run.run(plan(steady, buy), 1);
    return RunReportData.toBuilder(report)
        .info(
            RunInfoData.toBuilder(report.info())
                .runId("20270104-101500-7f3" + number)
                .startedAt(Instant.parse("2027-01-04T10:15:00Z"))
                .targets(List.of("http://localhost:8080"))
                .launch(launch)
                .build())
        .build();
  }

  private static Plan plan(LoadProfile load, Scenario buy) {
    return Plan.named("tickets")
        .load("buyers", load)
        .scenario("buy", buy)
        .threshold(Metric.p95().eachRequest().below(ofMillis(500)))
        .threshold(Metric.errorRate().below(0.01))
        .build();
  }
}
