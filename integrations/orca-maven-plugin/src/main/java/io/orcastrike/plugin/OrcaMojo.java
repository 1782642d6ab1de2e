package io.orcastrike.plugin;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.inject.Inject;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.Toolchain;
import org.apache.maven.toolchain.ToolchainManager;
import org.codehaus.plexus.util.cli.CommandLineUtils;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.jspecify.annotations.Nullable;

/** What all goals share: the test's parameters, and the JVM that runs the command line. */
@SuppressWarnings("NullAway.Init") // Maven injects the fields
abstract class OrcaMojo extends AbstractMojo {

  /** The load test's class. Required only if the project contains several. */
  @Parameter(property = "orca.test")
  private @Nullable String test;

  /**
   * The load test's parameters. {@code -Dorca.param.NAME=VALUE} or the variable {@code
   * ORCA_PARAM_NAME} adds or overrides one.
   */
  @Parameter private Map<String, @Nullable String> parameters = Map.of();

  /** The factor by which every workload is scaled. */
  @Parameter(property = "orca.scale")
  private @Nullable String scale;

  /** The workloads and scenarios to run, separated by commas; all by default. */
  @Parameter(property = "orca.only")
  private List<String> only = List.of();

  /** Further options for the command line, separated by spaces. */
  @Parameter(property = "orca.args")
  private @Nullable String args;

  /** Options for the forked JVM, separated by spaces. */
  @Parameter(property = "orca.jvmArgs")
  private @Nullable String jvmArgs;

  /** Whether to skip this goal. */
  @Parameter(property = "orca.skip", defaultValue = "false")
  private boolean skip;

  @Parameter(defaultValue = "${project}", readonly = true)
  MavenProject project;

  @Parameter(defaultValue = "${session}", readonly = true)
  MavenSession session;

  @Parameter(defaultValue = "${mojoExecution}", readonly = true)
  MojoExecution execution;

  @Parameter(defaultValue = "${plugin.version}", readonly = true)
  private String version;

  @Inject RepositorySystem repositorySystem;
  @Inject private ToolchainManager toolchains;

  @Override
  public final void execute() throws MojoExecutionException, MojoFailureException {
    if (skip || project.getPackaging().equals("pom")) {
      getLog().info("Skipping the load test");
      return;
    }
    try {
      run();
    } catch (IOException e) {
      throw new MojoExecutionException("Cannot run the load test: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MojoExecutionException("Interrupted while running the load test", e);
    }
  }

  abstract void run()
      throws MojoExecutionException, MojoFailureException, IOException, InterruptedException;

  /** Writes the project's class path to a file that the command line accepts as a test. */
  final String compiledTest() throws MojoExecutionException, IOException {
    if (!Files.isDirectory(Path.of(project.getBuild().getOutputDirectory()))) {
      throw new MojoExecutionException(
          project.getArtifactId() + " has no classes. A load test belongs in src/main/java.");
    }
    try {
      Path file = Path.of(project.getBuild().getDirectory(), "orca.classpath");
      return Files.write(
              file,
              project.getRuntimeClasspathElements().stream()
                  .filter(entry -> new File(entry).exists())
                  .toList())
          .toString();
    } catch (DependencyResolutionRequiredException e) {
      throw new MojoExecutionException(e.getMessage(), e);
    }
  }

  /**
   * Returns the command line's process for a command.
   *
   * @param address a class path file or coordinates
   */
  final OrcaProcess orca(String command, String address) throws MojoExecutionException {
    List<String> words = new ArrayList<>();
    words.add(java());
    // The same options as in the launcher, where they are explained.
    words.addAll(
        List.of(
            "--enable-native-access=ALL-UNNAMED",
            "-XX:MetaspaceSize=128m",
            "-XX:-OmitStackTraceInFastThrow",
            "-Dsun.misc.unsafe.memory.access=allow"));
    words.addAll(split("jvmArgs", jvmArgs));
    words.addAll(List.of("-cp", commandLineClassPath(), "io.orcastrike.cli.Main", command));
    words.add(test == null || test.isEmpty() ? address : address + "#" + test);
    words.addAll(split("args", args));
    OrcaProcess process =
        new OrcaProcess(words, project.getBasedir(), session.getRequest().isInteractiveMode());
    GoalSettings settings = settings();
    settings.warnings(System.getenv()).forEach(getLog()::warn);
    settings.variables().forEach(process::variable);
    process.keep(settings.overridingVariables(System.getenv()));
    process.keep(settings.respelled());
    process.option("--scale", scale);
    only.forEach(name -> process.option("--only", name));
    return process.parameters(
        new TestParameters(
            parameters,
            project.getProperties(),
            session.getSystemProperties(),
            session.getUserProperties()));
  }

  final GoalSettings settings() {
    return GoalSettings.of(execution, project.getProperties(), session);
  }

  private static List<String> split(String name, @Nullable String options)
      throws MojoExecutionException {
    try {
      return List.of(CommandLineUtils.translateCommandline(options));
    } catch (Exception e) {
      throw new MojoExecutionException("Invalid %s: %s".formatted(name, e.getMessage()), e);
    }
  }

  private String java() {
    Toolchain toolchain = toolchains.getToolchainFromBuildContext("jdk", session);
    String java = toolchain == null ? null : toolchain.findTool("java");
    return java != null ? java : Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  private String commandLineClassPath() throws MojoExecutionException {
    Dependency cli =
        new Dependency(new DefaultArtifact("io.orcastrike:orca-cli:" + version), "runtime");
    return String.join(
        File.pathSeparator, resolve("Orca's command line", new CollectRequest().setRoot(cli)));
  }

  /** Returns the files of dependencies and of what they need, from the plugin repositories. */
  final List<String> resolve(String what, CollectRequest request) throws MojoExecutionException {
    request.setRepositories(project.getRemotePluginRepositories());
    try {
      return repositorySystem
          .resolveDependencies(session.getRepositorySession(), new DependencyRequest(request, null))
          .getArtifactResults()
          .stream()
          .map(result -> result.getArtifact().getPath().toString())
          .toList();
    } catch (DependencyResolutionException e) {
      throw new MojoExecutionException(
          "Cannot resolve %s from the plugin repositories: %s".formatted(what, e.getMessage()), e);
    }
  }
}
