package io.orcastrike.maven;

import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.aether.AbstractRepositoryListener;
import org.eclipse.aether.RepositoryEvent;
import org.eclipse.aether.RepositoryListener;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.TransferCancelledException;
import org.eclipse.aether.transfer.TransferEvent;
import org.eclipse.aether.transfer.TransferListener;

/**
 * Reports download progress periodically, and can cancel a download between chunks.
 *
 * <p>Safe for use by many threads.
 */
final class DownloadProgress {
  private static final long PAUSE_NANOS = Duration.ofMillis(250).toNanos();

  private final String wanted;
  private final MavenLoaderSettings options;
  private volatile boolean cancelled;

  // All below are guarded by this.
  private final Set<String> descriptions = new HashSet<>();
  private final Set<String> files = new HashSet<>();
  private int expected;
  private long bytes;
  private boolean overLimit;
  private String from = "";
  private long nextNanos;

  DownloadProgress(String wanted, MavenLoaderSettings options) {
    this.wanted = wanted;
    this.options = options;
    this.nextNanos = options.clock().nanos();
  }

  /** Cancels the download when the next chunk arrives. */
  void cancel() {
    cancelled = true;
  }

  /** Sets how many files the class path has. */
  void expect(int number) {
    update(() -> expected = number);
  }

  /** Reports the last line, if anything had to be fetched. */
  synchronized void end() {
    if (bytes > 0) {
      options.progress().accept(text());
    }
  }

  synchronized String text() {
    List<String> parts = new ArrayList<>();
    if (expected > 0) {
      parts.add(files.size() + " of " + Formats.plural(expected, "file"));
    } else if (!descriptions.isEmpty()) {
      parts.add(Formats.plural(descriptions.size(), "POM"));
    }
    parts.add(Formats.bytes(bytes) + (from.isEmpty() ? " fetched" : " from " + from));
    return wanted + ": " + String.join(", ", parts);
  }

  /** Tells whether the download was cancelled for exceeding the size limit. */
  synchronized boolean isOverLimit() {
    return overLimit;
  }

  private synchronized void update(Runnable change) {
    change.run();
    long now = options.clock().nanos();
    if (now - nextNanos >= 0 && bytes > 0 && !cancelled) {
      nextNanos = now + PAUSE_NANOS;
      options.progress().accept(text());
    }
  }

  private void arrived(RepositoryEvent event) {
    if (event.getPath() != null) {
      // The resolver may report the same file several times.
      Artifact artifact = event.getArtifact();
      Set<String> counted = artifact.getExtension().equals("pom") ? descriptions : files;
      update(() -> counted.add(event.getPath().toString()));
    }
  }

  private void transferred(TransferEvent event) throws TransferCancelledException {
    checkLimit(event.getDataLength());
    update(
        () -> {
          bytes += event.getDataLength();
          from = event.getResource().getRepositoryId();
        });
  }

  /** Throws if the download is cancelled, or the additional bytes would exceed the limit. */
  private synchronized void checkLimit(long more) throws TransferCancelledException {
    overLimit |= bytes + more > options.maxBytes();
    if (cancelled || overLimit) {
      throw new TransferCancelledException("resolution was cancelled");
    }
  }

  RepositoryListener ofFiles() {
    return new AbstractRepositoryListener() {
      @Override
      public void artifactResolved(RepositoryEvent event) {
        arrived(event);
      }
    };
  }

  TransferListener ofTransfers() {
    return new AbstractTransferListener() {
      @Override
      public void transferInitiated(TransferEvent event) throws TransferCancelledException {
        checkLimit(0);
      }

      @Override
      public void transferStarted(TransferEvent event) throws TransferCancelledException {
        checkLimit(Math.max(0, event.getResource().getContentLength()));
      }

      @Override
      public void transferProgressed(TransferEvent event) throws TransferCancelledException {
        transferred(event);
      }
    };
  }
}
