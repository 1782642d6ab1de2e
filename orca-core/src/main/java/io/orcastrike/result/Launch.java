package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.function.UnaryOperator;

/**
 * How a run was started, so that its result can name the next step in the terms of that tool.
 * Commands are quoted for a shell and have no credentials. Each is empty if the tool has none.
 *
 * <p>Immutable.
 *
 * @param tool what started the run
 * @param run the command that starts it again, without its scale and its seed
 * @param runWithoutBaseline the same command without the options of a baseline or a pair
 * @param search the command that searches for the capacity of the same test, without its highest
 *     load, its hold time and its number of trials
 * @param check the command that checks the same test, with the same parameters
 * @param folder the run's folder, not quoted; empty for {@code orca-out/<run id>}
 */
@Experimental
public record Launch(
    Tool tool, String run, String runWithoutBaseline, String search, String check, String folder) {
  /** What can start a run. Later versions may add tools. */
  @Experimental
  public enum Tool {
    /** The command line, whose options look like {@code --scale 0.5}. */
    COMMAND_LINE,
    /** The Maven plugin, whose options look like {@code -Dorca.scale=0.5}. */
    MAVEN,
    /** The tasks of {@code orca.gradle}, whose options look like those of the Maven plugin. */
    GRADLE,
    /** A JUnit test that configures its run in code. */
    JUNIT,
    /** A JUnit test whose run is configured by {@code @OrcaTest}. */
    JUNIT_ANNOTATION,
    /** Any other program. */
    LIBRARY
  }

  /** Creates the launch of a run that has no baseline. */
  public Launch(Tool tool, String run, String search, String check, String folder) {
    this(tool, run, run, search, check, folder);
  }

  /** Returns the launch by a tool that has no commands. */
  public static Launch by(Tool tool) {
    return new Launch(tool, "", "", "", "");
  }

  /** Tells whether a secret was masked in one of these commands, so that it cannot be pasted. */
  public static boolean isMasked(String command) {
    return command.contains("***");
  }

  /** Returns a copy that has no command for a search. */
  public Launch withoutSearch() {
    return new Launch(tool, run, runWithoutBaseline, "", check, folder);
  }

  /** Returns a copy with another folder, for results that were moved. */
  public Launch withFolder(String other) {
    return new Launch(tool, run, runWithoutBaseline, search, check, other);
  }

  /** Returns a copy in which each text has been changed, for example to mask secrets. */
  public Launch map(UnaryOperator<String> change) {
    return new Launch(
        tool,
        change.apply(run),
        change.apply(runWithoutBaseline),
        change.apply(search),
        change.apply(check),
        change.apply(folder));
  }
}
