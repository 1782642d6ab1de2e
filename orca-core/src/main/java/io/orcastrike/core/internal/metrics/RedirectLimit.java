package io.orcastrike.core.internal.metrics;

import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.Stats;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the distinct paths at which requests ended; the rest go under "other". A request with
 * countless paths cannot crowd out those of the other requests.
 *
 * <p>Safe for use by many threads.
 */
public final class RedirectLimit {
  private static final int MAX_PATHS_OF_REQUEST = 20;
  private static final int MAX_PATHS = 2_000;

  private final int sharers;
  private final Map<String, FairQuota<String>> paths = new ConcurrentHashMap<>();
  private final FairQuota<List<String>> all;

  /** Creates a limit for so many senders. None of several can use it up alone. */
  public RedirectLimit(int sharers) {
    this.sharers = sharers;
    this.all = quota(MAX_PATHS, sharers);
  }

  private static <T> FairQuota<T> quota(int share, int sharers) {
    return new FairQuota<>(FairQuota.sizeFor(share, sharers), sharers);
  }

  /**
   * Returns the redirect of the sender with this index, with its path within the limits.
   *
   * @param request a name that has passed a {@link StepNameLimit}
   */
  public Redirect admit(int from, String request, Redirect redirect) {
    String path = TextClipper.text(redirect.path(), NameLimit.MAX_LENGTH);
    boolean isKept =
        !path.equals(Stats.OTHER)
            && paths
                .computeIfAbsent(request, _ -> quota(MAX_PATHS_OF_REQUEST, sharers))
                .admits(from, path, 1)
            && all.admits(from, List.of(request, path), 1);
    return redirect.withPath(isKept ? path : Stats.OTHER);
  }
}
