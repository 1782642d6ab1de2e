package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.report.internal.answer.CapacityAnswer;
import io.orcastrike.report.internal.chart.Axis;
import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.report.internal.chart.ChartedLimit;
import io.orcastrike.report.internal.chart.SvgChart;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.LowestFailure;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.report.internal.table.TrialTable;
import io.orcastrike.result.internal.wording.ThresholdWords;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The highest load that met the thresholds, and the runs by which it was found. */
final class CapacitySection {
  private CapacitySection() {}

  /** Writes the top of the page, and the heading of the trial whose details follow. */
  static void write(HtmlWriter html, CapacityAnswer answer, String runId) {
    Capacity capacity = answer.capacity();
    html.begin("header", "id", "capacity").begin("div", "class", "title");
    html.element("h1", answer.result().plan(), "dir", "auto");
    html.element(
            "p",
            "Capacity search · " + Formats.plural(capacity.trials().size(), "trial"),
            "class",
            "quiet")
        .end();
    html.begin("div", "class", "opening");
    AnswerSection.write(html, "verdict", answer.answer());
    List<Capacity.Trial> trials =
        capacity.trials().stream()
            .sorted(Comparator.comparingDouble(Capacity.Trial::load))
            .toList();
    if (!trials.isEmpty()) {
      String by = capacity.unit() == LoadUnit.USERS ? "number of users" : "arrivals a second";
      html.begin("section", "class", "answer");
      html.element("h2", "Response time of all requests in ms, by " + by, "class", "asked");
      html.add(curve(trials, by, limit(answer))).end();
    }
    html.end();
    HtmlTable.write(
        html,
        "trials-table",
        "Trials",
        TrialTable.addTo(Table.of(capacity.trials()), capacity.unit()));
    LowestFailure.of(capacity)
        .filter(failure -> failure.lines().size() > 1) // the answer has the first
        .ifPresent(
            failure -> {
              html.element("h3", "Why " + failure.text());
              TextList.write(html, failure.lines());
            });
    html.end();
    trials.stream()
        .filter(trial -> trial.runId().equals(runId))
        .findAny()
        .ifPresent(
            trial ->
                html.element("h2", "In detail: the trial at " + trial.unit().words(trial.load())));
  }

  /** Returns the lowest limit on the requests that the curve shows. */
  private static Optional<ChartedLimit> limit(CapacityAnswer answer) {
    return answer.shown().stream()
        .flatMap(run -> run.thresholds().stream())
        .flatMap(each -> ChartedLimit.of(each).stream())
        .filter(ChartedLimit::coversAllRequests)
        .filter(each -> List.of(50.0, 95.0, 99.0).contains(each.times().percentile().orElse(0)))
        .min(Comparator.comparingDouble(each -> each.result().bound()));
  }

  private static HtmlWriter curve(
      List<Capacity.Trial> trials, String by, Optional<ChartedLimit> limit) {
    double[] loads = trials.stream().mapToDouble(Capacity.Trial::load).toArray();
    double[] p50 = trials.stream().mapToDouble(trial -> Formats.toMillis(trial.p50())).toArray();
    double[] p95 = trials.stream().mapToDouble(trial -> Formats.toMillis(trial.p95())).toArray();
    double[] p99 = trials.stream().mapToDouble(trial -> Formats.toMillis(trial.p99())).toArray();
    double min = Arrays.stream(p50).filter(Double::isFinite).min().orElse(1);
    double max = Arrays.stream(p99).filter(Double::isFinite).max().orElse(1);
    double bound = limit.map(each -> each.result().bound()).orElse(max);
    Axis x = Axis.upTo(loads[loads.length - 1]);
    SvgChart plot =
        new SvgChart(
                "Latency p50, p95 and p99 in milliseconds, logarithmic, by " + by,
                x,
                Axis.latency(Math.min(min, bound), Math.max(max, bound)),
                SvgChart.NARROW,
                200)
            .line("p99", ChartColor.RED, false, loads, p99)
            .line("p95", ChartColor.PURPLE, false, loads, p95)
            .line("p50", ChartColor.BLUE, false, loads, p50);
    limit
        .map(each -> new ThresholdWords(each.result()).rule())
        .ifPresent(
            name ->
                plot.line(
                    name,
                    ChartColor.GREY,
                    true,
                    new double[] {x.min(), x.max()},
                    new double[] {bound, bound}));
    for (int i = 0; i < loads.length; i++) {
      ChartColor ink =
          switch (trials.get(i).outcome()) {
            case PASSED -> ChartColor.GREEN;
            case FAILED -> ChartColor.RED;
            case INVALID -> ChartColor.GREY;
          };
      plot.dot(ink, loads[i], Double.isNaN(p99[i]) ? max : p99[i]); // on top if none succeeded
    }
    return plot.svg();
  }
}
