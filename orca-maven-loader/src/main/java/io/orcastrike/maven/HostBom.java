package io.orcastrike.maven;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.maven.model.Model;
import org.apache.maven.model.io.DefaultModelReader;
import org.apache.maven.model.io.DefaultModelWriter;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.repository.WorkspaceReader;
import org.eclipse.aether.repository.WorkspaceRepository;
import org.jspecify.annotations.Nullable;

/**
 * Supplies {@code orca-bom} in whichever version a POM imports it, so that no repository needs to
 * have it. The resolver reads POMs only from files, so these are temporary files.
 *
 * <p>Safe for use by many threads.
 */
final class HostBom implements WorkspaceReader, AutoCloseable {
  private static final String GROUP = "io.orcastrike";
  private static final String ARTIFACT = "orca-bom";

  private final WorkspaceRepository repository = new WorkspaceRepository("orca");
  private final Map<String, Path> byVersion = new HashMap<>();
  private boolean closed;

  @Override
  public WorkspaceRepository getRepository() {
    return repository;
  }

  @Override
  public List<String> findVersions(Artifact artifact) {
    return isBom(artifact) ? List.of(artifact.getVersion()) : List.of();
  }

  @Override
  public synchronized @Nullable File findArtifact(Artifact artifact) {
    return isBom(artifact) && !closed
        ? byVersion.computeIfAbsent(artifact.getVersion(), HostBom::write).toFile()
        : null;
  }

  private static boolean isBom(Artifact artifact) {
    return artifact.getGroupId().equals(GROUP)
        && artifact.getArtifactId().equals(ARTIFACT)
        && artifact.getExtension().equals("pom");
  }

  private static Path write(String version) {
    try (InputStream own = HostBom.class.getResourceAsStream("bom/pom.xml")) {
      Model source = new DefaultModelReader().read(Objects.requireNonNull(own), Map.of());
      Model bom = new Model();
      bom.setModelVersion(source.getModelVersion());
      bom.setGroupId(GROUP);
      bom.setArtifactId(ARTIFACT);
      bom.setVersion(version);
      bom.setPackaging("pom");
      bom.setDependencyManagement(source.getDependencyManagement());
      Path file = Files.createTempFile(ARTIFACT, ".pom");
      new DefaultModelWriter().write(file.toFile(), Map.of(), bom);
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary file for " + ARTIFACT, e);
    }
  }

  /** Deletes the files. One that cannot be deleted is left behind. */
  @Override
  public synchronized void close() {
    closed = true;
    byVersion.values().forEach(file -> file.toFile().delete());
  }
}
