package io.orcastrike.maven;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.aether.AbstractRepositoryListener;
import org.eclipse.aether.RepositoryEvent;

/**
 * Collects the failures to ask a repository for the newest build of a snapshot, after which the
 * resolver silently goes on with that repository's previous answer.
 *
 * <p>Safe for use by many threads.
 */
final class FailedUpdates extends AbstractRepositoryListener {
  private final Queue<RepositoryEvent> events = new ConcurrentLinkedQueue<>();

  @Override
  public void metadataResolved(RepositoryEvent event) {
    if (event.getException() != null
        && event.getFile() != null
        && event.getMetadata().getVersion().endsWith("SNAPSHOT")) {
      events.add(event);
    }
  }

  List<RepositoryEvent> all() {
    return List.copyOf(events);
  }
}
