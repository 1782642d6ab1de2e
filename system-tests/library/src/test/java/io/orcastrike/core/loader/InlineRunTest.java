package io.orcastrike.core.loader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.internal.Sha256;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.LockedFile;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Drones without the test's files run a test that their leader sends. */
@Timeout(60)
@Tag("slow")
class InlineRunTest {
  private final Clock clock = new FreezeProofClock();
  private final InProcessTransport transport = new InProcessTransport();
  private final Swarm swarm =
      Swarm.on(transport).namespace("tests").timeScale(0.1).quorumWithin(Duration.ofMinutes(1));
  private final List<SwarmDrone> drones = new ArrayList<>();
  @TempDir Path folder;

  private static TestBundle nothing(String test) throws TestNotFoundException {
    throw new TestNotFoundException("this drone has no test");
  }

  private void drone(String name) throws IOException {
    drones.add(
        Orca.drone(InlineRunTest::nothing, swarm).clock(clock).name(name).acceptInline().start());
  }

  private void drone(String name, LibraryResolver libraries) throws IOException {
    drones.add(
        Orca.drone(InlineRunTest::nothing, swarm)
            .clock(clock)
            .name(name)
            .acceptInline(libraries)
            .start());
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
  void runsTestOfMaximumSizeOnEveryDrone() throws Exception {
    InlineBundle bundle = Packed.shop(folder, 15_000_000);
    drone("a");
    drone("b");
    for (int run = 1; run <= 2; run++) {
      RunReport report =
          Orca.test(bundle)
              .on(swarm)
              .clock(clock)
              .drones(2)
              .maxLag(Duration.ofHours(1))
              .start()
              .await();
      assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
      assertThat(report.drones()).extracting(DroneResult::name).containsExactly("a", "b");
      assertThat(report.iterationTotals().succeeded()).isEqualTo(20);
      assertThat(report.info().test()).isEqualTo(bundle.address().toString());
      assertThat(report.info().lock())
          .contains(new LockedFile("Shop.jar", Sha256.hex(bundle.content())))
          .extracting(LockedFile::name)
          .containsExactly("Shop.jar", "000-one.jar", "001-two.jar");
    }
  }

  @Test
  void fetchesLibrariesThatDoNotFitAndRefusesDifferentOnes() throws Exception {
    List<Path> libraries = new ArrayList<>(Packed.libraries(folder));
    libraries.add(largeJar());
    InlineBundle bundle = Packed.shop(folder, 1, libraries);
    LibraryResolver same = Map.of(Packed.DEPENDENCIES, libraries)::get;
    Path other = Files.createDirectory(folder.resolve("other")).resolve("large.jar");
    List<Path> changed =
        List.of(libraries.get(0), libraries.get(1), Files.copy(libraries.get(0), other));
    drone("changed", _ -> changed);
    drone("none", LibraryResolver.NONE);
    // With this drone, a quorum is still possible after the first refusal, so both arrive.
    drone("a", same);
    Refusals refusals = new Refusals();

    try (Run run =
        Orca.test(bundle, same)
            .on(swarm)
            .clock(clock)
            .drones(2)
            .maxLag(Duration.ofHours(1))
            .sink(refusals)
            .start()) {
      // The run is still waiting for drones when the refusals arrive.
      assertThat(List.of(refusals.lines.take(), refusals.lines.take()))
          .satisfiesExactlyInAnyOrder(
              line -> assertThat(line).contains("changed: ", "large.jar has SHA-256"),
              line -> assertThat(line).startsWith("none: cannot fetch the test's libraries"));
      drone("b", same);
      RunReport report = run.await();

      assertThat(report.iterationTotals().succeeded()).as("%s", report.reasons()).isEqualTo(20);
      assertThat(report.info().lock())
          .extracting(LockedFile::name)
          .containsExactly("Shop.jar", "one.jar", "two.jar", "large.jar");
      assertThat(refusals.lines).isEmpty();
    }
  }

  private Path largeJar() throws IOException {
    Path jar = folder.resolve("large.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.setLevel(0);
      zip.putNextEntry(new ZipEntry("large.bin"));
      Files.copy(Packed.random(folder, InlineBundle.MAX_BYTES), zip);
    }
    return jar;
  }

  private static final class Refusals implements ResultSink {
    final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    @Override
    public String name() {
      return "refusals";
    }

    @Override
    public void refused(String runId, String drone, String reason) {
      lines.add(drone + ": " + reason);
    }

    @Override
    public void ended(RunReport report) {}
  }

  @Test
  void endsAtOnceWhenItsOnlyDroneRejectsInlineTests() throws Exception {
    InlineBundle bundle = Packed.shop(folder, 1);
    drones.add(Orca.drone(InlineRunTest::nothing, swarm).clock(clock).name("a").start());
    Swarm patient = swarm.quorumWithin(Duration.ofHours(1));
    RunReport report = Orca.test(bundle).on(patient.size(1)).clock(clock).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NO_QUORUM);
    assertThat(report.reasons().toString())
        .contains("a refused: this drone does not accept tests sent by");
  }
}
