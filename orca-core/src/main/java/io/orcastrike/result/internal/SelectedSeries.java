package io.orcastrike.result.internal;

import io.orcastrike.api.Selector;
import io.orcastrike.result.SeriesKey;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the series that a metric's selector refers to, for thresholds and for reports. */
public final class SelectedSeries {
  private SelectedSeries() {}

  /** Tells whether a series is selected. A group stands for a step of its own name inside it. */
  public static boolean matches(Selector of, SeriesKey key) {
    boolean isNamed = of.step().map(key.step()::equals).orElse(true);
    return isNamed
        && of.covers(key.scenario())
        && switch (of.scope()) {
          case ITERATIONS -> key.isIteration();
          case STEP -> !key.step().equals(key.parent());
          case ALL_REQUESTS -> key.kind() == SeriesKey.Kind.ALL_REQUESTS;
          case EACH_REQUEST -> key.kind() == SeriesKey.Kind.REQUEST;
        };
  }

  /**
   * Matches the measured calls whose errors are those of a step. If it is inside a group of the
   * same name, which may catch them, the group is left out.
   */
  public static Predicate<SeriesKey> calls(Selector step, Stream<SeriesKey> all) {
    Predicate<SeriesKey> named =
        key ->
            !key.warmUp()
                && step.covers(key.scenario())
                && step.step().orElseThrow().equals(key.step());
    Set<String> withNamesake =
        all.filter(named.and(key -> key.step().equals(key.parent())))
            .map(SeriesKey::scenario)
            .collect(Collectors.toSet());
    return named.and(
        key -> key.kind() != SeriesKey.Kind.GROUP || !withNamesake.contains(key.scenario()));
  }
}
