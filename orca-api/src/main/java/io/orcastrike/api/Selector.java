package io.orcastrike.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which series a metric looks at: iterations, a step, or requests, of one scenario or of all.
 *
 * <p>Immutable.
 *
 * @param scenario empty: every scenario
 * @param scope what is measured within it
 * @param step the name for {@link Scope#STEP}; with {@link Scope#EACH_REQUEST}, the one request
 *     that is being looked at, if any
 */
@Experimental
public record Selector(Optional<String> scenario, Scope scope, Optional<String> step) {

  /** Every iteration. */
  public static final Selector ALL = new Selector(Optional.empty(), Optional.empty());

  /** What a metric measures. Later versions may add scopes. */
  @Experimental
  public enum Scope {
    /** Whole iterations. */
    ITERATIONS,
    /** The requests, groups or phases of one name. */
    STEP,
    /** All requests together. */
    ALL_REQUESTS,
    /** The requests of each name separately. */
    EACH_REQUEST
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

  /** Selects a step or, without one, iterations. */
  public Selector(Optional<String> scenario, Optional<String> step) {
    this(scenario, step.isEmpty() ? Scope.ITERATIONS : Scope.STEP, step);
  }

  static Selector scenario(String name) {
    return new Selector(Optional.of(name), Optional.empty());
  }

  Selector step(String name) {
    return new Selector(scenario, Optional.of(name));
  }

  Selector with(Scope other) {
    return new Selector(scenario, other, Optional.empty());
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
   * Returns the selection as it appears after a metric's name, such as {@code (pay, step card)} or
   * {@code (all requests)}.
   */
  @Override
  public String toString() {
    List<String> parts = Stream.concat(scenario.stream(), within().stream()).toList();
    return parts.isEmpty() ? "" : "(" + String.join(", ", parts) + ")";
  }

  private Optional<String> within() {
    return switch (scope) {
      case ITERATIONS, STEP -> step.map(name -> "step " + name);
      case ALL_REQUESTS -> Optional.of("all requests");
      case EACH_REQUEST -> Optional.of(step.map(name -> "request " + name).orElse("each request"));
    };
  }
}
