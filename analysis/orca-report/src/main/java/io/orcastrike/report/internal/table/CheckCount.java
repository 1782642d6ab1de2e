package io.orcastrike.report.internal.table;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.internal.wording.ExcusedFailures;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A check of one scenario, counted as its threshold counts it. Every table shows these counts.
 *
 * @param failedAsRequest its further failures, which count only as failed requests
 */
public record CheckCount(
    String scenario, String name, long passed, long failed, long failedAsRequest) {

  /**
   * Returns the checks of a run. A threshold of the plan counts all failures, and so does the
   * default on leaks. The default on other checks leaves out those whose request failed too, but
   * for one name no more than there were failed requests.
   */
  public static List<CheckCount> of(RunReport report) {
    Stream<ThresholdResult> usual =
        report.thresholds().stream().filter(each -> each.during().isEmpty());
    return of(report.checks(), report.measured().failed(), usual);
  }

  /** Returns the checks of a run's excused periods. */
  public static List<CheckCount> excused(RunReport report) {
    return of(
        new ExcusedFailures(report.disruptions()).checks().toList(),
        report.disruptions().stream().mapToLong(each -> each.excused().failed()).sum(),
        report.thresholds().stream());
  }

  private static List<CheckCount> of(
      List<CheckResult> checks, long failedRequests, Stream<ThresholdResult> thresholds) {
    List<String> limited =
        thresholds
            .filter(each -> each.kind() == Threshold.Kind.CHECK_RATE)
            .filter(each -> each.origin() == Origin.PLAN || ThresholdResults.isOfLeaks(each))
            .flatMap(each -> each.subject().stream())
            .toList();
    Map<String, Long> requestsLeft = new HashMap<>();
    List<CheckCount> counts = new ArrayList<>();
    for (CheckResult each : checks) {
      String name = each.name();
      long left = requestsLeft.getOrDefault(name, failedRequests);
      // The releases that did not record this count left no failure out.
      long withRequest = each.failedWithRequest().orElse(0);
      long asRequest = limited.contains(name) ? 0 : Math.min(withRequest, left);
      requestsLeft.put(name, left - asRequest);
      counts.add(
          new CheckCount(
              each.scenario(), name, each.passed(), each.failed() - asRequest, asRequest));
    }
    return counts;
  }
}
