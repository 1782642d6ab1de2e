package io.orcastrike.api;

/**
 * The body of an iteration: plain blocking code, such as {@code Scenario browse = it -> ...}.
 * {@link Plan.Builder#scenario(String, Scenario)} names it and adds it to a plan.
 */
@FunctionalInterface
public interface Scenario {
  /** Runs one iteration on its own virtual thread. Many iterations run concurrently. */
  void run(Iteration iteration) throws Exception;
}
