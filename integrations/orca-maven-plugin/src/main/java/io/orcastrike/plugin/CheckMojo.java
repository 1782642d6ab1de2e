package io.orcastrike.plugin;

import java.io.IOException;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/** Compiles the project's load test and shows the planned load, without generating it. */
@Mojo(name = "check", requiresDependencyResolution = ResolutionScope.RUNTIME, threadSafe = true)
@Execute(phase = LifecyclePhase.COMPILE)
public final class CheckMojo extends OrcaMojo {
  /** Whether to run each scenario once and print every step. */
  @Parameter(property = "orca.once")
  private @Nullable String once;

  /** The folder or result.json of the run that {@code iteration} refers to. */
  @Parameter(property = "orca.from")
  private @Nullable String from;

  /** An iteration of that run to repeat, such as {@code buyers:48213}. */
  @Parameter(property = "orca.iteration")
  private @Nullable String iteration;

  /** Called by Maven. */
  public CheckMojo() {}

  @Override
  void run()
      throws MojoExecutionException, MojoFailureException, IOException, InterruptedException {
    int exitCode =
        orca("check", compiledTest())
            .option("--once", once)
            .option("--from", from)
            .option("--iteration", iteration)
            .run();
    if (exitCode != 0) {
      throw new MojoFailureException(
          "The check failed with exit code %s. See Orca's output above.".formatted(exitCode));
    }
  }
}
