package io.orcastrike.report.html;

import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.report.internal.format.StepSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A breakdown of a scenario's response time. A group stands for the steps inside it.
 *
 * @param scenario its name
 * @param iterations how many finished
 * @param responseMicros the total of their response times
 * @param parts the components of the time, as totals
 */
record TimeBreakdown(String scenario, long iterations, double responseMicros, List<Part> parts) {
  /** By how much rounding in the histograms may inflate a sum. */
  private static final double ROUNDING = 1.01;

  private static final int MAX_STEPS = 6;

  /** A part of the time. */
  record Part(String name, ChartColor ink, double micros) {}

  private static final List<ChartColor> STEPS =
      List.of(ChartColor.BLUE, ChartColor.GREEN, ChartColor.SKY, ChartColor.PURPLE);

  /** Returns a breakdown for each scenario, largest total time first. */
  static List<TimeBreakdown> of(List<StepSummary> rows) {
    return rows.stream()
        .filter(StepSummary::isIteration)
        .map(row -> of(row, rows))
        .filter(each -> each.sumMicros() > 0)
        .sorted(Comparator.comparingDouble(TimeBreakdown::sumMicros).reversed())
        .toList();
  }

  private static TimeBreakdown of(StepSummary whole, List<StepSummary> rows) {
    List<StepSummary> own =
        rows.stream()
            .filter(row -> row.isStep() && row.key().iterations().equals(whole.key()))
            .toList();
    List<Map.Entry<String, Double>> steps =
        own.stream()
            .filter(row -> row.depth() == 1)
            .map(row -> Map.entry(row.key().step(), micros(row, own)))
            .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
            .toList();
    List<Part> parts = new ArrayList<>();
    double waited = whole.totalResponseMicros() - whole.totalServiceMicros();
    add(parts, "waiting to start", ChartColor.ORANGE, waited);
    double others = 0;
    double all = 0;
    for (int i = 0; i < steps.size(); i++) {
      double micros = steps.get(i).getValue();
      all += micros;
      if (i < MAX_STEPS) {
        add(parts, steps.get(i).getKey(), STEPS.get(i % STEPS.size()), micros);
      } else {
        others += micros;
      }
    }
    add(parts, "other steps", ChartColor.GREY, others);
    add(parts, "outside of steps", ChartColor.GREY, whole.totalServiceMicros() - all);
    return new TimeBreakdown(
        whole.key().scenario(),
        whole.response().count() + whole.failed(),
        whole.totalResponseMicros(),
        parts);
  }

  /** A group that never succeeded, such as an endless loop, has at least the time of its steps. */
  private static double micros(StepSummary step, List<StepSummary> all) {
    if (!step.service().isEmpty()) {
      return step.totalServiceMicros();
    }
    double inside =
        all.stream()
            .filter(row -> row.key().parent().equals(step.key().step()))
            .mapToDouble(StepSummary::totalServiceMicros)
            .sum();
    return Math.max(step.totalServiceMicros(), inside);
  }

  private static void add(List<Part> parts, String name, ChartColor ink, double micros) {
    if (micros > 0) {
      parts.add(new Part(name, ink, micros));
    }
  }

  /**
   * Tells whether the parts add up to the finished iterations. They exceed them if steps ran at the
   * same time, or in iterations that began in the warm-up or did not finish.
   */
  boolean addsUp() {
    return sumMicros() <= ROUNDING * responseMicros;
  }

  double sumMicros() {
    return parts.stream().mapToDouble(Part::micros).sum();
  }

  Part largest() {
    return parts.stream()
        .max(Comparator.comparingDouble(Part::micros))
        .orElse(new Part("nothing", ChartColor.GREY, 0));
  }
}
