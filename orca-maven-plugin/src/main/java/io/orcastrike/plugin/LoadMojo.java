package io.orcastrike.plugin;

import java.io.File;
import java.io.IOException;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** A goal that generates load and fails the build unless the run passed. */
@SuppressWarnings("NullAway.Init") // Maven injects the fields
abstract class LoadMojo extends OrcaMojo {
  /** The folder for the result files. */
  @Parameter(property = "orca.out", defaultValue = "${project.build.directory}/orca")
  private File out;

  /** A folder of earlier results. The build fails if this run is worse. */
  @Parameter(property = "orca.baseline")
  private @Nullable File baseline;

  abstract OrcaProcess process() throws MojoExecutionException, IOException;

  @Override
  final void run()
      throws MojoExecutionException, MojoFailureException, IOException, InterruptedException {
    ResultFile result = new ResultFile(out.toPath());
    int exitCode = process().option("--out", out).option("--baseline", baseline).run();
    Optional<String> failure = result.failure(exitCode);
    if (failure.isPresent()) {
      throw new MojoFailureException(failure.get());
    }
  }
}
