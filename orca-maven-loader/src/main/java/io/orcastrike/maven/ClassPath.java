package io.orcastrike.maven;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.ArtifactProperties;
import org.eclipse.aether.collection.DependencyCollectionException;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.util.artifact.ArtifactIdUtils;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.graph.visitor.PathRecordingDependencyVisitor;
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
    var paths =
        new PathRecordingDependencyVisitor(
            (node, _) ->
                node.getArtifact() != null
                    && ArtifactIdUtils.equalsId(node.getArtifact(), library));
    root.accept(paths);
    if (paths.getPaths().isEmpty()) {
      return LocalArtifact.name(library);
    }
    return paths.getPaths().getFirst().stream()
        .map(DependencyNode::getArtifact)
        .filter(Objects::nonNull) // a list of libraries has no artifact at its root
        .map(LocalArtifact::name)
        .collect(Collectors.joining(" -> "));
  }

  /** Returns the path to the dependency that failed. Only the exception's message has it. */
  static String path(DependencyCollectionException thrown) {
    return String.valueOf(thrown.getMessage())
        .replaceFirst("(?s).*Failed to collect dependencies at ", "")
        .replaceAll(":jar:", ":");
  }
}
