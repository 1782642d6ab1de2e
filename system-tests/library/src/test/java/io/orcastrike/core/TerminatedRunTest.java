package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.core.ReportFaults.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.leader.NotedRecordSink;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.spi.Probe;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs whose process is about to be killed. */
@Tag("machine")
@Timeout(30)
class TerminatedRunTest {
  private final CountDownLatch hanging = new CountDownLatch(1);
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  @AfterEach
  void release() throws InterruptedException {
    released.complete(true);
    Threads.assertGone("orca-");
  }

  @Test
  void namesEverythingThatHadNotFinished() throws Exception {
    Script script =
        new Script()
            .load(
                users(1).hold(Duration.ofMinutes(10)),
                it -> {
                  it.recordRequest("pay", Duration.ofMillis(1));
                  it.step(
                      "pay",
                      () -> {
                        hanging.countDown();
                        return released.get();
                      });
                })
            .cleanup(_ -> hang())
            .tearDown(_ -> hang());

    Run run = script.run().probe(probe(() -> this::hang)).sink(sinkHangingAt("ended")).start();
    RunReport report = terminate(run);

    assertThat(report.reasons())
        .anyMatch(text -> text.startsWith("drone drone-1 was lost: it had not reported the end"));
    assertThat(warnings(report))
        .filteredOn(each -> each.text().contains("when the run was stopped"))
        .map(each -> ((Fault.Message) each.fault()).topic())
        .containsExactly(Fault.Topic.TEST, Fault.Topic.PROBE);
    assertThat(run.deliveries().warnings())
        .containsExactly("sink elsewhere had not finished when the run was stopped");
    assertThat(report.iterationTotals().failed()).isEqualTo(1);
    assertThat(script.calls("tearDown")).isEqualTo(1);
  }

  @Test
  void doesNotWaitForTheCheckOfASinkAndSetsNothingUp() throws Exception {
    Script script = new Script();

    terminate(script.run().sink(sinkHangingAt("check")).start());

    assertThat(script.calls()).isEmpty();
  }

  @Test
  void doesNotWaitForAProbeToStart() throws Exception {
    Script script = new Script();
    Probe probe =
        probe(
            () -> {
              hang();
              return () -> {};
            });

    RunReport report = terminate(script.run().probe(probe).start());

    assertThat(warnings(report))
        .map(ReportedFault::toString)
        .singleElement()
        .asString()
        .endsWith("had not started when the run was stopped");
    assertThat(script.calls()).containsExactly("setUp", "tearDown");
  }

  private RunReport terminate(Run run) throws Exception {
    hanging.await();
    run.terminate("SIGTERM");
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.TERMINATED);
    return report;
  }

  /** Ignores interrupts. */
  private void hang() {
    hanging.countDown();
    released.join();
  }

  private NotedRecordSink sinkHangingAt(String method) {
    return new NotedRecordSink() {
      @Override
      protected void on(String call) {
        if (call.equals(method)) {
          hang();
        }
      }
    };
  }

  private static Probe probe(Supplier<AutoCloseable> session) {
    return new Probe() {
      @Override
      public String name() {
        return "database";
      }

      @Override
      public AutoCloseable start(Recorder recorder) {
        return session.get();
      }
    };
  }
}
