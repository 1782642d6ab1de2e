package io.orcastrike.samples.diagnosis;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The box office in a JVM of its own, started as the README shows. */
record BoxOfficeProcess(Process process, String url) implements AutoCloseable {
  private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+)");

  static BoxOfficeProcess start() throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                "target/classes"
                    + File.pathSeparator
                    + Files.readString(Path.of("target/libraries.txt")),
                BoxOffice.class.getName(),
                "--server.port=0",
                "--server.tomcat.basedir=target/tomcat")
            .redirectErrorStream(true)
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    BufferedReader output = process.inputReader();
    StringBuilder log = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      Matcher started = STARTED.matcher(line);
      if (started.find()) {
        Thread.ofPlatform().daemon().start(() -> output.lines().forEach(System.err::println));
        return new BoxOfficeProcess(process, "http://127.0.0.1:" + started.group(1));
      }
      log.append(line).append('\n');
    }
    throw new IOException("the box office did not start:\n" + log);
  }

  @Override
  public void close() throws InterruptedException {
    process.toHandle().destroy(); // leaves its output open for the reader
    if (!process.waitFor(10, TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
    }
  }
}
