package io.orcastrike.core.internal.verdict;

/** The time between two whole seconds of a run. */
record Stretch(int from, int until) {
  /** Returns the earlier of two stretches, or both as one if there is no gap between them. */
  Stretch firstInARow(Stretch other) {
    if (other.from < from) {
      return other.firstInARow(this);
    }
    return other.from <= until ? new Stretch(from, Math.max(until, other.until)) : this;
  }
}
