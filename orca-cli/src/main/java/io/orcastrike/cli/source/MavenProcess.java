package io.orcastrike.cli.source;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.ShellQuoting;
import io.orcastrike.cli.terminal.Console;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs Maven as a process of its own, quietly. */
final class MavenProcess {
  static final String DEPENDENCY_PLUGIN_VERSION = "3.11.0";

  /** What Maven says at the end of every failure. */
  private static final List<String> ADVICE =
      List.of(
          "-run Maven",
          "For more information",
          "you can resume the build",
          "mvn <args>",
          "http://");

  /** The class path file, relative to its module. */
  static final String CLASS_PATH_FILE = "target/orca/class-path";

  static final List<String> WRITE_CLASS_PATH =
      List.of(
          "org.apache.maven.plugins:maven-dependency-plugin:%s:build-classpath"
              .formatted(DEPENDENCY_PLUGIN_VERSION),
          "-Dmdep.includeScope=runtime",
          "-Dmdep.outputFile=" + CLASS_PATH_FILE);

  private final Console console;
  private final BuildProcess process;

  MavenProcess(Console console) {
    this.console = console;
    this.process = new BuildProcess(console, "mvn");
  }

  /** Compiles a module with those it needs, and writes the class path of each. */
  void compile(Path root, Path module) throws CliException, InterruptedException, IOException {
    if (OwnRepository.isMadeBy(root)) {
      compileOnly(root, module);
      return;
    }
    Optional<Path> last = LocalRepository.ofLastRun(module);
    if (last.isPresent()) {
      provideOrca(last.get());
      try {
        compileOnly(root, module);
        return;
      } catch (CliException e) {
        if (!String.valueOf(e.getMessage()).contains("io.orcastrike:")) {
          throw e;
        }
        // Maven cannot find Orca's artifacts: its local repository has changed.
      }
    }
    provideOrca(LocalRepository.of(this, root, module));
    compileOnly(root, module);
  }

  private void compileOnly(Path root, Path module) throws CliException, InterruptedException {
    List<String> arguments = new ArrayList<>();
    if (!root.equals(module)) {
      arguments.addAll(List.of("-pl", root.relativize(module).toString(), "-am"));
    }
    arguments.addAll(List.of("-Dmaven.test.skip=true", "compile"));
    arguments.addAll(WRITE_CLASS_PATH);
    run(root, arguments, "compiling " + module.getFileName() + " with Maven", module);
  }

  /** Puts Orca's own libraries where Maven looks first for those of a module. */
  void provideOrca(Path root, Path module) throws CliException, InterruptedException, IOException {
    provideOrca(LocalRepository.of(this, root, module));
  }

  /** Puts Orca's own libraries where Maven looks first, as no other repository may have them. */
  private void provideOrca(Path localRepository) {
    try {
      OwnRepository.ofThisProgram().copyTo(localRepository);
    } catch (IOException | UncheckedIOException e) {
      console
          .screen()
          .line("orca: cannot copy Orca's libraries to %s: %s".formatted(localRepository, e));
    }
  }

  void run(Path folder, List<String> arguments, String activity, Path where)
      throws CliException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(process.find(folder).toString());
    command.addAll(List.of("-q", "-B", "-ntp", "-Dstyle.color=never"));
    command.addAll(arguments);
    // The JDK that will run the test compiles it, too.
    BuildProcess.Output output =
        process.run(
            folder, command, Map.of("JAVA_HOME", System.getProperty("java.home")), activity);
    if (output.exitCode() != 0) {
      throw CliException.of(
          "Maven failed%n%s".formatted(errors(output)),
          where,
          "a misspelled dependency, an error in the sources or the pom, or no network",
          "cd %s && mvn %s"
              .formatted(ShellQuoting.quote(folder + ""), String.join(" ", arguments)));
    }
  }

  private static String errors(BuildProcess.Output output) {
    List<String> errors =
        output.lines().stream()
            .filter(line -> line.startsWith("[ERROR]"))
            .map(line -> line.substring("[ERROR]".length()))
            .map(line -> line.replaceFirst("(-> )?\\[Help \\d+\\].*", "").stripTrailing())
            .toList();
    return errors.isEmpty()
        ? output.excerpt(line -> true)
        : new BuildProcess.Output(output.exitCode(), errors)
            .excerpt(line -> ADVICE.stream().noneMatch(line::contains));
  }
}
