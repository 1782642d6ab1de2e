package io.orcastrike.benchmarks.diagnosis;

import io.orcastrike.benchmarks.diagnosis.Draw.Trait;
import io.orcastrike.benchmarks.diagnosis.app.BoxOffice;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.util.FileSystemUtils;

/** The box office in a JVM of its own, with its temporary files in a folder. */
record BoxOfficeProcess(Process process, String url, Path folder) implements AutoCloseable {
  private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+)");

  /** Returns the folder of the application's classes. */
  static Path classes() {
    URL folder = BoxOffice.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(folder.toString()));
  }

  static BoxOfficeProcess start(Draw draw, String database) throws IOException {
    Path classes = classes();
    Path folder = Files.createTempDirectory("orca-box-office");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms256m",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:MetaspaceSize=128m",
                "-Djava.io.tmpdir=" + folder,
                "-Dspring.datasource.url=" + database,
                "-cp",
                classes
                    + File.pathSeparator
                    + Files.readString(classes.resolveSibling("libraries.txt")),
                BoxOffice.class.getName(),
                "--server.port=0",
                "--spring.main.register-shutdown-hook=false", // would wait for stuck requests
                "--spring.threads.virtual.enabled=" + draw.has(Trait.VIRTUAL),
                "--decoy=" + draw.has(Trait.DECOY),
                "--fault.kind=" + draw.fault(),
                "--fault.method=" + draw.site(),
                "--fault.share=" + draw.share())
            .redirectErrorStream(true)
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    BufferedReader output = process.inputReader();
    StringBuilder log = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      Matcher started = STARTED.matcher(line);
      if (started.find()) {
        Thread.ofPlatform().daemon().start(() -> output.lines().forEach(_ -> {}));
        return new BoxOfficeProcess(process, "http://127.0.0.1:" + started.group(1), folder);
      }
      log.append(line).append('\n');
    }
    FileSystemUtils.deleteRecursively(folder);
    throw new IOException("the box office did not start:\n" + log);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    process.toHandle().destroy(); // leaves its output open for the reader
    if (!process.waitFor(2, TimeUnit.SECONDS)) { // as with a full heap
      process.toHandle().destroyForcibly();
      process.waitFor();
      Files.deleteIfExists(Path.of("/tmp/.java_pid" + process.pid())); // its socket for attaching
    }
    FileSystemUtils.deleteRecursively(folder);
  }
}
