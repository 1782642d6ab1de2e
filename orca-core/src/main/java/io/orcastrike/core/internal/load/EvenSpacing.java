package io.orcastrike.core.internal.load;

/** Number n is due where the integral of the rate reaches n. */
record EvenSpacing(RateCurve curve) implements PlannedArrivals {
  /** The tolerance for floating-point error in the integral. */
  private static final double ROUNDING = 1e-6;

  @Override
  public double point(long number) {
    return (double) number;
  }

  @Override
  public long below(double count) {
    return Math.max(0, (long) Math.ceil(count - ROUNDING));
  }
}
