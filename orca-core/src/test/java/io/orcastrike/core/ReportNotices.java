package io.orcastrike.core;

import io.orcastrike.result.Fault;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.stream.Stream;

/** Selects the notices of a report that do not depend on how busy the build machine is. */
public final class ReportNotices {
  private ReportNotices() {}

  /** Returns the reasons, and then the {@link #warnings}. */
  public static List<Notice> notices(RunReport report) {
    return Stream.concat(report.reasons().stream(), warnings(report).stream()).toList();
  }

  /** Returns the warnings, apart from those that the machine was busy. */
  public static List<Notice> warnings(RunReport report) {
    return report.warnings().stream()
        .filter(
            each ->
                each.faults().stream()
                    .noneMatch(
                        it -> it instanceof Fault.Lag || it instanceof Fault.SharedMachineBusy))
        .toList();
  }
}
