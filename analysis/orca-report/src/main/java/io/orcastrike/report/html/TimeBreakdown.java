package io.orcastrike.report.html;

import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.result.Stats;
import io.orcastrike.result.TimeShare;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A scenario's {@linkplain TimeShare shares of the time}, as parts of a bar.
 *
 * @param parts whose shares add up to 1
 */
record TimeBreakdown(Stats scenario, List<Part> parts) {
  private static final int MAX_STEPS = 6;

  private static final List<ChartColor> STEPS =
      List.of(ChartColor.BLUE, ChartColor.GREEN, ChartColor.SKY, ChartColor.PURPLE);

  /** A part of the time. */
  record Part(String name, ChartColor ink, double share) {}

  /** Returns a breakdown for each scenario, largest total time first. */
  static List<TimeBreakdown> of(Stats run, Stats warmUp) {
    Map<String, List<TimeShare>> scenarios =
        TimeShare.of(run, warmUp).stream()
            .collect(
                Collectors.groupingBy(
                    TimeShare::scenario, LinkedHashMap::new, Collectors.toList()));
    return scenarios.values().stream()
        .sorted(Comparator.comparingDouble(shares -> -sum(shares)))
        .map(shares -> new TimeBreakdown(run.scenario(shares.getFirst().scenario()), parts(shares)))
        .toList();
  }

  private static List<Part> parts(List<TimeShare> shares) {
    double all = sum(shares);
    List<Part> parts = new ArrayList<>();
    double others = 0;
    double outside = 0;
    for (TimeShare each : shares) {
      if (each.step().isEmpty()) {
        outside = each.share();
      } else if (parts.size() < MAX_STEPS) {
        parts.add(
            new Part(each.step(), STEPS.get(parts.size() % STEPS.size()), each.share() / all));
      } else {
        others += each.share();
      }
    }
    parts.add(new Part("other steps", ChartColor.GREY, others / all));
    parts.add(new Part("outside of steps", ChartColor.GREY, outside / all));
    return parts.stream().filter(part -> part.share > 0).toList();
  }

  private static double sum(List<TimeShare> shares) {
    return shares.stream().mapToDouble(TimeShare::share).sum();
  }

  Part largest() {
    return parts.stream().max(Comparator.comparingDouble(Part::share)).orElseThrow();
  }
}
