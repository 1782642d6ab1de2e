package io.orcastrike.samples.orders;

import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.redis.RedisServer;
import io.orcastrike.redis.RedisTransport;
import java.io.IOException;
import java.nio.file.Path;

/** A drone for {@link OrdersTest} in a JVM of its own. */
record DroneProcess(Process process) {
  static DroneProcess start(RedisServer redis) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                DroneProcess.class.getName(),
                "redis://" + redis.hostAndPort())
            .redirectErrorStream(true)
            .start();
    Thread.ofPlatform()
        .daemon()
        .start(() -> process.inputReader().lines().forEach(System.err::println));
    return new DroneProcess(process);
  }

  /** Sends SIGKILL, and waits until the process has ended. */
  void kill() throws InterruptedException {
    process.toHandle().destroyForcibly(); // leaves its output open for the reader
    process.waitFor();
  }

  public static void main(String[] arguments) throws IOException {
    Swarm swarm = Swarm.on(RedisTransport.connect(RedisAddress.of(arguments[0])));
    Orca.drone(new ClassPathLoader(OrdersTest::new), swarm).jvmWarmUp(JvmWarmUp.NONE).start();
    System.in.read(); // returns if the test's JVM dies
    System.exit(0);
  }
}
