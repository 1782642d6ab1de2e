package io.orcastrike.maven;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.spi.TestNotFoundException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Resolves artifacts on a separate thread, so that a deadline or interrupt need not wait for a
 * repository. Either one closes the connections, which also ends the thread.
 */
final class ResolutionTask {
  private ResolutionTask() {}

  /** What to ask of the resolver. */
  interface Query<T> {
    T execute(ArtifactResolver resolver) throws TestNotFoundException;
  }

  static <T> T run(List<Coordinates> all, MavenLoaderSettings options, Query<T> query)
      throws TestNotFoundException {
    String wanted = ArtifactResolver.text(all);
    DownloadProgress progress = new DownloadProgress(wanted, options);
    try (Repositories repositories = new Repositories(options, progress);
        HostBom bom = new HostBom()) {
      ArtifactResolver resolver =
          new ArtifactResolver(wanted, options, repositories, bom, progress);
      Thread.Builder thread = Thread.ofPlatform().daemon().name("orca-maven");
      try {
        return TimeLimit.call(thread, options.deadline(), () -> query.execute(resolver));
      } catch (TimeoutException _) {
        throw TestNotFoundException.of(
            "%s was not resolved within %s".formatted(wanted, Formats.duration(options.deadline())),
            repositories.described(),
            "a slow repository or network; %s".formatted(progress.text()),
            "again; completed downloads are cached");
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw TestNotFoundException.of(
            "resolution of %s was interrupted".formatted(wanted),
            repositories.described(),
            "the operation was cancelled",
            "again; completed downloads are cached");
      } catch (ExecutionException e) {
        throw progress.isOverLimit()
            ? overLimit(wanted, options, repositories, progress)
            : failure(wanted, repositories, e.getCause() == null ? e : e.getCause());
      } finally {
        progress.cancel();
      }
    }
  }

  private static TestNotFoundException overLimit(
      String wanted,
      MavenLoaderSettings options,
      Repositories repositories,
      DownloadProgress progress) {
    return TestNotFoundException.of(
        "%s and its dependencies exceed the download limit of %s bytes"
            .formatted(wanted, Formats.count(options.maxBytes())),
        repositories.described(),
        "the wrong artifact, or dependencies that a load test does not need; " + progress.text(),
        "mvn dependency:tree, to see where they come from");
  }

  private static TestNotFoundException failure(
      String wanted, Repositories repositories, Throwable cause) {
    if (cause instanceof TestNotFoundException known) {
      return known;
    }
    if (cause instanceof Error error) {
      throw error;
    }
    TestNotFoundException unwritable = repositories.local().explain(cause);
    if (unwritable != null) {
      return unwritable;
    }
    return TestNotFoundException.of(
        "%s cannot be found: %s".formatted(wanted, Addresses.maskLogins(String.valueOf(cause))),
        repositories.described(),
        "an invalid POM or artifact",
        "mvn dependency:get -Dartifact=" + wanted);
  }
}
