package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The parts of the API on which other protocols are built. */
@Timeout(60)
class ProtocolSupportTest {
  private static final long MILLI = 1_000_000;

  private final List<DroneContext> drones = new CopyOnWriteArrayList<>();
  private final Script script = new Script().prepare(drones::add);

  @Test
  void givesDronesOneRunIdAndDistinctDroneIds() throws Exception {
    RunReport report = script.run().drones(2).start().await();

    assertThat(drones).extracting(DroneContext::runId).containsOnly(report.info().runId());
    assertThat(drones).extracting(DroneContext::droneId).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void givesDebugRunARunId() throws Exception {
    DebugRun.of(script.run());

    assertThat(drones.getFirst().runId()).matches("[0-9a-f-]+");
  }

  @Test
  void countsInBackgroundFromLoadUntilCleanup() throws Exception {
    script
        .prepare(
            drone -> {
              drones.add(drone);
              drone.count("received", 1_000);
            })
        .load(iterations(3), _ -> drones.getFirst().count("received", 1))
        .cleanup(
            _ -> {
              drones.getFirst().count("received", 10);
              drones.getFirst().record("delay", 7);
            });

    RunReport report = script.run().start().await();

    assertThat(report.counters()).containsEntry("received", 13L);
    assertThat(report.distributions().get("delay").max().orElseThrow()).isEqualTo(7);
  }

  @Test
  void ignoresBackgroundCountsDuringWarmUp() throws Exception {
    CountDownLatch counted = new CountDownLatch(1);
    Duration warmUp = Duration.ofMinutes(1);
    script.load(
        arrivalRate(perSecond(20)).hold(warmUp.multipliedBy(2)).warmUp(warmUp),
        _ -> {
          drones.getFirst().count("received", 1);
          counted.countDown();
        });

    Run run = script.run().start();
    counted.await();
    run.stop("counted");

    assertThat(run.await().counters()).isEmpty();
  }

  @Test
  void recordsStepsAtGivenInstants() throws Exception {
    script.load(
        iterations(1),
        it -> {
          long begin = System.nanoTime() - 900 * MILLI;
          ClientIteration.of(it).request("reply").record(begin, begin + 40 * MILLI, null);
          ClientIteration.of(it)
              .request("reply")
              .record(begin, begin + 70 * MILLI, new IOException("wrong answer"));
        });

    RunReport report = script.run().start().await();

    assertThat(report.iterationTotals().succeeded()).isEqualTo(1);
    Stats reply = report.measured().step("reply");
    assertThat(reply.max().orElseThrow().toMillis()).isEqualTo(40);
    assertThat(reply.failureTimesMicros().max().orElseThrow() / 1_000).isEqualTo(70);
    assertThat(report.errors()).extracting(group -> group.key().step()).containsExactly("reply");
  }

  @Test
  void runsAllEndActionsNewestFirstAndFailsWithThem() throws Exception {
    List<String> calls = new CopyOnWriteArrayList<>();
    script.load(
        iterations(1),
        it -> {
          ClientIteration.of(it).onEnd(() -> calls.add("older"));
          ClientIteration.of(it).onEnd(() -> it.require("stream was read", !calls.add("newer")));
        });

    RunReport report = script.run().start().await();

    assertThat(calls).containsExactly("newer", "older");
    assertThat(report.iterationTotals().failed()).isEqualTo(1);
  }

  @Test
  void countsFailureOnceIfItIsAlsoThrown() throws Exception {
    script.load(
        iterations(1),
        it -> {
          IOException failure = new IOException("wrong answer");
          long now = System.nanoTime();
          ClientIteration.of(it).request("reply").record(now - MILLI, now, failure);
          throw failure;
        });

    RunReport report = script.run().start().await();

    assertThat(report.iterationTotals().failed()).isEqualTo(1);
    assertThat(report.errors()).extracting(group -> group.key().step()).containsExactly("reply");
  }
}
