package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests runs that end early. */
@Timeout(60)
@Tag("slow")
class LocalRunEndingTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  @TempDir Path folder;

  @Test
  void stopLetsRunningIterationsFinish() throws Exception {
    CountDownLatch running = new CountDownLatch(4);
    CountDownLatch finish = new CountDownLatch(1);
    Script script =
        new Script()
            .load(
                users(4).pacing(Duration.ofMillis(50)).hold(LONG),
                _ -> {
                  running.countDown();
                  finish.await();
                });
    Run run = script.run().drones(2).start();
    running.await();
    run.stop("Ctrl-C");
    finish.countDown();
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.INTERRUPTED);
    assertThat(report.reasons()).startsWith("Ctrl-C");
    assertThat(report.hasAllData()).isTrue();
    assertThat(report.iterationTotals().started()).isGreaterThanOrEqualTo(4);
    assertThat(report.iterationTotals().succeeded()).isEqualTo(report.iterationTotals().started());
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(script.calls("cleanup")).isEqualTo(2);
    assertThat(script.calls("tearDown")).isEqualTo(1);
  }

  @Test
  void abortInterruptsRunningIterations() throws Exception {
    Set<String> before = Threads.dumped("orca-", folder);
    CountDownLatch running = new CountDownLatch(4);
    Script script =
        new Script()
            .load(
                users(4).hold(LONG),
                it -> {
                  running.countDown();
                  Script.waitForever(it);
                });
    Run run = script.run().drones(2).start();
    running.await();
    run.abort("SIGINT");
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.hasAllData()).isTrue();
    assertThat(report.iterationTotals().interrupted()).isEqualTo(4);
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(report.elapsed()).isLessThan(Duration.ofMinutes(1));
    assertThat(script.calls("cleanup")).isEqualTo(2);
    Threads.assertGoneToo("orca-", folder, before);
  }

  @Test
  void abortAfterStopKeepsStopVerdict() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    Script script =
        new Script()
            .load(
                users(1).hold(LONG).grace(LONG),
                it -> {
                  running.countDown();
                  Script.waitForever(it);
                });
    Run run = script.run().start();
    running.await();
    run.stop("by hand");
    run.abort("at last");
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.INTERRUPTED);
    assertThat(report.faults()).startsWith(new Fault.Stopped("by hand"));
    assertThat(report.iterationTotals().interrupted()).isEqualTo(1);
    run.abort("too late");
    assertThat(run.await()).isEqualTo(report);
  }

  @Test
  void generatesNoLoadWhenStoppedImmediately() throws Exception {
    Script script = new Script().load(users(1).hold(LONG), it -> it.pause(Duration.ofMillis(1)));
    Run run = script.run().drones(3).start();
    run.stop("Ctrl-C");
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.INTERRUPTED);
    assertThat(report.iterationTotals().balanced()).isTrue();
    Threads.assertGone("orca-");
    assertThat(script.calls("cleanup")).isEqualTo(script.calls("prepare"));
    assertThat(script.calls("tearDown")).isEqualTo(script.calls("setUp"));
  }

  @Test
  void endsRunWhenAbortingThresholdFails() throws Exception {
    Script script =
        new Script()
            .plan(
                _ ->
                    Plan.named("tiny")
                        .load("load", users(4).pacing(Duration.ofMillis(8)).hold(LONG))
                        .scenario(
                            "scenario",
                            _ -> {
                              throw new IllegalStateException("down");
                            })
                        .threshold(errorRate().below(0.5).abort())
                        .build());
    RunReport report = script.run().drones(2).start().await();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.FAILED);
    assertThat(report.reasons().getFirst()).startsWith("threshold").endsWith("ended the run early");
    assertThat(report.faults().getFirst()).isInstanceOf(Fault.EndedByThreshold.class);
    assertThat(report.hasAllData()).isTrue();
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(report.elapsed()).isLessThan(Duration.ofSeconds(20));
  }

  @Test
  void endsRunDespiteEndlessIteration() throws Exception {
    Set<String> before = Threads.dumped("orca-", folder);
    AtomicBoolean free = new AtomicBoolean();
    Script script =
        new Script()
            .load(
                users(1).hold(Duration.ofSeconds(2)).grace(Duration.ZERO),
                _ -> {
                  while (!free.get()) {
                    LockSupport.parkNanos(1_000_000L);
                    Thread.interrupted(); // it does not listen
                  }
                });
    RunReport report = script.run().start().await();
    free.set(true);
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons())
        .contains("1 iteration of workload \"load\" did not stop when interrupted");
    assertThat(report.iterationTotals().interrupted()).isEqualTo(1);
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(report.hasAllData()).isTrue();
    Threads.assertGoneToo("orca-", folder, before);
  }
}
