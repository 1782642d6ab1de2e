package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.fixtures.Checkout;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The page of commands is made from the code, and says what it says now. */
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

  private static CommandLine commands() throws CliException {
    Console console = new TestConsole().console();
    return new Cli(console).commandLine(Configuration.of(console, List.of()), List.of());
  }
}
