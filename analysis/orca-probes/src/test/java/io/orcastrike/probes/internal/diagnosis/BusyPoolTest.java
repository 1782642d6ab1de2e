package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.JOB;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.RESERVE;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.slowInSecondHalf;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.texts;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.thread;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.whenSlow;
import static io.orcastrike.probes.internal.profile.Activity.POOL;
import static io.orcastrike.probes.internal.profile.Activity.THREAD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Findings that follow a future, or a request without a thread, to a thread pool. */
class BusyPoolTest {
  private final TargetModel target = slowInSecondHalf();

  private static ThreadDump withPool(Map<SampledThread, Integer> requests, int busy) {
    var pool = new ThreadDump.Pool("mailer", Map.of(JOB, busy), false);
    return new ThreadDump(requests, false, false, Map.of(), busy == 0 ? List.of() : List.of(pool));
  }

  @Test
  void followsFutureToThePoolThatFilledUp() {
    var joining = whenSlow(Map.of(thread("Orders.buy", THREAD, null), 250));
    target.dumps(s -> withPool(joining.apply(s), s < 15 ? 1 : 2));

    assertThat(texts(target))
        .containsExactly(
            """
            Job.run (line 88) kept the pool "mailer" at its limit of 2 threads while sleeping
            250 threads were waiting for another thread\
            """);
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
    var audit = new ThreadDump.Pool("audit", Map.of(JOB, 2), false);
    var billing = new ThreadDump.Pool("billing", Map.of(RESERVE, 2), false);
    IntFunction<List<ThreadDump.Pool>> pools =
        s -> s < 0 ? List.of() : s < 15 ? List.of(audit) : List.of(audit, billing);
    target.dumpsFromBeforeLoad(
        s -> new ThreadDump(joining.apply(s), false, false, Map.of(), pools.apply(s)));

    assertThat(target.findings(true).getFirst().resource()).contains("billing");
  }

  @Test
  void takesWorkersForBackgroundTasksOnlyIfNoRequestWaitsForThem() {
    assertThat(remedyWhileWorkersHoldConnections(thread("Orders.buy", THREAD, null)))
        .startsWith("read the plan of its SQL statement");
    assertThat(remedyWhileWorkersHoldConnections(thread("Orders.buy", POOL, RESERVE)))
        .startsWith("run fewer of those background tasks");
  }

  private static String remedyWhileWorkersHoldConnections(SampledThread request) {
    var workers = Map.of(thread("Billing.open", POOL, RESERVE), 16, RESERVE, 4);
    var pools = List.of(new ThreadDump.Pool("billing", workers, false));
    var slow =
        new ThreadDump(
            Map.of(request, 250), false, false, TargetModel.dump(workers).users(), pools);
    return slowInSecondHalf()
        .dumps(s -> s < 15 ? TargetModel.dump(Map.of()) : slow)
        .findings(true)
        .getFirst()
        .remedy()
        .orElseThrow();
  }

  private static Finding.Kind kindWithAlwaysFullPool(String waitingIn) {
    var joining = whenSlow(Map.of(thread(waitingIn, THREAD, null), 250));
    return slowInSecondHalf()
        .dumpsFromBeforeLoad(s -> withPool(joining.apply(s), s < 0 ? 0 : 2))
        .findings(true)
        .getFirst()
        .kind();
  }

  @Test
  void namesFullPoolForRequestsWithoutThread() {
    var slow = new TargetModel(_ -> 2.5);
    slow.dumpsFromBeforeLoad(s -> withPool(Map.of(), s < 0 ? 0 : 2));

    assertThat(slow.findings(true))
        .extracting(Finding::kind, Finding::method)
        .containsExactly(tuple(Finding.Kind.THREAD_POOL, Optional.of("Job.run")));
  }

  @Test
  void namesPoolWithoutLimitOnlyIfItAccountsForTheRequests() {
    target.dumps(s -> withPool(Map.of(), s < 15 ? 0 : 8 + s % 5));
    assertThat(texts(target)).isEmpty();

    target.dumps("other", s -> withPool(Map.of(), s < 15 ? 0 : 240));
    assertThat(target.findings(true)).extracting(Finding::kind).containsExactly(Finding.Kind.SLEEP);
  }

  @Test
  void ignoresPoolThatWasAsBusyInFastSecondsOrBeforeTheLoad() {
    IntFunction<ThreadDump> busy = _ -> withPool(Map.of(), 2);

    assertThat(target.dumps(busy).findings(true)).isEmpty();
    assertThat(new TargetModel(_ -> 2.5).dumpsFromBeforeLoad(busy).findings(true)).isEmpty();
    assertThat(new TargetModel(_ -> 2.5).dumps(busy).findings(true)).isEmpty();
  }

  @Test
  void ignoresFullPoolIfRequestThreadsAccountForTheWaiting() {
    var requests = whenSlow(Map.of(RESERVE, 240));
    target.dumps(s -> withPool(requests.apply(s), s < 15 ? 0 : 2));

    assertThat(texts(target)).singleElement().asString().doesNotContain("mailer");
  }

  @Test
  void blamesABusyListenerForASlowWaitButNotForASlowPage() {
    var listener = List.of(new ThreadDump.Pool("orders", Map.of(RESERVE, 1), true));
    TargetModel slow =
        DumpExamples.slowInSecondHalf()
            .dumps(
                s ->
                    new ThreadDump(
                        Map.of(), false, false, Map.of(), s < 15 ? List.of() : listener));

    assertThat(DumpExamples.methods(slow.failingIn("confirmed", _ -> true)))
        .containsExactly("Billing.reserve");
    assertThat(slow.failingIn("page", _ -> true).findings(true)).isEmpty();
  }
}
