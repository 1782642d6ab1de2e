package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.chart.HistoryCharts;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.format.CostFormat;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.history.HistoryFolder;
import io.orcastrike.report.internal.history.Measure;
import io.orcastrike.report.internal.history.Measure.Kind;
import io.orcastrike.report.internal.history.RunRecord;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A page that shows latency, errors, throughput and costs over the runs of a baseline. It is one
 * file, without scripts. {@link io.orcastrike.report.Baseline} writes it.
 *
 * <p>Safe for use by many threads.
 */
public final class HistoryPage {
  /** The file's name. */
  public static final String NAME = "history.html";

  /** A label that changes more often, such as a commit, is only in the table. */
  private static final int MAX_MARKS = 12;

  private static final int MAX_SUBJECTS = 30;
  private static final int MAX_LABELS = 12;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final HtmlWriter html = new HtmlWriter();
  private final List<RunRecord> runs;
  private final List<String> subjects;
  private final List<String> labels;

  private HistoryPage(List<RunRecord> records, List<RunReport> reports) {
    this.subjects = subjects(records, Kind.ERRORS);
    this.runs = records.stream().map(run -> completed(run, reports)).toList();
    this.labels =
        runs.reversed().stream().flatMap(run -> run.labels().keySet().stream()).distinct().toList();
  }

  /**
   * Writes the page atomically. It names the records that cannot be read.
   *
   * @param reports the runs that are still at hand in full. A record has a single request only if
   *     that got worse, so they supply its other values
   * @return the files of the records that cannot be read
   * @throws IOException if the records cannot be listed, or the page cannot be written
   */
  public static List<Path> write(
      Path file, String plan, HistoryFolder history, List<RunReport> reports) throws IOException {
    List<Path> unreadable = new ArrayList<>();
    List<RunRecord> runs = history.read(unreadable::add);
    String title = "History of " + plan;
    AtomicFile.write(file, new HistoryPage(runs, reports).page(title, unreadable));
    return unreadable;
  }

  private RunRecord completed(RunRecord run, List<RunReport> reports) {
    return reports.stream()
        .filter(report -> report.info().runId().equals(run.runId()))
        .findFirst()
        .map(report -> run.with(subjects, report))
        .orElse(run);
  }

  private String page(String title, List<Path> unreadable) {
    PageFrame.beginPlain(html, title);
    html.begin("header").element("h1", title).element("p", overview());
    if (!runs.isEmpty()) {
      html.begin("p", "id", "latest").text("Latest result: ");
      html.element("strong", runs.getLast().result().words()).text(" ");
      html.element("span", runs.getLast().reason(), "dir", "auto").end();
    }
    if (!unreadable.isEmpty()) {
      html.element(
          "p",
          "Left out, because they cannot be read or are not comparable: " + unreadable,
          "class",
          "worse");
    }
    html.end();
    if (!runs.isEmpty()) {
      HistoryCharts charts = new HistoryCharts(runs, marks());
      legend(charts.marks());
      subjects.forEach(subject -> series(charts, subject));
      costs(charts);
      table();
    }
    return html.end().end().end().verbatim("\n").toString();
  }

  private String overview() {
    if (runs.isEmpty()) {
      return "The baseline has no run of this plan, load and parameters yet.";
    }
    return "%s with the same parameters and load, from %s to %s UTC."
        .formatted(
            Formats.plural(runs.size(), "run"),
            TIME.format(runs.getFirst().startedAt()),
            TIME.format(runs.getLast().startedAt()));
  }

  private void legend(Map<Integer, String> marks) {
    html.begin("p", "class", "quiet");
    html.text("A dashed line is the value that the baseline allowed for each run. Shaded runs: ");
    html.element("span", "worse or failed", "class", "key red").text(" ");
    html.element("span", "accepted as the new level", "class", "key green").text(" ");
    html.element("span", "not judged", "class", "key grey");
    html.text(" Point at one to see why, or find its number under ");
    html.element("a", "Runs", "href", "#runs").text(".").end();
    if (!marks.isEmpty()) {
      html.begin("details", "open", marks.size() <= 8 ? "open" : "");
      html.element("summary", "Dotted vertical lines: a version or tag changed");
      html.begin("ul", "class", "quiet");
      marks.values().forEach(text -> html.element("li", text, "dir", "auto"));
      html.end().end();
    }
  }

  /** Describes the changes of versions and tags, by the number of the first run with them. */
  private Map<Integer, String> marks() {
    Map<Integer, String> marks = new TreeMap<>();
    for (String name : labels) {
      int[] changes =
          IntStream.range(1, runs.size())
              .filter(i -> !runs.get(i).label(name).equals(runs.get(i - 1).label(name)))
              .toArray();
      if (changes.length <= Math.min(MAX_MARKS, runs.size() / 2)) {
        for (int i : changes) {
          String value = runs.get(i).label(name);
          String change = name + (value.isEmpty() ? " is gone" : " is now " + value);
          String first = "#%s: %s".formatted(Formats.count(i + 1L), change);
          marks.merge(i + 1, first, (earlier, _) -> earlier + ", " + change);
        }
      }
    }
    return marks;
  }

  /** Returns those of the latest runs first. */
  private static List<String> subjects(List<RunRecord> runs, Kind kind) {
    return runs.reversed().stream()
        .flatMap(run -> run.measures().stream())
        .filter(measure -> measure.kind() == kind)
        .map(Measure::subject)
        .distinct()
        .limit(MAX_SUBJECTS)
        .toList();
  }

  private void series(HistoryCharts charts, String subject) {
    html.begin("section").element("h2", subject, "dir", "auto").begin("div", "class", "charts");
    String latency = "Latency, ms";
    figure(latency, charts.latency(latency, subject));
    String errors = "Errors";
    figure(errors, charts.single(errors, Kind.ERRORS, subject, Formats::percent));
    String rate = "Successes per second";
    figure(rate, charts.single(rate, Kind.THROUGHPUT, subject, Formats::number));
    html.end().end();
  }

  private void costs(HistoryCharts charts) {
    List<String> names = subjects(runs, Kind.COST);
    if (!names.isEmpty()) {
      html.section("costs", "Costs per iteration").begin("div", "class", "charts");
      for (String name : names) {
        CostFormat cost = new CostFormat(name);
        figure(cost.title(), charts.single(cost.title(), Kind.COST, name, cost::amount));
      }
      html.end().end();
    }
  }

  private void figure(String title, HtmlWriter chart) {
    html.begin("figure").element("h3", title, "dir", "auto").add(chart).end();
  }

  private void table() {
    Table<Integer> table =
        Table.of(IntStream.range(0, runs.size()).boxed().toList().reversed())
            .text("#", i -> Formats.count(i + 1L))
            .text("result", i -> runs.get(i).result().words())
            .text("why", i -> runs.get(i).reason())
            .text("started, UTC", i -> TIME.format(runs.get(i).startedAt()))
            .text("run", i -> runs.get(i).runId());
    labels.stream()
        .limit(MAX_LABELS)
        .forEach(name -> table.text(name, i -> runs.get(i).label(name)));
    html.section("runs", "Runs");
    HtmlTable.write(html, "runs-table", "Runs, the latest first", table);
    html.end();
  }
}
