package io.orcastrike.core.internal.probe;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.TargetMetric;

/**
 * A candidate for a finding.
 *
 * @param text the evidence, as a clause
 * @param level the value of what it measures in the slow seconds, such as a number of threads
 * @param share of the waiting time that it could account for, 0 to 1
 */
record Suspect(TargetMetric metric, String text, double level, double share) {
  Suspect times(double factor) {
    return new Suspect(metric, text, level, share * factor);
  }

  /** Two sources that report about as much of the same kind are taken to see the same thing. */
  boolean repeats(Suspect other) {
    return text.equals(other.text)
        || (metric.kind() == other.metric.kind()
            && !metric.source().equals(other.metric.source())
            && Math.min(level, other.level) >= Math.max(level, other.level) / 2);
  }

  /** Returns {@code 1.5 threads were}. */
  static String threadsWere(double mean) {
    String number = Formats.number(mean, mean >= 1 && mean < 3 ? 2 : 1);
    return number + (number.equals("1") ? " thread was" : " threads were");
  }
}
