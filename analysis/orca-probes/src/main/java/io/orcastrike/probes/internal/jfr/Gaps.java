package io.orcastrike.probes.internal.jfr;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.spi.Probe.Recorder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The periods between the sessions of a run, and their warning.
 *
 * <p>Used by one thread at a time.
 */
final class Gaps {
  static final String COSTS_UNKNOWN = ", so costs per iteration are unknown";

  private static final int MAX_NAMED = 3;

  private final Recorder recorder;
  private final List<String> named = new ArrayList<>();
  private int count;
  private int restarts;
  private boolean spoilsCosts;

  Gaps(Recorder recorder) {
    this.recorder = recorder;
  }

  /**
   * Adds a gap, unless it was over before the load.
   *
   * @param isRestart whether another process answered after it
   */
  void add(Instant from, Instant to, boolean isRestart) {
    if (recorder.second(to) <= 0) {
      return;
    }
    if (++count <= MAX_NAMED) {
      named.add("from %s to %s".formatted(clock(from), clock(to)));
    }
    restarts += isRestart ? 1 : 0;
    // Nobody counted the work of the new process's start, and its code is cold.
    spoilsCosts |= isRestart && recorder.second(to) > recorder.measuredFrom();
  }

  /** Returns a time as the run's clock shows it, rounded up to the second. */
  String clock(Instant time) {
    return Formats.clock((long) Math.ceil(Math.max(0, recorder.second(time))));
  }

  /** Gives one warning for all gaps, if there are any. */
  void warn() {
    if (count == 0) {
      return;
    }
    String text =
        "the JVM %s, and was not watched %s%s"
            .formatted(
                switch (restarts) {
                  case 0 -> "lost its connection to Orca";
                  case 1 -> "restarted";
                  default -> "restarted " + Formats.plural(restarts, "time");
                },
                String.join(" and ", named),
                count > MAX_NAMED ? " and later" : "");
    if (spoilsCosts) {
      recorder.missed(text + COSTS_UNKNOWN);
    } else {
      recorder.warn(text);
    }
  }
}
