package io.orcastrike.api;

/** Thrown to end an iteration when {@link Iteration#require} fails. */
public class RequirementException extends RuntimeException {
  /** Creates the exception for the requirement of that name. */
  public RequirementException(String requirement) {
    super("required: " + requirement);
  }
}
