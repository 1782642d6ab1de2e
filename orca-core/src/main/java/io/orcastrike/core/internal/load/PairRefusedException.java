package io.orcastrike.core.internal.load;

/** Thrown if a run's plan or settings rule out a pair. */
public final class PairRefusedException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /**
   * @param what completes "a pair cannot have", with the reason
   */
  public PairRefusedException(String what) {
    super("a pair cannot have " + what);
  }
}
