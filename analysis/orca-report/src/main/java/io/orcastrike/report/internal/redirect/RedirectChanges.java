package io.orcastrike.report.internal.redirect;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.RedirectResult;
import io.orcastrike.result.RedirectResult.Destination;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the requests that ended at different pages in two runs. Their times say little about each
 * other: a login page is faster than the page behind it.
 */
public final class RedirectChanges {
  private static final double MIN_SHARE = 0.2;
  private static final int MIN_CALLS = 10;

  /** Where five redirects are to be expected, chance gives none in under 1% of runs (e^−5). */
  private static final int MIN_EXPECTED = 5;

  /** So few redirects do not show that a request is meant to be redirected. */
  private static final int MAX_STRAY = 2;

  private static final double MIN_Z = 3;
  private static final int MAX_NAMED = 3;

  private final List<String> doubts = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  public RedirectChanges(RunReport before, RunReport after) {
    if (before.redirects().isEmpty() && after.redirects().isEmpty()) {
      return;
    }
    Map<Selector, RedirectResult> earlier = requests(before);
    List<Selector> keys = List.copyOf(earlier.keySet());
    requests(after)
        .forEach(
            (key, is) -> {
              RedirectResult was = earlier.get(key);
              if (was != null && !is.request().equals(Stats.OTHER)) {
                compare(Subjects.words(key, keys), was, is);
              }
            });
  }

  /** Describes the requests that were often redirected in one run, and hardly ever in the other. */
  public List<String> doubts() {
    return doubts.stream().limit(MAX_NAMED).toList();
  }

  /**
   * Describes the requests that were redirected in both runs, but now end at some path far more
   * often.
   */
  public List<String> warnings() {
    return warnings.stream().limit(MAX_NAMED).toList();
  }

  /** Returns all requests of a run, also those without redirects. */
  private static Map<Selector, RedirectResult> requests(RunReport run) {
    Map<Selector, RedirectResult> all = new LinkedHashMap<>();
    for (Stats scenario : run.measured().children()) {
      for (Stats request : scenario.requests()) {
        all.put(
            Subjects.step(scenario.name(), request.name()),
            new RedirectResult(scenario.name(), request.name(), request.succeeded(), 0, List.of()));
      }
    }
    run.redirects().forEach(each -> all.put(Subjects.step(each.scenario(), each.request()), each));
    return all;
  }

  private void compare(String name, RedirectResult was, RedirectResult is) {
    if (was.redirected() <= MAX_STRAY && standsOut(is.redirected(), is, was.redirected(), was)) {
      doubts.add(
          "%s is now redirected%s (%s)".formatted(name, onlyPath(is), share(is.redirected(), is)));
    } else if (is.redirected() <= MAX_STRAY
        && standsOut(was.redirected(), was, is.redirected(), is)) {
      doubts.add(
          "%s is no longer redirected%s (before: %s)"
              .formatted(name, onlyPath(was), share(was.redirected(), was)));
    } else {
      for (Destination to : is.destinations()) {
        long earlier =
            was.destinations().stream()
                .filter(each -> each.path().equals(to.path()))
                .mapToLong(Destination::count)
                .sum();
        if (!to.path().equals(Stats.OTHER)
            && standsOut(to.count(), is, earlier, was)
            && isBeyondChance(to.count(), is.succeeded(), earlier, was.succeeded())) {
          warnings.add(
              "%s now ends at %s (%s; before: %s)"
                  .formatted(name, to.path(), share(to.count(), is), Formats.count(earlier)));
          return;
        }
      }
    }
  }

  /** Tells whether many of one run's calls did something that far fewer of the other's did. */
  private static boolean standsOut(
      long count, RedirectResult one, long otherCount, RedirectResult other) {
    double rise = (double) count / one.succeeded() - (double) otherCount / other.succeeded();
    return count >= MIN_CALLS && rise >= MIN_SHARE && rise * other.succeeded() >= MIN_EXPECTED;
  }

  /** The two-proportion z-test. In short runs, the shares of two likely paths vary widely. */
  private static boolean isBeyondChance(long count, long all, long otherCount, long otherAll) {
    double pooled = (double) (count + otherCount) / (all + otherAll);
    double error = Math.sqrt(pooled * (1 - pooled) * (1.0 / all + 1.0 / otherAll));
    return (double) count / all - (double) otherCount / otherAll >= MIN_Z * error;
  }

  private static String onlyPath(RedirectResult result) {
    List<Destination> all = result.destinations();
    return all.size() == 1 ? " to " + all.getFirst().path() : "";
  }

  private static String share(long count, RedirectResult of) {
    return "%s of %s successful calls"
        .formatted(Formats.count(count), Formats.count(of.succeeded()));
  }
}
