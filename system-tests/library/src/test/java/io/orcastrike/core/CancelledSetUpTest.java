package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs that are ended during {@code setUp} or {@code tearDown}. */
@Timeout(90)
@Tag("slow")
class CancelledSetUpTest {
  private final Script script = new Script().load(iterations(1), Script::step);

  @Test
  void endsAPinnedSetUpBeforeTearDownOnOneProcessor(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:ActiveProcessorCount=1",
                "-cp",
                System.getProperty("java.class.path"),
                Pinned.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }

    assertThat(Files.readString(log))
        .containsSubsequence("setUp has ended", "tearDown", "INTERRUPTED")
        .doesNotContain("still running");
  }

  /** Closes a run whose {@code setUp} waits for a server that never answers. */
  static final class Pinned {
    private static int port;

    public static void main(String[] arguments) throws Exception {
      try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        port = server.getLocalPort();
        Run run =
            new Script()
                .load(iterations(1), Script::step)
                .setUp(_ -> Seeds.VALUES)
                .tearDown(_ -> System.out.println("tearDown"))
                .run()
                .start();
        try (Socket _ = server.accept()) {
          run.close();
        }
        System.out.println(run.await().verdict() + " " + run.await().warnings());
      }
    }

    /** A class initializer pins its virtual thread on every JDK. */
    private static final class Seeds {
      static final Map<String, String> VALUES = read();

      private static Map<String, String> read() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
          return Map.of("seed", "" + socket.getInputStream().read());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        } finally {
          System.out.println("setUp has ended");
        }
      }
    }
  }

  @Test
  void givesTearDownWhatSetUpReturnsAfterItsInterrupt() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(1);
    CountDownLatch finish = new CountDownLatch(1);
    CompletableFuture<Map<String, String>> given = new CompletableFuture<>();
    script
        .tearDown(given::complete)
        .setUp(
            _ -> {
              running.countDown();
              try {
                new CountDownLatch(1).await();
              } catch (InterruptedException _) {
                interrupted.countDown();
                finish.await();
              }
              return Map.of("account", "7");
            });
    Run run = script.run().start();
    running.await();

    run.abort("cancelled");
    interrupted.await();
    finish.countDown();
    run.await();

    assertThat(given).isCompletedWithValue(Map.of("account", "7"));
  }

  @Test
  void abortInterruptsARunningTearDown() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    script.tearDown(
        _ -> {
          running.countDown();
          new CountDownLatch(1).await();
        });
    Run run = script.run().start();
    running.await();

    run.abort("second Ctrl-C");
    RunReport report = run.await();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.warnings())
        .contains("tearDown failed: it had not returned when the run was stopped");
  }
}
