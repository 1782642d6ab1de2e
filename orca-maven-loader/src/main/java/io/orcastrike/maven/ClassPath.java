package io.orcastrike.maven;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.ArtifactProperties;
import org.eclipse.aether.collection.DependencyCollectionException;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.util.artifact.ArtifactIdUtils;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.graph.visitor.PreorderDependencyNodeConsumerVisitor;

/**
 * The libraries of a test that belong on its class path, in Maven's order, and their dependency
 * paths.
 */
record ClassPath(List<DependencyNode> nodes) {
  private static final Set<String> SCOPES = Set.of(JavaScopes.COMPILE, JavaScopes.RUNTIME, "");

  static ClassPath of(DependencyNode root) {
    List<DependencyNode> all = new ArrayList<>();
    root.accept(new PreorderDependencyNodeConsumerVisitor(all::add));
    return new ClassPath(
        all.stream()
            .filter(node -> node.getDependency() != null && atRunTime(node.getDependency()))
            .filter(node -> isForClassPath(node.getArtifact()))
            .toList());
  }

  static boolean atRunTime(Dependency dependency) {
    return SCOPES.contains(dependency.getScope());
  }

  /** Excludes dependencies of type pom, and archives. */
  private static boolean isForClassPath(Artifact artifact) {
    return Boolean.parseBoolean(
        artifact.getProperty(ArtifactProperties.CONSTITUTES_BUILD_PATH, "false"));
  }

  /** Formats the dependency path from the test to a library, as in {@code test -> a -> library}. */
  static String path(DependencyNode root, Artifact library) {
    List<String> names = new ArrayList<>();
    // A list of libraries has no artifact at its root.
    for (DependencyNode top : root.getArtifact() == null ? root.getChildren() : List.of(root)) {
      if (find(top, library, names)) {
        break;
      }
    }
    return String.join(" -> ", names.isEmpty() ? List.of(LocalArtifact.name(library)) : names);
  }

  private static boolean find(DependencyNode node, Artifact library, List<String> names) {
    names.add(LocalArtifact.name(node.getArtifact()));
    if (ArtifactIdUtils.equalsId(node.getArtifact(), library)) {
      return true;
    }
    for (DependencyNode child : node.getChildren()) {
      if (find(child, library, names)) {
        return true;
      }
    }
    names.remove(names.size() - 1);
    return false;
  }

  /** Returns the path to the dependency that failed. Only the exception's message has it. */
  static String path(DependencyCollectionException thrown) {
    return String.valueOf(thrown.getMessage())
        .replaceFirst("(?s).*Failed to collect dependencies at ", "")
        .replaceAll(":jar:", ":");
  }
}
