package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Rates;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Totals;
import java.util.ArrayList;
import java.util.List;

/** Describes the planned and the achieved load. */
final class LoadSection {
  private LoadSection() {}

  /** Returns the totals of a run as text. */
  static String sums(Totals totals) {
    List<String> sums = new ArrayList<>();
    sums.add("planned " + Formats.count(totals.planned()));
    sums.add("started " + Formats.count(totals.started()));
    sums.add("succeeded " + Formats.count(totals.succeeded()));
    sums.add("failed " + Formats.count(totals.failed()));
    sums.add("dropped " + Formats.count(totals.dropped().total()));
    addIfAny(sums, "dropped at the in-flight limit", totals.dropped().limit());
    addIfAny(sums, "dropped by generator lag", totals.dropped().generator());
    addIfAny(sums, "dropped by late commands", totals.dropped().late());
    addIfAny(sums, "interrupted", totals.interrupted());
    addIfAny(sums, "not reached", totals.notReached());
    addIfAny(sums, "undelivered (no results received)", totals.undelivered());
    return String.join(" · ", sums);
  }

  /** Returns the average rates of a run as text. */
  static String rates(RunReport report) {
    Rates rates = report.rates();
    return rates.seconds() == 0
        ? ""
        : "Planned %s/s, started %s/s, throughput %s/s, over %s s of measured load."
            .formatted(
                Formats.threeDigits(rates.planned()),
                Formats.threeDigits(rates.started()),
                Formats.threeDigits(rates.throughput()),
                Formats.threeDigits(rates.seconds()));
  }

  private static void addIfAny(List<String> to, String name, long count) {
    if (count > 0) {
      to.add(name + " " + Formats.count(count));
    }
  }
}
