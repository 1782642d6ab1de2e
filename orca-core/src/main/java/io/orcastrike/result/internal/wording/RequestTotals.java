package io.orcastrike.result.internal.wording;

import io.orcastrike.result.Stats;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How many requests were made. Unlike {@link Stats#count}, which the error rate divides by, this
 * leaves out what failed or only waited between requests.
 */
public record RequestTotals(long count, long failed) {
  /** Returns the totals of a run, a workload or a scenario, or the calls of anything else. */
  public static RequestTotals of(Stats all) {
    return of(all, scenario -> !scenario.requests().isEmpty());
  }

  /**
   * Returns the totals of some figures that may cover only a moment.
   *
   * @param hasSteps tells whether a scenario has named requests
   */
  public static RequestTotals of(Stats all, Predicate<Stats> hasSteps) {
    List<Stats> scenarios =
        switch (all.kind()) {
          case RUN, WORKLOAD -> all.children();
          case SCENARIO -> List.of(all);
          default -> List.of();
        };
    long count = all.count();
    long failed = all.failed();
    for (Stats scenario : scenarios) {
      for (Stats each : unnamed(scenario).toList()) {
        // An iteration without steps is a request, unless it only failed before its first one.
        boolean hasRequests = !each.timesMicros().isEmpty() || !hasSteps.test(scenario);
        long between = each.failed() - (hasRequests ? each.failureTimesMicros().count() : 0);
        failed -= between;
        count -= hasRequests ? between : each.count();
      }
    }
    return new RequestTotals(count, failed);
  }

  private static Stream<Stats> unnamed(Stats node) {
    return switch (node.kind()) {
      case UNNAMED -> Stream.of(node);
      case SCENARIO, GROUP -> node.children().stream().flatMap(RequestTotals::unnamed);
      default -> Stream.empty();
    };
  }

  public RequestTotals plus(RequestTotals other) {
    return new RequestTotals(count + other.count, failed + other.failed);
  }
}
