package io.orcastrike.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.maven.RepositoryUtils;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.artifact.ArtifactTypeRegistry;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.jspecify.annotations.Nullable;

/** A goal that generates load and fails the build unless the run passed. */
@SuppressWarnings("NullAway.Init") // Maven injects the fields
abstract class LoadMojo extends OrcaMojo {
  /**
   * The folder for the result files, which also keeps the previous run, but no older one. Default:
   * {@code target/orca}.
   */
  @Parameter(property = "orca.out")
  private @Nullable String out;

  /**
   * The JVM to watch: its URL on this machine, its JMX port as HOST:PORT, or its process id.
   * dns+HOST:PORT watches each address of the host; one+HOST:PORT says that all lead to one JVM.
   */
  @Parameter(property = "orca.jvm")
  private @Nullable String jvm;

  /** The random seed, to repeat the choices of an earlier run. */
  @Parameter(property = "orca.seed")
  private @Nullable String seed;

  /**
   * A folder of earlier results, relative to the build's top folder, in which each module has a
   * subfolder. The build fails if this run is worse.
   */
  @Parameter(property = "orca.baseline")
  private @Nullable String baseline;

  /** Whether the run is only compared with the baseline and not stored, as for a pull request. */
  @Parameter(property = "orca.baselineReadOnly")
  private @Nullable String baselineReadOnly;

  /** Whether the run is accepted as the baseline's new level, even if it is worse. */
  @Parameter(property = "orca.baselineAccept")
  private @Nullable String baselineAccept;

  /** The parameters that may differ between the baseline's runs, separated by commas. */
  @Parameter(property = "orca.baselineIgnore")
  private @Nullable String baselineIgnore;

  /** The smallest allowance for times, CPU time and throughput, such as {@code 30%}. */
  @Parameter(property = "orca.minChange")
  private @Nullable String minChange;

  /** The smallest change of a time that counts, such as {@code 5ms}. */
  @Parameter(property = "orca.minDifference")
  private @Nullable String minDifference;

  /** The address of a sink, such as {@code chat:https://…}. Default: {@code ORCA_SINK}. */
  @Parameter(property = "orca.sink")
  private @Nullable String sink;

  @Parameter(defaultValue = "${plugin}", readonly = true)
  private PluginDescriptor descriptor;

  abstract OrcaProcess process() throws MojoExecutionException, IOException;

  @Override
  final void run()
      throws MojoExecutionException, MojoFailureException, IOException, InterruptedException {
    boolean isOfVariable = settings().overridingVariables(System.getenv()).contains("ORCA_OUT");
    Path folder =
        inModule(isOfVariable ? System.getenv("ORCA_OUT") : out)
            .orElse(Path.of(project.getBuild().getDirectory(), "orca"));
    ResultFile result = new ResultFile(folder);
    OrcaProcess process =
        process()
            .option("--out", folder)
            .option("--jvm", jvm)
            .option("--seed", seed)
            .option("--baseline", baseline)
            .option("--baseline-read-only", baselineReadOnly)
            .option("--baseline-accept", baselineAccept)
            .option("--baseline-ignore", baselineIgnore)
            .option("--min-change", minChange)
            .option("--min-difference", minDifference)
            .variable("ORCA_SINK", sink); // may contain a token, so not in the process list
    addLaunch(process, folder);
    addPlugins(process);
    int exitCode = process.run();
    Optional<String> failure = result.failure(exitCode);
    if (failure.isPresent()) {
      throw new MojoFailureException(failure.get());
    }
  }

  /** Resolves a path. As a {@code File}, an empty one would be the module's own folder. */
  private Optional<Path> inModule(@Nullable String path) {
    return Optional.ofNullable(path)
        .filter(text -> !text.isEmpty())
        .map(text -> project.getBasedir().toPath().resolve(text).normalize());
  }

  /** Makes the answer offer this plugin's commands. Maven reads a relative path from the module. */
  private void addLaunch(OrcaProcess process, Path results) {
    MavenCommands commands = MavenCommands.of(session);
    Path module = project.getBasedir().toPath();
    Path folder = results.startsWith(module) ? module.relativize(results) : results;
    process
        .variable("ORCA_LAUNCH_TOOL", "MAVEN")
        .variable("ORCA_LAUNCH_RUN", commands.command(execution.getGoal()))
        .variable("ORCA_LAUNCH_CHECK", commands.command("check"))
        .variable("ORCA_LAUNCH_FOLDER", folder.toString());
  }

  /** Passes the dependencies in this Maven plugin's declaration as Orca's plug-ins. */
  private void addPlugins(OrcaProcess process) throws MojoExecutionException, IOException {
    ArtifactTypeRegistry types = session.getRepositorySession().getArtifactTypeRegistry();
    List<Dependency> declared =
        descriptor.getPlugin().getDependencies().stream()
            .map(dependency -> RepositoryUtils.toDependency(dependency, types))
            .toList();
    if (declared.isEmpty()) {
      return;
    }
    Path folder = Files.createDirectories(Path.of(project.getBuild().getDirectory()));
    Path file = folder.resolve("orca-plugins.classpath");
    Files.write(file, resolve("the plug-ins", new CollectRequest().setDependencies(declared)));
    process
        .option("--plugins", file)
        .option("--plugins", System.getenv("ORCA_PLUGINS")); // which the option would hide
  }
}
