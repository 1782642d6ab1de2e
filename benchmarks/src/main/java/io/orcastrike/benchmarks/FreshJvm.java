package io.orcastrike.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs main classes in fresh JVMs like this one. */
final class FreshJvm {
  private static final Duration MAX_TIME = Duration.ofMinutes(2);

  private FreshJvm() {}

  /**
   * Runs a main class and returns what it prints.
   *
   * @throws IOException if it fails or takes longer than two minutes
   */
  static String run(Class<?> main, List<String> flags, String... arguments)
      throws IOException, InterruptedException {
    return output(java(flags, main, arguments));
  }

  /** Starts a main class, which the caller must end. */
  static Process start(Class<?> main) throws IOException {
    return java(List.of(), main).start();
  }

  private static ProcessBuilder java(List<String> flags, Class<?> main, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
  }

  /** What it prints is a few lines, which the system holds until it has ended. */
  private static String output(ProcessBuilder command) throws IOException, InterruptedException {
    Process process = command.start();
    try {
      if (!process.waitFor(MAX_TIME.toSeconds(), TimeUnit.SECONDS)) {
        throw new IOException("timed out after %s: %s".formatted(MAX_TIME, command.command()));
      }
      String stdout = new String(process.getInputStream().readAllBytes(), UTF_8).trim();
      if (process.exitValue() != 0) {
        throw new IOException("%s failed: %s".formatted(command.command(), stdout));
      }
      return stdout;
    } finally {
      process.destroyForcibly();
    }
  }
}
