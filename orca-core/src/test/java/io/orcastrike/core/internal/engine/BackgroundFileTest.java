package io.orcastrike.core.internal.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BackgroundFileTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final ByteArrayOutputStream content = new ByteArrayOutputStream();
  private final CompletableFuture<OutputStream> disk = new CompletableFuture<>();

  @Test
  void writesEveryRowOfManyThreads() throws Exception {
    BackgroundFile file =
        new BackgroundFile(() -> content, () -> Long.MAX_VALUE, "head\n", 1 << 20);

    IntStream.range(0, 50_000).parallel().forEach(i -> file.add(i + "\n"));

    assertThat(file.close(PATIENCE)).isEmpty();
    assertThat(content.toString(UTF_8).lines().distinct().count()).isEqualTo(50_001);
  }

  @Test
  void countsRowsThatDoNotFitWhileDiskStalls() throws Exception {
    BackgroundFile file = new BackgroundFile(disk::join, () -> Long.MAX_VALUE, "head\n", 6);

    IntStream.range(0, 10).forEach(i -> file.add(i + "\n"));
    disk.complete(content);

    assertThat(file.close(PATIENCE)).contains("7 of 10 rows missing: the disk was too slow");
    assertThat(content.toString(UTF_8)).isEqualTo("head\n0\n1\n2\n");
  }

  @Test
  void closesAlthoughDiskHangs() throws Exception {
    BackgroundFile file = new BackgroundFile(disk::join, () -> Long.MAX_VALUE, "head\n", 6);
    file.add("0\n");

    assertThat(file.close(Duration.ofMillis(1)))
        .contains("up to 1 of 1 row missing: the disk was too slow");
    disk.complete(content);
  }

  @Test
  void reportsFailure() throws Exception {
    BackgroundFile file =
        new BackgroundFile(
            () -> {
              throw new IOException("No space left on device");
            },
            () -> Long.MAX_VALUE,
            "head\n",
            6);
    file.add("0\n");
    file.add("1\n");

    assertThat(file.close(PATIENCE))
        .contains("2 of 2 rows missing: java.io.IOException: No space left on device");
  }

  @Test
  void requestLogStaysInItsFolder() {
    assertThat(RequestLog.path(Path.of("logs"), "/../../x", 0))
        .isEqualTo(Path.of("logs", "requests-_______x-1.csv"));
  }

  @Test
  void leavesRoomOnTheDisk() throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BackgroundFile file = new BackgroundFile(() -> out, () -> 1_000_000 - out.size(), "", 1 << 20);
    for (int i = 0; i < 1_000; i++) {
      file.add("x".repeat(999) + "\n");
    }

    assertThat(file.close(Duration.ofMinutes(1)).orElseThrow()).endsWith("the disk is nearly full");
    assertThat(out.size()).isBetween(400_000, 600_000);
  }
}
