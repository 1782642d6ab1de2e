package io.orcastrike.report.internal.html;

import static java.util.stream.Collectors.toMap;

import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The shares of a scenario's steps in its time, failures included. A group stands for the steps
 * inside it.
 *
 * @param micros the total time. It exceeds that of the iterations if steps run in parallel
 * @param parts whose shares add up to 1
 * @param leftOut a step that ran mostly in the warm-up, so that the shares would mislead
 */
record TimeBreakdown(Stats scenario, double micros, List<Part> parts, Optional<String> leftOut) {
  private static final int MAX_STEPS = 6;

  /** A step that is left out matters from this share of the time; a rare or quick one does not. */
  private static final double MIN_LEFT_OUT = 0.1;

  private static final List<ChartColor> COLORS =
      List.of(
          ChartColor.BLUE, ChartColor.GREEN, ChartColor.PURPLE, ChartColor.SKY, ChartColor.ORANGE);

  /** A part of the time. */
  record Part(String name, ChartColor ink, double share) {}

  /**
   * Returns a breakdown for each scenario that took any time, largest total first. The run's
   * longest steps have a colour of their own, in every scenario. The others are grey.
   *
   * @param warmUp has the first steps of the iterations that began in it
   */
  static List<TimeBreakdown> of(Stats run, Stats warmUp) {
    Map<String, Double> all = byName(run.children().stream().flatMap(TimeBreakdown::steps));
    // In the order of the journeys, so that a live page keeps its colours when steps swap ranks.
    List<String> colored = new ArrayList<>(all.keySet());
    colored.retainAll(
        longestFirst(all).stream().limit(COLORS.size()).map(Map.Entry::getKey).toList());
    return run.children().stream()
        .map(each -> of(each, warmUp.scenario(each.name()), colored))
        .filter(each -> each.micros > 0)
        .sorted(Comparator.comparingDouble(each -> -each.micros))
        .toList();
  }

  private static TimeBreakdown of(Stats scenario, Stats warmUp, List<String> colored) {
    double outside = Math.max(0, outside(scenario) + Math.min(0, outside(warmUp)));
    double all = inSteps(scenario) + outside;
    List<Part> parts = new ArrayList<>();
    double others = 0;
    for (Map.Entry<String, Double> step : longestFirst(byName(steps(scenario)))) {
      if (parts.size() < MAX_STEPS) {
        int color = colored.indexOf(step.getKey());
        ChartColor ink = color < 0 ? ChartColor.GREY : COLORS.get(color);
        parts.add(new Part(step.getKey(), ink, step.getValue() / all));
      } else {
        others += step.getValue();
      }
    }
    parts.add(new Part("other steps", ChartColor.GREY, others / all));
    parts.add(new Part("outside of steps", ChartColor.GREY, outside / all));
    return new TimeBreakdown(
        scenario,
        all,
        parts.stream().filter(part -> part.share > 0).toList(),
        leftOut(scenario, warmUp, all));
  }

  /** Finds a step of which less than half as much was measured as of its whole scenario. */
  private static Optional<String> leftOut(Stats scenario, Stats warmUp, double micros) {
    return steps(warmUp)
        .filter(step -> total(step) > MIN_LEFT_OUT * micros)
        .filter(
            step ->
                measuredShare(scenario.step(step.name()), step)
                    < measuredShare(scenario, warmUp) / 2)
        .max(Comparator.comparingDouble(TimeBreakdown::total))
        .map(Stats::name);
  }

  private static double measuredShare(Stats measured, Stats warmUp) {
    return (double) measured.count() / (measured.count() + warmUp.count());
  }

  private static Map<String, Double> byName(Stream<Stats> steps) {
    return steps.collect(toMap(Stats::name, TimeBreakdown::total, Double::sum, LinkedHashMap::new));
  }

  private static List<Map.Entry<String, Double>> longestFirst(Map<String, Double> micros) {
    return micros.entrySet().stream()
        .sorted(Comparator.comparingDouble(each -> -each.getValue()))
        .toList();
  }

  private static double outside(Stats scenario) {
    return total(scenario.iterations()) - inSteps(scenario);
  }

  private static double inSteps(Stats parent) {
    return steps(parent).mapToDouble(TimeBreakdown::total).sum();
  }

  /** A group that never succeeded, such as an endless loop, has at least the time of its steps. */
  private static double total(Stats node) {
    double own = node.timesMicros().sum() + node.failureTimesMicros().sum();
    return node.succeeded() > 0 ? own : Math.max(own, inSteps(node));
  }

  private static Stream<Stats> steps(Stats parent) {
    return parent.children().stream()
        .filter(each -> each.kind() == Stats.Kind.REQUEST || each.kind() == Stats.Kind.GROUP);
  }

  Part largest() {
    return parts.stream().max(Comparator.comparingDouble(Part::share)).orElseThrow();
  }
}
