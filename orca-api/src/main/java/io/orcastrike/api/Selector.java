package io.orcastrike.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a run that a metric measures: requests, a step or iterations, of one scenario or of
 * all.
 *
 * <p>Immutable.
 *
 * @param scenario the name of the scenario, or empty for all scenarios
 * @param scope what is measured in the selected scenarios
 * @param step the name of the step, which {@link Scope#STEP} requires. With {@link
 *     Scope#EACH_REQUEST}, it is present only in the result for a single request.
 */
@Experimental
public record Selector(Optional<String> scenario, Scope scope, Optional<String> step) {
  /** Every request. */
  public static final Selector ALL = new Selector(Optional.empty(), Optional.empty());

  /** What a metric measures. Later versions may add scopes. */
  @Experimental
  public enum Scope {
    /** All requests together. */
    REQUESTS,
    /** The requests, groups or phases of one name. */
    STEP,
    /** The requests of each name separately. */
    EACH_REQUEST,
    /** Whole iterations. */
    ITERATIONS
  }

  /**
   * Checks that the step fits the scope.
   *
   * @throws IllegalArgumentException if it does not
   */
  public Selector {
    if (scope != Scope.EACH_REQUEST && step.isPresent() != (scope == Scope.STEP)) {
      throw new IllegalArgumentException(
          "step must be %s for scope %s".formatted(step.isEmpty() ? "present" : "empty", scope));
    }
  }

  /** Selects a step or, without one, all requests. */
  public Selector(Optional<String> scenario, Optional<String> step) {
    this(scenario, step.isEmpty() ? Scope.REQUESTS : Scope.STEP, step);
  }

  Selector inScenario(String name) {
    if (scenario.isPresent()) {
      throw new IllegalStateException(
          "the metric is already narrowed to %s; add a threshold for each scenario"
              .formatted(this));
    }
    return new Selector(Optional.of(name), scope, step);
  }

  Selector with(Scope other, Optional<String> name) {
    if (scope != Scope.REQUESTS) {
      throw new IllegalStateException(
          "the metric is already narrowed to %s; use only one of step, eachRequest and iterations"
              .formatted(this));
    }
    return new Selector(scenario, other, name);
  }

  /** Tells whether the named scenario is selected. */
  public boolean covers(String name) {
    return scenario.map(name::equals).orElse(true);
  }

  /** Tells whether a workload has a selected scenario. */
  public boolean covers(Workload workload) {
    return workload.scenarios().stream().anyMatch(each -> covers(each.name()));
  }

  /**
   * Returns the selection as it appears after a metric's name, such as {@code (scenario buy, step
   * pay)} or {@code (iterations)}. It is empty for all requests.
   */
  @Override
  public String toString() {
    return toString(List.of());
  }

  String toString(List<String> exempted) {
    String except = exempted.isEmpty() ? "" : " except " + NameList.format(exempted);
    List<String> parts =
        Stream.concat(scenario.map(name -> "scenario " + name).stream(), within().stream())
            .toList();
    return parts.isEmpty() ? "" : "(" + String.join(", ", parts) + except + ")";
  }

  private Optional<String> within() {
    return switch (scope) {
      case REQUESTS, STEP -> step.map(name -> "step " + name);
      case EACH_REQUEST -> Optional.of(step.map(name -> "request " + name).orElse("each request"));
      case ITERATIONS -> Optional.of("iterations");
    };
  }
}
