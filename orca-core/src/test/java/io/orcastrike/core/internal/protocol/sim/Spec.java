package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.config.LossPolicy;

/** A run to be led, and its load. */
record Spec(
    String run, int min, int max, int everyone, double rate, int seconds, LossPolicy losses) {
  /** Returns how many seconds come first and are not judged. */
  int warmUp() {
    return seconds / 4;
  }
}
