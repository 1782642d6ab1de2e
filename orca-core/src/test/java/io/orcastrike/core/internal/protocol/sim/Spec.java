package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.config.LossPolicy;

/** The settings and the load of a simulated run. */
record Spec(
    String run, int min, int max, int everyone, double rate, int seconds, LossPolicy losses) {
  /** Returns how many seconds come first and are not judged. */
  int warmUp() {
    return seconds / 4;
  }
}
