package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.core.loader.Compiled;
import io.orcastrike.core.loader.Jar;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is closed at the end of a run, and in which order. */
@Timeout(60)
@Tag("slow")
class ClosingTest {
  private final Script script = new Script();

  ClosingTest() {
    script.prepare(
        drone -> {
          drone.closeAtEnd(() -> script.calls.add("first"));
          drone.closeAtEnd(() -> script.calls.add("second"));
        });
  }

  /** Keeps state that takes a while to close, as a socket's closing handshake does. */
  private void keepState(Iteration it) {
    AutoCloseable state =
        () -> {
          Clock.system().sleepUntil(Clock.system().nanos() + ofMillis(100).toNanos());
          script.calls.add("state");
        };
    it.userState("state", () -> state);
  }

  private void assertClosedInOrder(long users) {
    assertThat(script.calls("state")).isEqualTo(users);
    assertThat(script.calls()).endsWith("state", "cleanup", "second", "first", "tearDown");
  }

  @Test
  void closesStateThenCallsCleanupThenClosesResourcesUnderEveryProfile() throws Exception {
    for (LoadProfile profile :
        List.of(
            iterations(1),
            users(5).pacing(ofHours(1)).hold(ofMillis(300)),
            arrivalRate(perSecond(19)).hold(ofMillis(300)))) {
      script.calls.clear();
      RunReport report = script.load(profile, this::keepState).run().start().await();

      assertClosedInOrder(report.iterationTotals().started());
    }
  }

  @Test
  void closesStateOfInterruptedUsers() throws Exception {
    CountDownLatch running = new CountDownLatch(3);
    script.load(
        users(3).hold(ofHours(1)),
        it -> {
          keepState(it);
          running.countDown();
          Script.waitForever(it);
        });
    Run run = script.run().start();
    running.await();
    run.abort("Ctrl-C");
    run.await();

    assertClosedInOrder(3);
  }

  @Test
  void closesInTheSameOrderInDebugRun() throws Exception {
    DebugRun.of(script.load(iterations(1), this::keepState).run());

    assertClosedInOrder(1);
  }

  @Test
  void closesWhatFailedPreparationHadOpened() throws Exception {
    script.prepare(
        drone -> {
          drone.closeAtEnd(() -> script.calls.add("first"));
          throw new IOException("no second client");
        });

    assertThat(script.run().start().await().verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(script.calls()).endsWith("prepare", "cleanup", "first", "tearDown");
  }

  @Test
  void warnsOnceOfStateThatFailsToClose() throws Exception {
    AutoCloseable broken =
        () -> {
          throw new AssertionError("still logged in");
        };
    script.load(
        iterations(1),
        it -> {
          keepState(it);
          it.userState("broken", () -> broken);
        });
    String warning = "closing the state of 1 user failed: AssertionError: still logged in";

    RunReport report = script.run().start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.warnings()).filteredOn(text -> text.contains(warning)).hasSize(1);
    assertClosedInOrder(1);
    assertThat(DebugRun.of(script.run()).warnings()).anyMatch(text -> text.startsWith(warning));
  }

  @Test
  void closedRunReleasesTheClassLoadersOfItsTest(@TempDir Path folder) throws Exception {
    String source =
        """
        import io.orcastrike.api.*;

        public final class Kept implements LoadTest {
          @Override public Plan plan(Parameters parameters) {
            return Plan.named("kept")
                .load("load", LoadProfile.iterations(2))
                .scenario("scenario", it -> it.require("even", it.number() == 0))
                .build();
          }

          @Override public void prepare(DroneContext drone) {
            drone.closeAtEnd(() -> {});
          }
        }
        """;
    Path classes = Compiled.folder(folder, Map.of("Kept.java", source));
    Path jar = folder.resolve("kept.jar");
    new Jar().with("Kept.class", Files.readAllBytes(classes.resolve("Kept.class"))).write(jar);
    WatchingLoader loader = new WatchingLoader(new JarLoader());

    Run run = Orca.test(loader, jar.toString()).start();
    RunReport report = run.await();
    run.close();
    loader.collect();

    assertThat(loader.opened()).as("the leader's and the drone's").isEqualTo(2);
    assertThat(loader.held()).isZero();
    assertThat(run.report()).containsSame(report);
    assertThat(run.progress()).isPresent();
  }
}
