package io.orcastrike.cli;

import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Finds the commands that a screen offers as next steps, and reads them as if they were pasted. */
final class OfferedCommands {
  /** An indented line with a command, which may follow a label or some variables. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^ +(?:[A-Z][a-z]+ {2,}|[A-Z_]+=\\S+ )*(orca [a-z].*)$");

  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\\\(')");
  private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|[^ ])++");

  private OfferedCommands() {}

  /** Returns the commands of a screen. The examples of a help text are no next steps. */
  static List<String> in(String screen) {
    return screen.contains("Examples:")
        ? List.of()
        : COMMAND.matcher(TestConsole.unwrapped(screen)).results().map(it -> it.group(1)).toList();
  }

  /** Parses a command without running it, and fails the test if the parser rejects it. */
  static CommandSpec parse(String command, Console console) {
    List<String> words =
        WORD.matcher(command)
            .results()
            .skip(1)
            .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2$3"))
            .toList();
    try {
      return new Cli(console)
          .commandLine(Configuration.of(console, words), words)
          .parseArgs(words.toArray(String[]::new))
          .subcommand()
          .commandSpec();
    } catch (ParameterException | CliException e) {
      throw new AssertionError("the parser rejects an offered command: " + command, e);
    }
  }
}
