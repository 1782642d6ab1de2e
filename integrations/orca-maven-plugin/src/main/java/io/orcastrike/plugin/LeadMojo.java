package io.orcastrike.plugin;

import java.io.File;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.model.DistributionManagement;
import org.apache.maven.model.Repository;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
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
