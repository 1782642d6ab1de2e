package io.orcastrike.core.internal.metrics;

import static java.util.stream.Collectors.groupingBy;

import io.orcastrike.core.internal.metrics.MetricsSnapshot.Redirects;
import io.orcastrike.result.RedirectResult;
import io.orcastrike.result.RedirectResult.Destination;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Sums redirected requests, on a drone or at the leader.
 *
 * <p>Safe for use by many threads; {@link #cut} by one.
 */
public final class RedirectAggregator {
  private static final Comparator<Destination> ORDER =
      Comparator.comparingLong(Destination::count).reversed().thenComparing(Destination::path);

  private final Map<Key, Long> counts = new ConcurrentHashMap<>();

  private record Key(String scenario, String request, Redirect to) {}

  /** Adds a count whose path has passed a {@link RedirectLimit}. */
  public void add(Redirects part) {
    counts.merge(new Key(part.scenario(), part.request(), part.to()), part.count(), Long::sum);
  }

  /** Takes what was added since the last cut. */
  public List<Redirects> cut() {
    List<Redirects> taken = sums();
    taken.forEach(
        part -> add(new Redirects(part.scenario(), part.request(), part.to(), -part.count())));
    return taken;
  }

  private List<Redirects> sums() {
    List<Redirects> sums = new ArrayList<>();
    counts.forEach(
        (key, count) -> {
          if (count > 0) {
            sums.add(new Redirects(key.scenario, key.request, key.to, count));
          }
        });
    return sums;
  }

  /** Returns the redirects of a run's measured requests, in their order. */
  List<RedirectResult> results(Stats measured) {
    Map<String, Map<String, List<Redirects>>> byScenario =
        sums().stream().collect(groupingBy(Redirects::scenario, groupingBy(Redirects::request)));
    List<RedirectResult> results = new ArrayList<>();
    for (Stats scenario : measured.children()) {
      Map<String, List<Redirects>> byRequest = byScenario.get(scenario.name());
      if (byRequest == null) {
        continue;
      }
      for (Stats request : scenario.requests()) {
        List<Redirects> parts = byRequest.get(request.name());
        if (parts != null) {
          results.add(result(scenario.name(), request, parts));
        }
      }
    }
    return results;
  }

  private static RedirectResult result(String scenario, Stats request, List<Redirects> parts) {
    List<Destination> destinations =
        parts.stream().collect(groupingBy(each -> each.to().path())).values().stream()
            .map(RedirectAggregator::destination)
            .sorted(ORDER)
            .toList();
    long redirected = count(parts.stream());
    // The snapshot that has the requests themselves may be missing.
    long succeeded = Math.max(request.succeeded(), redirected);
    return new RedirectResult(scenario, request.name(), succeeded, redirected, destinations);
  }

  private static Destination destination(List<Redirects> parts) {
    return new Destination(
        parts.getFirst().to().path(),
        count(parts.stream()),
        count(parts.stream().filter(each -> !each.to().expected())));
  }

  private static long count(Stream<Redirects> parts) {
    return parts.mapToLong(Redirects::count).sum();
  }
}
