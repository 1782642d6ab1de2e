package io.orcastrike.core.internal.probe;

import static io.orcastrike.core.internal.profile.Activity.DEADLOCK;
import static io.orcastrike.core.internal.profile.Activity.LOCK;
import static io.orcastrike.core.internal.profile.Activity.POOL;
import static io.orcastrike.core.internal.profile.Activity.RUNNING;
import static io.orcastrike.core.internal.profile.Activity.SLEEP;
import static io.orcastrike.core.internal.profile.Activity.SOCKET;
import static io.orcastrike.core.internal.profile.Activity.THREAD;
import static io.orcastrike.result.Finding.Kind.CPU;
import static io.orcastrike.result.Finding.Kind.CPU_CONTENTION;
import static io.orcastrike.result.TargetMetric.Kind.NUMBER;
import static io.orcastrike.result.TargetMetric.Kind.PAUSED;
import static io.orcastrike.result.TargetMetric.Kind.SHARE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.core.internal.profile.Activity;
import io.orcastrike.core.internal.profile.SampledThread;
import io.orcastrike.core.internal.profile.Site;
import io.orcastrike.core.internal.profile.ThreadDump;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Profile;
import io.orcastrike.result.TargetMetric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoublePredicate;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** Findings from thread dumps. In the slow half of the run, about 250 requests are under way. */
class RequestTimeTest {
  private static final SampledThread RESERVE = thread("Billing.reserve", SOCKET, null);
  private static final SampledThread LIST = thread("Orders.list", SOCKET, null);
  private static final SampledThread JOB = thread("Job.run", SLEEP, null);
  private static final SampledThread HASH = thread("Passwords.hash", RUNNING, null);

  private final TargetModel target = new TargetModel(start -> start < 15 ? 0.01 : 2.5);

  private static SampledThread thread(String method, Activity activity, SampledThread blocker) {
    Profile.Frame frame =
        new Profile.Frame(method.split("\\.", 2)[0], method.split("\\.", 2)[1], 88, true);
    return new SampledThread(
        List.of(frame),
        new Site(method, 88, frame.label(), "", method, frame.label()),
        activity,
        activity.description(),
        "",
        blocker);
  }

  private static IntFunction<Map<SampledThread, Integer>> whenSlow(
      Map<SampledThread, Integer> threads) {
    return second -> second < 15 ? Map.of(LIST, 1) : threads;
  }

  private List<String> texts() {
    return target.findings(true).stream()
        .map(Finding::text)
        .map(text -> text.replace("while p95 was above 2 s, ", ""))
        .toList();
  }

  @Test
  void namesMethodThatGrewAndNotOneThatWasAlwaysBusy() {
    target.dumps(second -> Map.of(LIST, 300, RESERVE, second < 15 ? 1 : 200), 0);

    assertThat(texts())
        .containsExactly("in Billing.reserve (line 88), 200 threads were waiting for the network");
  }

  @Test
  void namesBothActivitiesOfManyShortQueries() {
    target.dumps(whenSlow(Map.of(RESERVE, 120, thread("Billing.reserve", RUNNING, null), 80)), 0);

    assertThat(texts())
        .singleElement()
        .asString()
        .endsWith("200 threads were waiting for the network or running");
  }

  @Test
  void namesPoolOnceWithItsSizeAndItsHolders() {
    String pool = POOL.description() + " (size 10)";
    target
        .dumps(
            whenSlow(
                Map.of(
                    thread("Orders.list", POOL, RESERVE),
                    90,
                    thread("Cart.add", POOL, RESERVE),
                    60,
                    RESERVE,
                    100)),
            0)
        .series(POOL.metric("metrics").withResource("main"), pool, second -> second < 15 ? 0 : 400);

    assertThat(texts())
        .containsExactly(
            "150 threads were %s; its connections were held in Billing.reserve (line 88), waiting for the network; the requests came through Orders.list (line 88)"
                .formatted(pool));
  }

  @Test
  void suggestsLeakIfNobodyHoldsConnections() {
    target.dumps(whenSlow(Map.of(thread("Orders.list", POOL, null), 200)), 0);

    assertThat(texts())
        .singleElement()
        .asString()
        .endsWith("may have leaked")
        .doesNotContain("Orders");
  }

  @Test
  void namesOwnerOfLockRatherThanItsVictims() {
    SampledThread owner = thread("Cache.refresh", SLEEP, null);
    target.dumps(whenSlow(Map.of(thread("Cache.get", LOCK, owner), 199, owner, 1)), 0);

    assertThat(texts())
        .containsExactly(
            "199 threads were waiting for a lock; its owner was in Cache.refresh (line 88),"
                + " sleeping; the requests came through Cache.get (line 88)");
  }

  @Test
  void doesNotBlameOtherCallersOfTheMethodThatOwnsALock() {
    SampledThread calling = thread("Http.call", SOCKET, null);
    SampledThread waiting = thread("Cache.get", LOCK, calling);
    target.dumps(s -> s < 15 ? Map.of(calling, 200) : Map.of(calling, 200, waiting, 150), 0);

    assertThat(texts())
        .singleElement()
        .asString()
        .startsWith("150 threads were waiting for a lock; its owner was in Http.call");
  }

  @Test
  void namesChainOfLocksOnceAfterMoreCallersOfItsOwnersMethod() {
    SampledThread first = thread("Cache.get", LOCK, RESERVE);
    SampledThread second = thread("Cart.add", LOCK, first);
    target.dumps(whenSlow(Map.of(RESERVE, 130, first, 60, second, 60)), 0);

    assertThat(target.findings(true))
        .extracting(Finding::kind)
        .containsExactly(SOCKET.cause(), Finding.Kind.LOCK);
  }

  @Test
  void saysWhichJobCalledTheOwnersMethod() {
    Site site = new Site("Http.call", 2, "Http.call (line 2)", "", "Job.run", "Job.run (line 7)");
    var owner = new SampledThread(List.of(), site, SLEEP, "sleeping", "", null);
    target.dumps(whenSlow(Map.of(thread("Cache.get", LOCK, owner), 200)), 0);

    assertThat(texts().getFirst())
        .contains("its owner was in Http.call (line 2), called from Job.run (line 7), sleeping");
  }

  @Test
  void namesMethodBetweenSharedHelperAndJob() {
    Site site = new Site("Http.call", 2, "Http.call", "Cache.refresh", "Job.run", "Job.run");
    var owner = new SampledThread(List.of(), site, SLEEP, "sleeping", "", null);
    target.dumps(whenSlow(Map.of(thread("Cache.get", LOCK, owner), 200)), 0);

    assertThat(texts().getFirst())
        .contains("was in Http.call, called from Cache.refresh, called from Job.run, sleeping");
  }

  @Test
  void namesLockOnceIfOnlySomeDumpsShowItsOwner() {
    target.dumps(
        s -> whenSlow(Map.of(thread("Cache.get", LOCK, s % 3 == 0 ? JOB : null), 200)).apply(s), 0);

    assertThat(texts()).singleElement().asString().contains("its owner was in Job.run");
  }

  @Test
  void mentionsOwnerThatWasRarelySeenWithoutBlamingIt() {
    target.dumps(
        s -> whenSlow(Map.of(thread("Cache.get", LOCK, s == 20 ? JOB : null), 200)).apply(s), 0);

    assertThat(methods(target)).containsExactly("Cache.get");
    assertThat(texts().getFirst())
        .endsWith("when its owner was seen, it was in Job.run (line 88), sleeping");
  }

  @Test
  void ranksSeveralHoldersOnlyWithEnoughDumps() {
    Map<SampledThread, Integer> waiting =
        Map.of(
            thread("Cart.add", POOL, RESERVE), 80,
            thread("Cart.add", POOL, LIST), 60,
            thread("Cart.add", POOL, JOB), 60);
    IntFunction<Finding> withDumpEvery =
        seconds ->
            new TargetModel(start -> 2.5)
                .dumps(s -> s % seconds == 0 ? TargetModel.dump(waiting, 0, false) : null)
                .findings(true)
                .getFirst();

    assertThat(withDumpEvery.apply(1).method()).contains("Billing.reserve");
    assertThat(withDumpEvery.apply(8).method()).isEmpty();
    assertThat(withDumpEvery.apply(8).text()).contains("were held in several methods;");
  }

  @Test
  void doesNotNameFrameworkThatSometimesRunsOnEventLoop() {
    Site library = new Site("org.springframework", "org.springframework");
    var running = new SampledThread(List.of(), library, RUNNING, "running", "", null);
    target.dumps(s -> TargetModel.dump(s % 3 == 0 ? Map.of() : Map.of(running, 1), 0, s % 3 != 0));

    assertThat(texts()).isEmpty();
  }

  @Test
  void namesFullThreadPoolAndWhereItsThreadsAre() {
    target.dumps(second -> Map.of(RESERVE, 4), 4);

    assertThat(texts())
        .singleElement()
        .asString()
        .startsWith("in Billing.reserve (line 88), 4 threads")
        .endsWith("all 4 threads that could run requests were busy");
  }

  @Test
  void doesNotCallGrowingPoolFull() {
    target.dumps(second -> TargetModel.dump(Map.of(RESERVE, 1 + second), 1 + second, false));

    assertThat(texts()).singleElement().asString().doesNotContain("busy");
  }

  @Test
  void namesOneThreadThatBlocksAnEventLoop() {
    target.dumps(
        second -> TargetModel.dump(second < 15 ? Map.of() : Map.of(RESERVE, 1), 0, second >= 15));

    assertThat(texts())
        .containsExactly(
            "in Billing.reserve (line 88), 1 thread was waiting for the network; that blocked an"
                + " event loop");
  }

  @Test
  void usesDumpsOfTheOnsetIfTheSlowestSecondsHaveNone() {
    TargetModel worsening = new TargetModel(start -> start < 10 ? 0.01 : start < 15 ? 0.5 : 5);
    worsening.dumps(
        s -> s < 15 ? TargetModel.dump(Map.of(RESERVE, s < 10 ? 1 : 50), 0, false) : null);

    assertThat(worsening.findings(true))
        .singleElement()
        .extracting(Finding::text)
        .asString()
        .contains("Billing.reserve");
  }

  @Test
  void namesNoMethodThatWasNotSeenToHoldConnection() {
    target.dumps(whenSlow(Map.of(thread("Orders.list", POOL, null), 200, RESERVE, 10)), 0);

    assertThat(texts().getFirst()).contains("may be held by other requests, or have leaked");
    assertThat(target.findings(true).getFirst().method()).isEmpty();
  }

  @Test
  void comparesPossibleHoldersWithThePoolWhileItWasEmpty() {
    TargetMetric inUse =
        new TargetMetric("metrics", "", NUMBER, "").withCause(Finding.Kind.CONNECTION_POOL);
    SampledThread waiter = thread("Orders.list", POOL, null);
    IntFunction<Finding.Kind> besideOthers =
        others ->
            new TargetModel(start -> 2.5)
                .dumps(s -> s < 20 ? Map.of(JOB, 6) : Map.of(waiter, 600, JOB, others), 0)
                .series(inUse, "in use", s -> s < 20 ? 1 : 20)
                .findings(true)
                .getFirst()
                .kind();

    assertThat(besideOthers.apply(6)).isEqualTo(Finding.Kind.CONNECTION_LEAK);
    assertThat(besideOthers.apply(15)).isEqualTo(Finding.Kind.CONNECTION_POOL);
  }

  @Test
  void blamesComputationOnTheCarriersRatherThanWhatRunsShort() {
    SampledThread ready = thread("Billing.reserve", Activity.CARRIER, HASH);
    SampledThread waiter = thread("Orders.list", POOL, ready);
    SampledThread behindPinned = thread("Billing.reserve", Activity.CARRIER, JOB);

    assertThat(first(Map.of(ready, 200, HASH, 2)).kind()).isEqualTo(CPU);
    assertThat(first(Map.of(waiter, 200, ready, 20, HASH, 2)))
        .returns(CPU, Finding::kind)
        .returns(Optional.of("Passwords.hash"), Finding::method);
    assertThat(first(Map.of(behindPinned, 200, JOB, 2)).kind())
        .isEqualTo(Finding.Kind.CARRIER_THREAD);
  }

  @Test
  void namesNoHandlerThatMerelyWaitsForACarrier() {
    SampledThread ready = calledFrom("Shop.export", thread("Export.write", Activity.CARRIER, HASH));

    Finding finding = first(Map.of(ready, 200, HASH, 2));

    assertThat(finding.method()).contains("Passwords.hash");
    assertThat(finding.handler()).isEmpty();
    assertThat(finding.text()).doesNotContain("Shop.export");
  }

  @Test
  void namesTheSameHandlerInTextAndField() {
    SampledThread holder = thread("Catalog.price", SOCKET, null);
    Finding finding =
        first(
            Map.of(
                calledFrom("Shop.buy", thread("Catalog.price", POOL, holder)), 90,
                calledFrom("Shop.browse", thread("Catalog.price", POOL, holder)), 40,
                calledFrom("Shop.browse", thread("Catalog.describe", POOL, holder)), 70));

    assertThat(finding.handler()).contains("Shop.browse");
    assertThat(finding.text()).contains("Shop.browse").doesNotContain("Shop.buy");
  }

  private static SampledThread calledFrom(String handler, SampledThread thread) {
    Site site =
        new Site(thread.site().method(), 88, thread.site().label(), handler, handler, handler);
    return new SampledThread(
        thread.frames(), site, thread.activity(), thread.description(), "", thread.blocker());
  }

  private static Finding first(Map<SampledThread, Integer> threads) {
    return new TargetModel(start -> 2.5).dumps(second -> threads, 0).findings(true).getFirst();
  }

  @Test
  void saysThatNothingStandsOutIfThreadsExplainLittle() {
    target
        .dumps(whenSlow(Map.of(RESERVE, 3)), 0)
        .series("jvm", SHARE, "CPU of the process", s -> 0.12);

    assertThat(texts()).isEmpty();
    assertThat(target.diagnosis(true).warnings())
        .extracting(Notice::text)
        .singleElement()
        .asString()
        .contains(
            "nothing stood out",
            "3 threads were handling requests",
            "CPU of the process was at 12%");
  }

  @Test
  void ignoresQueueThatOnlyOneDumpShows() {
    Map<SampledThread, Integer> passing = Map.of(thread("Vouchers.issue", THREAD, null), 250);
    target
        .dumps(s -> s % 3 == 0 ? TargetModel.dump(s == 21 ? passing : Map.of(), 0, false) : null)
        .waiting("metrics", "waiting for a connection", 1, 200);

    assertThat(texts()).singleElement().asString().endsWith("waiting for a connection");
    assertThat(warnings())
        .singleElement()
        .asString()
        .startsWith("jvm: the slow seconds have 5 thread dumps, too few")
        .contains("run longer");
  }

  @Test
  void warnsRatherThanNameMethodFromTwoDumps() {
    ThreadDump dump = TargetModel.dump(Map.of(RESERVE, 250), 0, false);
    target.dumps(s -> s == 20 || s == 25 ? dump : null);

    assertThat(texts()).isEmpty();
    assertThat(warnings()).singleElement().asString().contains("2 thread dumps, too few");
  }

  @Test
  void acceptsThreeDumpsThatNameMethod() {
    ThreadDump dump = TargetModel.dump(Map.of(RESERVE, 250), 0, false);
    target.dumps(s -> s >= 20 && s % 4 == 0 ? dump : null);

    assertThat(texts()).singleElement().asString().contains("Billing.reserve");
    assertThat(warnings()).isEmpty();
  }

  @Test
  void namesSourcesThatFellSilentRatherThanSayThatNothingStandsOut() {
    target
        .series("pid 7", SHARE, "CPU of the process", s -> s < 3 ? 0.1 : Double.NaN)
        .series("shop:8080", SHARE, "CPU of the process", s -> s < 1 ? 0.1 : Double.NaN)
        .sessions(s -> Map.of());

    assertThat(warnings())
        .containsExactly(
            "while p95 was above 2 s, no data came from pid 7 or shop:8080, so the cause is"
                + " unknown");
  }

  private List<String> warnings() {
    return target.diagnosis(true).warnings().stream().map(Notice::text).toList();
  }

  @Test
  void saysIfNoRequestThreadWasRecognised() {
    target.dumps(second -> Map.of(), 0);

    assertThat(target.diagnosis(true).warnings())
        .anyMatch(warning -> warning.text().contains("no thread was recognised"));
  }

  @Test
  void namesDeadlockOnceAndEvenInFastRun() {
    SampledThread stuck = thread("Transfers.move", DEADLOCK, null);
    var threads = whenSlow(Map.of(stuck, 2, thread("Transfers.move", LOCK, stuck), 198));
    String text = "in Transfers.move (line 88), a deadlock blocked 200 request threads";
    target.dumps(threads, 0);

    assertThat(texts()).containsExactly(text);
    assertThat(new TargetModel(start -> 0.01).dumps(threads, 0).findings(false))
        .extracting(Finding::text)
        .containsExactly(text);
  }

  @Test
  void blamesLongPausesRatherThanTheThreadsThatTheyStop() {
    target
        .dumps(whenSlow(Map.of(RESERVE, 200)), 0)
        .series("jvm", PAUSED, "paused", s -> s < 15 ? 0 : 0.8);

    assertThat(texts()).containsExactly("the target was paused for 80% of the time");
  }

  @Test
  void givesHolderAndHandlerAsFields() {
    target.dumps(whenSlow(Map.of(thread("Orders.list", POOL, RESERVE), 200, RESERVE, 10)), 0);

    Finding finding = target.findings(true).getFirst();

    assertThat(finding.kind()).isEqualTo(Finding.Kind.CONNECTION_POOL);
    assertThat(finding.method()).contains("Billing.reserve");
    assertThat(finding.line()).hasValue(88);
    assertThat(finding.handler()).contains("Orders.list");
  }

  @Test
  void namesJobThatHoldsTheConnections() {
    target.dumps(whenSlow(Map.of(thread("Orders.list", POOL, JOB), 200)), 0);

    assertThat(texts().getFirst())
        .contains("held in Job.run (line 88), sleeping, outside any request")
        .doesNotContain("leak");
  }

  @Test
  void namesRequestsThatWaitForSecondConnection() {
    SampledThread second = thread("Desk.takeTwo", POOL, null);
    target.dumps(whenSlow(Map.of(thread("Orders.list", POOL, second), 200, second, 4)), 0);

    assertThat(texts().getFirst())
        .contains("held in Desk.takeTwo (line 88), waiting for a second connection")
        .doesNotContain("leak");
  }

  @Test
  void suggestsLeakIfHoldersDoNotAccountForThePool() {
    TargetMetric inUse =
        new TargetMetric("metrics", "", NUMBER, "").withCause(Finding.Kind.CONNECTION_POOL);
    target
        .dumps(whenSlow(Map.of(thread("Orders.list", POOL, RESERVE), 200, RESERVE, 1)), 0)
        .series(inUse, "in use", second -> 10);

    assertThat(target.findings(true).getFirst().kind()).isEqualTo(Finding.Kind.CONNECTION_LEAK);
    assertThat(target.findings(true).getFirst().method()).isEmpty();
  }

  @Test
  void suggestsNoLeakIfRequestsInSeveralMethodsCouldHoldThePool() {
    TargetMetric inUse =
        new TargetMetric("metrics", "", NUMBER, "").withCause(Finding.Kind.CONNECTION_POOL);
    target
        .dumps(
            whenSlow(Map.of(thread("Cart.add", POOL, null), 200, RESERVE, 3, LIST, 3, JOB, 4)), 0)
        .series(inUse, "in use", second -> 10);

    assertThat(target.findings(true))
        .extracting(Finding::kind, Finding::method)
        .containsExactly(tuple(Finding.Kind.CONNECTION_POOL, Optional.empty()));
  }

  private static ThreadDump withPool(Map<SampledThread, Integer> requests, int busy, int size) {
    var pool = new ThreadDump.Pool("mailer", busy == size ? size : 0, Map.of(JOB, busy));
    return new ThreadDump(requests, 0, false, 0, busy == 0 ? List.of() : List.of(pool));
  }

  @Test
  void followsFutureToThePoolThatFilledUp() {
    var joining = whenSlow(Map.of(thread("Orders.buy", THREAD, null), 250));
    target.dumps(s -> withPool(joining.apply(s), s < 15 ? 1 : 2, 2));

    assertThat(texts())
        .containsExactly(
            "250 threads were waiting for another thread; all 2 threads of mailer were busy in"
                + " Job.run (line 88), sleeping; the requests came through Orders.buy (line 88)");
    assertThat(target.findings(true).getFirst().resource()).contains("mailer");
  }

  /** The pool's threads came through {@code Job.run}, as they do if they run its lambda. */
  @Test
  void followsFutureToPoolThatWasAlwaysFullOnlyIfItRunsTheWaitingMethodsTask() {
    assertThat(kindWithAlwaysFullPool("Job.run")).isEqualTo(Finding.Kind.THREAD_POOL);
    assertThat(kindWithAlwaysFullPool("Orders.buy")).isEqualTo(Finding.Kind.FUTURE);
  }

  @Test
  void prefersPoolThatFilledUpToOneThatWasAlwaysFull() {
    var joining = whenSlow(Map.of(thread("Job.run", THREAD, null), 250));
    var audit = new ThreadDump.Pool("audit", 2, Map.of(JOB, 2));
    var billing = new ThreadDump.Pool("billing", 2, Map.of(RESERVE, 2));
    IntFunction<List<ThreadDump.Pool>> pools =
        s -> s < 0 ? List.of() : s < 15 ? List.of(audit) : List.of(audit, billing);
    target.dumpsFromBeforeLoad(s -> new ThreadDump(joining.apply(s), 0, false, 0, pools.apply(s)));

    assertThat(target.findings(true).getFirst().resource()).contains("billing");
  }

  private static Finding.Kind kindWithAlwaysFullPool(String waitingIn) {
    var joining = whenSlow(Map.of(thread(waitingIn, THREAD, null), 250));
    return new TargetModel(start -> start < 15 ? 0.01 : 2.5)
        .dumpsFromBeforeLoad(s -> withPool(joining.apply(s), s < 0 ? 0 : 2, 2))
        .findings(true)
        .getFirst()
        .kind();
  }

  @Test
  void namesFullPoolForRequestsWithoutThread() {
    var slow = new TargetModel(start -> 2.5);
    slow.dumpsFromBeforeLoad(s -> withPool(Map.of(), s < 0 ? 0 : 2, 2));

    assertThat(slow.findings(true))
        .extracting(Finding::kind, Finding::method)
        .containsExactly(tuple(Finding.Kind.THREAD_POOL, Optional.of("Job.run")));
  }

  @Test
  void namesPoolWithIdleThreadsOnlyIfItAccountsForTheRequests() {
    target.dumps(s -> withPool(Map.of(), s < 15 ? 0 : 10, 999));
    assertThat(texts()).isEmpty();

    target.dumps(s -> withPool(Map.of(), s < 15 ? 0 : 240, 999));
    assertThat(target.findings(true)).extracting(Finding::kind).containsExactly(Finding.Kind.SLEEP);
  }

  @Test
  void ignoresPoolThatWasAsBusyInFastSecondsOrBeforeTheLoad() {
    IntFunction<ThreadDump> busy = s -> withPool(Map.of(), 2, 2);

    assertThat(target.dumps(busy).findings(true)).isEmpty();
    assertThat(new TargetModel(start -> 2.5).dumpsFromBeforeLoad(busy).findings(true)).isEmpty();
    assertThat(new TargetModel(start -> 2.5).dumps(busy).findings(true)).isEmpty();
  }

  @Test
  void ignoresFullPoolIfRequestThreadsAccountForTheWaiting() {
    var requests = whenSlow(Map.of(RESERVE, 240));
    target.dumps(s -> withPool(requests.apply(s), s < 15 ? 0 : 2, 2));

    assertThat(texts()).singleElement().asString().doesNotContain("mailer");
  }

  /** Half of the requests take 2 s by design, and the others 0.2 s: 100 and 10 threads. */
  @Test
  void namesHandlerOfFailedStepBeforePageThatIsSlowByDesign() {
    DoublePredicate isList = start -> Math.round(start * 100) % 2 == 0;
    var mixed = new TargetModel(start -> isList.test(start) ? 0.2 : 2);
    mixed.dumps(second -> Map.of(RESERVE, 100, LIST, 10), 0);

    assertThat(methods(mixed.failingIn("list", isList)))
        .containsExactly("Orders.list", "Billing.reserve");
    assertThat(mixed.findings(true).getFirst().text()).startsWith("while p95 in list was above");
    assertThat(methods(mixed.failingIn("reserve", isList.negate())))
        .containsExactly("Billing.reserve");
  }

  /** The page that is slow by design has 50 threads, and 100 other requests wait without one. */
  @Test
  void doesNotBlamePageThatIsSlowByDesignForStepWithoutThreads() {
    DoublePredicate isAsync = start -> Math.round(start * 100) % 2 == 0;
    var mixed = new TargetModel(start -> isAsync.test(start) ? 2 : 1).failingIn("async", isAsync);

    assertThat(methods(mixed.dumps(second -> Map.of(RESERVE, 50), 0))).isEmpty();
  }

  @Test
  void findsNothingInSlowPageThatPassedItsOwnThreshold() {
    DoublePredicate isExport = start -> Math.round(start * 100) % 5 == 0;
    var mixed = new TargetModel(start -> isExport.test(start) ? 1.2 : 0.02);
    mixed.dumps(second -> Map.of(RESERVE, 24), 0);

    assertThat(mixed.findings(false)).isNotEmpty();
    assertThat(mixed.failingIn("export", isExport).findings(false)).isEmpty();
  }

  @Test
  void takesSlowSecondsFromTheStepThatFailed() {
    DoublePredicate isRare = start -> Math.round(start * 100) % 50 == 0;
    var rare = new TargetModel(start -> isRare.test(start) ? 1.5 : 0.01).failingIn("rare", isRare);

    assertThat(methods(rare.dumps(second -> Map.of(RESERVE, 3, LIST, 1), 0)))
        .startsWith("Billing.reserve");
  }

  private static List<String> methods(TargetModel model) {
    return model.findings(true).stream().map(finding -> finding.method().orElseThrow()).toList();
  }

  /** The machine has two processors, and is full whenever the others take more than a third. */
  private static List<Finding.Kind> besideOthers(
      TargetModel model, IntToDoubleFunction others, SampledThread thread, int threads) {
    TargetMetric share = new TargetMetric("jvm", "", SHARE, "");
    TargetMetric number = new TargetMetric("jvm", "", NUMBER, "");
    IntToDoubleFunction machine = s -> others.applyAsDouble(s) > 0.33 ? 1 : 0.4;
    return model
        .dumps(whenSlow(Map.of(thread, threads)), 0)
        .series(share.withCause(CPU_CONTENTION), "others", others)
        .series(share.withCause(CPU), "machine", machine)
        .series(number.withCause(CPU), "used", s -> 2 * (1 - others.applyAsDouble(s)))
        .findings(true)
        .stream()
        .map(Finding::kind)
        .toList();
  }

  @Test
  void namesOtherProcessesFirstIfTheyTookTheProcessor() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.1 : 0.8, HASH, 200))
        .containsExactly(CPU_CONTENTION);
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> 0.8, HASH, 200))
        .containsExactly(CPU_CONTENTION);
  }

  @Test
  void namesOtherProcessesIfMoreThreadsGotNoMoreOfFullMachine() {
    assertThat(besideOthers(target, s -> 0.8, HASH, 200)).containsExactly(CPU_CONTENTION);
  }

  @Test
  void namesOtherProcessesOnlyIfTheyTookClearlyMoreThanTheTarget() {
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> 0.65, HASH, 200))
        .containsExactly(CPU_CONTENTION, CPU);
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> 0.55, HASH, 200))
        .containsExactly(CPU);
  }

  @Test
  void namesOtherProcessesLastIfTheRequestsWaitedForSomethingElse() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.1 : 0.8, RESERVE, 200))
        .containsExactly(Finding.Kind.NETWORK_IO, CPU_CONTENTION);
  }

  @Test
  void doesNotBlameMachineThatIsBusyAnyway() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.9 : 0.7, HASH, 200)).containsExactly(CPU);
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> 0.8, RESERVE, 200))
        .containsExactly(Finding.Kind.NETWORK_IO);
  }

  @Test
  void doesNotBlameMethodInWhichThreadsWaitedForProcessor() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.95 : 0.8, HASH, 200)).isEmpty();
  }

  @Test
  void doesNotBlameBusyMachineForRequestsThatDoNotRun() {
    assertThat(besideOthers(new TargetModel(start -> 2.5), s -> s == 0 ? 0.1 : 0.9, HASH, 1))
        .isEmpty();
  }

  @Test
  void doesNotBlameOtherProcessesIfTheTargetFilledTheMachine() {
    assertThat(besideOthers(target, s -> s < 15 ? 0.1 : 0.4, HASH, 200)).containsExactly(CPU);
  }

  @Test
  void splitsProfileIntoSlowAndFastSeconds() {
    Profile profile =
        target.dumps(whenSlow(Map.of(RESERVE, 200)), 0).diagnosis(true).profiles().getFirst();

    assertThat(profile.stacks())
        .containsExactlyInAnyOrder(
            new Profile.Stack(RESERVE.frames(), SOCKET.description(), 200 * 15, 0),
            new Profile.Stack(LIST.frames(), SOCKET.description(), 0, 15));
  }
}
