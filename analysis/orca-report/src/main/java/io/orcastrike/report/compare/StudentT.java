package io.orcastrike.report.compare;

/** Student's t distribution. */
final class StudentT {
  private static final int BISECTIONS = 50;

  private StudentT() {}

  /**
   * Returns the value that t exceeds with a probability.
   *
   * @param probability above 0, below 0.5
   * @param degrees of freedom, at least 1
   */
  static double exceededWith(double probability, int degrees) {
    double low = 0;
    double high = Math.PI / 2;
    for (int i = 0; i < BISECTIONS; i++) {
      double angle = (low + high) / 2;
      if (within(angle, degrees) < 1 - 2 * probability) {
        low = angle;
      } else {
        high = angle;
      }
    }
    return Math.sqrt(degrees) * Math.tan(high);
  }

  /** Returns P(|t| < √degrees · tan(angle)), by Abramowitz and Stegun, 26.7.3 and 26.7.4. */
  private static double within(double angle, int degrees) {
    boolean isEven = degrees % 2 == 0;
    double cos = Math.cos(angle);
    double term = isEven ? 1 : cos;
    double sum = 0;
    for (int power = degrees % 2; power <= degrees - 2; power += 2) {
      sum += term;
      term *= cos * cos * (power + 1) / (power + 2);
    }
    return isEven ? Math.sin(angle) * sum : 2 / Math.PI * (angle + Math.sin(angle) * sum);
  }
}
