package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ResultSink;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the calls that a run makes to its sinks. */
@Timeout(60)
class LocalRunSinksTest {

  /** Notes its calls, and may do something at each. */
  private static class Sink implements ResultSink {
    final Queue<String> calls = new ConcurrentLinkedQueue<>();
    volatile RunReport report;

    @Override
    public String name() {
      return "noting";
    }

    protected void on(String call) throws Exception {
      calls.add(call);
    }

    @Override
    public void started(RunInfo info) throws Exception {
      on("started");
    }

    @Override
    public void progressed(Progress progress) throws Exception {
      on("progressed");
    }

    @Override
    public void ended(RunReport ended) throws Exception {
      report = ended;
      on("ended");
    }

    @Override
    public void close() throws Exception {
      on("closed");
    }
  }

  private static Script load() {
    return new Script()
        .load(
            iterations(10).users(1), it -> it.step("wait", () -> it.pause(Duration.ofMillis(20))));
  }

  @Test
  void callsSinkInOrder() throws Exception {
    Sink sink = new Sink();
    RunReport report = load().run().drones(2).sink(sink).start().await();
    assertThat(sink.calls).startsWith("started", "progressed").endsWith("ended", "closed");
    assertThat(sink.calls).filteredOn("ended"::equals).hasSize(1);
    assertThat(sink.calls).filteredOn("started"::equals).hasSize(1);
    assertThat(sink.report).isEqualTo(report);
    Threads.assertGone("orca-");
  }

  @Test
  void notifiesSinkOfEndWhenRunNeverStarted() throws Exception {
    Sink sink = new Sink();
    Script script =
        new Script()
            .setUp(
                _ -> {
                  throw new IllegalStateException("no target");
                });
    script.run().sink(sink).start().await();
    assertThat(sink.calls).containsExactly("ended", "closed");
    assertThat(sink.report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
  }

  @Test
  void warnsAboutFailingSinkWithoutAffectingOthers() throws Exception {
    Sink failing =
        new Sink() {
          @Override
          public String name() {
            return "failing";
          }

          @Override
          protected void on(String call) throws Exception {
            super.on(call);
            throw new IllegalStateException("disk full at " + call);
          }
        };
    Sink other = new Sink();
    Run run = load().run().sink(failing).sink(other).start();
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(failing.calls).startsWith("started").endsWith("ended", "closed");
    assertThat(other.calls).startsWith("started").endsWith("ended", "closed");
    assertThat(run.deliveries().warnings())
        .allMatch(text -> text.startsWith("sink failing failed on "))
        .anyMatch(text -> text.endsWith("disk full at started"))
        .anyMatch(text -> text.endsWith("disk full at progressed"))
        .anyMatch(text -> text.endsWith("disk full at ended"))
        .hasSize(3); // the result is saved before the sinks are closed
  }

  @Test
  void warnsWhenSinkThrowsError() throws Exception {
    Sink broken =
        new Sink() {
          @Override
          protected void on(String call) throws Exception {
            super.on(call);
            if (call.equals("started")) {
              throw new NoClassDefFoundError("com/example/Chart");
            }
          }
        };
    Run run = load().run().sink(broken).start();
    run.await();
    assertThat(run.deliveries().warnings())
        .singleElement()
        .asString()
        .contains("com/example/Chart");
    assertThat(broken.calls).endsWith("ended", "closed");
  }

  @Test
  void slowSinkSkipsProgressButReceivesEnd() throws Exception {
    CountDownLatch loaded = new CountDownLatch(1);
    Sink slow =
        new Sink() {
          @Override
          protected void on(String call) throws Exception {
            super.on(call);
            if (call.equals("progressed")) {
              loaded.await();
            }
          }
        };
    Script script = load().tearDown(_ -> loaded.countDown());
    Run run = script.run().sink(slow).start();
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(run.deliveries()).isEqualTo(Deliveries.NONE);
    assertThat(slow.calls).startsWith("started", "progressed").endsWith("ended", "closed");
  }
}
