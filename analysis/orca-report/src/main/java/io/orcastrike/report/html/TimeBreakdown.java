package io.orcastrike.report.html;

import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.report.internal.format.StepSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A breakdown of a scenario's response time. It uses means, since only means add up. A group stands
 * for the steps inside it.
 *
 * @param scenario its name
 * @param meanMicros of the response time
 * @param parts the components of that time
 */
record TimeBreakdown(String scenario, double meanMicros, List<Part> parts) {
  private static final int MAX_STEPS = 6;

  /** A part of the time. */
  record Part(String name, ChartColor ink, double micros) {}

  private static final List<ChartColor> STEPS =
      List.of(ChartColor.BLUE, ChartColor.GREEN, ChartColor.SKY, ChartColor.PURPLE);

  /** Returns a breakdown for each scenario, largest total time first. */
  static List<TimeBreakdown> of(List<StepSummary> rows) {
    return rows.stream()
        .filter(row -> row.isIteration() && row.totalResponseMicros() > 0)
        .sorted(Comparator.comparingDouble(StepSummary::totalResponseMicros).reversed())
        .map(row -> of(row, rows))
        .toList();
  }

  private static TimeBreakdown of(StepSummary whole, List<StepSummary> rows) {
    double iterations = Math.max(1, whole.response().count() + whole.failed());
    List<StepSummary> steps =
        rows.stream()
            .filter(row -> row.key().iterations().equals(whole.key()))
            .filter(row -> row.isStep() && row.depth() == 1)
            .sorted(Comparator.comparingDouble(StepSummary::totalServiceMicros).reversed())
            .toList();
    List<Part> parts = new ArrayList<>();
    double waited = whole.totalResponseMicros() - whole.totalServiceMicros();
    add(parts, "waiting to start", ChartColor.ORANGE, waited / iterations);
    double others = 0;
    double all = 0;
    for (int i = 0; i < steps.size(); i++) {
      double micros = steps.get(i).totalServiceMicros() / iterations;
      all += micros;
      if (i < MAX_STEPS) {
        add(parts, steps.get(i).key().step(), STEPS.get(i % STEPS.size()), micros);
      } else {
        others += micros;
      }
    }
    add(parts, "other steps", ChartColor.GREY, others);
    // Concurrent steps can add up to more than the iteration's duration.
    add(parts, "outside of steps", ChartColor.GREY, whole.totalServiceMicros() / iterations - all);
    return new TimeBreakdown(
        whole.key().scenario(), whole.totalResponseMicros() / iterations, parts);
  }

  private static void add(List<Part> parts, String name, ChartColor ink, double micros) {
    if (micros > 0) {
      parts.add(new Part(name, ink, micros));
    }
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
