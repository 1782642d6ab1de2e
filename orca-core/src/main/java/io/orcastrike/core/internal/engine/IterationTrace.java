package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.result.IterationEvent;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The W3C trace id of an iteration. Whether it is traced is decided when a client first asks.
 *
 * <p>Safe for use by many threads.
 */
final class IterationTrace {
  private final ScenarioRecorder recorder;
  private final IterationListener listener;

  /** Empty if the iteration is not traced, and null until a client has asked. */
  private volatile @Nullable String id;

  IterationTrace(ScenarioRecorder recorder, IterationListener listener) {
    this.recorder = recorder;
    this.listener = listener;
  }

  /** Returns the trace id, or an empty string if no call has been traced. */
  String id() {
    return Objects.requireNonNullElse(id, "");
  }

  Optional<String> traceparent(long now) {
    String trace = id == null ? decide(now) : id();
    return trace.isEmpty()
        ? Optional.empty()
        : Optional.of("00-" + trace + "-" + randomId() + "-01");
  }

  private synchronized String decide(long now) {
    if (id == null) {
      id = recorder.claimTrace(now) ? randomId() + randomId() : "";
      if (!id().isEmpty()) {
        listener.happened(new IterationEvent.Trace(id()));
      }
    }
    return id();
  }

  /** Returns 16 digits, not all zero. They ignore the seed, or a repeated run would reuse ids. */
  private static String randomId() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong() | 1);
  }
}
