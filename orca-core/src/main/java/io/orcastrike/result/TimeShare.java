package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One step's share of the total time of all iterations, those that failed too. A group stands for
 * the steps inside it. Time spent outside of steps has its own share.
 *
 * <p>Immutable.
 *
 * @param scenario the scenario's name
 * @param step the step's name; empty: outside of steps
 * @param share 0 to 1; those of a run add up to 1
 */
@Experimental
public record TimeShare(String scenario, String step, double share) {
  /**
   * Returns the shares of a run, the largest first; none where no time was measured.
   *
   * @param warmUp has the first steps of the iterations that began in it
   */
  public static List<TimeShare> of(Stats run, Stats warmUp) {
    List<TimeShare> micros =
        run.children().stream()
            .flatMap(each -> micros(each, warmUp.scenario(each.name())))
            .toList();
    double all = micros.stream().mapToDouble(TimeShare::share).sum();
    return micros.stream()
        .filter(each -> each.share > 0)
        .map(each -> new TimeShare(each.scenario, each.step, each.share / all))
        .sorted(Comparator.comparingDouble((TimeShare each) -> -each.share))
        .toList();
  }

  /** Returns the times of a scenario in place of shares. Parallel steps can exceed its own. */
  private static Stream<TimeShare> micros(Stats scenario, Stats warmUp) {
    Map<String, Double> steps = new LinkedHashMap<>();
    steps(scenario).forEach(step -> steps.merge(step.name(), total(step), Double::sum));
    steps.put("", outside(scenario) + Math.min(0, outside(warmUp)));
    return steps.entrySet().stream()
        .map(each -> new TimeShare(scenario.name(), each.getKey(), Math.max(0, each.getValue())));
  }

  private static double outside(Stats scenario) {
    return total(scenario.iterations()) - steps(scenario).mapToDouble(TimeShare::total).sum();
  }

  /** A group that never succeeded, such as an endless loop, has at least the time of its steps. */
  private static double total(Stats node) {
    double own = node.times().sum() + node.failureTimes().sum();
    return node.succeeded() > 0
        ? own
        : Math.max(own, steps(node).mapToDouble(TimeShare::total).sum());
  }

  private static Stream<Stats> steps(Stats parent) {
    return parent.children().stream()
        .filter(each -> each.kind() == Stats.Kind.REQUEST || each.kind() == Stats.Kind.GROUP);
  }
}
