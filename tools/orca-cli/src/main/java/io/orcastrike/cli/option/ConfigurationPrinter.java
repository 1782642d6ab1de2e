package io.orcastrike.cli.option;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TextStyle;
import io.orcastrike.report.internal.text.TextTable;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Lists each option's value and where it came from. */
public final class ConfigurationPrinter {
  private ConfigurationPrinter() {}

  public static String text(ParseResult parsed, Configuration configuration) throws CliException {
    TextTable table =
        new TextTable(TerminalCapabilities.PLAIN, "option", "value", "from").left(0, 1, 2);
    for (OptionSpec option : parsed.commandSpec().options()) {
      String key = Configuration.key(option);
      if (option.usageHelp()
          || option.versionHelp()
          || option.hidden()
          || key.equals("show-config")) {
        continue;
      }
      boolean flag = parsed.hasMatchedOption(option);
      Optional<String> origin = configuration.find(option).map(Configuration.Value::origin);
      String from = flag ? "flag" : origin.orElse("default");
      if (option.getValue() instanceof Collection<?> values) {
        values.forEach(value -> table.row(TextStyle.PLAIN, key, Flags.shown(option, value), from));
      } else if (option.isMultiValue()) {
        addMap(table, key, option, parsed, configuration);
      } else {
        table.row(TextStyle.PLAIN, key, value(option), from);
      }
    }
    return String.join(System.lineSeparator(), table.lines()) + System.lineSeparator();
  }

  private static void addMap(
      TextTable table,
      String key,
      OptionSpec option,
      ParseResult parsed,
      Configuration configuration)
      throws CliException {
    Map<String, String> flags =
        new LinkedHashMap<>(
            parsed.matchedOptionValue(option.longestName(), Map.<String, String>of()));
    flags.values().removeIf(value -> key.equals("tag") && value.isEmpty());
    flags.forEach(
        (name, value) ->
            table.row(TextStyle.PLAIN, key + " " + name, shown(option, name, value), "flag"));
    configuration
        .map(key, flags.keySet())
        .forEach(
            (name, value) ->
                table.row(
                    TextStyle.PLAIN,
                    key + " " + name,
                    shown(option, name, value.text()),
                    value.origin()));
  }

  private static String shown(OptionSpec option, String name, String value) {
    return SecretNames.masked(name, Flags.shown(option, value));
  }

  private static String value(OptionSpec option) {
    Object value = option.getValue();
    if (value instanceof Duration duration) {
      return Formats.argument(duration);
    }
    return value == null ? "" : Flags.shown(option, value);
  }
}
