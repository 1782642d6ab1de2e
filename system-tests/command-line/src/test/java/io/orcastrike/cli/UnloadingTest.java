package io.orcastrike.cli;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.fixtures.Await;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.http.Http;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.redis.RedisServer;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.report.ResultFiles;
import java.io.File;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A host such as Tomcat can unload an application that has closed what it opened of Orca.
 *
 * <p>The host is a new JVM, since the JDK's threads and caches keep only their first or last user.
 * The run is in real time, since the thread of a {@code FreezeProofClock} never ends.
 */
@Tag("machine")
@Timeout(180)
class UnloadingTest {
  private static final int REQUESTS = 3;

  @Test
  void releasesItsClassLoaderAfterRunOverRedis(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("host.log");
    try (RedisServer redis = RedisServer.start("--requirepass", "s3cret");
        StubServer target = StubServer.start(StubScript.after(Duration.ZERO))) {
      Process host =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  // The JDK refers softly to record classes.
                  "-XX:SoftRefLRUPolicyMSPerMB=0",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Host.class.getName(),
                  "redis://:s3cret@localhost:" + redis.port(),
                  target.address(),
                  folder.resolve("results").toString())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      try {
        int exitCode = host.waitFor();
        assertThat(exitCode).as(Files.readString(log)).isZero();
      } finally {
        host.destroyForcibly();
      }
      assertThat(target.requests()).isEqualTo(REQUESTS);
    }
  }

  /** Runs the application in a class loader of its own, and fails unless that is collected. */
  static final class Host {
    private Host() {}

    public static void main(String[] arguments) throws Exception {
      Reference<ClassLoader> loader = runApplication(arguments);
      Await.until(
          () -> {
            System.gc();
            return loader.refersTo(null);
          });
    }

    private static Reference<ClassLoader> runApplication(String[] arguments) throws Exception {
      List<URL> classPath = new ArrayList<>();
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
        classPath.add(Path.of(entry).toUri().toURL());
      }
      try (URLClassLoader loader =
          new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
        Thread.currentThread().setContextClassLoader(loader);
        loader
            .loadClass(Application.class.getName())
            .getMethod("run", String.class, String.class, String.class)
            .invoke(null, (Object[]) arguments);
        return new WeakReference<>(loader);
      } finally {
        Thread.currentThread().setContextClassLoader(ClassLoader.getSystemClassLoader());
      }
    }
  }

  /** A leader and a drone that are connected when they start, so that both use Netty at once. */
  public static final class Application {
    private Application() {}

    public static void run(String redis, String target, String results) throws Exception {
      ClassPathLoader tests = new ClassPathLoader(() -> new Visits(target));
      try (RedisTransport ofLeader = RedisTransport.connect(RedisAddress.of(redis));
          RedisTransport ofDrone = RedisTransport.connect(RedisAddress.of(redis));
          RedisTransport _ = RedisTransport.connectLazily(RedisAddress.of(redis));
          SwarmDrone _ = Orca.drone(tests, Swarm.on(ofDrone)).start();
          Run run =
              Orca.test(tests, tests.name())
                  .on(Swarm.on(ofLeader))
                  .drones(1)
                  .results(ResultFiles.in(Path.of(results)))
                  .start()) {
        run.await();
        // Each of these sends on the host's thread.
        ofLeader.subscribe("channel").close();
        ofLeader.publish("channel", new byte[1]);
      }
    }
  }

  private static final class Visits implements LoadTest {
    private final String target;
    private Http http;

    Visits(String target) {
      this.target = target;
    }

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("visits")
          .load("visitors", iterations(REQUESTS))
          .scenario("visit", it -> http.user(it).step("page").get("/"))
          .build();
    }

    @Override
    public void prepare(DroneContext context) {
      http = Http.to(target).connectionsPerUser(1).open(context);
      Http.to(target).http2().connectionsPerUser(1).open(context); // starts the private Netty
    }
  }
}
