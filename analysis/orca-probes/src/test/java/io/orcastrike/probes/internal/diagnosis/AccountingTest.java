package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.RESERVE;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.methods;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.slowInSecondHalf;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.texts;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.thread;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.whenSlow;
import static io.orcastrike.result.TargetMetric.Kind.NUMBER;
import static io.orcastrike.result.TargetMetric.Kind.PENDING;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** The table of delayed requests, and the causes that follow from it. About 200 are delayed. */
class AccountingTest {
  private static final TargetMetric QUEUE =
      new TargetMetric("metrics", "", PENDING, "").withCause(Finding.Kind.QUEUE);
  private static final TargetMetric CONNECTIONS =
      QUEUE.withCause(Finding.Kind.CONNECTION_POOL).withResource("main");

  private final TargetModel target = slowInSecondHalf();

  private static IntToDoubleFunction inSlowSeconds(double value) {
    return second -> second < 15 ? 0 : value;
  }

  /** Returns a number of threads that varies around a mean, so that it is no bottleneck. */
  private static IntFunction<Map<SampledThread, Integer>> about(int mean, SampledThread thread) {
    return second -> second < 15 ? Map.of() : Map.of(thread, mean + mean / 2 * (second % 3 - 1));
  }

  private List<String> table() {
    return target.diagnosis(true).locations().stream()
        .map(row -> Math.round(row.requests()) + " " + row.place())
        .toList();
  }

  @Test
  void countsThreadsThenTheLargestQueueAndThenWhatWasNotSeen() {
    target
        .threads(about(20, RESERVE))
        .series(QUEUE, "in a short queue", s -> s < 15 ? 0 : 9 + s % 3)
        .series(QUEUE, "in a long queue", s -> s < 15 ? 0 : 30 + 30 * (s % 3));

    assertThat(table())
        .containsExactly("20 at a line of code", "60 in a long queue", "127 not seen");
    assertThat(target.findings(true)).hasSize(2).noneMatch(it -> it.share() >= 0.5);
  }

  @Test
  void countsThreadsAtLinesThatAreTooRareToBeBlamed() {
    target.threads(s -> about(210, thread("Pages.page" + s, Activity.SLEEP, null)).apply(s));

    assertThat(table()).endsWith("0 not seen");
    assertThat(target.findings(true)).isEmpty();
  }

  @Test
  void comparesDumpsWithTheRequestsInFlightAtTheirTime() {
    var worsening = new TargetModel(start -> start < 5 ? 0.01 : start < 20 ? 0.3 : 1.8);
    worsening.dumps(
        s -> s > 18 ? null : TargetModel.dump(Map.of(RESERVE, s < 5 ? 1 : 25 + 5 * (s % 3))));

    assertThat(worsening.diagnosis(true).locations().getLast().requests()).isLessThan(5);
    assertThat(methods(worsening)).containsExactly("Billing.reserve");
  }

  @Test
  void doesNotExplainADelayByDumpsThatMissedNearlyAllOfIt() {
    var worsening = new TargetModel(start -> start < 5 ? 0.01 : start < 20 ? 0.06 : 1.8);
    worsening.dumps(s -> s > 18 ? null : TargetModel.dump(Map.of(RESERVE, s < 5 ? 1 : 5 + s % 3)));

    assertThat(worsening.findings(true)).isEmpty();
  }

  @Test
  void countsNoMoreInAQueueThanHadNoThread() {
    target.threads(about(160, RESERVE)).series(QUEUE, "in the audit queue", inSlowSeconds(5_000));

    assertThat(table())
        .containsExactly("160 at a line of code", "47 in the audit queue", "0 not seen");
    assertThat(methods(target)).containsExactly("Billing.reserve");
  }

  @Test
  void doesNotCountThreadsAgainInTheQueueOfTheirPool() {
    target
        .threads(about(80, thread("Cart.add", Activity.POOL, RESERVE)))
        .series(CONNECTIONS, "waiting", inSlowSeconds(80));

    assertThat(table()).containsExactly("80 at a line of code", "0 in a queue", "127 not seen");
  }

  @Test
  void addsTheRestOfAPoolsQueueToTheThreadsThatWereSeenInIt() {
    target
        .threads(about(80, thread("Cart.add", Activity.POOL, RESERVE)))
        .series(CONNECTIONS, "waiting", inSlowSeconds(160));

    assertThat(methods(target)).containsExactly("Billing.reserve");
  }

  @Test
  void namesThePoolAndNotTheCallsThatWaitForIt() {
    target
        .calling("search", inSlowSeconds(200))
        .series(CONNECTIONS, "waiting for main", inSlowSeconds(184));
    target.series(
        new TargetMetric("metrics", "", NUMBER, "").withResource("main"),
        "in use",
        inSlowSeconds(16));

    assertThat(texts(target))
        .containsExactly("184 calls were waiting for main, which had 16 in use");
  }

  @Test
  void joinsABottleneckAndItsQueue() {
    target
        .threads(_ -> Map.of(RESERVE, 1))
        .series(QUEUE, "waiting for a worker", inSlowSeconds(190));

    assertThat(texts(target))
        .containsExactly(
            """
            requests were limited to 1 thread, most often waiting for the network in Billing.reserve (line 88)
            190 calls were waiting for a worker\
            """);
  }

  @Test
  void doesNotBlameSteadyThreadsForAQueueOfConnections() {
    target
        .threads(_ -> Map.of(RESERVE, 1))
        .series(CONNECTIONS, "waiting for main", inSlowSeconds(190));

    assertThat(texts(target)).containsExactly("190 calls were waiting for main");
  }

  @Test
  void blamesSteadyThreadsForSlowCallsOnlyIfTheyMakeThem() {
    Function<Activity, Finding.Kind> whileThreadsAre =
        activity ->
            slowInSecondHalf()
                .threads(_ -> Map.of(thread("Quotes.fetch", activity, null), 5))
                .calling("quotes", inSlowSeconds(200))
                .findings(true)
                .getFirst()
                .kind();

    assertThat(whileThreadsAre.apply(Activity.FILE)).isEqualTo(Finding.Kind.HTTP_CALL);
    assertThat(whileThreadsAre.apply(Activity.HTTP)).isEqualTo(Finding.Kind.THREAD_POOL);
  }

  @Test
  void prefersSlowCallsToABacklogOfOtherWork() {
    target
        .calling("billing", inSlowSeconds(200))
        .series(QUEUE, "in the outbox", inSlowSeconds(5_000));

    assertThat(texts(target)).containsExactly("200 calls were waiting for billing");
  }

  @Test
  void blamesNoPoolWhoseQueueGrowsWhileResponseTimesStayTheSame() {
    var audit = new ThreadDump.Pool("audit", Map.of(RESERVE, 2), false);
    target
        .dumps(
            s ->
                new ThreadDump(
                    Map.of(), false, false, Map.of(), s < 15 ? List.of() : List.of(audit)))
        .series(QUEUE, "in the audit queue", s -> s < 15 ? 0 : 30 * (s - 15));

    assertThat(texts(target)).isEmpty();
  }

  @Test
  void namesABlockedEventLoopEvenIfMostRequestsAreOnOne() {
    target.dumps(s -> TargetModel.onEventLoop(about(160, RESERVE).apply(s)));

    assertThat(target.findings(true))
        .extracting(Finding::kind)
        .containsExactly(Finding.Kind.EVENT_LOOP);
  }

  @Test
  void takesSteadyThreadsForNoBottleneckIfTheServerHadManyMore() {
    var usage =
        new TargetMetric("metrics", "", TargetMetric.Kind.SHARE, "")
            .withCause(Finding.Kind.THREAD_POOL);

    assertThat(texts(target.threads(_ -> Map.of(RESERVE, 4)).series(usage, "usage", _ -> 0.02)))
        .isEmpty();
  }

  @Test
  void takesNoSingleLibraryThreadForABottleneck() {
    var tidying =
        new SampledThread(
            List.of(),
            new Site("okhttp3", "okhttp3"),
            List.of(),
            Activity.HTTP,
            "waiting",
            "",
            Optional.empty(),
            null);
    var pool = new ThreadDump.Pool("cleaner", Map.of(tidying, 1), false);
    target.dumps(
        s -> new ThreadDump(Map.of(), false, false, Map.of(), s < 15 ? List.of() : List.of(pool)));

    assertThat(texts(target)).isEmpty();
  }

  @Test
  void saysThatNothingStoodOutBesideMildThrottling() {
    target.series(
        new TargetMetric("jvm", "", TargetMetric.Kind.PAUSED, "")
            .withCause(Finding.Kind.CPU_THROTTLING),
        "throttled",
        _ -> 0.06);

    assertThat(texts(target))
        .singleElement()
        .asString()
        .contains("throttled for 6%", "nothing that the probes measured stood out");
  }

  @Test
  void addsTheHoldersOfAPoolToItsWaiters() {
    target.threads(whenSlow(Map.of(thread("Cart.add", Activity.POOL, RESERVE), 90, RESERVE, 80)));

    assertThat(methods(target)).containsExactly("Billing.reserve");
  }

  @Test
  void givesEachLargeActivityOfTheBlamedLine() {
    target.threads(
        whenSlow(
            Map.of(
                thread("Rates.get", Activity.SLEEP, null),
                120,
                thread("Rates.get", Activity.HTTP, null),
                80)));

    assertThat(texts(target))
        .containsExactly(
            "120 threads were sleeping in Rates.get (line 88)\n"
                + "80 threads were waiting for an HTTP response");
  }

  @Test
  void namesTheFaultyReplica() {
    target.dumps("pod-1", s -> TargetModel.dump(about(10, RESERVE).apply(s)));
    target.dumps("pod-2", s -> TargetModel.dump(about(190, RESERVE).apply(s)));

    assertThat(texts(target))
        .singleElement()
        .asString()
        .endsWith("Billing.reserve (line 88), on pod-2");
  }

  @Test
  void addsUpTheQueuesOfAllReplicas() {
    for (String pod : List.of("pod-1", "pod-2", "pod-3")) {
      target.series(pod, PENDING, "waiting", inSlowSeconds(pod.equals("pod-2") ? 0 : 90));
    }

    assertThat(target.findings(true)).singleElement().matches(finding -> finding.share() > 0.8);
    assertThat(texts(target)).containsExactly("180 calls were waiting, on pod-1 and pod-3");
  }
}
