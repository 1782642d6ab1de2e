package io.orcastrike.cli;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.fixtures.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;

/** The command reference is up to date with the code. */
class ReferenceTest {
  private static final Path DOCS = Checkout.file("docs");

  @Test
  void matchesCommandReference() throws Exception {
    Golden.assertIs(DOCS.resolve("reference/commands.md"), CommandReference.of(commands()));
  }

  @Test
  void documentsEveryCommand() throws Exception {
    String page = CommandReference.of(commands());
    assertThat(commands().getSubcommands().keySet())
        .hasSizeGreaterThan(10)
        .allSatisfy(name -> assertThat(page).contains("## orca " + name));
    assertThat(page).contains("`--drones N`").contains("`ORCA_PARAM_<name>`");
  }

  /**
   * Options that share a variable have one description, to which others may refer. If they mean
   * different things, add one to {@code Configuration.QUALIFIED}.
   */
  @Test
  void variableMeansTheSameForEveryCommand() throws Exception {
    Map<String, List<OptionSpec>> byKey =
        commands().getSubcommands().values().stream()
            .flatMap(CommandReference::withSubcommands)
            .flatMap(command -> command.getCommandSpec().options().stream())
            .filter(Configuration::isKey)
            .collect(groupingBy(Configuration::key));

    assertThat(byKey)
        .containsKeys("out", "compare-out", "namespace", "kubernetes-namespace")
        .allSatisfy(
            (key, options) -> {
              assertThat(options.stream().map(OptionSpec::type).distinct()).as(key).hasSize(1);
              assertThat(options.stream().map(each -> each.description()[0]).distinct())
                  .filteredOn(description -> !description.startsWith("As in orca "))
                  .as(key)
                  .hasSize(1);
            });
  }

  @Test
  void helpListsEveryOptionOnce() throws Exception {
    assertThat(
            commands().getSubcommands().values().stream()
                .flatMap(CommandReference::withSubcommands))
        .allSatisfy(
            command -> {
              String help = command.getUsageMessage(Ansi.OFF);
              for (OptionSpec option : command.getCommandSpec().options()) {
                Pattern row =
                    Pattern.compile("(?m)^  (-\\w, | {4})" + option.longestName() + "(?![\\w-])");
                assertThat(row.matcher(help).results())
                    .as(option.longestName())
                    .hasSize(option.hidden() ? 0 : 1);
              }
            });
  }

  private static CommandLine commands() throws CliException {
    Console console = new TestConsole().console();
    return new Cli(console).commandLine(Configuration.of(console, List.of()), List.of());
  }
}
