package io.orcastrike.cli.source;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.TemporaryFile;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.system.Platform;
import io.orcastrike.report.internal.text.TerminalText;
import java.io.File;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs a build tool as a process of its own, quietly.
 *
 * @param program as on the PATH; its wrapper in a project has a "w" at the end
 */
record BuildProcess(Console console, String program) {
  private static final int MAX_LINES = 15;

  /** On Windows, the file without an extension is a shell script that cannot be started. */
  private static final List<String> EXTENSIONS =
      Platform.IS_WINDOWS ? List.of(".cmd", ".bat", ".exe") : List.of("");

  /** What a tool has printed. */
  record Output(int exitCode, List<String> lines) {
    /** Returns the first matching lines, for an error message. */
    String excerpt(Predicate<String> isRelevant) {
      return lines.stream()
          .filter(line -> !line.isBlank() && isRelevant.test(line))
          .distinct()
          .limit(MAX_LINES)
          .map(line -> "   " + TerminalText.harmless(Addresses.maskLogins(line)))
          .collect(Collectors.joining(System.lineSeparator()));
    }
  }

  /** Returns the wrapper in the nearest folder that has a trusted one. */
  Optional<Path> wrapper(Path project, Predicate<Path> isTrusted) {
    for (Path folder = project.toAbsolutePath(); folder != null; folder = folder.getParent()) {
      Optional<Path> wrapper = executable(folder, program + "w").filter(isTrusted);
      if (wrapper.isPresent()) {
        return wrapper;
      }
    }
    return Optional.empty();
  }

  /** Returns the program on the PATH. */
  Optional<Path> installed() {
    for (String folder : path().split(File.pathSeparator, -1)) {
      Optional<Path> found =
          Platform.resolve(Path.of(""), folder.replace("\"", ""))
              .flatMap(valid -> executable(valid, program));
      if (!folder.isEmpty() && found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Returns the error for a tool that has no wrapper and is not installed. */
  CliException notFound() {
    return CliException.of(
        "this project requires %s, which was not found".formatted(program),
        "PATH=" + path(),
        "it is not installed, or the project has no %sw".formatted(program),
        "install it, or run a jar: orca run <the test's jar>");
  }

  private String path() {
    return console.environment().getOrDefault("PATH", "");
  }

  private static Optional<Path> executable(Path folder, String name) {
    return EXTENSIONS.stream()
        .map(extension -> folder.resolve(name + extension))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  /**
   * Runs the tool to completion.
   *
   * @param doing a progress message to print
   * @param environment more variables
   */
  Output run(Path folder, List<String> command, Map<String, String> environment, String doing)
      throws CliException, InterruptedException {
    console.doing(doing);
    try {
      Path log = TemporaryFile.create("orca-" + program, ".log");
      log.toFile().deleteOnExit(); // in case a signal kills this process
      try {
        int exitCode = start(folder, command, environment, log);
        return new Output(exitCode, read(log).lines().toList());
      } finally {
        log.toFile().delete(); // may fail on Windows, if a build daemon has inherited it
      }
    } catch (IOException e) {
      throw CliException.of(
          "cannot run %s: %s".formatted(program, e.getMessage()),
          command.get(0),
          "insufficient permissions",
          program + " --version");
    }
  }

  /** Tools print UTF-8 or the system's code page, depending on their version and their JDK. */
  private static String read(Path log) throws IOException {
    try {
      return Files.readString(log);
    } catch (CharacterCodingException _) {
      Charset system =
          Charset.forName(System.getProperty("native.encoding"), StandardCharsets.ISO_8859_1);
      return new String(Files.readAllBytes(log), system);
    }
  }

  private static int start(
      Path folder, List<String> command, Map<String, String> environment, Path log)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toAbsolutePath().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      return process.waitFor();
    } finally {
      process.descendants().forEach(ProcessHandle::destroy); // a script's JVM would outlive it
      process.destroy();
    }
  }
}
