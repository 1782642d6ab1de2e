package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One step's share of the total response time of all iterations. It covers all outcomes and
 * excludes warm-up. A group stands for the steps inside it. Time spent outside of steps has its own
 * share.
 *
 * <p>Immutable.
 *
 * @param scenario the scenario's name
 * @param step the step's name, or {@link SeriesKey#WAITING}; empty: outside of steps
 * @param share 0 to 1; those of a run add up to 1
 */
@Experimental
public record TimeShare(String scenario, String step, double share) {

  /** Returns the shares of a run, the largest first; none where no time was measured. */
  public static List<TimeShare> of(List<SeriesStats> run) {
    Map<String, ScenarioTime> scenarios = new LinkedHashMap<>();
    for (SeriesStats series : run) {
      if (!series.key().warmUp()) {
        scenarios.computeIfAbsent(series.key().scenario(), name -> new ScenarioTime()).add(series);
      }
    }
    double all = scenarios.values().stream().mapToDouble(ScenarioTime::total).sum();
    List<TimeShare> shares = new ArrayList<>();
    scenarios.forEach(
        (scenario, spent) ->
            spent
                .places()
                .forEach((step, time) -> shares.add(new TimeShare(scenario, step, time / all))));
    shares.removeIf(share -> !(share.share() > 0));
    shares.sort(Comparator.comparingDouble((TimeShare share) -> -share.share()));
    return shares;
  }

  /** The time of a scenario in microseconds. */
  private static final class ScenarioTime {
    private final Map<String, Double> steps = new LinkedHashMap<>();
    private final Map<String, Double> byParent = new LinkedHashMap<>();

    /** The groups whose time is recorded, by themselves or by a group around them. */
    private final Set<String> covered = new HashSet<>();

    private double iterations;

    void add(SeriesStats series) {
      double micros = series.judged().sum();
      SeriesKey key = series.key();
      if (key.isIteration()) {
        iterations += micros;
      } else if (key.isRequestOrGroup() && !key.parent().isEmpty()) {
        byParent.merge(key.parent(), micros, Double::sum);
        covered.add(key.step());
      } else if (key.isRequestOrGroup() || key.kind() == SeriesKey.Kind.WAITING) {
        steps.merge(key.step(), micros, Double::sum);
      }
      if (key.kind() == SeriesKey.Kind.GROUP && key.outcome() == IterationOutcome.SUCCEEDED) {
        covered.add(key.step());
      }
    }

    /**
     * A group that never succeeded, such as an endless loop, has at least the time of its steps.
     */
    private Map<String, Double> outermost() {
      Map<String, Double> outermost = new LinkedHashMap<>(steps);
      byParent.forEach(
          (group, micros) -> {
            if (!covered.contains(group)) {
              outermost.merge(group, micros, Math::max);
            }
          });
      return outermost;
    }

    /** Parallel steps may add up to more than their iteration. */
    double total() {
      return Math.max(iterations, inSteps());
    }

    Map<String, Double> places() {
      Map<String, Double> places = outermost();
      places.put("", total() - inSteps());
      return places;
    }

    private double inSteps() {
      return outermost().values().stream().mapToDouble(Double::doubleValue).sum();
    }
  }
}
