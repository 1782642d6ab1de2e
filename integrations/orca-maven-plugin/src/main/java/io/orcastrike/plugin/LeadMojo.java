package io.orcastrike.plugin;

import java.io.File;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.maven.RepositoryUtils;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.DistributionManagement;
import org.apache.maven.model.Repository;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.ArtifactTypeRegistry;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.collection.DependencyCollectionException;
import org.eclipse.aether.graph.DependencyNode;
import org.jspecify.annotations.Nullable;

/** Runs the deployed version of the project's load test on a swarm. */
@Mojo(name = "lead", threadSafe = true)
@Execute(phase = LifecyclePhase.VALIDATE) // selects the toolchain
public final class LeadMojo extends LoadMojo {
  /** The swarm's transport, such as {@code redis://redis:6379}. Default: {@code ORCA_ON}. */
  @Parameter(property = "orca.on")
  private @Nullable String on;

  /** The number of drones to wait for. */
  @Parameter(property = "orca.quorum")
  private @Nullable String quorum;

  /** Called by Maven. */
  public LeadMojo() {}

  @Override
  OrcaProcess process() throws MojoExecutionException {
    warnOfOtherVersions();
    String coordinates =
        String.join(":", project.getGroupId(), project.getArtifactId(), project.getVersion());
    MavenExecutionRequest request = session.getRequest();
    File settings = request.getUserSettingsFile();
    OrcaProcess process =
        orca("lead", coordinates)
            .variable("ORCA_ON", on) // may contain a password, so not in the process list
            .option("--quorum", quorum)
            .option("--settings", settings != null && settings.isFile() ? settings : null)
            .option("--local-repository", request.getLocalRepositoryPath())
            .flag("--offline", request.isOffline())
            .flag("--snapshots", project.getArtifact().isSnapshot());
    repositories().forEach((id, url) -> process.option("--repository", id + "=" + url));
    Stream.of("src/main", project.getBuild().getSourceDirectory(), "pom.xml")
        .forEach(source -> process.option("--sources", source));
    return process;
  }

  /**
   * A test-scoped, provided or optional dependency can decide the version of a library, but drones
   * do not see it.
   */
  private void warnOfOtherVersions() throws MojoExecutionException {
    Map<String, String> tested = versions(_ -> true);
    versions(
            dependency ->
                !dependency.isOptional() && dependency.getScope().matches("compile|runtime"))
        .forEach(
            (library, version) -> {
              String own = tested.getOrDefault(library, version);
              if (!own.equals(version)) {
                getLog()
                    .warn(
                        "This build uses %s:%s because of a test-scoped, provided or optional dependency, but drones will use %s. Declare the version that you want in the POM."
                            .formatted(library, own, version));
              }
            });
  }

  /** Returns the versions that Maven chooses for some of the project's dependencies, by library. */
  private Map<String, String> versions(Predicate<Dependency> selected)
      throws MojoExecutionException {
    ArtifactTypeRegistry types = session.getRepositorySession().getArtifactTypeRegistry();
    CollectRequest request =
        new CollectRequest().setRepositories(project.getRemoteProjectRepositories());
    project.getDependencies().stream()
        .filter(selected)
        .forEach(each -> request.addDependency(RepositoryUtils.toDependency(each, types)));
    Stream.ofNullable(project.getDependencyManagement())
        .flatMap(management -> management.getDependencies().stream())
        .forEach(each -> request.addManagedDependency(RepositoryUtils.toDependency(each, types)));
    Map<String, String> versions = new LinkedHashMap<>();
    try {
      addVersions(
          repositorySystem.collectDependencies(session.getRepositorySession(), request).getRoot(),
          versions);
    } catch (DependencyCollectionException e) {
      throw new MojoExecutionException(
          "Cannot resolve the test's dependencies: " + e.getMessage(), e);
    }
    return versions;
  }

  private static void addVersions(DependencyNode parent, Map<String, String> versions) {
    for (DependencyNode node : parent.getChildren()) {
      Artifact library = node.getArtifact();
      versions.put(library.getGroupId() + ":" + library.getArtifactId(), library.getVersion());
      addVersions(node, versions);
    }
  }

  /** Returns the URLs of the repositories of the test and its dependencies, by id. */
  private Map<String, String> repositories() {
    List<Repository> all = new ArrayList<>(project.getRepositories());
    DistributionManagement deployment = project.getDistributionManagement();
    if (deployment != null) {
      all.add(0, deployment.getRepository());
      if (project.getArtifact().isSnapshot()) {
        all.add(0, deployment.getSnapshotRepository());
      }
    }
    Map<String, String> urls = new LinkedHashMap<>();
    for (Repository repository : all) {
      if (repository != null && !repository.getId().equals("central")) {
        urls.putIfAbsent(repository.getId(), RepositoryUrls.toUri(repository.getUrl()));
      }
    }
    return urls;
  }
}
