package io.orcastrike.maven;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.aether.AbstractRepositoryListener;
import org.eclipse.aether.RepositoryEvent;
import org.eclipse.aether.metadata.Metadata;
import org.eclipse.aether.repository.RemoteRepository;

/**
 * Collects the failures to ask a repository for the newest build of a snapshot, after which the
 * resolver silently goes on with what it has cached.
 *
 * <p>Safe for use by many threads.
 */
final class FailedUpdates extends AbstractRepositoryListener {
  private final Queue<RepositoryEvent> events = new ConcurrentLinkedQueue<>();

  @Override
  public void metadataResolved(RepositoryEvent event) {
    if (event.getException() != null
        && event.getRepository() instanceof RemoteRepository
        && event.getMetadata().getVersion().endsWith("SNAPSHOT")) {
      events.add(event);
    }
  }

  List<RepositoryEvent> all() {
    return List.copyOf(events);
  }

  /** Returns the failures of all repositories for the same snapshot. */
  List<Exception> of(Metadata snapshot) {
    return events.stream()
        .filter(each -> each.getMetadata().setPath(null).equals(snapshot.setPath(null)))
        .map(RepositoryEvent::getException)
        .toList();
  }
}
