package io.orcastrike.plugin;

import java.io.IOException;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/** Compiles the project's load test and shows the planned load, without generating it. */
@Mojo(name = "check", requiresDependencyResolution = ResolutionScope.RUNTIME, threadSafe = true)
@Execute(phase = LifecyclePhase.COMPILE)
public final class CheckMojo extends OrcaMojo {
  /** Whether to run each scenario once and print every step. */
  @Parameter(property = "orca.once", defaultValue = "false")
  private boolean once;

  /** Called by Maven. */
  public CheckMojo() {}

  @Override
  void run()
      throws MojoExecutionException, MojoFailureException, IOException, InterruptedException {
    int exitCode = orca("check", compiledTest()).flag("--once", once).run();
    if (exitCode != 0) {
      throw new MojoFailureException(
          "The check failed with exit code %s. See Orca's output above.".formatted(exitCode));
    }
  }
}
