package io.orcastrike.maven;

import io.orcastrike.report.LockedFile;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.collection.DependencyCollectionException;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.resolution.ArtifactDescriptorException;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.ArtifactDescriptorResult;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.VersionRequest;
import org.eclipse.aether.resolution.VersionResolutionException;
import org.eclipse.aether.resolution.VersionResult;
import org.eclipse.aether.util.graph.selector.AndDependencySelector;
import org.eclipse.aether.util.graph.selector.ExclusionDependencySelector;
import org.eclipse.aether.util.repository.SimpleArtifactDescriptorPolicy;

/**
 * Resolves coordinates to files: the exact version, its POM, its dependencies, then all jars. Any
 * coordinates after the first are treated as its dependencies.
 *
 * <p>Used by one thread.
 */
final class ArtifactResolver {
  /** The libraries that the host provides to every test class loader. */
  private static final List<Exclusion> OF_THE_HOST =
      List.of(
          new Exclusion("io.orcastrike", "orca-api", "*", "*"),
          new Exclusion("io.orcastrike", "orca-http", "*", "*"),
          new Exclusion("org.slf4j", "slf4j-api", "*", "*"));

  private final Coordinates first;
  private final List<Coordinates> others;
  private final String wanted;
  private final MavenLoaderSettings options;
  private final Repositories repositories;
  private final DownloadProgress progress;
  private final RepositorySystem system;
  private final DefaultRepositorySystemSession session;

  ArtifactResolver(
      List<Coordinates> wanted,
      MavenLoaderSettings options,
      Repositories repositories,
      DownloadProgress progress) {
    this.first = wanted.getFirst();
    this.others = wanted.subList(1, wanted.size());
    this.wanted = text(wanted);
    this.options = options;
    this.repositories = repositories;
    this.progress = progress;
    this.system = repositories.system();
    this.session = new DefaultRepositorySystemSession(repositories.session());
    session.setDependencySelector(
        new AndDependencySelector(
            session.getDependencySelector(), new ExclusionDependencySelector(OF_THE_HOST)));
  }

  static boolean isOfHost(Coordinates library) {
    return OF_THE_HOST.stream()
        .anyMatch(
            each ->
                each.getGroupId().equals(library.group())
                    && each.getArtifactId().equals(library.artifact()));
  }

  static String text(List<Coordinates> wanted) {
    return wanted.stream().map(Coordinates::withoutClass).collect(Collectors.joining(", "));
  }

  Resolved resolve() throws TestNotFoundException {
    VersionResult version = version();
    Artifact test = artifact(first, version.getVersion());
    ArtifactDescriptorResult description = describe(test, version);
    DependencyNode root = collect(test, description);
    ClassPath classPath = ClassPath.of(root);
    requireReleases(root, classPath);
    List<Path> files = new ArrayList<>();
    List<LockedFile> lock = new ArrayList<>();
    for (ArtifactResult result : fetch(test, root, classPath)) {
      LocalArtifact file = LocalArtifact.of(result.getArtifact());
      files.add(file.path());
      lock.add(file.locked());
    }
    progress.end();
    return new Resolved(version.getVersion(), files, lock);
  }

  private static Artifact artifact(Coordinates of, String version) {
    return new DefaultArtifact(of.group(), of.artifact(), "jar", version);
  }

  /** Resolves the newest build of a snapshot once, so that POM and jar match. */
  private VersionResult version() throws TestNotFoundException {
    try {
      return system.resolveVersion(
          session,
          new VersionRequest(artifact(first, first.version()), repositories.all(), "test"));
    } catch (VersionResolutionException e) {
      throw new RepositoryErrors(List.of(e))
          .trouble(wanted + " cannot be found", repositories.described());
    }
  }

  private ArtifactDescriptorResult describe(Artifact test, VersionResult version)
      throws TestNotFoundException {
    DefaultRepositorySystemSession strict = new DefaultRepositorySystemSession(session);
    strict.setArtifactDescriptorPolicy(new SimpleArtifactDescriptorPolicy(false, false));
    ArtifactDescriptorResult result;
    try {
      result =
          system.readArtifactDescriptor(
              strict, new ArtifactDescriptorRequest(test, repositories.all(), "test"));
    } catch (ArtifactDescriptorException e) {
      List<Throwable> thrown = new ArrayList<>(version.getExceptions());
      thrown.add(e);
      throw new RepositoryErrors(thrown)
          .trouble(
              e.getCause() instanceof ArtifactResolutionException
                  ? wanted + " cannot be found"
                  : "the POM of %s cannot be read: %s"
                      .formatted(wanted, RepositoryError.innermost(e)),
              repositories.described());
    }
    if (!result.getRelocations().isEmpty()) {
      String moved = LocalArtifact.name(result.getArtifact());
      throw TestNotFoundException.of(
          "%s has moved to %s".formatted(wanted, moved),
          "its POM",
          "the project was renamed",
          moved);
    }
    return result;
  }

  /** Collects dependencies as Maven does for the test's own project, with managed versions. */
  private DependencyNode collect(Artifact test, ArtifactDescriptorResult description)
      throws TestNotFoundException {
    List<Dependency> needed =
        Stream.concat(
                others.stream()
                    .map(each -> new Dependency(artifact(each, each.version()), "compile")),
                description.getDependencies().stream()
                    .filter(each -> !each.isOptional() && ClassPath.atRunTime(each)))
            .toList();
    CollectRequest request =
        new CollectRequest(needed, description.getManagedDependencies(), repositories.all())
            .setRootArtifact(test)
            .setRequestContext("test");
    try {
      return system.collectDependencies(session, request).getRoot();
    } catch (DependencyCollectionException e) {
      throw new RepositoryErrors(List.of(e))
          .trouble(
              "the libraries of %s cannot be found: %s -> %s"
                  .formatted(wanted, wanted, ClassPath.path(e)),
              RepositoryError.innermost(e));
    }
  }

  private void requireReleases(DependencyNode root, ClassPath classPath)
      throws TestNotFoundException {
    for (DependencyNode each : classPath.nodes()) {
      if (!options.snapshots() && each.getArtifact().isSnapshot()) {
        throw TestNotFoundException.of(
            "%s needs a snapshot, and snapshots may not be loaded here".formatted(wanted),
            ClassPath.path(root, each.getArtifact()),
            "a snapshot is another file after each build, so it must be wanted",
            "--snapshots, here and on every drone, or a release");
      }
    }
  }

  private List<ArtifactResult> fetch(Artifact test, DependencyNode root, ClassPath classPath)
      throws TestNotFoundException {
    List<ArtifactRequest> requests =
        Stream.concat(
                Stream.of(new ArtifactRequest(test, repositories.all(), "test")),
                classPath.nodes().stream().map(ArtifactRequest::new))
            .toList();
    progress.expect(requests.size());
    try {
      return system.resolveArtifacts(session, requests);
    } catch (ArtifactResolutionException e) {
      Artifact missing =
          e.getResults().stream()
              .filter(result -> !result.isResolved())
              .map(result -> result.getRequest().getArtifact())
              .findFirst()
              .orElse(test);
      RepositoryErrors answers = new RepositoryErrors(List.of(e));
      throw missing.equals(test)
          ? answers.trouble(
              "%s has a POM, and no jar".formatted(wanted),
              repositories.described(),
              "a POM for other POMs (packaging pom), or a deployment that was not completed")
          : answers.trouble(
              "a library of %s cannot be found: %s"
                  .formatted(wanted, ClassPath.path(root, missing)),
              repositories.described());
    }
  }

  /**
   * The result of resolving coordinates.
   *
   * @param version of the test; of a snapshot, with its timestamp
   * @param files in the order of the class path, the test's own jar first
   * @param lock of each file, in the same order
   */
  record Resolved(String version, List<Path> files, List<LockedFile> lock) {}
}
