package io.orcastrike.maven;

import java.util.List;
import java.util.stream.Stream;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.metadata.Metadata;
import org.eclipse.aether.repository.LocalArtifactRegistration;
import org.eclipse.aether.repository.LocalArtifactRequest;
import org.eclipse.aether.repository.LocalArtifactResult;
import org.eclipse.aether.repository.LocalMetadataRegistration;
import org.eclipse.aether.repository.LocalMetadataRequest;
import org.eclipse.aether.repository.LocalMetadataResult;
import org.eclipse.aether.repository.LocalRepository;
import org.eclipse.aether.repository.LocalRepositoryManager;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.util.StringDigestUtil;

/**
 * A local repository that recognizes Maven's downloads. Maven 3.10 records a file's origin as the
 * repository's id and a hash of its URL. The resolver that MIMA brings looks only for the id, so it
 * would need the network for each such file.
 *
 * <p>Safe for use by many threads.
 */
record SharedLocalRepository(LocalRepositoryManager files) implements LocalRepositoryManager {
  @Override
  public LocalArtifactResult find(RepositorySystemSession session, LocalArtifactRequest request) {
    LocalArtifactResult found = files.find(session, request);
    if (found.isAvailable() || found.getFile() == null) {
      return found;
    }
    for (RemoteRepository origin : request.getRepositories()) {
      var byMaven =
          new LocalArtifactRequest(request.getArtifact(), asRecorded(origin), request.getContext());
      if (files.find(session, byMaven).isAvailable()) {
        return found.setAvailable(true).setRepository(origin);
      }
    }
    return found;
  }

  @Override
  public LocalMetadataResult find(RepositorySystemSession session, LocalMetadataRequest request) {
    return files.find(session, request);
  }

  @Override
  public void add(RepositorySystemSession session, LocalArtifactRegistration request) {
    files.add(session, request);
  }

  @Override
  public void add(RepositorySystemSession session, LocalMetadataRegistration request) {
    files.add(session, request);
  }

  @Override
  public LocalRepository getRepository() {
    return files.getRepository();
  }

  @Override
  public String getPathForLocalArtifact(Artifact artifact) {
    return files.getPathForLocalArtifact(artifact);
  }

  @Override
  public String getPathForRemoteArtifact(Artifact artifact, RemoteRepository from, String context) {
    return files.getPathForRemoteArtifact(artifact, from, context);
  }

  @Override
  public String getPathForLocalMetadata(Metadata metadata) {
    return files.getPathForLocalMetadata(metadata);
  }

  @Override
  public String getPathForRemoteMetadata(Metadata metadata, RemoteRepository from, String context) {
    return files.getPathForRemoteMetadata(metadata, from, context);
  }

  /** Returns a repository under Maven's names for it. A final slash in the URL changes the hash. */
  private static List<RemoteRepository> asRecorded(RemoteRepository origin) {
    String url = origin.getUrl().replaceFirst("/$", "");
    return Stream.of(url, url + "/")
        .map(each -> origin.getId() + "-" + StringDigestUtil.sha1(each))
        .map(name -> new RemoteRepository.Builder(origin).setId(name).build())
        .toList();
  }
}
