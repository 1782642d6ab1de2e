package io.orcastrike.report.internal.format;

import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import java.util.List;

/** The notices beside a verdict, as every output shows them. */
public final class Notices {
  private Notices() {}

  /** Returns the reasons. A default threshold that did not decide the verdict is marked as such. */
  public static List<Notice> reasons(RunReport report) {
    return report.reasons().stream().map(Notices::marked).toList();
  }

  /** Returns the texts of the default thresholds that are only warnings. */
  public static List<String> ofDefaults(RunReport report) {
    return reasons(report).stream().filter(Notices::isOfDefault).map(Notice::toString).toList();
  }

  private static Notice marked(Notice it) {
    return isOfDefault(it)
        ? new Notice(it.kind(), it.subject(), "warning: " + it.text(), it.explanation())
        : it;
  }

  private static boolean isOfDefault(Notice notice) {
    return notice.kind() == Notice.Kind.DEFAULT_THRESHOLD;
  }
}
