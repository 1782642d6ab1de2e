package io.orcastrike.report.internal.html;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.Breaches;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What follows the answer: the requests, the evidence, the charts and, folded, the rest. */
final class RunSections {
  private RunSections() {}

  /** Writes the sections of a run, with any earlier run in its percentile curve. */
  static void write(
      PageBody body, RunReport report, Deliveries deliveries, @Nullable OtherRun earlier) {
    List<Breach> breaches = new Breaches(report).all();
    Predicate<Threshold.Kind> broke =
        kind -> breaches.stream().anyMatch(each -> each.result().kind() == kind);
    boolean isInvalid = report.verdict() == Verdict.INVALID;
    HtmlWriter folded = body.folded();
    if (isInvalid) {
      folded.element(
          "p",
          "This run is invalid. The figures below may say more about Orca than about the service.",
          "class",
          "caution");
    }
    StepsSection.write(
        body.shownIf(!isInvalid),
        StepRow.of(report.measured()),
        breaches.stream().map(Breach::result),
        StepTable.notes(report));
    ErrorsSection.write(
        body.shownIf(breaches.stream().anyMatch(each -> each.topic() != Breach.Topic.SPEED)),
        report.errors(),
        report.info());
    LedgersSection.write(body.shownIf(broke.test(Threshold.Kind.LEDGER)), report.ledgers());
    FindingsSection.write(body.shownIf(!breaches.isEmpty()), report);
    TargetSection.write(body.shownIf(!breaches.isEmpty()), report);
    ThresholdsSection.write(folded, report);
    TimeBreakdownSection.write(folded, TimeBreakdown.of(report.measured(), report.warmUp()));
    SlowestSection.write(folded, report);
    TracesSection.write(folded, report);
    RedirectsSection.write(
        body.shownIf(
            broke.test(Threshold.Kind.REDIRECTED)
                || !report.faults(Fault.RequestsRedirected.class).isEmpty()),
        report.redirects());
    ConnectionsSection.write(
        body.shownIf(broke.test(Threshold.Kind.LOST_CONNECTIONS)), report.connections());
    CustomMetricsSection.writeChecks(body.shownIf(broke.test(Threshold.Kind.CHECK_RATE)), report);
    CustomMetricsSection.write(folded, report);
    boolean dronesMatter =
        RunTables.showsDrones(report) || !deliveries.sinks().stream().allMatch(Delivery::complete);
    DronesSection.write(body.shownIf(dronesMatter), report, deliveries.sinks());
    ChartsSection.write(body.shownIf(!isInvalid), report, earlier);
    writeWarnings(folded, report, deliveries);
    RerunSection.write(folded, report.info());
    RunDetailsSection.write(folded, report.info());
  }

  /** Lists all warnings, of which the answer has only those that bear on the verdict. */
  private static void writeWarnings(HtmlWriter html, RunReport report, Deliveries deliveries) {
    List<String> warnings =
        Stream.concat(report.warnings().stream(), deliveries.warnings().stream()).toList();
    if (!warnings.isEmpty()) {
      TextList.write(html.section("warnings", "Warnings"), warnings);
      html.end();
    }
  }
}
