package io.orcastrike.cli;

import io.orcastrike.cli.option.Configuration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Generates the Markdown reference of all commands and options from their definitions. */
final class CommandReference {
  private static final String HEAD =
      """
      # Commands

      Generated from the commands; `orca help COMMAND` or `orca COMMAND --help` prints the same text. [Settings](settings.md) says how variables and the `--config` file set options; `--show-config` prints each value and its source. Options of several commands are described once, [at the end](#shared-options).
      """;

  private static final String TABLE = "| | description | environment variable |\n|---|---|---|\n";

  /** How often each row occurs in the tables of all commands. */
  private final Map<String, Integer> uses = new TreeMap<>();

  private CommandReference() {}

  static String of(CommandLine root) {
    List<CommandSpec> commands =
        root.getSubcommands().values().stream()
            .flatMap(CommandReference::withSubcommands)
            .map(CommandLine::getCommandSpec)
            .toList();
    CommandReference reference = new CommandReference();
    commands.forEach(
        command ->
            rows(command).values().forEach(row -> reference.uses.merge(row, 1, Integer::sum)));
    return HEAD
        + commands.stream().map(reference::section).collect(Collectors.joining())
        + "\n## Shared options\n\n"
        + TABLE
        + reference.uses.keySet().stream()
            .filter(reference::isShared)
            .map(row -> row + "\n")
            .collect(Collectors.joining());
  }

  private boolean isShared(String row) {
    return uses.getOrDefault(row, 0) > 1;
  }

  /** A command that only groups others has none of its own to tell of. */
  static Stream<CommandLine> withSubcommands(CommandLine command) {
    return command.getSubcommands().isEmpty()
        ? Stream.of(command)
        : command.getSubcommands().values().stream();
  }

  private String section(CommandSpec command) {
    StringBuilder text = new StringBuilder();
    text.append("\n## ").append(command.qualifiedName()).append("\n\n");
    text.append(lines(command.usageMessage().header())).append('\n');
    text.append("\n```\n");
    text.append(
        Arrays.stream(command.usageMessage().customSynopsis())
            .map(CommandReference::plain)
            .dropWhile(String::isBlank)
            .map(line -> line.replaceFirst("^  ", ""))
            .collect(Collectors.joining("\n")));
    text.append("\n```\n\n");
    Map<String, String> rows = rows(command);
    List<String> own = rows.values().stream().filter(row -> !isShared(row)).toList();
    if (!own.isEmpty()) {
      text.append(TABLE);
      own.forEach(row -> text.append(row).append('\n'));
    }
    String shared =
        rows.keySet().stream()
            .filter(name -> isShared(rows.get(name)))
            .map("`%s`"::formatted)
            .collect(Collectors.joining(" "));
    if (!shared.isEmpty()) {
      text.append(own.isEmpty() ? "" : "\n").append("Shared: ").append(shared).append('\n');
    }
    String footer = lines(command.usageMessage().footer());
    if (!footer.isBlank()) {
      text.append('\n').append(footer.strip()).append('\n');
    }
    return text.toString();
  }

  /** Returns the rows of a command's table, by option name. */
  private static Map<String, String> rows(CommandSpec command) {
    Map<String, String> rows = new LinkedHashMap<>();
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      rows.put(parameter.paramLabel(), row(parameter.paramLabel(), parameter, ""));
    }
    for (OptionSpec option : command.options()) {
      if (!option.hidden() && !option.usageHelp() && !option.versionHelp()) {
        String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
        rows.put(
            option.longestName(),
            row(String.join("`, `", option.names()) + value, option, variable(option)));
      }
    }
    return rows;
  }

  private static String row(String name, ArgSpec argument, String variable) {
    return "| `%s` | %s | %s |"
        .formatted(name.replace("|", "\\|"), cell(lines(argument.description())), variable);
  }

  private static String variable(OptionSpec option) {
    String key = Configuration.key(option);
    if (!Configuration.isKey(option)) {
      return "";
    }
    return "`%s%s`"
        .formatted(Configuration.variable(key), option.typeInfo().isMap() ? "_<name>" : "");
  }

  /** Lines belong together, empty ones part paragraphs. */
  private static String lines(String... lines) {
    return Arrays.stream(lines)
        .map(CommandReference::plain)
        .map(line -> line.isBlank() ? "\n\n" : line.strip() + " ")
        .collect(Collectors.joining())
        .replaceAll(" *\n", "\n")
        .strip();
  }

  private static String cell(String text) {
    return text.replace("<", "&lt;").replace("|", "\\|").replace("\n", " ");
  }

  private static String plain(String line) {
    return line.replace("%n", "\n").replace("%%", "%");
  }
}
