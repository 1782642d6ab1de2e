package io.orcastrike.report.internal.format;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Selector.Scope;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.wording.FaultWording;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Selects and names the parts of a run that are followed from one run to the next. */
public final class Subjects {
  private Subjects() {}

  public static Selector requests(String scenario) {
    return new Selector(Optional.of(scenario), Optional.empty());
  }

  public static Selector iterations(String scenario) {
    return new Selector(Optional.of(scenario), Scope.ITERATIONS, Optional.empty());
  }

  public static Selector step(String scenario, String name) {
    return new Selector(Optional.of(scenario), Optional.of(name));
  }

  /** Returns the requests of each scenario and, if it has steps, its iterations. */
  public static Stream<Selector> overall(Stats run) {
    return run.children().stream()
        .flatMap(
            scenario ->
                stepNames(scenario).findAny().isEmpty()
                    ? Stream.of(requests(scenario.name()))
                    : Stream.of(requests(scenario.name()), iterations(scenario.name())));
  }

  /** Returns the {@link #overall} parts, and then each scenario's requests and groups by name. */
  public static Stream<Selector> all(Stats run) {
    return Stream.concat(
        overall(run),
        run.children().stream()
            .flatMap(scenario -> stepNames(scenario).map(name -> step(scenario.name(), name))));
  }

  /** Returns the names of the requests and groups, each once, in the order of the journeys. */
  public static Stream<String> stepNames(Stats within) {
    return StatsData.nodes(within)
        .filter(each -> each.kind() == Stats.Kind.REQUEST || each.kind() == Stats.Kind.GROUP)
        .map(Stats::name)
        .distinct();
  }

  /**
   * Returns the words for a part in a sentence, such as {@code "pay"} or {@code all requests}. They
   * name its scenario only if that is needed to tell it from the others.
   */
  public static String words(Selector part, List<Selector> among) {
    String scenario = FaultWording.quote(part.scenario().orElse(""));
    boolean isAmbiguous =
        among.stream()
            .anyMatch(
                other ->
                    other.step().equals(part.step()) && !other.scenario().equals(part.scenario()));
    String suffix = isAmbiguous && part.scenario().isPresent() ? " in " + scenario : "";
    if (part.step().isPresent()) {
      return FaultWording.quote(part.step().get()) + suffix;
    }
    if (part.scope() == Scope.ITERATIONS) {
      return "iterations" + suffix;
    }
    boolean hasSteps =
        among.stream()
            .anyMatch(
                other -> other.scenario().equals(part.scenario()) && other.step().isPresent());
    return hasSteps ? "all requests" + suffix : scenario;
  }

  /** Returns a name such as {@code buy}, {@code buy / pay} or {@code buy (iterations)}. */
  public static String name(Selector of) {
    return of.scenario().orElse("")
        + of.step().map(step -> " / " + step).orElse("")
        + (of.scope() == Scope.ITERATIONS ? " (iterations)" : "");
  }
}
