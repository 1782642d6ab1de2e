package io.orcastrike.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.cli.SwarmProcess;
import io.orcastrike.redis.RedisServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("machine")
class HeartbeatFileTest {
  private static final Duration SOON = Duration.ofMillis(2);
  @TempDir Path folder;

  private static Instant time(Path file) throws Exception {
    return Instant.parse(Files.readString(file).strip());
  }

  /** Waits until the file's time is as wanted, and returns it. */
  private static Instant await(Path file, Predicate<Instant> wanted) throws Exception {
    long by = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (!Files.exists(file) || !wanted.test(time(file))) {
      assertThat(System.nanoTime()).as("in time").isLessThan(by);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
    return time(file);
  }

  @Test
  void rewritesPeriodicallyAndDeletesOnClose() throws Exception {
    Path file = folder.resolve("alive");
    try (HeartbeatFile alive = HeartbeatFile.start(file, () -> true, SOON)) {
      Instant first = await(file, _ -> true);
      await(file, time -> time.isAfter(first));
      alive.close();
      assertThat(folder).isEmptyDirectory();
    }
  }

  @Test
  void skipsWriteWhileUnhealthy() throws Exception {
    Path file = folder.resolve("alive");
    CountDownLatch asked = new CountDownLatch(5);
    try (HeartbeatFile alive =
        HeartbeatFile.start(
            file,
            () -> {
              asked.countDown();
              return false;
            },
            SOON)) {
      assertThat(asked.await(60, TimeUnit.SECONDS)).isTrue();
      assertThat(folder).isEmptyDirectory();
      alive.close();
    }
  }

  @Test
  void requiresExistingFolder() {
    Path file = folder.resolve("gone/alive");
    assertThatThrownBy(() -> HeartbeatFile.start(file, () -> true, SOON))
        .isInstanceOf(CliException.class)
        .hasMessageContaining("--alive: cannot write the file")
        .hasMessageContaining("mkdir -p " + folder.resolve("gone"));
  }

  @Test
  void isWrittenWhileDroneIsConnected() throws Exception {
    Path file = folder.resolve("alive");
    try (RedisServer redis = RedisServer.start();
        SwarmProcess drone =
            SwarmProcess.start(
                folder,
                "drone",
                Map.of(),
                List.of("drone", "--on", "redis://" + redis.hostAndPort(), "--alive", "alive"))) {
      Instant first = await(file, _ -> true);
      await(file, time -> time.isAfter(first));

      redis.kill();
      drone.awaitText("reconnecting");
      await(file, time -> time.isBefore(Instant.now().minusSeconds(3)));

      Instant back = Instant.now();
      redis.restart();
      await(file, time -> time.isAfter(back));

      drone.signal("TERM");
      drone.awaitEnd();
      assertThat(file).doesNotExist();
    }
  }
}
