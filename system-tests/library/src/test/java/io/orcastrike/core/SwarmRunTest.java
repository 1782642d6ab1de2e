package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Plan;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Drones that wait for runs, and leaders that find them: on a bus within this process. */
@Timeout(60)
@Tag("slow")
class SwarmRunTest {
  private final Clock clock = new FreezeProofClock();
  private final InProcessTransport transport = new InProcessTransport();
  private final Swarm swarm =
      Swarm.on(transport).namespace("tests").timeScale(0.1).quorumWithin(Duration.ofSeconds(30));
  private final List<SwarmDrone> drones = new ArrayList<>();
  private final Queue<Long> numbers = new ConcurrentLinkedQueue<>();
  private final CountDownLatch loading = new CountDownLatch(3);
  private volatile Duration length = Duration.ofSeconds(1);
  private final ClassPathLoader loader = new ClassPathLoader(() -> _ -> plan());
  @TempDir Path folder;

  private Plan plan() {
    return Plan.named("tiny")
        .load("load", arrivalRate(perSecond(30)).hold(length))
        .scenario(
            "scenario",
            it -> {
              numbers.add(it.number());
              loading.countDown();
            })
        .build();
  }

  private SwarmDrone drone(String name) throws Exception {
    SwarmDrone drone = Orca.drone(loader, swarm).clock(clock).name(name).start();
    drones.add(drone);
    return drone;
  }

  private Orca.Builder lead(int quorum) {
    return Orca.test(loader, loader.name())
        .on(swarm)
        .clock(clock)
        .drones(quorum)
        .maxLag(Duration.ofHours(1));
  }

  @AfterEach
  void endDrones() throws InterruptedException {
    drones.forEach(SwarmDrone::close);
    for (SwarmDrone drone : drones) {
      drone.await();
    }
    transport.close();
  }

  @Test
  void endsRunAsUsageErrorWhenFeederIsUndeclared() throws Exception {
    Feeder<Integer> rows = Feeder.of("rows", List.of(1));
    Plan plan =
        Script.plan(arrivalRate(perSecond(30)).hold(Duration.ofHours(1)), it -> it.row(rows));
    ClassPathLoader mistaken = new ClassPathLoader(() -> _ -> plan);
    drones.add(Orca.drone(mistaken, swarm).clock(clock).name("a").start());
    drones.add(Orca.drone(mistaken, swarm).clock(clock).name("b").start());

    RunReport report =
        Orca.test(mistaken, mistaken.name()).on(swarm).clock(clock).drones(2).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
    assertThat(report.losses()).isEmpty();
  }

  @Test
  void servesConsecutiveRuns() throws Exception {
    drone("a");
    drone("b");
    for (int run = 1; run <= 3; run++) {
      RunReport report = lead(2).start().await();
      assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
      assertThat(report.drones()).extracting(DroneResult::name).containsExactly("a", "b");
      assertThat(report.iterationTotals().succeeded()).isEqualTo(30);
      assertThat(numbers).hasSize(30 * run);
    }
  }

  @Test
  void listsTheDronesWhenThereAreTooFew() throws Exception {
    drone("a");
    lead(1).start().await(); // the first preparation in a JVM can take seconds
    Swarm hasty = swarm.quorumWithin(Duration.ofSeconds(3));
    RunReport report = lead(2).on(hasty).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NO_QUORUM);
    assertThat(report.reasons())
        .containsExactly("0 of 2 drones joined; the swarm has only 1 drone for this run (a)");
    assertThat(lead(1).start().await().verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void reportsDroneReasonForDisallowedTest() throws Exception {
    TestLoader strict =
        test -> {
          throw new TestNotFoundException("this drone may not run " + test);
        };
    drones.add(Orca.drone(strict, swarm).clock(clock).name("strict").start());
    RunReport report = lead(1).on(swarm.size(1)).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NO_QUORUM);
    assertThat(report.reasons())
        .containsExactly(
            "0 of 1 drones joined; strict refused: this drone may not run " + loader.name());
  }

  @Test
  void refusesLeaderOfAnotherProtocolInLeadersVersion() throws Exception {
    String announcement =
        """
        {"header": {"version": 999, "run": "r", "leader": "l", "sender": "l", "number": 1, "sentAt": 1},
         "message": {"type": "unheard-of"}}
        """;
    Channels channels = new Channels("tests");
    drone("a");
    try (Transport.Subscription leader = transport.subscribe(channels.leader("r"))) {
      transport.publish(channels.announce(), announcement.getBytes(StandardCharsets.UTF_8));

      assertThat(leader.next(Duration.ofSeconds(30)).orElseThrow())
          .asString(StandardCharsets.UTF_8)
          .contains("\"version\":999", "\"type\":\"refuse\"")
          .contains(
              "protocol version 999 and this drone uses ", "protocol version " + Header.VERSION);
    }
    assertThat(drones.getFirst().isBusy()).isFalse();
  }

  @Test
  void leadsDroneOfALaterReleaseWithMoreFields() throws Exception {
    Transport later =
        new Transport() {
          @Override
          public void publish(String channel, byte[] message) throws IOException {
            String changed =
                new String(message, StandardCharsets.UTF_8)
                    .replaceAll("\"version\":\"[^\"]*\"", "\"version\":\"99.0.0\"")
                    .replaceAll("\"type\":\"[a-z-]+\"", "$0,\"addedLater\":{\"zone\":[1]}");
            transport.publish(channel, changed.getBytes(StandardCharsets.UTF_8));
          }

          @Override
          public Subscription subscribe(String... channels) throws IOException {
            return transport.subscribe(channels);
          }

          @Override
          public void close() {}
        };
    Swarm itsSwarm = Swarm.on(later).namespace("tests").timeScale(0.1);
    drones.add(Orca.drone(loader, itsSwarm).clock(clock).name("a").start());

    RunReport report = lead(1).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.drones().getFirst().orcaVersion()).contains("99.0.0");
  }

  @Test
  void isolatesNamespaces() throws Exception {
    drone("a");
    Swarm hasty = swarm.quorumWithin(Duration.ofMillis(500));
    RunReport report = lead(1).on(hasty.namespace("others")).start().await();
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .startsWith("0 of 1 drones joined; none answered")
        .contains("namespace, and trust its key");
  }

  @Test
  void stoppedDroneDeliversResultsAndEndsRun() throws Exception {
    length = Duration.ofSeconds(20);
    SwarmDrone stopped = drone("a");
    drone("b");
    Run run = lead(2).start();
    loading.await();
    stopped.close();
    stopped.await();
    assertThat(stopped.needsRestart()).isFalse();
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .isEqualTo("drone a was lost: it was stopped");
    assertThat(report.warnings()).noneMatch(text -> text.contains("was lost"));
    // One may have been interrupted before its first instruction.
    long ran = numbers.size();
    assertThat(report.iterationTotals().started())
        .isBetween(ran, ran + report.iterationTotals().interrupted());
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(report.iterationTotals().planned()).isEqualTo(600);
  }

  @Test
  void carriesOnWithoutLoadOfLostDrone() throws Exception {
    length = Duration.ofSeconds(8);
    SwarmDrone stopped = drone("a");
    drone("b");
    drone("c");
    Run run = lead(3).onLoss(LossPolicy.carryOn(0.5)).start();
    loading.await();
    stopped.close();
    RunReport report = run.await();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(report.warnings()).contains("drone a was lost: it was stopped");
    assertThat(numbers).doesNotHaveDuplicates();
    assertThat(report.iterationTotals().started())
        .isBetween((long) numbers.size(), numbers.size() + report.iterationTotals().interrupted());
    assertThat(report.iterationTotals().planned()).isEqualTo(240);
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(report.drones())
        .extracting(drone -> drone.iterationTotals().planned())
        .containsExactly(80L, 80L, 80L);
    IterationTotals lost =
        report.drones().stream()
            .filter(drone -> drone.name().equals("a"))
            .findFirst()
            .orElseThrow()
            .iterationTotals();
    assertThat(report.iterationTotals().undelivered())
        .isPositive()
        .isEqualTo(80 - lost.started() - lost.dropped().total());
    assertThat(report.iterationTotals().notReached()).isZero();
  }
}
