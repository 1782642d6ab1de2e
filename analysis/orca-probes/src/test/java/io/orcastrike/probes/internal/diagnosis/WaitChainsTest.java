package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.HASH;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.JOB;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.LIST;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.RESERVE;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.methods;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.slowInSecondHalf;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.texts;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.thread;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.whenSlow;
import static io.orcastrike.probes.internal.profile.Activity.LOCK;
import static io.orcastrike.probes.internal.profile.Activity.POOL;
import static io.orcastrike.probes.internal.profile.Activity.SLEEP;
import static io.orcastrike.probes.internal.profile.Activity.SOCKET;
import static io.orcastrike.result.Finding.Kind.CPU;
import static io.orcastrike.result.TargetMetric.Kind.NUMBER;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.Peer;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.probes.internal.profile.ThreadDump.Users;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Findings that follow a wait to the holder of a lock, a connection or a carrier. */
class WaitChainsTest {
  private static final TargetMetric IN_USE =
      new TargetMetric("metrics", "", NUMBER, "")
          .withCause(Finding.Kind.CONNECTION_POOL)
          .withResource("main");

  private final TargetModel target = slowInSecondHalf();

  @Test
  void namesPoolOnceWithItsSizeAndItsHolders() {
    String pool = POOL.description() + " (size 10)";
    target
        .threads(
            whenSlow(
                Map.of(
                    thread("Orders.list", POOL, RESERVE),
                    90,
                    thread("Cart.add", POOL, RESERVE),
                    60,
                    RESERVE,
                    100)))
        .series(POOL.metric("metrics").withResource("main"), pool, second -> second < 15 ? 0 : 400);

    assertThat(texts(target))
        .containsExactly(
            "Billing.reserve (line 88) held the database connections while waiting for the network\n150 threads were %s, while 100 threads were using it"
                .formatted(pool));
  }

  @Test
  void suggestsLeakIfNobodyHoldsConnections() {
    target.threads(whenSlow(Map.of(thread("Orders.list", POOL, null), 200)));

    assertThat(texts(target))
        .singleElement()
        .asString()
        .startsWith("no thread was seen to use the database connections, so they may have leaked")
        .doesNotContain("Orders");
  }

  @Test
  void namesOwnerOfLockRatherThanItsVictims() {
    SampledThread owner = thread("Cache.refresh", SLEEP, null);
    target.threads(whenSlow(Map.of(thread("Cache.get", LOCK, owner), 199, owner, 1)));

    assertThat(texts(target))
        .containsExactly(
            "Cache.refresh (line 88) held a lock while sleeping\n"
                + "199 threads were waiting for a lock");
  }

  @Test
  void doesNotBlameOtherCallersOfTheMethodThatOwnsALock() {
    SampledThread calling = thread("Http.call", SOCKET, null);
    SampledThread waiting = thread("Cache.get", LOCK, calling);
    target.threads(s -> s < 15 ? Map.of(calling, 200) : Map.of(calling, 200, waiting, 150));

    assertThat(texts(target))
        .singleElement()
        .asString()
        .startsWith("Http.call (line 88) held a lock")
        .endsWith("150 threads were waiting for a lock");
  }

  @Test
  void namesChainOfLocksOnceAfterMoreCallersOfItsOwnersMethod() {
    SampledThread first = thread("Cache.get", LOCK, RESERVE);
    SampledThread second = thread("Cart.add", LOCK, first);
    target.threads(whenSlow(Map.of(RESERVE, 130, first, 60, second, 60)));

    assertThat(target.findings(true)).extracting(Finding::kind).containsExactly(SOCKET.cause());
  }

  @Test
  void saysWhichJobCalledTheOwnersMethod() {
    target.threads(whenSlow(Map.of(waitingForHelper("", "Job.run", 7), 200)));

    assertThat(texts(target).getFirst())
        .endsWith("Http.call (line 88) was called from Job.run (line 7)");
  }

  @Test
  void namesMethodBetweenSharedHelperAndJob() {
    target.threads(whenSlow(Map.of(waitingForHelper("Cache.refresh", "Job.run", 7), 200)));

    assertThat(texts(target).getFirst())
        .isEqualTo(
            """
            Http.call (line 88) held a lock while sleeping
            200 threads were waiting for a lock
            Http.call (line 88) was called from Cache.refresh, from Job.run (line 7)\
            """);
  }

  @Test
  void namesLineOfJobThatCallsTheNamedMethod() {
    Map<SampledThread, Integer> waiting =
        Map.of(
            waitingForHelper("Cache.refresh", "Job.run", 7), 70,
            waitingForHelper("Cache.refresh", "Job.run", 8), 50,
            waitingForHelper("Mail.send", "Job.run", 9), 80);
    target.threads(whenSlow(waiting));

    assertThat(texts(target).getFirst())
        .endsWith("called from Cache.refresh, from Job.run (line 7)");
  }

  @Test
  void namesNoCallerIfOwnerIsTheOutermostMethod() {
    target.threads(whenSlow(Map.of(waitingForHelper("Retry.run", "Http.call", 7), 200)));

    assertThat(texts(target).getFirst())
        .startsWith("Http.call (line 88) held")
        .doesNotContain("called from");
  }

  private static SampledThread waitingForHelper(String caller, String job, int line) {
    String entry = job + ":" + line;
    SampledThread owner = calledFrom(caller, entry, thread("Http.call", SLEEP, null));
    return thread("Cache.get", LOCK, owner);
  }

  @Test
  void namesLockOnceIfOnlySomeDumpsShowItsOwner() {
    target.threads(
        s -> whenSlow(Map.of(thread("Cache.get", LOCK, s % 3 == 0 ? JOB : null), 200)).apply(s));

    assertThat(texts(target))
        .singleElement()
        .asString()
        .startsWith("Job.run (line 88) held a lock");
  }

  @Test
  void showsOwnerThatWasRarelySeenWithoutBlamingIt() {
    target.threads(
        s -> whenSlow(Map.of(thread("Cache.get", LOCK, s == 20 ? JOB : null), 200)).apply(s));

    assertThat(methods(target)).containsExactly("Cache.get");
    assertThat(target.diagnosis(true).profiles().getFirst().places().getFirst().holder())
        .contains("Job.run (line 88)");
  }

  @Test
  void ranksSeveralHoldersOnlyWithEnoughDumps() {
    Map<SampledThread, Integer> waiting =
        Map.of(
            thread("Cart.add", POOL, RESERVE),
            80,
            thread("Cart.add", POOL, LIST),
            60,
            thread("Cart.add", POOL, JOB),
            60,
            RESERVE,
            4,
            LIST,
            3,
            JOB,
            3);
    IntFunction<Finding> withDumpEvery =
        seconds ->
            new TargetModel(_ -> 2.5)
                .dumps(s -> s % seconds == 0 ? TargetModel.dump(waiting) : null)
                .findings(true)
                .getFirst();

    assertThat(withDumpEvery.apply(1).method()).contains("Billing.reserve");
    assertThat(withDumpEvery.apply(8).method()).isEmpty();
    assertThat(withDumpEvery.apply(8).text()).startsWith("several methods held");
  }

  @Test
  void namesNoMethodThatWasNotSeenToHoldConnection() {
    target.threads(whenSlow(Map.of(thread("Orders.list", POOL, null), 200, RESERVE, 10)));

    assertThat(texts(target).getFirst()).contains("may have leaked, or be kept between calls");
    assertThat(target.findings(true).getFirst().method()).isEmpty();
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
  void givesHandlerOfMostVictimsAsFieldOnly() {
    SampledThread holder = thread("Catalog.price", SOCKET, null);
    Finding finding =
        first(
            Map.of(
                calledFrom("Shop.buy", thread("Catalog.price", POOL, holder)), 90,
                calledFrom("Shop.browse", thread("Catalog.price", POOL, holder)), 40,
                calledFrom("Shop.browse", thread("Catalog.describe", POOL, holder)), 70));

    assertThat(finding.handler()).contains("Shop.browse");
    assertThat(finding.text()).doesNotContain("Shop.");
  }

  private static SampledThread calledFrom(String handler, SampledThread thread) {
    return calledFrom("", handler, thread);
  }

  private static SampledThread calledFrom(String caller, String entry, SampledThread thread) {
    Site site = DumpExamples.site(entry, caller, thread.site().method() + ":88");
    return new SampledThread(
        thread.frames(),
        site,
        List.of(),
        thread.activity(),
        thread.description(),
        "",
        Optional.empty(),
        thread.blocker());
  }

  private static Finding first(Map<SampledThread, Integer> threads) {
    return new TargetModel(_ -> 2.5).threads(_ -> threads).findings(true).getFirst();
  }

  @Test
  void givesHolderAndHandlerAsFields() {
    target.threads(whenSlow(Map.of(thread("Orders.list", POOL, RESERVE), 200, RESERVE, 10)));

    Finding finding = target.findings(true).getFirst();

    assertThat(finding.kind()).isEqualTo(Finding.Kind.CONNECTION_POOL);
    assertThat(finding.method()).contains("Billing.reserve");
    assertThat(finding.line()).hasValue(88);
    assertThat(finding.handler()).contains("Orders.list");
  }

  @Test
  void namesJobThatHoldsTheConnections() {
    target.threads(whenSlow(Map.of(thread("Orders.list", POOL, JOB), 200)));

    assertThat(texts(target).getFirst())
        .startsWith("Job.run (line 88) held the database connections while sleeping")
        .doesNotContain("leak");
  }

  @Test
  void namesRequestsThatWaitForSecondConnection() {
    SampledThread second = thread("Desk.takeTwo", POOL, null);
    target.threads(whenSlow(Map.of(thread("Orders.list", POOL, second), 200, second, 4)));

    assertThat(texts(target).getFirst())
        .startsWith(
            "Desk.takeTwo (line 88) held the database connections while waiting for a second")
        .doesNotContain("leak");
  }

  @Test
  void suggestsLeakIfHoldersDoNotAccountForThePool() {
    target
        .threads(whenSlow(Map.of(thread("Orders.list", POOL, RESERVE), 200, RESERVE, 1)))
        .series(IN_USE, "in use", _ -> 10);

    assertThat(target.findings(true).getFirst().kind()).isEqualTo(Finding.Kind.CONNECTION_LEAK);
    assertThat(target.findings(true).getFirst().method()).isEmpty();
  }

  @Test
  void takesThreadsPastTheWaitForHoldersOnlyIfTheirNumberFits() {
    assertThat(withUsers(1, 9, 10).method()).contains("Partner.call");
    assertThat(withUsers(1, 9, 0).method()).as("without metrics").contains("Partner.call");
    assertThat(withUsers(10, 30, 10).method()).contains("Job.run");
    assertThat(withUsers(1, 3, 10).kind()).isEqualTo(Finding.Kind.CONNECTION_LEAK);
    assertThat(withUsers(1, 30, 10).kind()).isEqualTo(Finding.Kind.CONNECTION_LEAK);
  }

  private static Finding withUsers(int shown, int past, int inUse) {
    SampledThread calling = thread("Partner.call", Activity.HTTP, null);
    var users = Map.of("main", new Users(Map.of(JOB, shown), Map.of(calling, past)));
    var requests = Map.of(thread("Orders.list", POOL, JOB), 200, calling, past);
    return new TargetModel(_ -> 2.5)
        .dumps(_ -> new ThreadDump(requests, false, false, users, List.of()))
        .series(IN_USE, "in use", _ -> inUse)
        .findings(true)
        .getFirst();
  }

  @Test
  void matchesPoolsOfDifferentNamesIfEachSideHasOne() {
    target
        .threads(whenSlow(Map.of(thread("Orders.list", POOL, RESERVE), 200, RESERVE, 20)))
        .series(
            POOL.metric("metrics").withResource("default"),
            "waiting for default (size 20)",
            s -> s < 15 ? 0 : 200);
    assertThat(texts(target)).singleElement().asString().contains("(size 20)");

    target.series(
        POOL.metric("metrics").withResource("other"),
        "waiting for other (size 5)",
        s -> s < 15 ? 0 : 9);
    assertThat(texts(target)).singleElement().asString().doesNotContain("size");
  }

  @Test
  void advisesNoMorePermitsIfTheirHoldersFillTheProcessors() {
    TargetMetric cpu = new TargetMetric("jvm", "", TargetMetric.Kind.SHARE, "").withCause(CPU);

    assertThat(remedy(HASH, cpu, 0.95).orElseThrow()).contains("add processors");
    assertThat(remedy(HASH, cpu, 0.2)).isEmpty();
    assertThat(remedy(RESERVE, cpu, 0.95)).isEmpty();
  }

  @Test
  void advisesNoMorePermitsIfTheHeapIsFull() {
    TargetMetric heap = new TargetMetric("jvm", "", TargetMetric.Kind.RETAINED_SHARE, "");

    assertThat(remedy(RESERVE, heap, 0.95).orElseThrow()).contains("larger heap");
  }

  @Test
  void ignoresTheFullHeapOfAnotherService() {
    target
        .threads(whenSlow(Map.of(thread("Orders.list", POOL, JOB), 200)))
        .series("jvm", TargetMetric.Kind.RETAINED_SHARE, "heap", _ -> 0.3)
        .series("other", TargetMetric.Kind.RETAINED_SHARE, "heap", _ -> 0.95);

    assertThat(target.findings(true).getFirst().remedy().orElseThrow())
        .contains("background tasks");
  }

  @Test
  void advisesMovingOnlyCallsToOtherServersOutOfTheTransaction() {
    assertThat(remedyForCallsTo(Optional.of(Peer.REDIS))).contains("out of the transaction");
    assertThat(remedyForCallsTo(Optional.of(Peer.MYSQL))).contains("an index is missing");
    assertThat(remedyForCallsTo(Optional.empty())).contains("an index is missing");
  }

  private static String remedyForCallsTo(Optional<Peer> peer) {
    String description = peer.map(Peer::description).orElse(SOCKET.description());
    var holder =
        new SampledThread(
            RESERVE.frames(), RESERVE.site(), List.of(), SOCKET, description, "", peer, null);
    return first(Map.of(thread("Orders.list", POOL, holder), 200, holder, 10))
        .remedy()
        .orElseThrow();
  }

  private static Optional<String> remedy(SampledThread holder, TargetMetric capacity, double used) {
    return slowInSecondHalf()
        .threads(whenSlow(Map.of(thread("Login.check", Activity.PERMIT, holder), 200, holder, 2)))
        .series(capacity, "capacity", _ -> used)
        .findings(true)
        .getFirst()
        .remedy();
  }
}
