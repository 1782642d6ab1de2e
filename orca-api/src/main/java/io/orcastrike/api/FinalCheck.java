package io.orcastrike.api;

/** An assertion about the system under test after the load; see {@link Plan.Builder#finalCheck}. */
@Experimental
@FunctionalInterface
public interface FinalCheck {
  /** Throws an {@link AssertionError} if the invariant is violated. */
  void check(FinishedRun run) throws Exception;
}
