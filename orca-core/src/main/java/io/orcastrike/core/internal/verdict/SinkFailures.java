package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunReportData;
import java.util.List;
import java.util.Set;

/** Changes the verdict of a run whose results did not arrive where they must. */
public final class SinkFailures {
  /** Verdicts based on measurements. Any other verdict takes priority over a sink failure. */
  private static final Set<Verdict> JUDGED =
      Set.of(Verdict.PASSED, Verdict.FAILED, Verdict.INCONCLUSIVE, Verdict.INVALID);

  /** The failure of a sink that should have saved the result. */
  public static final Notice UNSAVED = Notice.of(Notice.Kind.SINK, "the result could not be saved");

  private SinkFailures() {}

  /** Returns the report as not completed, if there are failures and no other verdict prevails. */
  public static RunReport apply(RunReport report, List<Notice> failures) {
    if (failures.isEmpty() || !JUDGED.contains(report.verdict())) {
      return report;
    }
    return RunReportData.toBuilder(report).verdict(Verdict.NOT_COMPLETED).build();
  }
}
