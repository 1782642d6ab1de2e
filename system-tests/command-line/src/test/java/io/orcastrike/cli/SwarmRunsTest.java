package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests swarm runs in which all drones survive, although the leader or Redis may not. */
@Tag("machine")
@Timeout(120)
class SwarmRunsTest {
  private static final int RUNS = 12;

  private static final String LAPSED = " with an error: no response from the leader for 3 s";

  /** The lease of 3 s and a margin. */
  private static final long STOPPED_NANOS = SwarmTarget.nanos(5);

  private static SwarmProcesses swarm;

  @BeforeAll
  static void begin(@TempDir Path folder) throws Exception {
    swarm = new SwarmProcesses(folder, 0.1);
    swarm.add("one", "twin", swarm.redis().port());
    swarm.add("two", "twin", swarm.redis().port());
    swarm.add("three", "other", swarm.redis().port());
  }

  @AfterAll
  static void end() throws Exception {
    swarm.close();
  }

  @Test
  @Tag("long")
  void leaksNothingAcrossRuns() throws Exception {
    List<SwarmProcess> drones = swarm.drones();
    List<SwarmFigures> before = List.of();
    for (int run = 1; run <= RUNS; run++) {
      SwarmTarget target = swarm.newTarget();
      TestConsole console = new TestConsole().in(swarm.folder()).onSystemClock();
      List<String> command = new ArrayList<>(List.of("lead", SwarmTarget.JAR, "--quorum", "3"));
      command.addAll(List.of("--quorum-within", "40s", "--time-scale", "0.1", "--max-lag", "10s"));
      command.addAll(List.of("--json", "--on", "redis://" + swarm.redis().hostAndPort()));
      command.addAll(List.of("--param", "port=" + target.port(), "--param", "length=1s"));
      int exitCode = console.run(command.toArray(String[]::new));
      new SwarmResult(exitCode, SwarmResult.parse(console.out())).assertUndisturbed(target, drones);
      if (run == 3) {
        before = SwarmFigures.of(swarm);
      }
    }
    List<SwarmFigures> after = SwarmFigures.of(swarm);
    System.out.printf("after 3 runs %s%nafter %d runs %s%n", before, RUNS, after);
    for (int i = 0; i < drones.size(); i++) {
      SwarmFigures early = before.get(i);
      SwarmFigures late = after.get(i);
      assertThat(late.liveBytes()).isLessThan(early.liveBytes() + 1_000_000);
      assertThat(late.threads()).isLessThanOrEqualTo(early.threads() + 3);
      assertThat(late.loadedTests()).isLessThanOrEqualTo(1);
      assertThat(late.connections()).isEqualTo(early.connections());
    }
  }

  @Test
  void stopsLoadWhenLeaderDies() throws Exception {
    List<SwarmProcess> drones = swarm.drones();
    SwarmProcess leader = swarm.leadWhole(1, "--param", "length=60s");
    SwarmTarget target = swarm.target();
    List<Integer> before = lapsed(drones);
    long killed = leader.kill();
    awaitLapsed(drones, before);
    assertThat(SwarmTarget.lastNanos(target.arrivals()) - killed).isLessThan(STOPPED_NANOS);
    assertThat(target.numbers()).doesNotHaveDuplicates();

    target = swarm.newTarget();
    SwarmResult next = SwarmResult.of(swarm.lead("--param", "length=1s"));
    next.assertUndisturbed(target, drones);
  }

  @Test
  @Tag("long")
  void endsRunButKeepsDronesAfterLongRedisOutage() throws Exception {
    List<SwarmProcess> drones = swarm.drones();

    // Longer than the lease of 3 s, shorter than the leader's patience of 6 s.
    SwarmProcess leader = swarm.leadWhole(2, "--param", "length=60s");
    SwarmTarget target = swarm.target();
    List<Integer> before = lapsed(drones);
    long killed = swarm.killRedis();
    awaitLapsed(drones, before);
    swarm.redis().restart();
    SwarmResult back = SwarmResult.of(leader);
    assertStopped(back, killed, target, drones);

    // For good.
    leader = swarm.leadWhole(2, "--param", "length=60s");
    target = swarm.target();
    List<Integer> again = lapsed(drones);
    killed = swarm.killRedis();
    SwarmResult gone = SwarmResult.of(leader);
    awaitLapsed(drones, again);
    assertStopped(gone, killed, target, drones);
    assertThat(gone.isComplete()).isFalse();
    assertThat(gone.reasons()).contains("the transport has been down for 6 s");

    swarm.redis().restart();
    target = swarm.newTarget();
    SwarmResult next = SwarmResult.of(swarm.lead("--param", "length=1s"));
    next.assertUndisturbed(target, drones);
    assertThat(drones)
        .anySatisfy(drone -> assertThat(drone.err()).contains(" s of results of run "));
  }

  private static void assertStopped(
      SwarmResult result, long killed, SwarmTarget target, List<SwarmProcess> drones) {
    assertThat(result.exitCode()).isEqualTo(5);
    assertThat(result.verdict()).isEqualTo("NOT_COMPLETED");
    result.assertBalanced();
    assertThat(target.numbers()).doesNotHaveDuplicates();
    assertThat(SwarmTarget.lastNanos(target.arrivals()) - killed).isLessThan(STOPPED_NANOS);
    for (SwarmProcess drone : drones) {
      assertThat(drone.isAlive()).isTrue();
      if (result.drone(drone, target).path("state").asText().equals("COMPLETE")) {
        result.assertCounts(drone, target);
      } else {
        result.assertAtMostSeen(drone, target);
      }
    }
  }

  private static List<Integer> lapsed(List<SwarmProcess> drones) throws Exception {
    List<Integer> times = new ArrayList<>();
    for (SwarmProcess drone : drones) {
      times.add(drone.times(LAPSED));
    }
    return times;
  }

  private static void awaitLapsed(List<SwarmProcess> drones, List<Integer> before)
      throws Exception {
    for (int i = 0; i < drones.size(); i++) {
      drones.get(i).awaitTimes(LAPSED, before.get(i) + 1);
    }
  }
}
