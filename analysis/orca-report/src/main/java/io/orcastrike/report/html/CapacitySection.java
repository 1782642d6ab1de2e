package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.report.internal.capacity.LowestFailure;
import io.orcastrike.report.internal.chart.Axis;
import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.report.internal.chart.SvgChart;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.report.internal.table.TrialTable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The highest load that met the thresholds, and the runs by which it was found. */
final class CapacitySection {
  private CapacitySection() {}

  static void write(HtmlWriter html, Capacity capacity) {
    html.section("capacity", "Capacity");
    html.begin("p", "class", "said");
    (capacity.low().isPresent() ? StatusStyle.GOOD : StatusStyle.BAD).write(html, 22);
    html.element("strong", highest(capacity)).end();
    html.element("p", capacity.conclusion(), "dir", "auto");
    html.begin("ul");
    capacity.thresholds().forEach(threshold -> html.element("li", threshold, "dir", "auto"));
    html.end();
    LowestFailure.of(capacity)
        .ifPresent(
            failure -> {
              html.element("h3", "Why " + failure.text());
              TextList.write(html, failure.trial().diagnosis());
            });
    List<Capacity.Trial> trials =
        capacity.trials().stream()
            .sorted(Comparator.comparingDouble(Capacity.Trial::load))
            .toList();
    if (!trials.isEmpty()) {
      String by = capacity.unit() == LoadUnit.USERS ? "users" : "rate per second";
      html.begin("figure").element("figcaption", "Latency vs. " + by + ", ms");
      html.add(curve(trials, by)).end();
      HtmlTable.write(
          html,
          "trials-table",
          "Trials",
          TrialTable.addTo(Table.of(capacity.trials()), capacity.unit()));
    }
    html.end();
  }

  private static String highest(Capacity capacity) {
    if (capacity.low().isEmpty()) {
      return "No load passed the thresholds";
    }
    String kept = capacity.unit().text(capacity.low().getAsDouble()) + " passed the thresholds";
    return capacity.high().isEmpty()
        ? kept + "; no higher load is known to fail"
        : kept + ", " + capacity.unit().text(capacity.high().getAsDouble()) + " did not";
  }

  private static HtmlWriter curve(List<Capacity.Trial> trials, String by) {
    double[] loads = trials.stream().mapToDouble(Capacity.Trial::load).toArray();
    double[] p50 = trials.stream().mapToDouble(trial -> Formats.toMillis(trial.p50())).toArray();
    double[] p95 = trials.stream().mapToDouble(trial -> Formats.toMillis(trial.p95())).toArray();
    double[] p99 = trials.stream().mapToDouble(trial -> Formats.toMillis(trial.p99())).toArray();
    double min = Arrays.stream(p50).filter(Double::isFinite).min().orElse(1);
    double max = Arrays.stream(p99).filter(Double::isFinite).max().orElse(1);
    SvgChart plot =
        new SvgChart(
                "Latency p50, p95 and p99 in milliseconds, logarithmic, by " + by,
                Axis.upTo(loads[loads.length - 1]),
                Axis.latency(min, max))
            .line("p99, by " + by, ChartColor.RED, false, loads, p99)
            .line("p95", ChartColor.PURPLE, false, loads, p95)
            .line("p50", ChartColor.BLUE, false, loads, p50);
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
