package io.orcastrike.core;

import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFaults;
import java.util.List;
import java.util.stream.Stream;

/** Selects the reported faults that do not depend on how busy the build machine is. */
public final class ReportFaults {
  private ReportFaults() {}

  /** Returns the reasons, and then the {@link #warnings}. */
  public static List<ReportedFault> notices(RunReport report) {
    return Stream.concat(new ReportedFaults(report).reasons().stream(), warnings(report).stream())
        .toList();
  }

  /** Returns the warnings, apart from those that the machine was busy. */
  public static List<ReportedFault> warnings(RunReport report) {
    return new ReportedFaults(report)
        .warnings().stream()
            .filter(
                each ->
                    each.faults().stream()
                        .noneMatch(
                            it ->
                                it instanceof Fault.DroneFrozen || it instanceof Fault.MachineBusy))
            .toList();
  }
}
