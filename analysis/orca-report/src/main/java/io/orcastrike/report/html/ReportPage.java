package io.orcastrike.report.html;

import io.orcastrike.api.Experimental;
import io.orcastrike.report.capacity.CapacitySearchResult;
import io.orcastrike.report.capacity.DecidingRuns;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.answer.Answer;
import io.orcastrike.report.internal.answer.BaselineAnswer;
import io.orcastrike.report.internal.answer.ComparisonAnswer;
import io.orcastrike.report.internal.answer.RunAnswer;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A run's report as one self-contained HTML file of at most 1.5 MB, or 2 MB with a profile. It
 * opens from disk and is readable without scripts.
 *
 * <p>Immutable.
 */
public final class ReportPage {
  /** The name that the file usually has. */
  public static final String NAME = "report.html";

  private final RunReport report;
  private final Deliveries deliveries;
  private final @Nullable BaselineAnswer baseline;
  private final @Nullable RunReport earlier;
  private final @Nullable ComparisonAnswer comparison;
  private final @Nullable CapacitySection capacity;

  private ReportPage(
      RunReport report,
      Deliveries deliveries,
      @Nullable BaselineAnswer baseline,
      @Nullable RunReport earlier,
      @Nullable ComparisonAnswer comparison,
      @Nullable CapacitySection capacity) {
    this.report = report;
    this.deliveries = deliveries;
    this.baseline = baseline;
    this.earlier = earlier;
    this.comparison = comparison;
    this.capacity = capacity;
  }

  /** Like {@link #of(RunReport, Deliveries)}, without deliveries. */
  public static ReportPage of(RunReport report) {
    return of(report, Deliveries.NONE);
  }

  /** Returns the page of a run. */
  public static ReportPage of(RunReport report, Deliveries deliveries) {
    return new ReportPage(report, deliveries, null, null, null, null);
  }

  /** Returns the page of a run with a baseline, and with the stored run laid over it. */
  @Experimental
  public static ReportPage of(BaselineResult checked) {
    BaselineAnswer answer = new BaselineAnswer(checked);
    return new ReportPage(
        checked.report(),
        checked.deliveries(),
        answer,
        checked.reference().orElse(null),
        answer.comparison().orElse(null),
        null);
  }

  /** Returns the page with an earlier run laid over it, and with what has changed since. */
  @Experimental
  public ReportPage against(RunReport earlierReport, Comparison change) {
    ComparisonAnswer answer = new ComparisonAnswer(earlierReport, report, Deliveries.NONE, change);
    return new ReportPage(report, deliveries, null, earlierReport, answer, capacity);
  }

  /** Returns the page of a capacity search, whose best trial is this run. */
  @Experimental
  public ReportPage capacity(CapacitySearchResult search, DecidingRuns runs) {
    return new ReportPage(
        report, deliveries, baseline, earlier, comparison, new CapacitySection(search, runs));
  }

  /** Returns the page. */
  public String html() {
    HtmlWriter html = new HtmlWriter();
    String title =
        capacity != null
            ? capacity.answer().headline()
            : "%s %s".formatted(report.info().plan(), answer().outcome());
    PageFrame frame = PageFrame.begin(html, title, false, !report.profiles().isEmpty());
    writeSections(html);
    frame.endSections();
    frame.data("orca-data", PageData.of(report));
    if (earlier != null) {
      frame.data("orca-earlier", PageData.ofEarlier(earlier));
    }
    frame.end();
    return html.toString();
  }

  /** Writes the sections inside the page's frame. */
  void writeSections(HtmlWriter html) {
    PageBody body = new PageBody();
    if (capacity != null) {
      capacity.write(body.top());
    } else if (comparison != null && (baseline == null || baseline.isComparisonDecisive())) {
      ComparisonSection.writeOpening(body.top(), report.info().plan(), answer(), comparison);
    } else {
      HeaderSection.write(body.top(), report, answer());
    }
    if (comparison != null) {
      ComparisonSection.writeDetails(body.folded(), comparison);
    }
    RunSections.write(body, report, deliveries, earlier);
    body.writeTo(html);
  }

  private Answer answer() {
    if (baseline != null) {
      return baseline.answer();
    }
    return comparison != null ? comparison.answer() : RunAnswer.of(report, deliveries);
  }

  /** Writes the page to a file atomically, creating its folder if needed. */
  public void writeTo(Path file) throws IOException {
    AtomicFile.write(file, html());
  }
}
