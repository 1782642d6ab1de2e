package io.orcastrike.cli.command;

import io.orcastrike.cli.process.ShellQuoting;
import io.orcastrike.report.internal.format.Commands;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.nio.file.Path;
import java.util.Optional;

/** The summary's section with the command that repeats one iteration. */
final class RepeatHint {

  private RepeatHint() {}

  /**
   * Returns the section for an iteration with the most frequent error, or else for the slowest one
   * of a failed run. It is empty if there is neither.
   *
   * @param testArguments what {@code orca check} needs to find the test, quoted for a shell
   * @param folder of the run
   */
  static String text(RunReport report, String testArguments, Path folder) {
    Optional<ErrorGroup.Example> failed =
        report.errors().stream().flatMap(group -> group.examples().stream()).findFirst();
    if (failed.isPresent()) {
      return section("repeat an iteration with an error", testArguments, folder, failed.get().id());
    }
    return report.verdict() == Verdict.FAILED && !report.slowest().isEmpty()
        ? section(
            "repeat the slowest iteration", testArguments, folder, report.slowest().getFirst().id())
        : "";
  }

  private static String section(String title, String testArguments, Path folder, String id) {
    String command =
        Commands.repeat(
            testArguments, ShellQuoting.quote(folder.toString()), ShellQuoting.quote(id));
    return title + ", by its workload and number\n  " + TerminalText.harmless(command);
  }
}
