package io.orcastrike.api;

/** Ends an iteration whose {@link Iteration#require} did not hold. */
public class RequirementException extends RuntimeException {
  /** Creates the exception for the requirement of that name. */
  public RequirementException(String requirement) {
    super("required: " + requirement);
  }
}
