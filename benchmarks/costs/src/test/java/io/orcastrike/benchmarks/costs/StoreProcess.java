package io.orcastrike.benchmarks.costs;

import io.orcastrike.benchmarks.costs.app.Change;
import io.orcastrike.benchmarks.costs.app.Store;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.PrometheusProbe;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.util.FileSystemUtils;

/** The store in a JVM of its own, with its temporary files in a folder. */
record StoreProcess(Process process, String url, Path folder) implements AutoCloseable {
  private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+)");

  static StoreProcess start(Change change, Carrier carrier) throws Exception {
    return start(carrier, "--change=" + change);
  }

  /** Starts the store with options such as {@code --delay=22ms}. */
  static StoreProcess start(Carrier carrier, String... options) throws Exception {
    Path classes = Path.of(Store.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path folder = Files.createTempDirectory("orca-store");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseG1GC",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                classes
                    + File.pathSeparator
                    + Files.readString(classes.resolveSibling("libraries.txt")),
                Store.class.getName(),
                "--server.port=0",
                "--carrier=" + carrier.url()));
    command.addAll(List.of(options));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    BufferedReader output = process.inputReader();
    StringBuilder log = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      Matcher started = STARTED.matcher(line);
      if (started.find()) {
        Thread.ofPlatform().daemon().start(() -> output.lines().forEach(_ -> {}));
        return new StoreProcess(process, "http://127.0.0.1:" + started.group(1), folder);
      }
      log.append(line).append('\n');
    }
    FileSystemUtils.deleteRecursively(folder);
    throw new IOException("the store did not start:\n" + log);
  }

  /** Returns the load test of this process, with both probes. */
  Orca.Builder test(Duration warmUp, Duration duration) {
    return Orca.test(StoreTest::new)
        .parameter("server", url)
        .parameter("warmUp", warmUp.toString())
        .parameter("duration", duration.toString())
        .maxLag(Duration.ofSeconds(5))
        .jvmWarmUp(JvmWarmUp.NONE)
        .probe(PrometheusProbe.of(url + "/actuator/prometheus"))
        .probe(JvmProbe.of(process.pid()));
  }

  @Override
  public void close() throws IOException, InterruptedException {
    process.toHandle().destroy(); // leaves its output open for the reader
    if (!process.waitFor(10, TimeUnit.SECONDS)) {
      process.toHandle().destroyForcibly();
      process.waitFor();
    }
    FileSystemUtils.deleteRecursively(folder);
  }
}
