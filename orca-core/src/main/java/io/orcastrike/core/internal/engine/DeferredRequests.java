package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.recorder.OpenStep;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What an iteration knows of its deferred requests, whose responses arrive while the scenario goes
 * on.
 *
 * <p>Safe for use by many threads.
 */
final class DeferredRequests {
  /**
   * Those that no thread waits for, each with the call that counts if the iteration ends first.
   * Null until there is one, since few iterations have any.
   */
  private volatile @Nullable Map<Request, Call> unattended;

  /** The latest part that was read of a response, until its request is recorded. */
  private volatile @Nullable Part lastPart;

  private volatile boolean hasAwaitedAnswer;

  /** The sum of the pauses of the iteration's own thread, which alone writes it. */
  private volatile long pauses;

  /** A deferred request. */
  interface Request {
    /** Notes that the calling thread has begun another request. */
    void requestedBeside(long nanos);

    /** Records the request at the end of its iteration, unless its response is incomplete. */
    void recordLeft(Call run);
  }

  /** When a part of a request's response arrived, and when the scenario read it. */
  record Part(OpenStep request, long arrived, long read) {}

  synchronized Map<Request, Call> unattended() {
    unattended = unattended == null ? new ConcurrentHashMap<>() : unattended;
    return unattended;
  }

  @Nullable Part lastPart() {
    return lastPart;
  }

  void lastPart(@Nullable Part part) {
    lastPart = part;
  }

  /** Tells whether the iteration has waited for the rest of a stream that is an answer. */
  boolean hasAwaitedAnswer() {
    return hasAwaitedAnswer;
  }

  void awaitedAnswer() {
    hasAwaitedAnswer = true;
  }

  long pauses() {
    return pauses;
  }

  void paused(long nanos) {
    pauses = pauses() + nanos;
  }

  /** Notes that a client has begun another request. */
  void requested(long nanos) {
    if (unattended != null) {
      unattended().keySet().forEach(each -> each.requestedBeside(nanos));
    }
  }

  /** Records those that are left when the iteration ends. */
  void recordAll() {
    if (unattended != null) {
      unattended().forEach(Request::recordLeft);
    }
  }
}
