package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests draining: a drone finishes its current run, and then exits. */
@Timeout(60)
@Tag("slow")
class DrainedDroneTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  private final Clock clock = new FreezeProofClock();
  private final InProcessTransport transport = new InProcessTransport();
  private final Swarm swarm = Swarm.on(transport).timeScale(0.3);
  private final CountDownLatch loading = new CountDownLatch(1);
  private final CountDownLatch mayEnd = new CountDownLatch(1);
  private volatile Duration length = Duration.ofSeconds(1);
  private final ClassPathLoader loader = new ClassPathLoader(Tiny::new);
  private volatile AutoCloseable state = () -> {};
  private SwarmDrone drone;

  private final class Tiny implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("tiny")
          .load("load", arrivalRate(perSecond(20)).hold(length).grace(LONG))
          .scenario(
              "scenario",
              it -> {
                it.userState("state", () -> state);
                loading.countDown();
                mayEnd.await();
              })
          .build();
    }

    /**
     * Orca stops waiting for a user's state after 10 s of real time. Closing the state here as well
     * keeps the drone hanging for as long as the test wants.
     */
    @Override
    public void cleanup() throws Exception {
      state.close();
    }
  }

  @BeforeEach
  void start() throws Exception {
    drone = Orca.drone(loader, swarm).clock(clock).name("a").start();
  }

  @AfterEach
  void end() throws InterruptedException {
    drone.close();
    drone.await();
    transport.close();
  }

  private Orca.Builder lead() {
    return Orca.test(loader, loader.name()).on(swarm).clock(clock).maxLag(Duration.ofHours(1));
  }

  private FutureTask<Void> draining(Duration max) {
    FutureTask<Void> task =
        new FutureTask<>(
            () -> {
              drone.drain(max);
              return null;
            });
    Thread.ofVirtual().start(task);
    return task;
  }

  @Test
  void stopsImmediatelyWhenIdle() throws Exception {
    assertThat(drone.isBusy()).isFalse();
    drone.drain(LONG);

    drone.await();
    assertThat(drone.needsRestart()).isFalse();
    Swarm hasty = swarm.quorumWithin(Duration.ofMillis(500));
    assertThat(lead().on(hasty).start().await().verdict()).isEqualTo(Verdict.NO_QUORUM);
  }

  @Test
  void finishesCurrentRun() throws Exception {
    Run run = lead().start();
    loading.await();
    FutureTask<Void> draining = draining(LONG);

    assertThat(drone.isBusy()).isTrue();
    assertThat(draining.isDone()).isFalse();
    mayEnd.countDown();
    RunReport report = run.await();
    draining.get();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.iterationTotals().succeeded()).isEqualTo(20);
    assertThat(drone.isBusy()).isFalse();
    drone.await();
    assertThat(drone.needsRestart()).isFalse();
  }

  @Test
  void closesWhenRunExceedsTimeout() throws Exception {
    length = LONG;
    Run run = lead().start();
    loading.await();
    drone.drain(Duration.ofMillis(50));

    drone.await();
    assertThat(drone.needsRestart()).isFalse();
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons()).containsExactly("drone a was lost: it was stopped");
    assertThat(report.iterationTotals().balanced()).isTrue();
  }

  @Test
  void deliversItsLastResultsWhileClosingHangs() throws Exception {
    Semaphore closing = new Semaphore(0);
    CountDownLatch mayClose = new CountDownLatch(1);
    state =
        () -> {
          closing.release();
          mayClose.await();
        };
    mayEnd.countDown();
    Run run = lead().start();
    closing.acquire(20);

    drone.close();
    RunReport report = run.await();
    mayClose.countDown();

    assertThat(report.iterationTotals().succeeded()).isEqualTo(20);
    assertThat(report.warnings()).anyMatch(text -> text.contains("cleanup had not finished"));
  }
}
