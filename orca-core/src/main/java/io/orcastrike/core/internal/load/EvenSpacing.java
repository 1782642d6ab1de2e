package io.orcastrike.core.internal.load;

/** Number n is due where the integral of the rate reaches n. */
record EvenSpacing(RateCurve curve) implements Arrivals {
  /** The tolerance for floating-point error in the integral. */
  private static final double ROUNDING = 1e-6;

  @Override
  public long total() {
    return Math.max(0, (long) Math.ceil(curve.total() - ROUNDING));
  }

  @Override
  public long dueNanos(long number) {
    return Math.round(curve.timeOf((double) number) * 1e9);
  }
}
