package io.orcastrike.maven;

import io.orcastrike.core.internal.loader.HostLibrary;
import io.orcastrike.spi.TestNotFoundException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.collection.DependencyCollectionContext;
import org.eclipse.aether.collection.DependencySelector;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.util.artifact.JavaScopes;

/**
 * Leaves out the dependencies that the host provides, and remembers the versions that were asked
 * for.
 *
 * <p>Safe for use by many threads.
 */
final class HostDependencies implements DependencySelector {
  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();

  private record Request(HostLibrary library, String version) {}

  static Optional<HostLibrary> find(String group, String artifact) {
    return HostLibrary.provided().stream()
        .filter(each -> each.group().equals(group) && each.artifact().equals(artifact))
        .findFirst();
  }

  @Override
  public boolean selectDependency(Dependency dependency) {
    return !add(dependency);
  }

  @Override
  public DependencySelector deriveChildSelector(DependencyCollectionContext context) {
    return this;
  }

  /**
   * Tells whether the host provides a dependency. If so, remembers its version, unless only unit
   * tests use it.
   */
  boolean add(Dependency dependency) {
    Artifact artifact = dependency.getArtifact();
    Optional<HostLibrary> library = find(artifact.getGroupId(), artifact.getArtifactId());
    if (!dependency.getScope().equals(JavaScopes.TEST)) {
      library.ifPresent(each -> requests.add(new Request(each, artifact.getBaseVersion())));
    }
    return library.isPresent();
  }

  /** Refuses a test if it or one of its libraries depends on a newer Orca than the host's. */
  void requireSupported(String test) throws TestNotFoundException {
    for (Request request : requests) {
      request.library().requireSupported(request.version(), test);
    }
  }
}
