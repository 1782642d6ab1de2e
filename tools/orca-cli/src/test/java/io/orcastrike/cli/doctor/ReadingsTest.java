package io.orcastrike.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.orcastrike.cli.doctor.CheckOutcome.Level;
import io.orcastrike.cli.doctor.FilePermissionChecks.PolicyCheck;
import io.orcastrike.redis.RedisAcl.Role;
import io.orcastrike.redis.RedisProbe.ServerClock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how each check interprets its readings. */
@Timeout(30)
class ReadingsTest {
  @TempDir Path folder;

  private static void found(Check check, Level level, String figure) throws Exception {
    assertThat(check.run()).singleElement().satisfies(outcome -> found(outcome, level, figure));
  }

  private static void found(CheckOutcome outcome, Level level, String figure) {
    assertThat(outcome.level()).as("%s", outcome).isEqualTo(level);
    assertThat(outcome.figure()).contains(figure);
    assertThat(outcome.remedy().isEmpty()).isEqualTo(level == Level.OK);
  }

  @Test
  void warnsAboutCpuQuota() throws Exception {
    found(MachineChecks.processors(4, OptionalDouble.empty()), Level.OK, "4");
    found(MachineChecks.processors(2, OptionalDouble.of(2)), Level.OK, "2, CPU quota 2");
    found(MachineChecks.processors(2, OptionalDouble.of(1.5)), Level.WARNING, "quota 1.5");
    found(MachineChecks.processors(1, OptionalDouble.empty()), Level.WARNING, "1");
  }

  @Test
  void checksHeapSize() throws Exception {
    found(MachineChecks.memory(1L << 30, 4L << 30), Level.OK, "4,096 MB, max heap");
    found(MachineChecks.memory(64L << 20, 256L << 20), Level.WARNING, "64 MB");
    found(MachineChecks.memory(4L << 30, 4L << 30), Level.WARNING, "4,096 MB");
  }

  @Test
  void checksOpenFileLimit() throws Exception {
    found(MachineChecks.openFiles(-1), Level.OK, "unknown");
    found(MachineChecks.openFiles(65_536), Level.OK, "65,536");
    found(MachineChecks.openFiles(4_096), Level.WARNING, "4,096");
    found(MachineChecks.openFiles(512), Level.TROUBLE, "512");
  }

  @Test
  void countsEphemeralPorts() throws Exception {
    found(MachineChecks.ports(Optional.of("32768\t60999")), Level.OK, "28,232");
    found(MachineChecks.ports(Optional.of("60000 60999")), Level.WARNING, "1,000");
    found(MachineChecks.ports(Optional.empty()), Level.OK, "unknown");
  }

  @Test
  void checksTemporaryFolder() throws Exception {
    assertThat(MachineChecks.temporaryFolder(folder).level()).isNotEqualTo(Level.TROUBLE);
    assertThat(folder).isEmptyDirectory();
    found(MachineChecks.temporaryFolder(folder.resolve("gone")), Level.TROUBLE, "cannot write");
    assertThat(List.of(400L << 20, 399L << 20, 0L))
        .extracting(free -> MachineChecks.freeSpace(folder, free).level())
        .containsExactly(Level.OK, Level.WARNING, Level.TROUBLE);
  }

  @Test
  void flagsWorldWritableTestFolder() throws Exception {
    found(new PolicyCheck(folder), Level.OK, folder.toString());
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    found(new PolicyCheck(folder), Level.WARNING, "world-writable");
    found(new PolicyCheck(folder.resolve("gone")), Level.TROUBLE, "is not accessible");
  }

  @Test
  void checksRoundTripTime() throws Exception {
    List<Duration> quick = Collections.nCopies(49, Duration.ofMillis(1));
    found(RedisChecks.roundTrip(quick), Level.OK, "median 1.00 ms, max 1.00 ms, 49");
    found(
        RedisChecks.roundTrip(Collections.nCopies(3, Duration.ofMillis(80))),
        Level.WARNING,
        "median 80.0 ms");
    found(
        RedisChecks.roundTrip(List.of(Duration.ofMillis(1), Duration.ofMillis(900), Duration.ZERO)),
        Level.WARNING,
        "max 900 ms");
  }

  @Test
  void reportsClockSkewOnlyBeyondUncertainty() throws Exception {
    Duration second = Duration.ofSeconds(1);
    found(clock(Duration.ofMillis(-3), Duration.ofMillis(1)), Level.OK, "3.00 ms ahead of");
    found(clock(Duration.ofMillis(1_500), second), Level.OK, "1,500 ms behind");
    found(clock(Duration.ofSeconds(20), second), Level.WARNING, "20,000 ms");
    found(clock(Duration.ofSeconds(-40), second), Level.WARNING, "40,000 ms ahead of");
    found(RedisChecks.clock(Optional.empty()), Level.OK, "unknown");
  }

  private static CheckOutcome clock(Duration ahead, Duration within) {
    return RedisChecks.clock(Optional.of(new ServerClock(ahead, within)));
  }

  @Test
  void warnsAboutRedisPersistence() throws Exception {
    Optional<List<String>> off = Optional.of(List.of("# Persistence", "aof_enabled:0"));
    found(RedisChecks.persistence(off, Optional.of("")), Level.OK, "off");
    found(RedisChecks.persistence(off, Optional.empty()), Level.OK, "no append-only file");
    found(RedisChecks.persistence(off, Optional.of("3600 1")), Level.WARNING, "save 3600 1");
    found(
        RedisChecks.persistence(Optional.of(List.of("aof_enabled:1")), Optional.of("")),
        Level.WARNING,
        "append-only");
    found(RedisChecks.persistence(Optional.empty(), Optional.empty()), Level.OK, "unknown");
  }

  @Test
  void checksSubscriberBufferLimit() throws Exception {
    String limits = "normal 0 0 0 slave 268435456 67108864 60 pubsub %s 8388608 60";
    found(buffers(limits.formatted(33_554_432)), Level.OK, "32 MB per subscriber, or 8 MB for 60");
    found(buffers(limits.formatted(0)), Level.OK, "unlimited");
    found(buffers(limits.formatted(1 << 20)), Level.WARNING, "1 MB");
    found(RedisChecks.buffers(Optional.empty()), Level.OK, "unknown");
  }

  private static CheckOutcome buffers(String limits) {
    return RedisChecks.buffers(Optional.of(limits));
  }

  @Test
  void listsMissingPermissions() throws Exception {
    found(
        RedisChecks.rights(Role.DRONE, "shop", List.of()), Level.OK, "drone in namespace \"shop\"");
    found(
        RedisChecks.rights(Role.LEADER, "shop", List.of("publish a")), Level.TROUBLE, "publish a");
  }

  @Test
  void checksRepository() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath().substring(1);
          exchange.sendResponseHeaders(Integer.parseInt(path), -1);
          exchange.close();
        });
    server.start();
    URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    try {
      found(new RepositoryCheck("a", url.resolve("/404")), Level.OK, "returned 404");
      found(new RepositoryCheck("a", url.resolve("/401")), Level.WARNING, "returned 401");
      found(new RepositoryCheck("a", url.resolve("/503")), Level.TROUBLE, "returned 503");
    } finally {
      server.stop(0);
    }
    found(new RepositoryCheck("a", url), Level.TROUBLE, "cannot be reached");
    found(new RepositoryCheck("a", folder.toUri()), Level.OK, folder.toString());
    found(new RepositoryCheck("a", folder.resolve("x").toUri()), Level.TROUBLE, "folder not found");
  }

  @Test
  void timesOutUnresponsiveCheck() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(1);
    Check mute =
        () -> {
          try {
            never.await();
            return List.of();
          } finally {
            interrupted.countDown();
          }
        };
    found(
        new TimeLimitedCheck("mute", Duration.ofMillis(20), mute),
        Level.TROUBLE,
        "timed out after");
    interrupted.await();
  }
}
