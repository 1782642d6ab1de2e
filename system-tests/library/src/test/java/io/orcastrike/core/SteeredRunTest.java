package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.fixtures.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.bundle.PrivateFolder;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SteeringEvent;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ResultSink;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs in this process that somebody steers while they make load. */
@Timeout(60)
class SteeredRunTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  /** Waits until the leader accepts commands. Its very first progress precedes the load. */
  static void awaitLoad(Run run) {
    until(() -> run.progress().filter(progress -> progress.elapsed().isPositive()).isPresent());
  }

  private Run running(LoadProfile profile, Scenario scenario) throws Exception {
    Run run = new Script().load(profile, scenario).run().drones(2).start();
    awaitLoad(run);
    return run;
  }

  private static void accepted(Run run, SteeringCommand command) throws InterruptedException {
    SteeringResponse answer = run.steer(command, "a test");
    assertThat(answer.accepted()).as("%s", answer).isTrue();
  }

  private static void refused(Run run, SteeringCommand command, String why)
      throws InterruptedException {
    SteeringResponse answer = run.steer(command, "a test");
    assertThat(answer.accepted()).as("%s", answer).isFalse();
    assertThat(answer.text()).contains(why);
  }

  /** Returns the second of the run that an answer names. */
  private static long second(SteeringResponse answer) {
    return Long.parseLong(answer.text().substring(answer.text().length() - 2));
  }

  @Test
  void generatesExactlyTheRequestedLoad() throws Exception {
    Run run = running(arrivalRate(perSecond(100)).hold(Duration.ofSeconds(6)), it -> {});
    SteeringResponse faster = run.steer(new SteeringCommand.Rate(3), "a test");
    SteeringResponse again = run.steer(new SteeringCommand.Rate(2), "another");
    assertThat(faster.accepted() && again.accepted()).isTrue();
    RunReport report = run.await();
    assertThat(report.iterationTotals().balanced()).isTrue();
    long until = second(faster);
    long then = second(again);
    assertThat(report.iterationTotals().planned())
        .isEqualTo(100 * until + 300 * (then - until) + 200 * (6 - then));
    assertThat(report.iterationTotals().notReached()).isZero();
    assertThat(report.steering())
        .extracting(SteeringEvent::command, SteeringEvent::by, SteeringEvent::accepted)
        .containsExactly(tuple("rate 3.0", "a test", true), tuple("rate 2.0", "another", true));
  }

  @Test
  @Tag("machine")
  void recoversTheThresholdsOfASteeredSwarm(@TempDir Path folder, @TempDir Path copy)
      throws Exception {
    Plan plan =
        Plan.named("steered")
            .load("load", arrivalRate(perSecond(50)).hold(Duration.ofSeconds(6)))
            .scenario("a", it -> {})
            .threshold(throughput().above(perSecond(40)))
            .threshold(throughput().above(perSecond(10)).over(Duration.ofSeconds(2)))
            .finalCheck(
                "copies the journal",
                run ->
                    Files.copy(
                        PrivateFolder.in(folder).resolve("journal"),
                        PrivateFolder.makeIn(copy).resolve("journal")))
            .build();
    ClassPathLoader loader = new ClassPathLoader(() -> parameters -> plan);
    CountDownLatch changed = new CountDownLatch(1);
    RunReport live;
    try (InProcessTransport transport = new InProcessTransport()) {
      Swarm swarm = Swarm.on(transport).timeScale(0.3);
      try (SwarmDrone drone = Orca.drone(loader, swarm).start();
          Run run =
              Orca.test(loader, loader.name())
                  .on(swarm)
                  .folder(folder)
                  .maxLag(LONG)
                  .sink(new Watching(progress -> progress.rateFactor() == 2, changed))
                  .start()) {
        awaitLoad(run);
        run.steer(new SteeringCommand.Rate(2), "a test");
        changed.await();
        live = run.await();
      }
    }

    RunReport recovered = Orca.recover(loader, copy).report();

    assertThat(live.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(recovered.thresholds())
        .startsWith(live.thresholds().get(0), live.thresholds().get(1));
  }

  /** Tells when a run stands so. */
  private record Watching(Predicate<Progress> so, CountDownLatch seen) implements ResultSink {
    @Override
    public String name() {
      return "watching";
    }

    @Override
    public void progressed(Progress progress) {
      if (so.test(progress)) {
        seen.countDown();
      }
    }

    @Override
    public void ended(RunReport report) {}
  }

  @Test
  void rejectsRateChangeForUsers() throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch steered = new CountDownLatch(1);
    Run run =
        running(
            users(2).hold(LONG),
            it -> {
              started.countDown();
              steered.await(); // else the run could end before the second stop arrives
            });
    started.await();
    refused(run, new SteeringCommand.Rate(2), "no workload with an arrival rate");
    accepted(run, new SteeringCommand.Stop());
    refused(run, new SteeringCommand.Stop(), "already stopping");
    steered.countDown();
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons()).contains(Notice.of(Notice.Kind.STEERING, "stopped by a test"));
    assertThat(report.steering())
        .extracting(SteeringEvent::command, SteeringEvent::accepted)
        .startsWith(tuple("rate 2.0", false), tuple("stop", true));
    refused(run, new SteeringCommand.Abort(), "the run has ended");
  }

  @Test
  void rejectsCommandsNearEndOfLoad() throws Exception {
    CountDownLatch steered = new CountDownLatch(1);
    LoadProfile load = arrivalRate(perSecond(50)).hold(Duration.ofMillis(900));
    Run run = running(load, it -> steered.await());
    refused(run, new SteeringCommand.Rate(2), "too late: the load ends at");
    steered.countDown();
    assertThat(run.await().iterationTotals().planned()).isEqualTo(45);
  }

  @Test
  void abortInterruptsRunningIterations() throws Exception {
    CountDownLatch running = new CountDownLatch(2);
    Run run =
        new Script()
            .load(
                users(2).hold(LONG),
                it -> {
                  running.countDown();
                  Script.waitForever(it);
                })
            .run()
            .start();
    running.await();
    accepted(run, new SteeringCommand.Abort());
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.iterationTotals().interrupted()).isEqualTo(2);
  }
}
