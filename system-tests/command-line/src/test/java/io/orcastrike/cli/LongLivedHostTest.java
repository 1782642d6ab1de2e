package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.loader.Compiled;
import io.orcastrike.core.loader.Jar;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.fixtures.Await;
import io.orcastrike.result.Verdict;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the effects of load tests on a long-lived application that leads them. Each application is
 * a new JVM.
 */
@Tag("machine")
@Timeout(180)
class LongLivedHostTest {
  private static final String WARNING =
      "class loaders of tests that have ended are still in memory";
  private static final String SHARED = "META-INF/native/libshared.so";
  private static final String OWN = "META-INF/native/libown.so";
  private static final int REPEATS = 6;

  private static final Map<String, String> TESTS =
      Map.of(
          "Tidy.java",
          """
          import io.orcastrike.api.*;
          public class Tidy implements LoadTest {
            public Plan plan(Parameters parameters) {
              return Plan.named("once").load("all", LoadProfile.iterations(1))
                  .scenario("work", it -> it.step("work", () -> {})).build();
            }
          }
          """,
          "Leaking.java",
          """
          public class Leaking extends Tidy {
            static { Runtime.getRuntime().addShutdownHook(new Thread(() -> {})); } // as Log4j does
          }
          """,
          "Guest.java",
          """
          public class Guest extends Tidy {
            public Guest() throws Exception {
              java.sql.DriverManager.getDrivers();
              ClassLoader own = getClass().getClassLoader();
              String shared = "%s";
              if (own.getResource(shared) != null
                  || own.getResourceAsStream(shared) != null
                  || own.getResources(shared).hasMoreElements()) {
                throw new AssertionError("sees native code that the host has too");
              }
              java.util.Objects.requireNonNull(own.getResource("%s"));
            }
          }
          """
              .formatted(SHARED, OWN));

  @TempDir Path folder;

  @Test
  void doesNotGrowWithDescriptionsOrTidyRuns() throws Exception {
    assertThat(host("repeat")).doesNotContain(WARNING);
  }

  @Test
  void warnsWhenRunsLeaveLoadersBehind() throws Exception {
    assertThat(host("leak")).contains(WARNING + " (tests.jar)");
  }

  @Test
  void keepsItsDriversAndNativeCode() throws Exception {
    host("guest");
  }

  /** Returns the output of a host, which must succeed. */
  private String host(String story) throws Exception {
    Path classes = Compiled.folder(folder, TESTS);
    Path jar =
        new Jar()
            .with("", classes)
            .with(SHARED, "")
            .with(OWN, "")
            .write(folder.resolve("tests.jar"));
    Path resources = folder.resolve("resources");
    Files.createDirectories(resources.resolve(SHARED).getParent());
    Files.createFile(resources.resolve(SHARED));
    Path log = folder.resolve("host.log");
    Process host =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:SoftRefLRUPolicyMSPerMB=0",
                "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + resources,
                Host.class.getName(),
                story,
                jar.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      int exitCode = host.waitFor();
      assertThat(exitCode).as(Files.readString(log)).isZero();
    } finally {
      host.destroyForcibly();
    }
    return Files.readString(log);
  }

  static final class Host {
    private Host() {}

    public static void main(String[] arguments) throws Exception {
      String jar = arguments[1];
      switch (arguments[0]) {
        case "repeat" -> {
          for (int i = 0; i < REPEATS; i++) {
            test(jar, "Leaking").describe();
            run(test(jar, "Tidy"));
            Await.until(() -> loadersAfterCollection() == 1); // that of the first description
          }
        }
        case "leak" -> {
          for (int i = 0; i < REPEATS; i++) {
            run(test(jar, "Leaking"));
            System.gc();
            System.gc(); // a soft reference survives the first collection after its last use
          }
        }
        default -> {
          run(test(jar, "Guest"));
          assertThat(DriverManager.getDriver("jdbc:postgresql://localhost/shop")).isNotNull();
        }
      }
    }

    private static Orca.Builder test(String jar, String name) {
      return Orca.test(new JarLoader(), jar + "#" + name)
          .jvmWarmUp(JvmWarmUp.NONE)
          .maxLag(Duration.ofMinutes(1));
    }

    private static void run(Orca.Builder test) throws Exception {
      try (Run run = test.start()) {
        assertThat(run.await().verdict()).as("%s", run.await().reasons()).isEqualTo(Verdict.PASSED);
      }
    }

    private static long loadersAfterCollection() {
      System.gc();
      try {
        Object table =
            ManagementFactory.getPlatformMBeanServer()
                .invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"),
                    "vmClassloaderStats",
                    new Object[] {null},
                    new String[] {String[].class.getName()});
        return table.toString().lines().filter(line -> line.contains("TestClassLoader")).count();
      } catch (JMException e) {
        throw new AssertionError(e);
      }
    }
  }
}
