package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.redis.FaultProxy;
import io.orcastrike.redis.FaultProxy.Way;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests outages that end within the lease: of Redis, the leader, a drone or the network. */
@Timeout(120)
@Tag("machine")
class SwarmOutageTest {
  /** Of the protocol's waits: the lease is 12 s, a drone is lost after 15 heartbeats of 0.4 s. */
  private static final double SCALE = 0.4;

  /** For how much of the load something is away. */
  private static final double AWAY_SECONDS = 3;

  private static SwarmProcesses swarm;
  private static FaultProxy toTwo;
  private static FaultProxy toThree;

  @BeforeAll
  static void begin(@TempDir Path folder) throws Exception {
    swarm = new SwarmProcesses(folder, SCALE);
    toTwo = new FaultProxy(swarm.redis().port());
    toThree = new FaultProxy(swarm.redis().port());
    swarm.add("d1", "d1", swarm.redis().port());
    swarm.add("d2", "d2", toTwo.port());
    swarm.add("d3", "d3", toThree.port());
  }

  @AfterAll
  static void end() throws Exception {
    swarm.close();
    toTwo.close();
    toThree.close();
  }

  @Test
  void survivesRedisRestart() throws Exception {
    List<SwarmProcess> drones = swarm.drones();
    SwarmProcess leader = swarm.leadWhole(2, "--param", "length=8s");
    SwarmTarget target = swarm.target();
    swarm.redis().kill();
    swarm.awaitLoad(2 + AWAY_SECONDS);
    swarm.redis().restart();
    SwarmResult result = SwarmResult.of(leader);
    result.assertUndisturbed(target, drones);
    assertThat(result.total("planned")).isEqualTo(8 * SwarmTarget.RATE);
  }

  @Test
  @Tag("long")
  void survivesHalfOpenConnections() throws Exception {
    List<SwarmProcess> drones = swarm.drones();
    SwarmProcess leader = swarm.leadWhole(1, "--param", "length=8s");
    SwarmTarget target = swarm.target();
    toTwo.blackHole(Way.TO_SERVER);
    toThree.blackHole(Way.TO_CLIENT);
    SwarmResult.of(leader).assertUndisturbed(target, drones);
  }

  @Test
  void recoversReportFromJournalAfterLeaderDies() throws Exception {
    List<SwarmProcess> drones = swarm.drones();
    SwarmProcess leader = swarm.leadWhole(2, "--param", "length=60s", "--out", "left");
    SwarmTarget target = swarm.target();
    Path journal = swarm.folder().resolve("left/private").resolve(JournalFile.NAME);
    leader.awaitEndOr(() -> contentOf(journal).contains("\"type\":\"batch\""));
    leader.kill();
    target.awaitMore(SwarmTarget.RATE);
    for (SwarmProcess drone : drones) {
      drone.signal("TERM");
    }
    for (SwarmProcess drone : drones) {
      drone.awaitEnd();
      assertThat(drone.err()).containsPattern("discarded [1-9]\\d* s of results of run ");
    }
    SwarmResult received = reported("left");

    assertThat(received.total("succeeded")).isPositive().isLessThan(target.numbers().size());
    assertThat(received.verdict()).isEqualTo("NOT_COMPLETED");
    received.assertBalanced();
    drones.forEach(drone -> received.assertAtMostSeen(drone, target));
  }

  private static String contentOf(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SwarmResult reported(String run) throws Exception {
    SwarmProcess report = swarm.start("report", run);
    assertThat(report.awaitEnd()).as(report.err()).isZero();
    String result = Files.readString(swarm.folder().resolve(run).resolve("result.json"));
    return new SwarmResult(0, SwarmResult.parse(result));
  }

  @Test
  @Tag("long")
  void countsArrivalsDroppedWhileDroneWasFrozen() throws Exception {
    List<SwarmProcess> drones = swarm.drones();
    SwarmProcess leader = swarm.leadWhole(2, "--param", "length=8s", "--max-lag", "900ms");
    SwarmTarget target = swarm.target();
    SwarmProcess sleeper = drones.get(1);
    sleeper.signal("STOP");
    int before = target.arrivals(sleeper).size();
    target.awaitMore((long) (AWAY_SECONDS * SwarmTarget.RATE * 2 / 3));
    long woken = sleeper.signal("CONT");
    SwarmResult result = SwarmResult.of(leader);
    assertThat(result.verdict()).isEqualTo("INVALID");
    assertThat(result.exitCode()).isEqualTo(98);
    assertThat(result.isComplete()).isTrue();
    result.assertBalanced();
    drones.forEach(drone -> result.assertCounts(drone, target));
    assertThat(target.numbers()).doesNotHaveDuplicates();
    int perSecond = SwarmTarget.RATE / 3;
    System.out.println("slept: dropped " + result.dropped("generator"));
    assertThat(result.dropped("generator"))
        .isBetween((long) perSecond, (long) (perSecond * (AWAY_SECONDS + 3)));
    List<SwarmTarget.Arrival> after =
        target.arrivals(sleeper).stream().skip(before).filter(a -> a.nanos() > woken).toList();
    assertThat(after)
        .filteredOn(arrival -> arrival.nanos() < woken + SwarmTarget.nanos(1))
        .as("at most what was due within a second before, and this second's")
        .hasSizeLessThan(2 * perSecond + perSecond / 2);
  }
}
