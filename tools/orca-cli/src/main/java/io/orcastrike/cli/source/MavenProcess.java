package io.orcastrike.cli.source;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.result.internal.wording.Commands;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs Maven as a process of its own, quietly. */
final class MavenProcess {
  private static final String DEPENDENCY_PLUGIN_VERSION = "3.11.0";

  /** Matches the first line of the advice with which Maven ends every failure. */
  private static final Pattern ADVICE =
      Pattern.compile("-run Maven|For more information about the errors");

  /** How Maven 3 and 4 say that a build lacks a module, as when its profile is not active. */
  private static final Pattern NOT_IN_BUILD =
      Pattern.compile("Could not find the selected project|The requested required projects");

  /** The class path file, relative to its module. */
  static final String CLASS_PATH_FILE = "target/orca/class-path";

  private static final List<String> WRITE_CLASS_PATH =
      List.of(
          "org.apache.maven.plugins:maven-dependency-plugin:%s:build-classpath"
              .formatted(DEPENDENCY_PLUGIN_VERSION),
          "-DincludeScope=runtime",
          "-Dmdep.outputFile=" + CLASS_PATH_FILE);

  private final BuildProcess process;
  private final Predicate<Path> isTrusted;

  MavenProcess(Console console, Predicate<Path> isTrusted) {
    this.process = new BuildProcess(console, "mvn");
    this.isTrusted = isTrusted;
  }

  /**
   * Compiles a module with those it needs, and writes the class path of each.
   *
   * @param roots the folders of builds, of which the first that has the module is used
   */
  void compile(List<Path> roots, Path module, List<String> options)
      throws CliException, InterruptedException {
    Path root = roots.getFirst();
    List<String> arguments = new ArrayList<>(options);
    if (!root.equals(module)) {
      arguments.addAll(List.of("-pl", root.relativize(module).toString(), "-am"));
    }
    arguments.addAll(List.of("-Dmaven.test.skip=true", "compile"));
    arguments.addAll(WRITE_CLASS_PATH);
    try {
      run(root, arguments, "compiling " + module.getFileName() + " with Maven", module);
    } catch (CliException e) {
      if (roots.size() == 1 || !NOT_IN_BUILD.matcher(String.valueOf(e.getMessage())).find()) {
        throw e;
      }
      compile(roots.subList(1, roots.size()), module, options);
    }
  }

  void run(Path folder, List<String> arguments, String activity, Path where)
      throws CliException, InterruptedException {
    // The wrapper comes last, because its download ignores the mirrors of settings.xml.
    String maven =
        process
            .installed()
            .or(() -> process.wrapper(folder, isTrusted))
            .orElseThrow(process::notFound)
            .toString();
    List<String> command = new ArrayList<>(List.of(maven));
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
          "a misspelled dependency, an error in the sources or the pom, a mirror that lacks a"
              + " library, or no network",
          "cd %s && %s %s"
              .formatted(
                  Commands.quote(folder + ""),
                  Commands.quote(maven),
                  arguments.stream().map(Commands::quote).collect(Collectors.joining(" "))));
    }
  }

  private static String errors(BuildProcess.Output output) {
    List<String> errors =
        output.lines().stream()
            .filter(line -> line.startsWith("[ERROR]"))
            .takeWhile(line -> !ADVICE.matcher(line).find())
            .map(line -> line.substring("[ERROR]".length()))
            .map(line -> line.replaceFirst("(-> )?\\[Help \\d+\\].*", "").stripTrailing())
            .toList();
    return (errors.isEmpty() ? output : new BuildProcess.Output(output.exitCode(), errors))
        .excerpt(_ -> true);
  }
}
