package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.LIST;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.RESERVE;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.methods;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.slowInSecondHalf;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.texts;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.thread;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.whenSlow;
import static io.orcastrike.probes.internal.profile.Activity.DEADLOCK;
import static io.orcastrike.probes.internal.profile.Activity.LOCK;
import static io.orcastrike.probes.internal.profile.Activity.RUNNING;
import static io.orcastrike.probes.internal.profile.Activity.SOCKET;
import static io.orcastrike.probes.internal.profile.Activity.THREAD;
import static io.orcastrike.result.TargetMetric.Kind.SHARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Profile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoublePredicate;
import org.junit.jupiter.api.Test;

/** Findings about where the request threads themselves spent their time. */
class RequestLinesTest {
  private final TargetModel target = slowInSecondHalf();

  @Test
  void namesMethodThatGrewAndNotOneThatWasAlwaysBusy() {
    target.threads(second -> Map.of(LIST, 300, RESERVE, second < 15 ? 1 : 200));

    assertThat(texts(target))
        .containsExactly("200 threads were waiting for the network in Billing.reserve (line 88)");
  }

  @Test
  void doesNotNameFrameworkThatSometimesRunsOnEventLoop() {
    Site library = new Site("org.springframework", "org.springframework");
    var running =
        new SampledThread(
            List.of(), library, List.of(), RUNNING, "running", "", Optional.empty(), null);
    target.dumps(s -> TargetModel.dump(s % 3 == 0 ? Map.of() : Map.of(running, 1)));

    assertThat(texts(target)).isEmpty();
  }

  @Test
  void namesFullThreadPoolAndWhereItsThreadsAre() {
    target.threads(_ -> Map.of(RESERVE, 4));

    assertThat(texts(target))
        .singleElement()
        .asString()
        .startsWith(
            "requests were limited to 4 threads, most often waiting for the network in"
                + " Billing.reserve (line 88)")
        .contains("requests were waiting without a thread, either in the service or in front");
    assertThat(target.findings(true).getFirst().kind()).isEqualTo(Finding.Kind.THREAD_POOL);
  }

  @Test
  void doesNotCallGrowingPoolFull() {
    target.dumps(second -> TargetModel.dump(Map.of(RESERVE, 1 + second)));

    assertThat(target.findings(true))
        .singleElement()
        .returns(Finding.Kind.NETWORK_IO, Finding::kind)
        .matches(it -> it.share() < 0.1);
  }

  @Test
  void namesOneThreadThatBlocksAnEventLoop() {
    target.dumps(second -> TargetModel.onEventLoop(second < 15 ? Map.of() : Map.of(RESERVE, 1)));

    assertThat(texts(target))
        .singleElement()
        .asString()
        .startsWith(
            "an event loop was blocked, most often waiting for the network in Billing.reserve (line"
                + " 88)");
  }

  @Test
  void usesDumpsOfTheOnsetIfTheSlowestSecondsHaveNone() {
    TargetModel worsening = new TargetModel(start -> start < 10 ? 0.01 : start < 15 ? 0.5 : 5);
    worsening.dumps(s -> s < 15 ? TargetModel.dump(Map.of(RESERVE, s < 10 ? 1 : 50)) : null);

    assertThat(worsening.findings(true))
        .singleElement()
        .extracting(Finding::text)
        .asString()
        .contains("Billing.reserve");
  }

  @Test
  void saysThatMostRequestsHadNoThread() {
    target
        .threads(s -> s < 15 ? Map.of() : Map.of(RESERVE, 1 + s % 5))
        .series("jvm", SHARE, "CPU of the process", _ -> 0.12);

    assertThat(texts(target)).isEmpty();
    assertThat(warnings())
        .singleElement()
        .asString()
        .startsWith("most of the slow requests had no thread");
  }

  @Test
  void ignoresQueueThatOnlyOneDumpShows() {
    Map<SampledThread, Integer> passing = Map.of(thread("Vouchers.issue", THREAD, null), 250);
    target
        .dumps(s -> s % 3 == 0 ? TargetModel.dump(s == 21 ? passing : Map.of()) : null)
        .waiting("metrics", "waiting for a connection", 1, 200);

    assertThat(texts(target)).singleElement().asString().endsWith("waiting for a connection");
  }

  @Test
  void warnsRatherThanNameMethodFromTwoDumps() {
    ThreadDump dump = TargetModel.dump(Map.of(RESERVE, 250));
    target.dumps(s -> s == 20 || s == 25 ? dump : null);

    assertThat(texts(target)).isEmpty();
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("2 thread dumps of", "too few", "run longer");
  }

  @Test
  void acceptsThreeDumpsThatNameMethod() {
    ThreadDump dump = TargetModel.dump(Map.of(RESERVE, 250));
    target.dumps(s -> s >= 20 && s % 4 == 0 ? dump : null);

    assertThat(texts(target)).singleElement().asString().contains("Billing.reserve");
    assertThat(warnings()).isEmpty();
  }

  @Test
  void namesSourcesThatFellSilentRatherThanSayThatNothingStandsOut() {
    target
        .series("pid 7", SHARE, "CPU of the process", s -> s < 3 ? 0.1 : Double.NaN)
        .series("shop:8080", SHARE, "CPU of the process", s -> s < 1 ? 0.1 : Double.NaN)
        .sessions(_ -> Map.of());

    assertThat(warnings())
        .containsExactly("no data came from pid 7 or shop:8080 while p95 was above 2 s");
  }

  private List<String> warnings() {
    return target.diagnosis(true).warnings().stream()
        .map(each -> ((Fault.CauseUnknown) each).reason())
        .toList();
  }

  @Test
  void namesDeadlockOnceAndEvenInFastRun() {
    SampledThread stuck = thread("Transfers.move", DEADLOCK, null);
    var threads = whenSlow(Map.of(stuck, 2, thread("Transfers.move", LOCK, stuck), 198));
    String text = "a deadlock blocked 200 request threads in Transfers.move (line 88)";
    target.threads(threads);

    assertThat(texts(target)).containsExactly(text);
    assertThat(new TargetModel(_ -> 0.01).threads(threads).findings(false))
        .extracting(Finding::text)
        .containsExactly(text);
  }

  /** Half of the requests take 2 s by design, and the others 0.2 s: 100 and 10 threads. */
  @Test
  void namesHandlerOfFailedStepAndNotPageThatIsSlowByDesign() {
    DoublePredicate isList = start -> Math.round(start * 100) % 2 == 0;
    var mixed = new TargetModel(start -> isList.test(start) ? 0.2 : 2);
    mixed.threads(_ -> Map.of(RESERVE, 100, LIST, 10));

    assertThat(methods(mixed.failingIn("list", isList))).containsExactly("Orders.list");
    assertThat(mixed.findings(true).getFirst().text()).contains("\nwhile p95 in list was above");
    assertThat(methods(mixed.failingIn("reserve", isList.negate())))
        .containsExactly("Billing.reserve");
  }

  /** The page that is slow by design has 50 threads, and 100 other requests wait without one. */
  @Test
  void doesNotBlamePageThatIsSlowByDesignForStepWithoutThreads() {
    DoublePredicate isAsync = start -> Math.round(start * 100) % 2 == 0;
    var mixed = new TargetModel(start -> isAsync.test(start) ? 2 : 1).failingIn("async", isAsync);

    assertThat(methods(mixed.threads(_ -> Map.of(RESERVE, 50)))).isEmpty();
  }

  @Test
  void findsNothingInSlowPageThatPassedItsOwnThreshold() {
    DoublePredicate isExport = start -> Math.round(start * 100) % 5 == 0;
    var mixed = new TargetModel(start -> isExport.test(start) ? 1.2 : 0.02);
    mixed.threads(_ -> Map.of(RESERVE, 24));

    assertThat(mixed.findings(false)).isNotEmpty();
    assertThat(mixed.failingIn("export", isExport).findings(false)).isEmpty();
  }

  @Test
  void takesSlowSecondsFromTheStepThatFailed() {
    DoublePredicate isRare = start -> Math.round(start * 100) % 50 == 0;
    var rare = new TargetModel(start -> isRare.test(start) ? 1.5 : 0.01).failingIn("rare", isRare);

    assertThat(methods(rare.threads(_ -> Map.of(RESERVE, 3, LIST, 1))))
        .startsWith("Billing.reserve");
  }

  @Test
  void splitsProfileIntoSlowAndFastSeconds() {
    Profile profile =
        target.threads(whenSlow(Map.of(RESERVE, 200))).diagnosis(true).profiles().getFirst();

    assertThat(profile.stacks())
        .containsExactlyInAnyOrder(
            new Profile.Stack(RESERVE.frames(), SOCKET.description(), 200 * 15, 0),
            new Profile.Stack(LIST.frames(), SOCKET.description(), 0, 14));
  }

  @Test
  void doesNotBlameLongPollsOfOtherClientsInRunThatWasNeverFast() {
    var slow =
        new TargetModel(_ -> 2.5)
            .dumpsFromBeforeLoad(
                s -> TargetModel.dump(s < 0 ? Map.of(LIST, 300) : Map.of(LIST, 300, RESERVE, 250)));

    assertThat(methods(slow)).containsExactly("Billing.reserve");
  }

  @Test
  void namesCallerInTheSameClassAsWellAsTheNextOutsideIt() {
    Site site = DumpExamples.site("Web.buy:1", "Cart.pay:2", "Bank.charge:3", "Bank.send:4");
    target.threads(
        whenSlow(
            Map.of(
                new SampledThread(
                    List.of(), site, List.of(), SOCKET, "waiting", "", Optional.empty(), null),
                200)));

    assertThat(texts(target).getFirst())
        .endsWith(
            "called from Bank.charge (line 3), from Cart.pay (line 2), from Web.buy (line 1)");
  }
}
