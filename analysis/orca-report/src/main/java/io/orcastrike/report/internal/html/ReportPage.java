package io.orcastrike.report.internal.html;

import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.answer.ComparisonAnswer;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.report.internal.answer.RunAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A run's report as one self-contained HTML file of at most 1.5 MB, or 2.5 MB with a profile or an
 * old build. It opens from disk and is readable without scripts.
 *
 * <p>Immutable.
 */
public final class ReportPage {
  /** The name that the file usually has. */
  public static final String NAME = "report.html";

  private final RunReport report;
  private final Deliveries deliveries;
  private final String title;
  private final Consumer<PageBody> opening;
  private final @Nullable OtherRun earlier;

  private ReportPage(
      RunReport report,
      Deliveries deliveries,
      String title,
      Consumer<PageBody> opening,
      @Nullable OtherRun earlier) {
    this.report = report;
    this.deliveries = deliveries;
    this.title = title;
    this.opening = opening;
    this.earlier = earlier;
  }

  /** Like {@link #of(Conclusion)}, for a run without deliveries or a baseline. */
  public static ReportPage of(RunReport report) {
    return of(Conclusion.of(report, Deliveries.NONE));
  }

  /** Returns the page of a run, with the comparison with its baseline if it has one. */
  public static ReportPage of(Conclusion run) {
    RunReport report = run.report();
    ConclusionAnswer concluded = new ConclusionAnswer(run);
    StyledAnswer answer = concluded.answer();
    Consumer<PageBody> opening =
        body -> {
          Optional<ComparisonAnswer> comparison = concluded.comparison();
          if (comparison.isPresent() && concluded.isComparisonDecisive()) {
            ComparisonSection.writeOpening(
                body.top(), report.info().plan(), answer, comparison.get());
          } else {
            HeaderSection.write(body.top(), report, answer);
          }
          comparison.ifPresent(it -> ComparisonSection.writeDetails(body.folded(), it));
        };
    return new ReportPage(
        report,
        run.deliveries(),
        title(report, answer),
        opening,
        run.baseline()
            .flatMap(
                result ->
                    result
                        .reference()
                        .map(
                            it ->
                                new OtherRun(
                                    it, result.storage() == BaselineResult.Storage.PAIRED)))
            .orElse(null));
  }

  /** Returns the page of a run that ended so. Only a baseline's result has the comparison. */
  static ReportPage of(RunOutcome outcome, Optional<BaselineResult> baseline) {
    RunReport report = outcome.report();
    if (baseline.isPresent()) {
      return of(new Conclusion(report, outcome.deliveries(), baseline));
    }
    StyledAnswer answer = RunAnswer.of(report, outcome.deliveries()).withOutcome(outcome);
    return new ReportPage(
        report,
        outcome.deliveries(),
        title(report, answer),
        body -> HeaderSection.write(body.top(), report, answer),
        null);
  }

  /** Returns the page with what has changed since an earlier run, and both percentile curves. */
  public ReportPage against(RunReport earlierReport, Comparison change) {
    ComparisonAnswer compared = new ComparisonAnswer(earlierReport, report, deliveries, change);
    StyledAnswer answer = compared.answer();
    Consumer<PageBody> both =
        body -> {
          ComparisonSection.writeOpening(body.top(), report.info().plan(), answer, compared);
          ComparisonSection.writeDetails(body.folded(), compared);
        };
    return new ReportPage(
        report,
        deliveries,
        title(report, answer),
        both,
        new OtherRun(earlierReport, change.isPair()));
  }

  /** Returns the page of a capacity search, whose best trial is this run. */
  public ReportPage capacity(CapacitySearchResult search, DecidingRuns runs) {
    CapacitySection section = new CapacitySection(search, runs);
    return new ReportPage(
        report,
        deliveries,
        section.answer().headline(),
        body -> section.write(body.top()),
        earlier);
  }

  /** Returns the page with something more above its title. */
  ReportPage below(HtmlWriter notice) {
    Consumer<PageBody> first = body -> body.top().add(notice);
    return new ReportPage(report, deliveries, title, first.andThen(opening), earlier);
  }

  /** Returns the page for a file. A run's own report links to any history beside it. */
  public String html(Path file) {
    if (historyBeside(file).isEmpty()) {
      return html();
    }
    HtmlWriter link = new HtmlWriter().begin("p", "id", "history");
    link.element("a", "History of this test, from build to build", "href", HistoryPage.NAME);
    return below(link.end()).html();
  }

  /** Returns the history that lies beside a run's own report; empty for any other file. */
  static Optional<Path> historyBeside(Path file) {
    Path history = file.resolveSibling(HistoryPage.NAME);
    return Optional.of(history).filter(page -> file.endsWith(NAME) && Files.isRegularFile(page));
  }

  /** Returns the page. */
  public String html() {
    HtmlWriter html = new HtmlWriter();

    PageFrame frame = PageFrame.begin(html, title, false, !report.profiles().isEmpty());
    writeSections(html);
    frame.endSections();
    PageFrame.data(html, "orca-data", PageData.of(report));
    writeEarlier(html);
    frame.end();
    return html.toString();
  }

  /** Writes the data of the run that this one is compared with, if there is one. */
  void writeEarlier(HtmlWriter html) {
    if (earlier != null) {
      RunReport other = earlier.report();
      PageFrame.data(
          html,
          "orca-earlier",
          earlier.isOldBuild() ? PageData.of(other) : PageData.ofEarlier(other));
    }
  }

  /** Writes the sections inside the page's frame. */
  void writeSections(HtmlWriter html) {
    PageBody body = new PageBody();
    opening.accept(body);
    RunSections.write(body, report, deliveries, earlier);
    body.writeTo(html);
  }

  private static String title(RunReport report, StyledAnswer answer) {
    return report.info().plan() + " " + answer.outcome();
  }

  /** Writes the page to a file atomically, creating its folder if needed. */
  public void writeTo(Path file) throws IOException {
    AtomicFile.write(file, html(file));
  }
}
