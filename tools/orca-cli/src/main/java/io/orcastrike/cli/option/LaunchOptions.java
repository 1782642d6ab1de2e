package io.orcastrike.cli.option;

import io.orcastrike.result.Launch;
import io.orcastrike.result.internal.wording.Commands;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Decides which commands the answer of {@code orca run} or {@code orca lead} offers. A program that
 * starts them for its user, such as the Maven plugin, names its own commands in these hidden
 * options. They are the components of a {@link Launch}.
 */
public final class LaunchOptions {
  @Option(names = "--launch-tool", hidden = true, description = "What has started this command.")
  private Launch.@Nullable Tool tool;

  @Option(names = "--launch-run", hidden = true, description = "Its command for the same run.")
  private String run = "";

  @Option(
      names = "--launch-run-without-baseline",
      hidden = true,
      description = "The same command without a baseline.")
  private String runWithoutBaseline = "";

  @Option(names = "--launch-check", hidden = true, description = "Its command for a check.")
  private String check = "";

  @Option(names = "--launch-folder", hidden = true, description = "Its folder for the results.")
  private String folder = "";

  /** Returns the arguments that hand a launch to a command elsewhere. */
  public static List<String> words(Launch launch) {
    return List.of(
        "--launch-tool=" + launch.tool(),
        "--launch-run=" + launch.run(),
        "--launch-run-without-baseline=" + launch.runWithoutBaseline(),
        "--launch-check=" + launch.check(),
        "--launch-folder=" + launch.folder());
  }

  /** Returns the command that checks a test with the parameters of a run. */
  public static String check(String test, MavenOptions maven, LoadOptions load) {
    return "orca check " + Commands.quote(test) + maven.flags() + load.checkFlags();
  }

  /**
   * Returns the launch of a run.
   *
   * @param command the word after "orca"
   * @param team the flags that choose its drones
   */
  public Launch of(
      String command,
      String test,
      String team,
      MavenOptions maven,
      LoadOptions load,
      ProbeOptions probes,
      BaselineOptions baseline,
      OutputOptions output) {
    if (tool != null) {
      return new Launch(tool, run, runWithoutBaseline, "", check, folder);
    }
    String same = Commands.quote(test) + team + maven.flags() + probes.flags();
    String start = "orca " + command + " " + same + output.sinks.flags();
    return new Launch(
        Launch.Tool.COMMAND_LINE,
        start + baseline.flags() + load.flags(),
        start + load.flags(),
        "orca find " + same + output.sinks.plugins.flags() + load.searchFlags(),
        check(test, maven, load),
        Objects.toString(output.out, ""));
  }
}
