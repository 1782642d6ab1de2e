package io.orcastrike.report.compare;

/** Student's t distribution. */
final class StudentT {
  private static final int BISECTIONS = 60;

  private StudentT() {}

  /**
   * Returns the value that is exceeded with a probability.
   *
   * @param probability above 0, at most 0.5
   * @param degrees of freedom, at least 1
   */
  static double upperQuantile(double probability, int degrees) {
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

  /**
   * Returns the probability that |t| is below √degrees · tan(angle); see Abramowitz and Stegun,
   * Handbook of Mathematical Functions, 26.7.3 and 26.7.4.
   */
  private static double within(double angle, int degrees) {
    boolean isOdd = degrees % 2 == 1;
    double cosine = Math.cos(angle);
    double term = isOdd ? cosine : 1;
    double sum = 0;
    for (int power = isOdd ? 1 : 0; power <= degrees - 2; power += 2) {
      sum += term;
      term *= cosine * cosine * (power + 1) / (power + 2);
    }
    return isOdd ? 2 / Math.PI * (angle + Math.sin(angle) * sum) : Math.sin(angle) * sum;
  }
}
