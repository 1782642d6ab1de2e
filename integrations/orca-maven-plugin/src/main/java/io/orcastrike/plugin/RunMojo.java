package io.orcastrike.plugin;

import java.io.IOException;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/** Compiles the project's load test and runs it on this machine. */
@Mojo(name = "run", requiresDependencyResolution = ResolutionScope.RUNTIME, threadSafe = true)
@Execute(phase = LifecyclePhase.COMPILE)
public final class RunMojo extends LoadMojo {
  /** The number of drones in the forked JVM. */
  @Parameter(property = "orca.drones")
  private @Nullable String drones;

  /** Called by Maven. */
  public RunMojo() {}

  @Override
  OrcaProcess process() throws MojoExecutionException, IOException {
    return orca("run", compiledTest()).option("--drones", drones);
  }
}
