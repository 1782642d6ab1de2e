package io.orcastrike.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.drone.DroneSettings;
import io.orcastrike.core.internal.drone.DroneSettingsBuilder;
import io.orcastrike.core.internal.drone.DroneTestContext;
import io.orcastrike.core.internal.drone.DroneWarmUp;
import io.orcastrike.core.internal.drone.Preparation;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.protocol.EncodedOverrides;
import io.orcastrike.core.internal.protocol.InvitationBuilder;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.loader.Compiled;
import io.orcastrike.core.loader.Jar;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.TestLoader;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A drone that runs hundreds of different tests retains none of them. */
@Timeout(120)
@Tag("machine")
class ManyTestsTest {
  private static final int TESTS = 300;
  private static final int RUNS = 30;
  private static final String SOURCE =
      """
      import static io.orcastrike.api.LoadProfile.*;
      import io.orcastrike.api.*;

      public final class T%1$s implements LoadTest {
        record Page(int number, String text) {}

        @Override public Plan plan(Parameters parameters) {
          return Plan.named("t%1$s")
              .load("load", iterations(2).users(2))
              .scenario("scenario", this::iterate)
              .build();
        }

        @Override public void prepare(DroneContext context) {
          context.result("page", new Page(%1$s, "text").toString());
        }

        void iterate(Iteration it) throws Exception {
          it.step("read", () -> T%1$s.class.getResource("/data.txt").openStream().readAllBytes());
          org.slf4j.LoggerFactory.getLogger(T%1$s.class).debug("{}", new Page(1, "logged"));
          if (it.number() == 1) {
            throw new IllegalStateException("of T%1$s") {};
          }
        }
      }
      """;

  @TempDir Path folder;
  private final TestLoader jars = new JarLoader();
  private final WatchingLoader loader = new WatchingLoader(jars);

  @BeforeEach
  void compile() throws Exception {
    Map<String, String> sources = new HashMap<>();
    for (int i = 0; i < TESTS; i++) {
      sources.put("T%s.java".formatted(i), SOURCE.formatted(i));
    }
    Path classes = Compiled.folder(folder, sources);
    for (int i = 0; i < TESTS; i++) {
      Jar jar = new Jar().with("data.txt", "data of " + i);
      for (String name : List.of("T%s.class", "T%s$Page.class", "T%s$1.class")) {
        Path file = classes.resolve(name.formatted(i));
        jar.with(file.getFileName().toString(), Files.readAllBytes(file));
      }
      jar.write(jar(i));
    }
  }

  @Test
  void leaksNoClassLoadersThreadsOrFiles() throws Exception {
    InProcessTransport transport = new InProcessTransport();
    Swarm swarm = Swarm.on(transport).timeScale(0.05).quorumWithin(Duration.ofSeconds(30));
    SwarmDrone drone = Orca.drone(loader, swarm).name("drone").start();
    try {
      run(swarm, 0);
      loader.collect();
      Levels before = Levels.now();
      List<RunReport> kept = new ArrayList<>();
      for (int i = 1; i < RUNS; i++) {
        kept.add(run(swarm, i));
      }
      for (int i = RUNS; i < TESTS; i++) {
        prepare(i);
      }
      // A leader's and a drone's loader each of the runs, and one each of the others.
      assertThat(loader.opened()).isBetween(RUNS * 2 + (TESTS - RUNS) * 9 / 10, RUNS + TESTS);
      loader.collect();
      assertThat(kept).hasSize(RUNS - 1);
      assertThat(loader.held()).as("loaders that are still held").isZero();
      Levels.now().assertNotAbove(before);
    } finally {
      drone.close();
      drone.await();
      transport.close();
    }
  }

  private RunReport run(Swarm swarm, int number) throws Exception {
    RunReport report =
        Orca.test(loader, jar(number).toString())
            .on(swarm)
            .maxLag(Duration.ofHours(1))
            .start()
            .await();
    assertThat(report.hasAllData()).as("%s", report.reasons()).isTrue();
    assertThat(report.iterationTotals().succeeded()).isEqualTo(1);
    assertThat(report.iterationTotals().failed()).isEqualTo(1);
    assertThat(report.drones().get(0).results().get("page")).contains("number=" + number);
    return report;
  }

  /** As a drone does, with every third given up at once. */
  private void prepare(int number) throws Exception {
    String test = jar(number).toString();
    Message.Invitation invitation =
        InvitationBuilder.builder()
            .rowsDigest("")
            .test(test)
            .lock(jars.find(test).lock())
            .overrides(EncodedOverrides.of(new PlanOverrides(7, 1, Optional.empty())))
            .min(1)
            .max(1)
            .build();
    Preparation preparation = new Preparation(settings(), "run", invitation);
    if (number % 3 == 0) {
      preparation.giveUp();
      preparation.join();
    } else {
      DroneTestContext prepared = preparation.result();
      assertThat(prepared.cleanUp()).isEmpty();
      prepared.loaded().close();
    }
  }

  private DroneSettings settings() {
    Clock clock = Clock.system();
    return DroneSettingsBuilder.builder()
        .name("prepares")
        .namespace("tests")
        .transport(new InProcessTransport())
        .loader(loader)
        .clock(clock)
        .timing(ProtocolTiming.IN_PROCESS)
        .secrets(_ -> Optional.empty())
        .warmUp(new DroneWarmUp(clock, JvmWarmUp.CODE))
        .limits(DroneLimits.NONE)
        .build();
  }

  private Path jar(int number) {
    return folder.resolve("t%s.jar".formatted(number));
  }

  private record Levels(long threads, long files, long classes) {
    static Levels now() {
      UnixOperatingSystemMXBean system =
          ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class);
      return new Levels(
          Thread.getAllStackTraces().size(),
          system.getOpenFileDescriptorCount(),
          ManagementFactory.getClassLoadingMXBean().getLoadedClassCount());
    }

    /** The JVM itself keeps a few more of each as it goes, but far from one for each test. */
    void assertNotAbove(Levels before) {
      assertThat(threads).as("threads").isLessThan(before.threads + 20);
      assertThat(files).as("open files").isLessThan(before.files + 20);
      assertThat(classes).as("loaded classes").isLessThan(before.classes + TESTS);
    }
  }
}
