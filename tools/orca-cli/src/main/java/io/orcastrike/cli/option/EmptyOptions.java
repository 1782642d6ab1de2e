package io.orcastrike.cli.option;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Handles options without a value, such as {@code --out "$UNSET"}. They count as unset, except for
 * {@link Configuration#NEVER_EMPTY}, which are errors.
 */
public final class EmptyOptions {
  private EmptyOptions() {}

  /**
   * Returns a command's arguments without its empty options.
   *
   * @throws ParameterException if one of them must not be empty
   */
  public static List<String> removeFrom(List<String> arguments, CommandLine command) {
    List<String> kept = new ArrayList<>();
    for (String argument : arguments) {
      String previous = kept.isEmpty() ? "" : kept.getLast();
      if (argument.endsWith("=")
          && isUnset(argument.substring(0, argument.length() - 1), command)) {
        continue;
      }
      if (argument.isEmpty() && takesValue(previous, command) && isUnset(previous, command)) {
        kept.removeLast();
      } else {
        kept.add(argument);
      }
    }
    return kept;
  }

  private static boolean takesValue(String name, CommandLine command) {
    return option(name, command).filter(option -> option.arity().min() > 0).isPresent();
  }

  /** Tells whether a name that was given no value is an option, and so counts as unset. */
  private static boolean isUnset(String name, CommandLine command) {
    Optional<OptionSpec> option = option(name, command);
    if (option.filter(EmptyOptions::isNeverEmpty).isPresent()) {
      throw empty(name, command);
    }
    return option.isPresent();
  }

  /**
   * Checks the variables and keys of the options that the command line has not given.
   *
   * @throws ParameterException if one of them is empty, but must not be
   */
  public static void check(Configuration configuration, ParseResult parsed) {
    CommandLine command = parsed.asCommandLineList().getLast();
    for (OptionSpec option : command.getCommandSpec().options()) {
      if (isNeverEmpty(option) && !command.getParseResult().hasMatchedOption(option)) {
        Optional<String> origin = configuration.emptyIn(Configuration.key(option));
        if (origin.isPresent()) {
          throw empty(origin.get(), command);
        }
      }
    }
  }

  private static Optional<OptionSpec> option(String name, CommandLine command) {
    return Optional.ofNullable(command.getCommandSpec().optionsMap().get(name));
  }

  private static boolean isNeverEmpty(OptionSpec option) {
    return Configuration.NEVER_EMPTY.contains(Configuration.key(option));
  }

  private static ParameterException empty(String origin, CommandLine command) {
    return new ParameterException(
        command,
        origin
            + " is empty, but it limits a drone or secures a connection; give it a value, or remove"
            + " it");
  }
}
