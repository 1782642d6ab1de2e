package io.orcastrike.core.internal.probe;

import static io.orcastrike.core.internal.profile.Activity.DEADLOCK;
import static io.orcastrike.core.internal.profile.Activity.LOCK;
import static io.orcastrike.core.internal.profile.Activity.POOL;
import static io.orcastrike.core.internal.profile.Activity.RUNNING;
import static io.orcastrike.core.internal.profile.Activity.SLEEP;
import static io.orcastrike.core.internal.profile.Activity.SOCKET;
import static io.orcastrike.result.TargetMetric.Kind.PAUSED;
import static io.orcastrike.result.TargetMetric.Kind.SHARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.profile.Activity;
import io.orcastrike.core.internal.profile.SampledThread;
import io.orcastrike.core.internal.profile.Site;
import io.orcastrike.core.internal.profile.ThreadDump;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Profile;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Findings from thread dumps. In the slow half of the run, about 250 requests are under way. */
class RequestTimeTest {
  private static final SampledThread RESERVE = thread("Billing.reserve", SOCKET, null);
  private static final SampledThread LIST = thread("Orders.list", SOCKET, null);

  private final TargetModel target = new TargetModel(start -> start < 15 ? 0.01 : 2.5);

  private static SampledThread thread(String method, Activity activity, SampledThread blocker) {
    Profile.Frame frame =
        new Profile.Frame(method.split("\\.", 2)[0], method.split("\\.", 2)[1], 88, true);
    return new SampledThread(
        List.of(frame),
        new Site(method, 88, frame.label(), "", method),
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
            "150 threads were %s; its connections were held in Billing.reserve (line 88), waiting for the network"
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
                + " sleeping");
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
    target.dumps(second -> new ThreadDump(Map.of(RESERVE, 1 + second), 1 + second, false));

    assertThat(texts()).singleElement().asString().doesNotContain("busy");
  }

  @Test
  void namesOneThreadThatBlocksAnEventLoop() {
    target.dumps(
        second -> new ThreadDump(second < 15 ? Map.of() : Map.of(RESERVE, 1), 0, second >= 15));

    assertThat(texts())
        .containsExactly(
            "in Billing.reserve (line 88), 1 thread was waiting for the network; that blocked an"
                + " event loop");
  }

  @Test
  void usesDumpsOfTheOnsetIfTheSlowestSecondsHaveNone() {
    TargetModel worsening = new TargetModel(start -> start < 10 ? 0.01 : start < 15 ? 0.5 : 5);
    worsening.dumps(
        s -> s < 15 ? new ThreadDump(Map.of(RESERVE, s < 10 ? 1 : 50), 0, false) : null);

    assertThat(worsening.findings(true))
        .singleElement()
        .extracting(Finding::text)
        .asString()
        .contains("Billing.reserve");
  }

  @Test
  void namesPossibleHolderOutsideOfTransaction() {
    target.dumps(whenSlow(Map.of(thread("Orders.list", POOL, null), 200, RESERVE, 10)), 0);

    assertThat(texts().getFirst())
        .endsWith("may be held in Billing.reserve (line 88), or have leaked");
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
  void splitsProfileIntoSlowAndFastSeconds() {
    Profile profile =
        target.dumps(whenSlow(Map.of(RESERVE, 200)), 0).diagnosis(true).profiles().getFirst();

    assertThat(profile.stacks())
        .containsExactlyInAnyOrder(
            new Profile.Stack(RESERVE.frames(), SOCKET.description(), 200 * 15, 0),
            new Profile.Stack(LIST.frames(), SOCKET.description(), 0, 15));
  }
}
