package io.orcastrike.maven;

import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spi.TestNotFoundException.Setting;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositoryEvent;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.ArtifactType;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.collection.DependencyCollectionException;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.metadata.Metadata;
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
import org.eclipse.aether.util.listener.ChainedRepositoryListener;
import org.eclipse.aether.util.repository.SimpleArtifactDescriptorPolicy;

/**
 * Resolves a test or a list of libraries to the files of their class path.
 *
 * <p>Used by one thread.
 */
final class ArtifactResolver {
  private final HostDependencies ofHost = new HostDependencies();
  private final FailedUpdates failedUpdates = new FailedUpdates();
  private final String wanted;
  private final MavenLoaderSettings options;
  private final Repositories repositories;
  private final DownloadProgress progress;
  private final RepositorySystem system;
  private final DefaultRepositorySystemSession session;

  ArtifactResolver(
      String wanted,
      MavenLoaderSettings options,
      Repositories repositories,
      HostBom bom,
      DownloadProgress progress) {
    this.wanted = wanted;
    this.options = options;
    this.repositories = repositories;
    this.progress = progress;
    this.system = repositories.system();
    this.session = new DefaultRepositorySystemSession(repositories.session());
    session.setWorkspaceReader(bom);
    session.setRepositoryListener(
        new ChainedRepositoryListener(session.getRepositoryListener(), failedUpdates));
    // Ours is first, to see the dependencies that Maven's leaves out, such as provided ones.
    session.setDependencySelector(
        new AndDependencySelector(ofHost, session.getDependencySelector()));
  }

  static boolean isProvidedByHost(Coordinates library) {
    return HostDependencies.find(library.group(), library.artifact()).isPresent();
  }

  static String text(List<Coordinates> wanted) {
    return wanted.stream().map(Coordinates::withoutClass).collect(Collectors.joining(", "));
  }

  /** Resolves a test as Maven does for the test's own project, with its managed versions. */
  Resolved test(Coordinates coordinates) throws TestNotFoundException {
    VersionResult version = version(artifact(coordinates, coordinates.version()));
    requireCurrentSnapshots();
    Artifact test = artifact(coordinates, version.getVersion());
    ArtifactDescriptorResult description = describe(test, version);
    description.getDependencies().forEach(ofHost::add);
    List<Dependency> needed =
        description.getDependencies().stream()
            .filter(each -> !each.isOptional() && ClassPath.atRunTime(each))
            .toList();
    DependencyNode root =
        collect(
            new CollectRequest(needed, description.getManagedDependencies(), repositories.all())
                .setRootArtifact(test));
    // Drones ask for an exact build, and compare its libraries with the leader's.
    if (coordinates.timestamp().isEmpty()) {
      requireCurrentSnapshots();
    }
    List<Path> files = new ArrayList<>();
    List<LockedFile> lock = new ArrayList<>();
    for (ArtifactResult result : fetch(root)) {
      LocalArtifact file = LocalArtifact.of(result.getArtifact());
      files.add(file.path());
      lock.add(file.locked());
    }
    return new Resolved(version.getVersion(), files, lock);
  }

  /** Resolves libraries as Maven does for a project that depends on all of them. */
  List<Path> libraries(List<Coordinates> libraries) throws TestNotFoundException {
    Map<String, Dependency> needed = new LinkedHashMap<>(); // as in a POM, the last duplicate wins
    for (Coordinates each : libraries) {
      needed.put(
          each.group() + ":" + each.artifact(),
          new Dependency(artifact(each, each.version()), "compile"));
    }
    DependencyNode root =
        collect(new CollectRequest(List.copyOf(needed.values()), List.of(), repositories.all()));
    requireCurrentSnapshots();
    List<Path> files = new ArrayList<>();
    for (ArtifactResult result : fetch(root)) {
      files.add(LocalArtifact.of(result.getArtifact()).path());
    }
    return files;
  }

  /** The type marks the artifact as part of the class path. */
  private Artifact artifact(Coordinates of, String version) {
    ArtifactType jar = session.getArtifactTypeRegistry().get("jar");
    return new DefaultArtifact(of.group(), of.artifact(), null, null, version, jar);
  }

  /** Resolves the newest build of a snapshot once, so that POM and jar match. */
  private VersionResult version(Artifact artifact) throws TestNotFoundException {
    try {
      return system.resolveVersion(
          session, new VersionRequest(artifact, repositories.all(), "test"));
    } catch (VersionResolutionException e) {
      throw new RepositoryErrors(List.of(e), repositories)
          .toException(wanted + " cannot be found", repositories.described());
    }
  }

  /**
   * Rejects any snapshot so far whose build is from a repository that could not be asked for a
   * newer one. A failure does not matter if another repository, or the local one, has a later
   * build.
   */
  private void requireCurrentSnapshots() throws TestNotFoundException {
    for (RepositoryEvent failure : failedUpdates.all()) {
      Metadata of = failure.getMetadata();
      Artifact snapshot =
          new DefaultArtifact(of.getGroupId(), of.getArtifactId(), "pom", of.getVersion());
      VersionResult used = version(snapshot); // a session asks each repository only once
      String name = String.join(":", of.getGroupId(), of.getArtifactId(), of.getVersion());
      if (used.getRepository() == null) {
        Optional<String> copied = buildCopiedByMaven(snapshot);
        if (copied.isPresent() && !session.isOffline()) {
          throw new RepositoryErrors(failedUpdates.of(of), repositories)
              .toStaleSnapshot(name, copied.get());
        }
      } else if (used.getRepository().getId().equals(failure.getRepository().getId())) {
        throw new RepositoryErrors(failure.getExceptions(), repositories)
            .toStaleSnapshot(name, used.getVersion());
      }
    }
  }

  /**
   * Maven copies each build that it downloads to a name without the timestamp. If no repository
   * lists a build, the resolver takes that copy for a locally installed one.
   */
  private Optional<String> buildCopiedByMaven(Artifact pom) {
    File copy = session.getLocalRepositoryManager().getAbsolutePathForLocalArtifact(pom).toFile();
    Pattern build =
        Pattern.compile(Pattern.quote(pom.getArtifactId()) + "-(.*\\d{8}\\.\\d{6}-\\d+)\\.pom");
    return Optional.of(copy).filter(File::isFile).map(File::getParentFile).map(File::list).stream()
        .flatMap(Arrays::stream)
        .map(build::matcher)
        .filter(Matcher::matches)
        .map(name -> name.group(1))
        .max(Comparator.naturalOrder());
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
      if (test.isSnapshot()
          && repositories.all().stream().noneMatch(each -> each.getPolicy(true).isEnabled())) {
        throw TestNotFoundException.of(
                wanted + " cannot be found",
                repositories.described(),
                "no repository with snapshots is configured",
                RepositoryError.Kind.MISSING.remedy)
            .withSetting(Setting.REPOSITORIES);
      }
      List<Throwable> thrown = new ArrayList<>(version.getExceptions());
      thrown.add(e);
      throw new RepositoryErrors(thrown, repositories)
          .toException(
              e.getCause() instanceof ArtifactResolutionException
                  ? wanted + " cannot be found"
                  : "cannot read the POM of %s: %s".formatted(wanted, RepositoryError.innermost(e)),
              repositories.described());
    }
    if (!result.getRelocations().isEmpty()) {
      String moved = LocalArtifact.name(result.getArtifact());
      throw TestNotFoundException.of(
          "%s has been relocated to %s".formatted(wanted, moved),
          "its POM",
          "the project was renamed",
          moved);
    }
    return result;
  }

  private DependencyNode collect(CollectRequest request) throws TestNotFoundException {
    try {
      return system.collectDependencies(session, request.setRequestContext("test")).getRoot();
    } catch (DependencyCollectionException e) {
      String from = request.getRootArtifact() == null ? "" : wanted + " -> ";
      throw new RepositoryErrors(List.of(e), repositories)
          .toException(
              "cannot resolve the dependencies of %s: %s%s"
                  .formatted(wanted, from, ClassPath.path(e)),
              RepositoryError.innermost(e));
    }
  }

  private void requireReleases(DependencyNode root, ClassPath classPath)
      throws TestNotFoundException {
    for (DependencyNode each : classPath.nodes()) {
      if (!options.snapshots() && each.getArtifact().isSnapshot()) {
        throw snapshotRefused(
            wanted + " depends on a snapshot", ClassPath.path(root, each.getArtifact()));
      }
    }
  }

  static TestNotFoundException snapshotRefused(String what, String where) {
    return TestNotFoundException.of(
            what + ", and snapshots are not allowed",
            where,
            "snapshots change with every build, so they must be enabled explicitly",
            "allow snapshots (--snapshots), here and on every drone, or use a release")
        .withSetting(Setting.SNAPSHOTS);
  }

  /** Fetches the test's jar, if the root is a test, and then its class path. */
  private List<ArtifactResult> fetch(DependencyNode root) throws TestNotFoundException {
    Artifact test = root.getArtifact();
    ClassPath classPath = ClassPath.of(root);
    ofHost.requireSupported(wanted);
    requireReleases(root, classPath);
    List<ArtifactRequest> requests =
        Stream.concat(
                Stream.ofNullable(test)
                    .map(jar -> new ArtifactRequest(jar, repositories.all(), "test")),
                classPath.nodes().stream().map(ArtifactRequest::new))
            .toList();
    progress.expect(requests.size());
    try {
      List<ArtifactResult> results = system.resolveArtifacts(session, requests);
      progress.end();
      return results;
    } catch (ArtifactResolutionException e) {
      Artifact missing =
          e.getResults().stream()
              .filter(result -> !result.isResolved())
              .map(result -> result.getRequest().getArtifact())
              .findFirst()
              .orElse(requests.getFirst().getArtifact());
      RepositoryErrors answers = new RepositoryErrors(List.of(e), repositories);
      if (test == null) {
        throw answers.toException(
            ClassPath.path(root, missing) + " cannot be found", repositories.described());
      }
      throw missing.equals(test)
          ? answers.toException(
              "%s has a POM but no jar".formatted(wanted),
              repositories.described(),
              "a parent POM or BOM (packaging pom), or an incomplete deployment")
          : answers.toException(
              "a dependency of %s cannot be found: %s"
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
