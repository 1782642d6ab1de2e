package io.orcastrike.core;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.ParameterInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a test asks for and what it would do; see {@link Orca.Builder#describe}.
 *
 * <p>Immutable. It keeps none of the test's classes.
 *
 * @param address finds exactly this build of the test
 * @param parameters those that {@code plan} read, sorted by name. Secrets are not among them, and
 *     are masked in defaults, as are the passwords in URLs and the default of a name like {@code
 *     password}.
 * @param missing the required parameter that stopped {@code plan}, which may read more once it is
 *     given
 * @param missingSecret the name of the secret that stopped {@code plan}. It cannot be given as a
 *     parameter.
 * @param plan empty if a parameter or secret is missing
 */
@Experimental
public record TestDescription(
    String address,
    List<ParameterInfo> parameters,
    Optional<String> missing,
    Optional<String> missingSecret,
    Optional<PlanSummary> plan) {

  /** Copies the parameters. */
  public TestDescription {
    parameters = List.copyOf(parameters);
  }

  /**
   * A plan, with the builder's scale and other overrides applied.
   *
   * @param name the plan's name
   * @param load each workload in words, as in {@link io.orcastrike.result.RunInfo#load}
   * @param duration how long the load lasts at most, excluding the grace period
   */
  @Experimental
  public record PlanSummary(String name, List<String> load, Duration duration) {
    /** Copies the load. */
    public PlanSummary {
      load = List.copyOf(load);
    }
  }
}
